import type { Model } from "../../../src/steps/model.js";
import { seeded } from "../../support/mutations.js";
import { byCompiled, byReference, difference, modelOf, type Outcome } from "./compare.js";
import { MUTANTS } from "./mutants.js";
import { copyOf, type Mutant } from "./places.js";
import { randomPiece } from "./spec.js";

/** A model on which the engines agree, with the result of the reference interpreter. */
export interface Prey {
  readonly model: Model;
  readonly reference: Outcome;
}

export interface Found {
  readonly mutant: Mutant;
  /** The number of specs that were tried, and of those that the mutant changes. */
  readonly specs: number;
  readonly broken: number;
  /** The difference that revealed the mutant. Undefined if no spec did. */
  readonly difference: string | undefined;
}

export async function specsThatAgree(seed: number, count: number): Promise<readonly Prey[]> {
  const found: Prey[] = [];
  for (let at = 0; found.length < count; at++) {
    const model = modelOf(randomPiece(seeded(seed + at)));
    if (model === undefined) continue;
    const reference = await byReference(model, true);
    const compiled = await byCompiled(model, true);
    if ("result" in compiled && difference(reference, compiled) === undefined) found.push({ model, reference });
  }
  return found;
}

export async function hunt(prey: readonly Prey[]): Promise<readonly Found[]> {
  const found: Found[] = [];
  for (const mutant of MUTANTS) found.push(await search(mutant, prey));
  return found;
}

async function search(mutant: Mutant, prey: readonly Prey[]): Promise<Found> {
  let broken = 0;
  for (const [at, { model, reference }] of prey.entries()) {
    const copy = copyOf(model);
    if (!mutant.change(copy)) continue;
    broken += 1;
    const compiled = await byCompiled(model, true, undefined, copy);
    // Some mutants cannot be compiled. That reveals nothing.
    if ("refused" in compiled) continue;
    const mismatch = difference(reference, compiled);
    if (mismatch !== undefined) return { mutant, specs: at + 1, broken, difference: mismatch };
  }
  return { mutant, specs: prey.length, broken, difference: undefined };
}

export function huntWording(found: readonly Found[]): string {
  const lines = found.map(({ mutant: { construct, broken }, specs, broken: tried, difference: how }) => {
    const after = how === undefined ? `NOT in ${specs}` : `in spec ${specs}`;
    return `${construct.padEnd(22)}${broken.padEnd(30)}${after.padEnd(16)}tried in ${tried}`;
  });
  return ["construct             broken                        found", ...lines].join("\n");
}
