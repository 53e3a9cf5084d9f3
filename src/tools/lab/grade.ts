import { checkPlainly } from "../../check/decide/plain-check.js";
import { compareExpectations, unreducedOptions } from "../../check/expectations.js";
import type { CheckOptions } from "../../check/options.js";
import { isResumable } from "../../check/outcome/unfinished.js";
import type { Diagnostic } from "../../core/base/diagnostic.js";
import { present } from "../../core/base/present.js";
import type { Source } from "../../core/base/source.js";
import { listRemarks, type Remark } from "../../core/contracts/remark.js";
import type { CheckResult } from "../../core/contracts/result.js";
import { interpretedWork } from "../../core/interpreter/semantics/work.js";
import type { Compiler } from "../../core/language/compilation.js";
import type { Model } from "../../core/language/model.js";
import type { ChosenModel } from "../../core/model/ir.js";
import { joinWords } from "../../core/report/phrases.js";
import { sanitize } from "../../core/report/printable-text.js";
import { createTreeCompiler } from "../../features/assembly/steps/compile.js";
import type { Solver } from "../prove/solver/session.js";
import { constantsOf, formatWith } from "./cases.js";
import { checkQuickly } from "./check-quickly.js";
import { trialsOf } from "./declarations.js";
import { compareRuns } from "./exact.js";
import { findHint } from "./hint.js";
import { indent } from "./hint-builder.js";
import { type AnsweredLab, insertAnswer } from "./insert-answer.js";
import { type Case, type Grade, type Lab, REMARKS_SKIPPED, type Trial } from "./lab.js";
import { findDeadLabel, suspectFindings, withoutKnown } from "./new-findings.js";
import { findFurtherRemarks, withoutKnownRemarks } from "./new-remarks.js";
import { describeProof, notEstablished } from "./proofs.js";
import { runTest } from "./run-test.js";
import { Secrets } from "./secrets.js";
import { takeAnswer } from "./take-answer.js";

export interface GradeOptions extends Pick<CheckOptions, "memory" | "signal" | "engine"> {
  /** The limit for all models together. */
  readonly seconds?: number | undefined;
  /** Finds a run that shows why the answer is wrong. Default true. */
  readonly hint?: boolean | undefined;
  /** Notes the remarks of a right answer that need further searches. Default true. */
  readonly remarks?: boolean | undefined;
  /** Called before each case of a model or test. */
  readonly onStage?: ((stage: Stage) => void) | undefined;
  /** Called only if a proof is due. Returns the solver, or why there is none. */
  readonly loadSolver?: (() => Promise<Solver | string>) | undefined;
  /** Cases of tests that exceeded a limit in an earlier attempt. They count as too costly. */
  readonly costly?: readonly Stage[] | undefined;
}

export interface Stage {
  readonly model: string;
  readonly isTest: boolean;
  /** True if the answer is right, and only its remarks are still sought. */
  readonly isDecided?: boolean;
  /** Continues the cause of a limit: "in the model `b`; `a` passed". */
  readonly text: string;
}

/** After this many evaluated nodes, a test starts no further case. */
const TEST_WORK = 20_000_000;

/**
 * Checks the marked declarations of an answer inside the lab, with each model and test. The limits apply to searches.
 * To end a single evaluation that takes too long, run this in a process or worker of its own.
 */
export async function gradeAnswer(given: Lab, file: Source, options: GradeOptions = {}): Promise<Grade> {
  const taken = takeAnswer(given, file);
  const { ignored } = taken;
  if ("diagnostics" in taken) return { ...invalid(taken.diagnostics), ignored };
  const known = rightAnswers.getOrInsertComputed(given, () => new Map<string, Verdict>());
  const key = JSON.stringify([...taken.written, ...taken.helpers].map(({ span }) => taken.source.slice(span)));
  const verdict = known.get(key) ?? (await new Grading(given, insertAnswer(given, taken), options).run());
  if (verdict.status === "right" && options.remarks !== false) known.set(key, verdict);
  return { ...verdict, ignored };
}

type Verdict = Omit<Grade, "ignored">;

/** The grades of right answers, by their declarations. In a class, many right answers have the same ones. */
const rightAnswers = new WeakMap<Lab, Map<string, Verdict>>();

/** The findings of the solution, by the case of a model. */
const solutionFindings = new WeakMap<Lab, Map<Case, readonly Remark[]>>();

/** The further remarks of the solution, by the name of a model. */
const solutionRemarks = new WeakMap<Lab, Map<string, readonly Remark[]>>();

interface CheckedCase {
  readonly model: Model;
  readonly values: Case;
  readonly result: CheckResult;
}

class Grading {
  readonly #notes = new Set<string>();
  /** The last case of each model. */
  readonly #checked = new Map<string, CheckedCase>();
  readonly #start = performance.now();

