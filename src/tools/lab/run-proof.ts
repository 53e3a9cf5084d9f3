/* Grades a model that is marked `// @prove`. Only a lab with that mark loads this file, and with it the prover. */

import { decide } from "../../check/decide/decide.js";
import { present } from "../../core/base/present.js";
import type { ClaimResult, InductionResult } from "../../core/contracts/result.js";
import { isSameDatum } from "../../core/report/plain-data.js";
import { formatStep } from "../../core/report/step.js";
import { formatDatum } from "../../core/report/values.js";
import { sizesOf } from "../prove/check/every.js";
import { isInvariant } from "../prove/check/obligations.js";
import { Deadline } from "../prove/deadline.js";
import { Problem, type ProofInput, ProofRefused } from "../prove/problem.js";
import { prove } from "../prove/prove.js";
import type { LineProof, ProofResult, ProofVerdict } from "../prove/result.js";
import { scopeOf } from "../prove/scope.js";
import type { Solver } from "../prove/solver/session.js";
import { proofTable } from "../prove/table/proof-table.js";
import type { TableRow } from "../prove/table/result.js";
import { PROOFS, TABLES } from "../prove/ways.js";
import { asksForProof, namesOf } from "./declarations.js";
import { HintBuilder, type HintInput } from "./hint-builder.js";
import type { Grade, LabProof } from "./lab.js";
import { claimsOf, notEstablished } from "./proofs.js";
import { Secrets, withoutText } from "./secrets.js";

type Objection = Pick<Grade, "status" | "cause" | "constants" | "hint">;

/** The budget of a proof that may search for lemmas, in seconds of counted work. */
const SEARCH_WORK = 10;

/** A proof visits no states. */
const UNREACHABLE: InductionResult = {
  initial: 0,
  typeCorrect: undefined,
  satisfying: 0,
  steps: 0,
  sampled: undefined,
  complete: false,
  reachable: false,
  error: undefined,
};

interface Named extends ProofVerdict {
  /** Undefined for "no step ends in an error". */
  readonly name?: string | undefined;
  readonly isUnreachable?: boolean;
  /** Present if the verdict is only about this line of the claim's argument. */
  readonly line?: Pick<LineProof, "text" | "flaw" | "advice"> | undefined;
  readonly draft?: string | undefined;
}

interface Attempt extends Pick<ProofResult, "every" | "scope" | "constants"> {
  /** What stands in the way of the proof. Undefined if all is proved. */
  readonly obstacle: Named | undefined;
}

/** Returns undefined if the answer is proved. `checked` is the check of the proof's model, which the answer passed. */
export async function runProof(proof: LabProof, checked: HintInput, solver: Solver): Promise<Objection | undefined> {
  const { lab, answer } = checked;
  const input = {
    text: answer.source.text,
    name: lab.source.name,
    files: lab.resolved.files,
    model: proof.model,
    original: lab.spec.declarations,
  };
  try {
    const attempt = await (proof.maySearch ? withSearch : asWritten)(proof, input, checked, solver);
    if (attempt.obstacle !== undefined) return explain(proof, attempt, attempt.obstacle, checked);
    if (hasScopeOf({ ...input, text: lab.source.text }, proof, attempt, solver)) return undefined;
    return notEstablished(proof, "the types or constants of the answer exclude some values");
  } catch (error) {
    if (!(error instanceof ProofRefused)) throw error;
    return notEstablished(proof, new Secrets(lab, present(answer.model)).refusal(present(error.diagnostics[0])));
  }
}

async function asWritten(proof: LabProof, input: ProofInput, checked: HintInput, solver: Solver): Promise<Attempt> {
  const { lab, answer, options } = checked;
  const unused = [
    ...(asksForProof(lab) ? lab.hidden.flatMap(namesOf) : []),
    ...lab.spec.declarations
      .flatMap((d) => (d.kind === "model" && d.name.text === proof.model ? d.expectations : []))
      .flatMap((each) => (each.kind === "fails" ? each.claims : [])),
  ].map(({ text }) => text);
  const model = present(answer.model);
  const lemmas = model.claims.filter(({ name }, claim) => isInvariant(claim, model) && !unused.includes(name));
  const claims = [...new Set([...claimsOf(proof), ...lemmas.map(({ name }) => name)])];
  const run = () => proofTable(input, solver, { claims, every: proof.every, seconds: options.seconds ?? Infinity });
  const { result: table } = await decide({ model }, TABLES, { run });
  if (table.status === "proved") return { ...table, obstacle: undefined };
  if (table.status === "undecided" && model.misreadings)
    return { ...table, obstacle: { status: "undecided", reason: table.reason } };
  return { ...table, obstacle: mostTelling(table.rows.map(verdictOn)) };
}

function verdictOn({ kind, name, formula, line, violation, refutation, cells, draft }: TableRow): Named {
  const cell = cells.find(({ counterexample }) => counterexample);
  const refusal = kind === "property" ? cells[0]?.refusal : undefined;
  const { flaw, advice } = refutation ?? cell ?? {};
  return {
    ...(violation ?? refutation ?? { status: "undecided", counterexample: cell?.counterexample, refusal, draft }),
    name: kind === "errors" ? undefined : (line?.claim ?? name),
    isUnreachable: cell?.firstState === "unreachable",
    line: line && { text: formula, flaw, advice },
  };
}

