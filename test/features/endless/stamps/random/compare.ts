import { expect } from "vitest";
import { checkClaims } from "../../../../../src/check/check-claims.js";
import type { StampVariant } from "../../../../../src/core/contracts/language.js";
import type { Outline } from "../../../../../src/core/contracts/outline.js";
import type { Model } from "../../../../../src/core/language/model.js";
import { steps } from "../../../../../src/features/assembly/languages.js";
import { listVariants, VARIANTS } from "../../../../../src/features/endless/stamps/variants.js";
import { seeded } from "../../../../support/mutations.js";
import { modelOf } from "../../../../support/spec.js";
import { Graph, givenWalk, randomWalk, requireImage } from "./walks.js";

function modelIn(text: string): Model {
  return modelOf(text, text.includes("model only") ? "only" : undefined);
}

/** Makes the first row of the table, for all claims. Returns undefined after a refusal. */
export function variantOf(text: string): StampVariant | undefined {
  const model = modelIn(text);
  const variant = steps.bounding?.variants(model, [...model.claims.keys()])[0]?.make();
  return variant && "model" in variant ? variant : undefined;
}

/** `isPlain` is false for a variant with further rules. */
type Subject = StampVariant & { readonly isPlain?: boolean };

function graphsOf({ real, model, claims, channels, addsMoves, isPlain = true }: Subject): readonly [Graph, Graph] {
  const graphOf = (each: Outline) => new Graph(each as Model, claims, real as Model, { isPlain, channels, addsMoves });
  return [graphOf(real), graphOf(model)];
}

/** Returns how many states of the walk were renumbered. */
export function compareWalk(variant: Subject, transitions: readonly string[]): number {
  const graphs = graphsOf(variant);
  return requireImage(givenWalk(graphs[0], transitions), ...graphs);
}

/** Returns how many states of the walks were renumbered. */
export function compareRandomWalks(variant: Subject, seed: number, walks: number, length = 48): number {
  const [graphs, random] = [graphsOf(variant), seeded(seed)];
  let renumbered = 0;
  for (let walk = 0; walk < walks; walk++) renumbered += requireImage(randomWalk(graphs[0], random, length), ...graphs);
  return renumbered;
}

type Search = ReturnType<typeof checkClaims>;

/** No failure of an ordinary search may be missing in the variant. Returns what the comparison has covered. */
async function compareVerdicts(variant: StampVariant, maxStates: number, searches: Map<string, Search>) {
  const claims = variant.real.claims.filter((_, at) => variant.claims.includes(at)).map(({ name }) => name);
  const options = { claims, continue: true, isVariant: true, maxStates };
  const key = `${claims} ${variant.real.constraints.map(({ name }) => name)}`;
  const real = await searches.getOrInsertComputed(key, () => checkClaims(variant.real, options));
  const hasEnded = real.exact && real.faults.length === 0;
  if (hasEnded) expect(variant.proveEndless(), "a finite spec is called endless").toBeUndefined();
  if (hasEnded) expect(variant.channels, "a channel of a finite spec fills").toEqual([]);
  const covered = hasEnded ? ["finite"] : [];

  const image = await checkClaims(variant.model, options);
  if (!image.exact || image.faults.length > 0) return covered;
  expect(real.faults).toEqual([]);
  for (const [at, { name, kind, status }] of image.claims.entries()) {
    const isFalse = real.claims[at]?.status === "fails";
    if (isFalse) expect(status, name).not.toBe("holds");
    if (isFalse || status === "holds") covered.push(`${kind} ${status}`);
  }
  if (image.counts.states > maxStates / 10) return covered;
  const interpreted = await checkClaims(variant.model, { ...options, engine: "reference" });
  const compiled = await checkClaims(variant.model, { ...options, engine: "generated" });
  expect(compiled.counts.states).toBe(interpreted.counts.states);
  return [...covered, "both engines"];
}

export interface Effort {
  /** For each model of each row. */
  readonly walks: number;
  readonly length: number;
  /** For each search. Without it, only walks are compared. */
  readonly maxStates?: number | undefined;
}

/** Compares a spec with both models of each row. Returns the rows in which a walk has changed, and what else it has covered. */
export async function compareRows(text: string, seed: number, effort: Effort): Promise<ReadonlySet<string>> {
  const model = modelIn(text);
  const [covered, searches] = [new Set<string>(), new Map<string, Search>()];
  for (const [at, { name, make }] of listVariants(model, [...model.claims.keys()]).entries()) {
    const made = make();
    // The sets have an oracle of their own.
    if (made === undefined || made.hasSets) continue;
    if (!("model" in made)) {
      covered.add(made.isOfChannels ? "refused channel" : "refused");
      continue;
    }
    for (const isFiner of [false, true]) {
      const isPlain = VARIANTS[at]?.rules.length === 0;
      const variant = { ...made, isPlain, model: isFiner ? made.finerModel() : made.model };
      try {
        if (compareRandomWalks(variant, 2 * (seed + at) + Number(isFiner), effort.walks, effort.length) > 0)
          covered.add(name);
        // A search costs more than many walks, so the two models take turns.
        if (effort.maxStates && (seed + at) % 2 === Number(isFiner))
          for (const each of await compareVerdicts(variant, effort.maxStates, searches)) covered.add(each);
      } catch (cause) {
        throw new Error(`seed ${seed}, ${isFiner ? "finer " : ""}"${name}": ${cause}\n\n${text}\n`, { cause });
      }
    }
  }
  return covered;
}