  constructor(
    readonly given: Lab,
    readonly answered: AnsweredLab,
    readonly options: GradeOptions,
  ) {}

  async run(): Promise<Verdict> {
    const { lab } = this.answered;
    const { onStage, costly = [] } = this.options;
    const passed: string[] = [];
    for (const [at, trial] of trialsOf(lab).entries()) {
      const model = trial.name.text;
      const end = interpretedWork() + TEST_WORK;
      // The previous case, if it was too costly. The next one is still tried, because it may have fewer branches.
      let skipped: string | undefined;
      for (const values of present(lab.cases[at])) {
        const where = `the ${trial.kind === "model" ? "model" : "test"} \`${model}\`${formatWith(values)}`;
        const text = `in ${where}${passed.length === 0 ? "" : `; ${joinWords(passed)} passed`}`;
        const isTest = trial.kind !== "model";
        onStage?.({ model, isTest, text });
        const isCostly = interpretedWork() >= end || costly.some((each) => each.text === text);
        const test = () => (isCostly ? "undecided" : this.#test(trial, values));
        const found = isTest ? test() : await this.#check(model, values);
        if (found === "undecided") {
          const isLast = skipped !== undefined || isCostly;
          skipped ??= where;
          if (isLast) break;
          continue;
        }
        if (skipped !== undefined) this.#notes.add(`too costly for ${skipped}`);
        skipped = undefined;
        if (found === undefined) continue;
        if (found.status === "invalid") return found;
        const cause = found.status === "limit" ? `${found.cause} ${text}` : found.cause + formatWith(values);
        return { ...found, cause, model, ...(values.length > 0 && { constants: constantsOf(values) }) };
      }
      if (skipped !== undefined) this.#notes.add(`too costly for ${skipped}, so its later cases were skipped`);
      passed.push(`\`${model}\``);
    }
    const objection = await this.#prove();
    if (objection !== undefined) return objection;
    if (lab.hasSolution && this.options.remarks !== false) await this.#noteRemarks();
    return { status: "right", cause: "", diagnostics: [], ...(this.#notes.size > 0 && { notes: [...this.#notes] }) };
  }

  readonly #remaining = (): CheckOptions => {
    const { seconds, memory, signal, engine } = this.options;
    const spent = (performance.now() - this.#start) / 1000;
    return { memory, signal, engine, seconds: seconds === undefined ? undefined : Math.max(0.001, seconds - spent) };
  };

  /** Runs after all that decides the mark, so that it takes no time from that. */
  async #noteRemarks(): Promise<void> {
    for (const [name, { model, values, result }] of this.#checked) {
      this.options.onStage?.({ model: name, isTest: false, isDecided: true, text: "in the search for findings" });
      const remarks = await findFurtherRemarks(model, result, this.#remaining());
      if (remarks?.length === 0) continue;
      const known = remarks && (await this.#remarksOfSolution(name, values));
      if (remarks === undefined || known === undefined) {
        this.#notes.add(REMARKS_SKIPPED);
        return;
      }
      const secrets = new Secrets(this.answered.lab, model);
      for (const remark of withoutKnownRemarks(remarks, known)) this.#notes.add(secrets.remark(remark));
    }
  }

  /** Returns undefined at a limit. */
  async #remarksOfSolution(name: string, values: Case): Promise<readonly Remark[] | undefined> {
    const { lab } = this.answered;
    const known = solutionRemarks.getOrInsertComputed(lab, () => new Map<string, readonly Remark[]>());
    if (known.has(name)) return known.get(name);
    const { model } = solutionOf(lab)({ model: name, constants: constantsOf(values) });
    if (model === undefined) return [];
    const result = await checkQuickly(this.given, model, () => ({ ...this.#remaining(), continue: true }));
    const remarks = await findFurtherRemarks(model, result, this.#remaining());
    if (remarks === undefined || remarks.some(({ level }) => level === "open")) return undefined;
    known.set(name, remarks);
    return remarks;
  }

  /** Proofs come last, so that most wrong answers need no solver. */
  async #prove(): Promise<Verdict | undefined> {
    const { lab, compile } = this.answered;
    let unproved: Verdict | undefined;
    for (const proof of lab.proofs) {
      const { model } = proof;
      this.options.onStage?.({ model, isTest: false, text: `in the proof of ${describeProof(proof)}` });
      const solver = (await this.options.loadSolver?.()) ?? "the prover was not asked";
      if (typeof solver === "string") return { ...notEstablished(proof, solver), model, diagnostics: [] };
      const { runProof } = await import("./run-proof.js");
      const { result } = present(this.#checked.get(model));
      const checked = { lab, answer: compile(model), solution: undefined, result, options: this.#remaining() };
      const found = await runProof(proof, checked, solver);
      if (found === undefined) continue;
      const { hint, ...rest } = found;
      const verdict = { ...rest, model, diagnostics: [], ...(this.options.hint !== false && hint && { hint }) };
      if (verdict.status === "wrong") return verdict;
      unproved ??= verdict;
    }
    return unproved;
  }

  /** Returns undefined if the answer passes. */
  async #check(name: string, values: Case): Promise<Verdict | undefined> {
    const { lab, compile } = this.answered;
    const answer = compile(name, values);
    const { model } = answer;
    if (model?.chosen === undefined) return invalid(answer.diagnostics);
    const secrets = new Secrets(lab, model);
    const { result, cause, isCut } = await checkModel(this.given, model, model.chosen, secrets, this.#remaining);
    this.#checked.set(name, { model, values, result });
    const input = () => {
      const solution = lab.hasSolution ? solutionOf(lab)({ model: name, constants: constantsOf(values) }) : undefined;
      return { lab, answer, solution, result, options: this.#remaining() };
    };
    const limit = (of: CheckResult): Verdict => ({
      status: "limit",
      cause: describeLimit(of, this.options),
      diagnostics: [],
    });
    if (cause !== undefined)
      return this.#wrong(cause, this.options.hint === false ? undefined : await findHint(input()));
    const runs = !isCut && lab.exact.has(name) ? await compareRuns(input()) : undefined;
    if (runs?.status === "differs") return this.#wrong(runs.cause, runs.hint);
    if (isCut || runs?.status === "limit") return limit(result);
    // A proof has its own mark for that.
    const [gap] = lab.proofs.some((proof) => proof.model === name) ? [] : (result.gaps ?? []);
    if (gap !== undefined) return this.#wrong(`the check is undecided, because ${gap.reason}`, undefined);

    const suspect = suspectFindings(result);
    const known = solutionFindings.getOrInsertComputed(lab, () => new Map<Case, readonly Remark[]>());
    const solution = suspect.length > 0 && !known.has(values) && input().solution?.model;
    if (solution) {
      const own = await checkQuickly(this.given, solution, () => ({ ...this.#remaining(), continue: true }));
      if (own.cut !== undefined) return limit(own);
      known.set(values, listRemarks("finding", own));
    }
    const findings = withoutKnown(suspect, known.get(values) ?? []);
    if (lab.hasSolution) for (const finding of findings) this.#notes.add(secrets.finding(finding));
    const dead = findDeadLabel(findings, model, result);
    if (dead === undefined) return undefined;
    const why = `no run reaches the label \`${dead.label}\`, which \`${dead.claim}\` names`;
    const text = `With your answer, ${why}.\n  The claim checks the work at this label, so do that work there.`;
    if (lab.hasSolution) return this.#wrong(why, { kind: "forbids", text, result: undefined, source: answer.source });
    // Only the solution shows whether a right answer reaches the label.
    this.#notes.add(why);
    return undefined;
  }

  #test({ name, doc }: Trial, values: Case): Verdict | "undecided" | undefined {
    const { source } = this.answered;
    const outcome = runTest(this.answered, name.text, values);
    if (outcome.status !== "failed") return outcome.status === "passed" ? undefined : outcome.status;
    const { cause, state } = outcome;
    const given = [...values.map((each) => `${each.name.text} = ${each.text}`), ...state];
    const where = given.length === 0 ? [] : [`The test has ${given.join(", ")}.`];
    const text = [`Your answer fails a test: ${cause}.`, ...where, ...indent(doc)].map(sanitize).join("\n");
    return this.#wrong(cause, { kind: "allows", text, result: undefined, source });
  }

  #wrong(cause: string, hint: Grade["hint"]): Verdict {
    return { status: "wrong", cause, diagnostics: [], ...(this.options.hint !== false && hint && { hint }) };
  }
}

const solutions = new WeakMap<Lab, Compiler>();

function solutionOf(lab: Lab): Compiler {
  return solutions.getOrInsertComputed(lab, () => createTreeCompiler(lab.spec, lab.source, lab.read));
}

function invalid(diagnostics: readonly Diagnostic[]): Verdict {
  return { status: "invalid", cause: diagnostics[0]?.message ?? "the answer has errors", diagnostics };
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
  const unreduced = more && (await checkPlainly({ model }, { ...limits(), ...more }));
  const violation = violationIn(result, chosen, secrets);
  const lacksHalves = isResumable(result) && result.gaps?.some(({ code }) => code === "half ticks undecided");
  const isCut =
    result.cut !== undefined || lacksHalves || (unreduced?.cut !== undefined && unreduced.cut.kind !== "max-states");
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