async function withSearch(proof: LabProof, input: ProofInput, checked: HintInput, solver: Solver): Promise<Attempt> {
  const [claims, { every }] = [claimsOf(proof), proof];
  const seconds = checked.options.seconds ?? Infinity;
  const run = () => prove(input, solver, { claims, every, seconds, isInductionOnly: true }, 0, SEARCH_WORK);
  const { result } = await decide({ model: checked.answer.model }, PROOFS, { run });
  if (result.status === "proved") return { ...result, obstacle: undefined };
  const ofClaims = claims.flatMap((name) => result.claims.filter((each) => each.name === name));
  const ofLines = ofClaims.flatMap(({ name, lines = [] }) => lines.map((line) => ({ ...line, name, line })));
  const verdicts = [...ofClaims, result.errors, ...ofLines];
  return { ...result, obstacle: mostTelling(verdicts.filter(({ status }) => status !== "proved")) };
}

function mostTelling(verdicts: readonly Named[]): Named {
  const failing = verdicts.filter(({ status }) => status === "fails");
  const shown = verdicts.filter((each) => each.refusal ?? each.counterexample ?? each.draft);
  const run = failing.find(({ line }) => !line) ?? failing[0];
  return run ?? shown.find(({ waitsFor }) => !waitsFor) ?? shown[0] ?? present(verdicts[0]);
}

/** A proof leaves out the sizes at which a type is empty, and an answer can declare types. */
function hasScopeOf(lab: ProofInput, { every }: LabProof, attempt: Attempt, solver: Solver): boolean {
  const { problem, model, integers } = Problem.forEvery(lab, every);
  const sizes = integers.length === 0 ? undefined : sizesOf(problem, integers, solver, new Deadline(Infinity));
  const wanted = scopeOf(model, sizes);
  return isSameDatum([wanted.every, wanted.scope], [attempt.every, attempt.scope]);
}

function explain(proof: LabProof, attempt: Attempt, obstacle: Named, checked: HintInput): Objection {
  const { name, fault, refusal, counterexample, line, waits } = obstacle;
  if (refusal !== undefined) throw new ProofRefused([refusal]);
  if (obstacle.draft !== undefined) return notEstablished(proof, `\`${name}\` has no \`progress\` block`);
  const isFalse = obstacle.status === "fails";
  const { trace, why, size, constants } = (isFalse ? undefined : counterexample) ?? obstacle;
  const misread = checked.answer.model?.misreadings && obstacle.reason;
  if (trace === undefined)
    return notEstablished(proof, misread || "the prover found neither a proof nor a counterexample");

  const varied = constants ?? (attempt.every && size !== undefined ? [{ name: attempt.every.name, value: size }] : []);
  const values = varied.map((each) => [each.name, formatDatum(each.value)] as const);
  const where = values.length === 0 ? "" : ` with ${values.map((each) => each.join(" = ")).join(", ")}`;
  const result = { ...checked.result, constants: [...attempt.constants, ...varied] };
  const hints = new HintBuilder({ ...checked, result });
  const secrets = new Secrets(checked.lab, hints.model);
  const {
    kind = waits ? "deadlock" : "invariant",
    doc,
    span,
  } = hints.model.claims.find((each) => each.name === name) ?? {};
  const induction = !isFalse && obstacle.isUnreachable ? UNREACHABLE : undefined;
  const failure = { status: "fails", within: [], reason: undefined, trace, why, induction, waits } as const;
  const claim: ClaimResult | undefined = name === undefined || line ? undefined : { ...failure, kind, name, doc, span };
  const error = isFalse ? undefined : counterexample?.error;
  const shown = fault && !line ? { fault } : claim && !error ? { claim } : { trace };
  // A rule can be right although a lemma of the teacher does not fit it.
  const isOwnProof = asksForProof(checked.lab) && !proof.maySearch;
  const isWrong = isOwnProof || (isFalse && !line && (name === undefined || claimsOf(proof).includes(name)));
  const object = (cause: string, lead: string, after: readonly string[] = []): Objection => ({
    ...(isWrong ? { status: "wrong", cause: cause + where } : notEstablished(proof, cause + where)),
    ...(values.length > 0 && { constants: Object.fromEntries(values) }),
    hint: hints.build("allows", { lead, claim }, shown, after),
  });
  if (line !== undefined) {
    const { text, flaw, advice }: Partial<typeof line> = secrets.showsArgument(present(name)) ? line : {};
    const subject = text === undefined ? "a hidden line" : `\`${text}\``;
    const lead = `${isFalse ? "This run breaks" : "The invariants do not imply"} ${subject}`;
    const repair = isFalse ? advice : "If no run reaches state 0, an invariant has to rule it out.";
    const cause = `\`progress ${name}\` ${isFalse ? "has a wrong line" : "has a gap"}`;
    return object(cause, flaw ? `${lead}: ${flaw}.` : `${lead}.`, repair ? [repair] : []);
  }
  if (kind === "deadlock") return object("a run ends in a deadlock", "With your answer, this run ends in a deadlock.");
  if (fault !== undefined) {
    const { message } = secrets.error(fault.fault);
    return object(`${fault.during}: ${message}`, `With your answer, there is an error in ${fault.during}.`);
  }
  if (isFalse) return object(`\`${name}\` fails`, `With your answer, ${name} fails in this run.`);
  const advice = isOwnProof
    ? "Your invariants allow state 0. If no run reaches it, add one that rules it out."
    : "If a run reaches state 0, your answer is wrong. The prover could not rule that out.";
  if (error === undefined)
    return object(
      `\`${name}\` is not inductive`,
      `${name} is not inductive: this step breaks it.`,
      induction ? [] : [advice],
    );
  const what = `${formatStep(withoutText(error.step))}: ${secrets.error(error.fault).message}.`;
  return object("the invariants do not exclude an error", "This state leads to an error.", [what, advice]);
}
