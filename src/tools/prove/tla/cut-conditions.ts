import type { Bound } from "../../../core/contracts/types.js";
import type { Model } from "../../../core/language/model.js";
import { printAtMost } from "../../../core/model/symbolic-bounds.js";
import type { EveryRange } from "../result.js";

export interface CutCondition {
  /** As in `EveryRange.conditions`. */
  readonly text: string;
  /** A proof for all large cuts of `Nat` is one for `Nat`. Any other condition on the cut leaves numbers out. */
  readonly allowsAllLarge: boolean;
}

/** Returns what the prover has assumed about the cuts, so that the translation has types. */
export function cutConditions(range: EveryRange | undefined, model: Model, cuts: readonly string[]): CutCondition[] {
  const reads = (bound: Bound): boolean =>
    typeof bound === "object" ? reads(bound.left) || reads(bound.right) : cuts.some((cut) => cut === bound);
  const grows = (bound: Bound): boolean =>
    typeof bound === "object"
      ? (bound.operator === "+" || bound.operator === "-") && grows(bound.left) && !reads(bound.right)
      : cuts.some((cut) => cut === bound);
  return (model.proof?.conditions ?? [])
    .filter(({ low, high }) => reads(low) || reads(high))
    .map(({ low, high }) => ({ text: printAtMost(low, high), allowsAllLarge: !reads(low) && grows(high) }))
    .filter(({ text }) => range?.conditions.includes(text));
}
