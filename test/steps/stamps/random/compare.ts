import { expect } from "vitest";
import { checkClaims } from "../../../../src/check/check.js";
import type { StampVariant } from "../../../../src/engine/language.js";
import { steps } from "../../../../src/steps/language.js";
import type { Model } from "../../../../src/steps/model.js";
import { seeded } from "../../../support/mutations.js";
import { modelOf } from "../../../support/spec.js";
import { Graph, givenWalk, randomWalk, requireImage } from "./walks.js";

/** Selects all claims. Returns undefined after a refusal. */
export function variantOf(text: string): StampVariant | undefined {
  const model = modelOf(text, text.includes("model only") ? "only" : undefined);
  const variant = steps.variants?.(model, [...model.claims.keys()])[0]?.make();
  return variant && "model" in variant ? variant : undefined;
}

function graphsOf({ real, model, claims }: StampVariant): readonly [Graph, Graph] {
  const slots = (real as Model).variables.length;
  return [new Graph(real as Model, claims, slots), new Graph(model as Model, claims, slots)];
}

/** Returns how many states of the walk were renumbered. */
export function compareWalk(variant: StampVariant, transitions: readonly string[]): number {
  const graphs = graphsOf(variant);
  return requireImage(givenWalk(graphs[0], transitions), ...graphs);
}

/** Returns how many states of the walks were renumbered. */
export function compareRandomWalks(variant: StampVariant, seed: number, walks: number): number {
  const [graphs, random] = [graphsOf(variant), seeded(seed)];
  let renumbered = 0;
  for (let walk = 0; walk < walks; walk++) renumbered += requireImage(randomWalk(graphs[0], random, 48), ...graphs);
  return renumbered;
}

/** No failure of an ordinary search may be missing in the variant. Returns what the comparison has covered. */
export async function compareVerdicts(variant: StampVariant): Promise<readonly string[]> {
  const claims = variant.real.claims.filter((_, at) => variant.claims.includes(at)).map(({ name }) => name);
  const options = { claims, continue: true, isVariant: true, maxStates: 2000 };
  const real = await checkClaims(variant.real, options);
  const hasEnded = real.exact && real.faults.length === 0;
  if (hasEnded) expect(variant.proveEndless(), "a finite spec is called endless").toBeUndefined();
  const covered = hasEnded ? ["finite"] : [];

  const image = await checkClaims(variant.model, options);
  if (!image.exact || image.faults.length > 0) return covered;
  expect(real.faults).toEqual([]);
  for (const [at, { name, kind, status }] of image.claims.entries()) {
    const isFalse = real.claims[at]?.status === "fails";
    if (isFalse) expect(status, name).not.toBe("holds");
    if (isFalse || status === "holds") covered.push(`${kind} ${status}`);
  }
  if (image.counts.states > 200) return covered;
  const interpreted = await checkClaims(variant.model, { ...options, engine: "reference" });
  const compiled = await checkClaims(variant.model, { ...options, engine: "generated" });
  expect(compiled.counts.states).toBe(interpreted.counts.states);
  return [...covered, "both engines"];
}
