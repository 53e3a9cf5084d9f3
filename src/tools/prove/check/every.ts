import { present } from "../../../core/base/present.js";
import type { Deadline } from "../deadline.js";
import { encode } from "../encode/encode.js";
import { unknownRange } from "../errors.js";
import type { Problem, Size } from "../problem.js";
import type { EveryRange } from "../result.js";
import { type Solver, withSession } from "../solver/session.js";
import { and, ge, le, not, type Term } from "../terms/term.js";
import { arbitrarySets, hasFamily, hasTooManySets } from "./arbitrary-sets.js";
import {
  allOf,
  assumptionsOf,
  declaredRestrictions,
  floorsOf,
  type Restriction,
  restrictionsOf,
  typeRestrictions,
} from "./restrictions.js";
import { ownSize, type SmallSizes, smallSizesOf } from "./small-sizes.js";
import { orderedConstants } from "./small-values.js";

/** The values of the integers of `--every`. */
export interface Sizes extends SmallSizes {
  readonly range: EveryRange;
  /** Conditions that are equivalent to the range. None follows from the others. */
  readonly summary?: readonly string[];
}

const FEW_SIZES = 3;
/** If the `assume`s allow this value or a smaller one, they count as having no lower bound. */
const FAR_BELOW = -(2 ** 30);

/**
 * Returns the values that satisfy the `assume`s and for which the spec is valid. Without a lower bound in the `assume`s
 * or in its type, a constant is at least 1.
 *
 * @throws ProofRefused if that leaves out the model's own value, or if the solver cannot describe them
 */
export function sizesOf(
  problem: Problem,
  every: string | readonly string[],
  solver: Solver,
  deadline: Deadline,
): Sizes {
  const system = encode(problem.modelForEvery(every), {});
  const { constants } = system;
  const names = [...constants.keys()];
  const restrictions = restrictionsOf(system);
  const allowed = and(system.assumptions, allOf(restrictions));
  return withSession(solver, (session) => {
    const isImpossible = (...formulas: Term[]) => session.check(formulas, deadline.limits).kind === "unsat";
    const narrow = arbitrarySets(system, true);
    const isTooNarrow = narrow.assumed !== true && isImpossible(allowed, narrow.assumed);
    const { assumed, inhabited } = isTooNarrow ? arbitrarySets(system, false) : narrow;
    const small = session.scoped(() => {
      session.assert(and(allOf(declaredRestrictions(system)), assumed));
      const floors = orderedConstants(constants).map(([, each]) => isImpossible(le(each, FAR_BELOW)) || ge(each, 1));
      session.assert(and(allowed, ...floors));
      return smallSizesOf({ problem, constants, session, inhabited, deadline });
    });
    if (small === undefined) throw unknownRange(present(names[0]));
    const { main, ...sizes } = small;
    const valuesOf = (name: string): number[] => sizes.least.map((size) => present(size[name]));
    const floorOf = (name: string) => {
      const from = Math.min(...valuesOf(name));
      if (from > present(ownSize(problem, names)[name])) throw unknownRange(name);
      return { name, from };
    };
    const others = names.filter((name) => name !== main).map(floorOf);
    const open: EveryRange = { ...floorOf(main), conditions: [], ...(others.length > 0 && { others }) };
    const floors = floorsOf(system, open);
    // The solver asserts the bounds of the variable, so it would call the upper bound of its type implied.
    const ceilings = names.flatMap((name) => typeRestrictions(system, name).slice(1));
    const stated = [...ceilings];
    const isImplied = ({ term }: Restriction, by: readonly Restriction[]) => isImpossible(allOf(by), not(term));
    for (const each of restrictions) if (!isImplied(each, [...floors, ...stated])) stated.push(each);
    const only = valuesOf(main);
    const isFew = others.length === 0 && only.length <= FEW_SIZES;
    const isListed = isFew && isImpossible(allowed, not(le(present(constants.get(main)), Math.max(...only))));
    const range = { ...open, conditions: stated.map(({ text }) => text), ...(isListed && { only }) };
    if (!isImpossible(assumptionsOf(system, range), not(allowed))) throw unknownRange(main);
    let summary = [...floors, ...stated];
    for (const each of [...summary]) {
      const rest = summary.filter((other) => other !== each);
      if (others.length > 0 && !ceilings.includes(each) && isImplied(each, rest)) summary = rest;
    }
    // Five processes have 2^32 families.
    const isSearchable = (size: Size) => !hasFamily(system.model) || !hasTooManySets(problem.at(size).model);
    const kept = (all: readonly Size[]) => all.filter((size, at) => at === 0 || isSearchable(size));
    return {
      ...sizes,
      least: kept(sizes.least),
      growing: kept(sizes.growing),
      range,
      summary: summary.map(({ text }) => text),
    };
  });
}
