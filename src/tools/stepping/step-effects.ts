import type { Outline } from "../../core/contracts/outline.js";
import type { TraceStep } from "../../core/contracts/result.js";
import { isSameDatum } from "../../core/report/plain-data.js";
import { engineOf } from "./engine-of.js";

/** Compares steps without the members that a run of an earlier release lacks. */
export function isSameStep(one: TraceStep, other: TraceStep): boolean {
  return one.says === other.says && isSameDatum(identityOf(one), identityOf(other));
}

/**
 * Returns the candidates that are a recorded step. Its sentence only decides between equals, because an earlier release
 * may have filled it with other values.
 */
export function sameStepsAs<Candidate extends { readonly step: TraceStep }>(
  recorded: TraceStep,
  candidates: readonly Candidate[],
): readonly Candidate[] {
  const same = candidates.filter(({ step }) => isSameDatum(identityOf(step), identityOf(recorded)));
  const exact = same.filter(({ step }) => step.says === recorded.says);
  return exact.length > 0 ? exact : same;
}

function identityOf(step: TraceStep) {
  const { isCrash, branches, kind, name, arguments: values, from, to, bindings, messages } = step;
  return [isCrash, branches, kind, name, values, from, to, bindings, messages, step.isUnfinished, cellsReadBy(step)];
}

/** Under `memory`, the parts of a split step can differ in nothing else. */
export function cellsReadBy({ readSpans, accesses = [], known }: TraceStep) {
  const reads = readSpans && accesses.filter(({ kind }) => kind === "read");
  return [reads?.map(({ variable, keys }) => [variable, keys]), known?.length];
}

/** Keeps only the names from `pick`. Those from `let` and `receive` show in the effects and on the arrows. */
export function withChoicesOnly(step: TraceStep, model: Outline): TraceStep {
  const picked =
    engineOf(model)
      .code?.choices(step)
      .picks.map(({ name }) => name) ?? [];
  return { ...step, bindings: step.bindings.filter(({ name }) => picked.includes(name)) };
}
