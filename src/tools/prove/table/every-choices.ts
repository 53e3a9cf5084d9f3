import { unlessThrown } from "../../../core/base/unless-thrown.js";
import type { Expr } from "../../../core/model/ir.js";
import { hasPart } from "../../../core/model/visit.js";
import { Problem, type ProofInput, ProofRefused } from "../problem.js";

export interface EveryChoices {
  /** The constants that can stay symbolic, except those defined by others. The encoding may still refuse a step. */
  readonly names: readonly string[];
  /** Those of the model's `proved … for every`, else `N`, else the first integer that bounds a type. May be empty. */
  readonly preferred: readonly string[];
}

/** Lists the constants for which "for every …" can be offered. It needs no solver. A spec with errors has none. */
export function everyChoices(input: ProofInput): EveryChoices {
  const problem = new Problem(input);
  const { model } = problem.compilation;
  const mayVary = (name: string): boolean =>
    unlessThrown([ProofRefused], () => problem.modelForEvery(name)) !== undefined;
  const isDerived = (value: Expr) => hasPart(value, model?.definitions ?? [], ({ kind }) => kind === "constant");
  const stated = model?.chosen?.proofs?.find(({ every }) => every.length > 0)?.every;
  const constants = (model?.constants ?? []).filter(
    ({ name, value }) => stated?.includes(name) || (!isDerived(value) && mayVary(name)),
  );
  const main = constants.find(({ name }) => name === "N") ?? constants.find(({ inTypes }) => inTypes);
  return { names: constants.map(({ name }) => name), preferred: stated ?? (main ? [main.name] : []) };
}
