import type { Model } from "../../../../src/core/language/model.js";
import { seeded } from "../../../support/mutations.js";
import { byCompiled, byReference, difference, modelOf, type Outcome } from "./compare.js";
import { MUTANTS } from "./mutants.js";
import { copyOf, type Mutant } from "./places.js";
import { randomPiece } from "./spec.js";

/** A model on which the engines agree, with the result of the reference interpreter. */
interface Prey {
  readonly model: Model;
  readonly reference: Outcome;
}

/** By mutant: the number of a spec that reveals it, or null. */
export type Found = Readonly<Record<string, number | null>>;

/** Spec i is drawn with `seed + i`. For each mutant, the spec of `earlier` is tried first. */
export async function hunt(seed: number, specs: number, earlier: Found): Promise<Found> {
  const drawn = new Map<number, Promise<Prey | undefined>>();
  const found: Record<string, number | null> = {};
  for (const mutant of MUTANTS) {
    const name = `${mutant.construct}: ${mutant.broken}`;
    found[name] = null;
    for (const at of new Set([earlier[name] ?? 0, ...Array(specs).keys()])) {
      const prey = await drawn.getOrInsertComputed(seed + at, preyOf);
      if (prey === undefined || !(await reveals(prey, mutant))) continue;
      found[name] = at;
      break;
    }
  }
  return found;
}

async function preyOf(seed: number): Promise<Prey | undefined> {
  const model = modelOf(randomPiece(seeded(seed)));
  if (model === undefined) return undefined;
  const reference = await byReference(model, true);
  const compiled = await byCompiled(model, true);
  return "result" in compiled && difference(reference, compiled) === undefined ? { model, reference } : undefined;
}

async function reveals({ model, reference }: Prey, mutant: Mutant): Promise<boolean> {
  const copy = copyOf(model);
  if (!mutant.change(copy)) return false;
  const compiled = await byCompiled(model, true, undefined, copy);
  // Some mutants cannot be compiled. That reveals nothing.
  return !("refused" in compiled) && difference(reference, compiled) !== undefined;
}
