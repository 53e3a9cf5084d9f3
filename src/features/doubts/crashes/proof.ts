import { present } from "../../../core/base/present.js";
import type { Source, Span } from "../../../core/base/source.js";
import { type CrashEdit, spanBefore } from "../../../core/contracts/crash-caveat.js";
import { expressionText } from "../../../core/contracts/datum-text.js";
import type { Caveat } from "../../../core/contracts/remarks/caveat.js";
import type { ClaimResult, FaultResult } from "../../../core/contracts/result.js";
import type { Model } from "../../../core/language/model.js";
import { stepsOf } from "../../shared/doubts/claims.js";
import type {
  EditedClaim,
  EditedProof,
  EditedVerdict,
  ProvedClaims,
  ProveEdited,
  SecondProof,
} from "../second-proof.js";
import { findSharingRefinements } from "./crash-at-done.js";
import { findEndingProcesses } from "./exits.js";
import { lastLabelOf, lastLabelRepair } from "./repairs.js";

/*
 * Decides whether proved claims survive a crash after the last statement. A search would not cover infinitely many
 * states or sizes. So this is a second proof, of the text with the repair that the caveat proposes.
 */

export const crashAtDone: SecondProof = {
  activity: "trying a crash after the last statement",
  appliesTo: (model) => findEndingProcesses(model).length > 0,
  leaveOpen: (proved) => undecidedCaveat(proved, "the proof with a last label was stopped"),
  answer: findCrashCaveat,
};

function undecidedCaveat({ model, claims }: ProvedClaims, reason: string): Caveat {
  const repair = lastLabelRepair(findEndingProcesses(model), model);
  return { code: "crash at done", claims: [], faults: [], undecided: { claims, reason }, repair };
}

/** Returns undefined if the claims are also proved with that crash. */
async function findCrashCaveat(proved: ProvedClaims, prove: ProveEdited): Promise<Caveat | undefined> {
  const { model } = proved.problem;
  const { edits } = lastLabelRepair(findEndingProcesses(model), model);
  const result = await prove(edits);
  if (result === undefined) return undecidedCaveat(proved, "the prover refuses the spec with a last label");
  return caveatOf(result, proved, (span) => spanInSpec(edits, span, model.source, proved.model.source));
}

function caveatOf(result: EditedProof, proved: ProvedClaims, restore: (span: Span) => Span): Caveat | undefined {
  const { model, problem } = proved;
  const lost = result.claims.filter(({ name, status }) => proved.claims.includes(name) && status !== "proved");
  if (lost.length === 0 && result.errors.status === "proved") return undefined;
  // The step from the last label to `done` can break a step invariant without any crash.
  const isRefuted = (verdict: EditedVerdict): boolean => listCrashedAtEnd(verdict, problem.model).length > 0;
  const sharing = findSharingRefinements(model);
  const broken = lost.filter((claim) => isRefuted(claim) && !sharing.includes(claim.name));
  const refuted = [...broken, ...[result.errors].filter(isRefuted)];
  const open = lost.filter((claim) => !broken.includes(claim)).map(({ name }) => name);
  const reason = `the proof with a last label ${result.cut ? "reached its limit" : "does not succeed"}`;
  const caveat = undecidedCaveat({ ...proved, claims: open }, reason);
  if (refuted.length === 0) return caveat;
  const crashed = refuted.flatMap((verdict) => listCrashedAtEnd(verdict, problem.model));
  const concerned = findEndingProcesses(model).filter(({ process }) => crashed.includes(process.name));
  const restoreFault = ({ fault, ...rest }: FaultResult) => ({
    ...rest,
    fault: { ...fault, span: restore(fault.span) },
  });
  return {
    ...caveat,
    claims: broken.filter(({ fault }) => !fault).map((claim) => toClaimResult(claim, restore(claim.span))),
    faults: refuted.flatMap(({ fault }) => fault ?? []).map(restoreFault),
    size: describeSize(present(refuted[0]), result),
    undecided: open.length === 0 ? undefined : caveat.undecided,
    repair: lastLabelRepair(concerned, model),
  };
}

/** Returns the processes that crash at their last label in the trace of a verdict. */
function listCrashedAtEnd({ fault, trace }: EditedVerdict, model: Model): string[] {
  const crashes = stepsOf(fault ?? { trace }).filter(({ isCrash }) => isCrash);
  return findEndingProcesses(model).flatMap((ending) => {
    const [{ name }, label] = [ending.process, lastLabelOf(ending, model.source)];
    return crashes.some((step) => step.name === name && step.from === label) ? name : [];
  });
}

function toClaimResult({ kind, name, doc, trace, why, waits }: EditedClaim, span: Span): ClaimResult {
  const about = waits ? { kind: "deadlock" as const, span: undefined, waits } : { kind, span };
  return { ...about, name, doc, status: "fails", within: [], reason: undefined, trace, why };
}

function describeSize({ size, constants }: EditedVerdict, { every }: EditedProof): string | undefined {
  if (constants?.length) return constants.map(({ name, value }) => `${name} = ${expressionText(value)}`).join(", ");
  return every && size !== undefined ? `${every.name} = ${size}` : undefined;
}

/** Maps a span of the edited files to the file table of the spec. `proved` also has the lemmas after the main text. */
function spanInSpec(edits: readonly CrashEdit[], edited: Span, proved: Source, source: Source): Span {
  const span = spanBefore(edits, edited);
  const shift = source.text.length - proved.text.length;
  return span.start > proved.text.length ? { start: span.start + shift, end: span.end + shift } : span;
}
