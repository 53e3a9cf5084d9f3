import type { Diagnostic } from "../base/diagnostic.js";
import type { Source } from "../base/source.js";
import { type CheckOptions, check } from "../check/check.js";
import { compareExpectations, unreducedOptions } from "../check/expectations.js";
import type { CheckResult } from "../engine/result.js";
import { type Compiler, createTreeCompiler } from "../steps/compile.js";
import type { Model } from "../steps/model.js";
import { declarationsOf } from "../steps/syntax/visit.js";
import type { ChosenModel } from "../typed/ir/ir.js";
import { checkQuickly } from "./check-quickly.js";
import { compareRuns } from "./exact.js";
import { findHint } from "./hint.js";
import { insertAnswer } from "./insert-answer.js";
import type { Grade, Lab } from "./lab.js";
import { Secrets } from "./secrets.js";
import { takeAnswer } from "./take-answer.js";

export interface GradeOptions extends Pick<CheckOptions, "memory" | "signal" | "engine"> {
  /** The limit for all models together. */
  readonly seconds?: number | undefined;
  /** Finds a run that shows why the answer is wrong. Default true. */
  readonly hint?: boolean | undefined;
}

/**
 * Checks the marked declarations of an answer inside the lab, with each of its models. The limits apply to searches. To
 * end a single evaluation that takes too long, run this in a process or worker of its own.
 */
export async function gradeAnswer(given: Lab, file: Source, options: GradeOptions = {}): Promise<Grade> {
  const { seconds, hint: isHinted = true, ...limits } = options;
  const deadline = seconds === undefined ? undefined : performance.now() + seconds * 1000;
  const remaining = (): CheckOptions => ({
    ...limits,
    seconds: deadline === undefined ? undefined : Math.max(0.001, (deadline - performance.now()) / 1000),
  });
  const taken = takeAnswer(given, file);
  const { ignored } = taken;
  if ("diagnostics" in taken) return invalid(taken.diagnostics, ignored);
  const right: Grade = { status: "right", cause: "", diagnostics: [], ignored };
  const known = rightAnswers.get(given) ?? new Set();
  const key = JSON.stringify([...taken.written, ...taken.helpers].map(({ span }) => taken.source.slice(span)));
  if (known.has(key)) return right;
  const { lab, compile } = insertAnswer(given, taken);
  for (const { name } of declarationsOf(lab.spec.declarations, "model")) {
    const answer = compile(name.text);
    if (answer.model?.chosen === undefined) return invalid(answer.diagnostics, ignored);
    const grade = (status: Grade["status"], cause: string): Grade => {
      return { status, cause, diagnostics: [], ignored, model: name.text };
    };
    const secrets = new Secrets(lab, answer.model);
    const { result, cause, isCut } = await checkModel(given, answer.model, answer.model.chosen, secrets, remaining);
    const input = () => {
      const solution = lab.hasSolution ? solutionOf(lab)({ model: name.text }) : undefined;
      return { lab, answer, solution, result, options: remaining() };
    };
    if (cause !== undefined) {
      const hint = isHinted ? await findHint(input()) : undefined;
      return { ...grade("wrong", cause), ...(hint && { hint }) };
    }
    const runs = !isCut && lab.exact.has(name.text) ? await compareRuns(input()) : undefined;
    if (runs?.status === "differs") return { ...grade("wrong", runs.cause), ...(isHinted && { hint: runs.hint }) };
    if (isCut || runs?.status === "limit") return grade("limit", describeLimit(result, options));
  }
  rightAnswers.set(given, known.add(key));
  return right;
}

/** The declarations of the answers that were right. In a class, many right answers have the same ones. */
const rightAnswers = new WeakMap<Lab, Set<string>>();

const solutions = new WeakMap<Lab, Compiler>();

function solutionOf(lab: Lab): Compiler {
  const compiler = solutions.get(lab) ?? createTreeCompiler(lab.spec, lab.source, lab.read);
  solutions.set(lab, compiler);
  return compiler;
}

function invalid(diagnostics: readonly Diagnostic[], ignored: readonly string[]): Grade {
  return { status: "invalid", cause: diagnostics[0]?.message ?? "the answer has errors", diagnostics, ignored };
}

interface Checked {
  readonly result: CheckResult;
  /** Why the model shows that the answer is wrong. */
  readonly cause: string | undefined;
  readonly isCut: boolean;
}

async function checkModel(
  lab: Lab,
  model: Model,
  chosen: ChosenModel,
  secrets: Secrets,
  options: () => CheckOptions,
): Promise<Checked> {
  const { expectations } = chosen;
  // If only `holds` is expected, the first violation decides, even among infinitely many states.
  const limits = (): CheckOptions => ({ ...options(), continue: expectations.some(({ kind }) => kind !== "holds") });
  const result = await checkQuickly(lab, model, limits);
  const more = unreducedOptions(result, chosen);
  const unreduced = more && (await check(model, { ...limits(), ...more }));
  const violation = violationIn(result, chosen, secrets);
  const isCut = result.cut !== undefined || (unreduced?.cut !== undefined && unreduced.cut.kind !== "max-states");
  if (violation !== undefined || isCut) return { result, cause: violation, isCut };
  const failed = compareExpectations(result, chosen, unreduced).find(({ passed }) => !passed);
  // After the colon comes advice on how to change the model.
  return { result, cause: failed && `expected \`${failed.text}\`, but ${failed.message?.split(": ")[0]}`, isCut };
}

/** Describes the first error or violation that the model does not expect. A longer search could not undo it. */
function violationIn(
  { faults, claims }: CheckResult,
  { expectations }: ChosenModel,
  secrets: Secrets,
): string | undefined {
  const [first] = faults;
  if (first !== undefined) return `${first.during}: ${secrets.fault(first).fault.message}`;
  const failed = claims.find(
    ({ kind, name, status }) =>
      status === "fails" &&
      !expectations.some((each) =>
        kind === "deadlock" ? each.kind === "deadlock" : each.kind === "fails" && each.claim === name,
      ),
  );
  if (failed === undefined) return undefined;
  if (failed.kind === "deadlock") return "a run ends in a deadlock";
  return failed.kind === "reachable" ? `no run reaches \`${failed.name}\`` : `\`${failed.name}\` fails`;
}

function describeLimit({ cut }: CheckResult, { seconds, signal }: GradeOptions): string {
  if (cut?.kind === "memory") return "memory ran out";
  return signal?.aborted || seconds === undefined ? "interrupted" : `not decided within ${seconds} s`;
}
