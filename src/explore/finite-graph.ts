import { joinCode } from "../base/diagnostic.js";
import { checkClaims } from "../check/check.js";
import { isComplete } from "../check/renumbering/attempts.js";
import { endlessVariantOf } from "../check/renumbering/trial.js";
import type { Outline } from "../engine/outline.js";

/** What stands for the state graph of a spec. */
export interface FiniteGraph {
  /** The spec itself if no number grows, else its variant with renumbered stamps. Undefined if that is of no use. */
  readonly model: Outline | undefined;
  /** The variables that are shown to grow for ever. */
  readonly growing: readonly string[];
}

const LIMITS = { maxStates: 250_000, maxDepth: 10_000 };

/** Chooses the model whose graph is drawn. A projection visits all states, however few nodes it has. */
export async function finiteGraphOf(model: Outline): Promise<FiniteGraph> {
  const invariants = model.claims.filter(({ kind, refusal }) => kind.endsWith("invariant") && refusal === undefined);
  const names = invariants.map(({ name }) => name);
  const endless = endlessVariantOf(model, names);
  if (endless === undefined) return { model, growing: [] };
  const { variant, growing } = endless;
  // A graph marks the violations of invariants, and a refused one needs the true values.
  if (variant.refused.length > 0) return { model: undefined, growing };
  const options = { ...LIMITS, claims: [], continue: true, reduce: false, isVariant: true };
  return { model: isComplete(await checkClaims(variant.model, options)) ? variant.model : undefined, growing };
}

/** Says how the graph of a variant differs from that of the spec. */
export function describeRenumbered(growing: readonly string[]): string {
  const kept = `The values of ${joinCode(growing)} are renumbered: only their order and small gaps are real.`;
  return `${kept} That can add steps and failures.`;
}
