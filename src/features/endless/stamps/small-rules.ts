import type { StampFamily } from "../../../core/language/model.js";
import { languageOf } from "../../../speed/language.js";
import type { Rule } from "./rule.js";

/* The rules whose work is done by the inference, the renumbering or a reduction. */

/** A family that a claim needs keeps its values, which is exact. They may well be bounded. */
export const TRUE_VALUES: Rule = { keepsTrueValues: true };

/** For rising loops. `view mod 3` is the same in each round, if a round raises `view` by a multiple of 3. */
export const REMAINDERS: Rule = { acceptsRemainders: true };

export const DEAD_LOCALS: Rule = {
  rewrite(model, { claims }) {
    const reset = languageOf(model).reduce(model, claims);
    return reset && { ...model, processes: reset.processes };
  },
};

/** Stamps that meet no fixed number forget how far they are from their anchor. */
export const FLOATING = ofEachFamily((family) => (family.mayFloat ? { ...family, isFloating: true } : family));

/** Keeps only the gaps that a step or a claim tests. A step can then close a wide gap. */
export const ORDER_ONLY: Rule = {
  ...ofEachFamily((family) =>
    family.leastCap < family.cap ? { ...family, cap: family.leastCap, mayMerge: true } : family,
  ),
  addsMoves: true,
};

/** A failure may come from a gap that counts as wide, although the real one stays small. */
export const DOUBLE_GAPS = ofEachFamily((family) => ({ ...family, cap: 2 * family.cap }));

function ofEachFamily(change: (family: StampFamily) => StampFamily): Rule {
  return {
    refine(families) {
      const changed = families.map(change);
      return changed.some((family, at) => family !== families[at]) ? changed : undefined;
    },
  };
}
