import { checkClaims } from "../../check/check-claims.js";
import { joinCode } from "../../core/base/diagnostic.js";
import type { StampVariant } from "../../core/contracts/language.js";
import type { Outline } from "../../core/contracts/outline.js";
import { isComplete } from "../../features/endless/renumbering/attempts.js";
import { isPromising } from "../../features/endless/renumbering/schedule.js";
import { listFilling, listRows, Trial } from "../../features/endless/renumbering/trial.js";

/** What stands for the state graph of a spec. */
export interface FiniteGraph {
  /** The spec itself if nothing grows, else its first finite variant. Undefined if none is of use. */
  readonly model: Outline | undefined;
  /** The variables that are shown to grow for ever. */
  readonly growing: readonly string[];
  /** Present for a variant: how its graph differs from that of the spec. */
  readonly note?: string;
}

/** A later row gets the large budget only if the small one brings it near its end. */
const [SMALL, LARGE] = [16_000, 250_000];
const OPTIONS = { maxDepth: 10_000, claims: [], continue: true, reduce: false, isVariant: true };

/** Chooses the model whose graph is drawn. A projection visits all states, however few nodes it has. */
export async function finiteGraphOf(model: Outline): Promise<FiniteGraph> {
  const invariants = model.claims.filter(({ kind, refusal }) => kind.endsWith("invariant") && refusal === undefined);
  const names = invariants.map(({ name }) => name);
  const trials = listRows(model, names).map((row) => new Trial(row));
  const variants = trials.map((trial) => trial.make());
  const isFilling = trials.some(({ made }) => listFilling(made).length > 0);
  let growing: readonly string[] = [];
  for (const [row, variant] of variants.entries()) {
    const proved = variant?.real === model ? variant.proveEndless() : undefined;
    if (variant === undefined || proved === undefined) continue;
    growing = proved;
    // A graph marks the violations of invariants, and a refused one needs the true values.
    if (variant.hasSets || variant.refused.length > 0 || (isFilling && variant.channels.length === 0)) continue;
    const search = (maxStates: number) => checkClaims(variant.model, { ...OPTIONS, maxStates });
    let found = await search(row === 0 ? LARGE : SMALL);
    if (row > 0 && !found.exact && isPromising({ found })) found = await search(LARGE);
    if (isComplete(found)) return { model: variant.model, growing, note: describeVariant(variant, growing) };
  }
  return { model: growing.length === 0 ? model : undefined, growing };
}

function describeVariant({ channels, variables }: StampVariant, growing: readonly string[]): string {
  const numbers = channels.length === 0 ? growing : variables;
  return [
    numbers.length > 0 &&
      `The values of ${joinCode(numbers)} are renumbered: only their order and small gaps are real.`,
    channels.length > 0 && `In ${joinCode(channels)}, one message stands for all its copies.`,
    "That can add steps and failures.",
  ]
    .filter(Boolean)
    .join(" ");
}
