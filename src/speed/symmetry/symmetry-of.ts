import { present } from "../../core/base/present.js";
import type { Symmetry } from "../../core/contracts/engine.js";
import { engineOf } from "../../core/interpreter/engine.js";
import { abstractProgramOf } from "../../core/interpreter/semantics/abstract-program.js";
import type { State } from "../../core/interpreter/semantics/frame.js";
import type { Type } from "../../core/model/ir.js";
import type { Program } from "../../core/model/program/program.js";
import { symmetricIn } from "../../core/model/values/permute.js";
import { permuteState, representative, toRepresentative } from "./canonicalize.js";
import { eagerModel } from "./eager-evaluation.js";
import { countPermutations, hasOldMailboxMarks, stateSymmetryOf } from "./orbits.js";
import { isReducedInFirstRelease, obstacleInAbstract, obstacleTo, orderDependentSites } from "./order-dependence.js";

/** Returns the symmetry of a model for a check of these claims; undefined if it has no symmetric type. */
export function symmetryOf(
  program: Program,
  claims: readonly number[],
  labellingLimit?: number,
): Symmetry<State> | undefined {
  const symmetry = stateSymmetryOf(program, labellingLimit);
  if (symmetry === undefined) return undefined;
  const { types } = symmetry;
  const hasSymmetricValues = (type: Type): boolean => types.some(({ name }) => symmetricIn(type).has(name));
  const hasFairness = claims.some((claim) => ["property", "refines"].includes(program.model.claims[claim]?.kind ?? ""));
  const evaluated = { program, claims, hasFairness, hasSymmetricValues };
  const model = eagerModel(evaluated);
  const inAbstractSpecs = claims.flatMap((index) => {
    const claim = present(program.model.claims[index]);
    const abstract = claim.refinement && abstractProgramOf(claim.refinement, program);
    return (abstract && obstacleInAbstract(symmetry, claim, abstract, evaluated)) ?? [];
  });
  return {
    types,
    permutations: countPermutations(symmetry),
    labellingLimit: symmetry.labellingLimit,
    obstacle: obstacleTo(symmetry, evaluated) ?? inAbstractSpecs[0],
    eager: model && engineOf({ ...program, model }, claims),
    hasOtherRepresentativesInFirstRelease: () => hasOldMailboxMarks(program),
    isReducedInFirstRelease: () => isReducedInFirstRelease(symmetry, evaluated),
    orderDependentSites: orderDependentSites(program.model),
    representative: (state) => representative(state, symmetry, program),
    toRepresentative: (state) => toRepresentative(state, symmetry, program),
    permute: (state, by) => permuteState(state, by, symmetry.slots, program),
  };
}
