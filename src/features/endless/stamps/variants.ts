import type { Stage, VariantRow } from "../../../core/contracts/language.js";
import type { Model } from "../../../core/language/model.js";
import { OWNERS } from "./owners/owners.js";
import { REPEATED_ONCE, REPEATED_TWICE } from "./repeats.js";
import type { Recipe } from "./rule.js";
import { separatedStampVariant } from "./separate-reads.js";
import { setVariant } from "./sets.js";
import { DEAD_LOCALS, DOUBLE_GAPS, FLOATING, ORDER_ONLY, TRUE_VALUES } from "./small-rules.js";
import { USUAL } from "./stamps.js";

/* The variants of an endless spec, in the order in which `check` tries them. See docs/internals/variants.md. */

/** A finite spec pays for the whole proof. The locks with a small variant need less than 0.2. */
const SMALL_EFFORT = 0.4;

/** Each level has at most about three times the states of the last. Many such searches end within these budgets. */
const STEADY = 0.72;

/** A state of a variant costs about eight real ones. */
const SMALL: Stage = { early: 10_000, late: 10_000, budget: 16_000, effort: SMALL_EFFORT };
const LARGE: readonly Stage[] = [
  { early: 50_000, late: 2_000_000, budget: 250_000, effort: 1, maxQueued: STEADY },
  { early: 2_000_000, late: 20_000_000, budget: 1_000_000, effort: 10, maxQueued: STEADY },
  { early: 30_000_000, late: 200_000_000, budget: 10_000_000, effort: 10 },
];

/** After the second attempt of a promising first row. A large effort is spent only for a variant that has held. */
const SOON: readonly Stage[] = [
  { ...SMALL, early: 50_000, late: 50_000 },
  { ...SMALL, early: 1_000_000, late: 1_000_000, effort: 10, isProofLast: true },
];

/** Their added behaviours can erase findings, so they wait until an exact variant has outgrown a large budget. */
const LATE: readonly Stage[] = [
  { early: 2_000_000, late: 2_000_000, budget: 600_000, effort: 1, maxQueued: STEADY },
  { early: 10_000_000, late: 50_000_000, budget: 4_000_000, effort: 10 },
];

/** The sets that outgrow one small attempt. A finite spec pays for no proof that `repeats` lacks. */
const COVERING: readonly Stage[] = [
  { early: 20_000, late: 20_000, budget: 150_000, effort: SMALL_EFFORT, maxQueued: 0.4 },
  { early: 100_000, late: 300_000, budget: 2_000_000, effort: SMALL_EFFORT },
  { early: 2_000_000, late: 2_000_000, budget: 2_000_000, effort: 1 },
];

const EXACT = [TRUE_VALUES, DEAD_LOCALS, FLOATING, OWNERS];

/** The loss of one copy among several is a step that has no image. */
const WITHOUT_STEP_INVARIANTS = USUAL.accepts.filter((kind) => kind !== "step invariant");

export const VARIANTS: readonly (Recipe & Pick<VariantRow, "name" | "stages">)[] = [
  { name: "renumbering", ...USUAL, stages: [SMALL, ...LARGE] },
  {
    name: "repeats",
    rules: [REPEATED_ONCE, ...EXACT],
    needs: [REPEATED_ONCE],
    finer: [REPEATED_TWICE, ...EXACT, DOUBLE_GAPS],
    accepts: WITHOUT_STEP_INVARIANTS,
    stages: [SMALL, ...LARGE],
  },
  {
    name: "owners",
    rules: EXACT,
    needs: [TRUE_VALUES, OWNERS],
    finer: [...EXACT, DOUBLE_GAPS],
    accepts: USUAL.accepts,
    stages: [...SOON, ...LARGE],
  },
  // An owner whose gaps stay small has fewer states if none of them counts as wide.
  {
    name: "owners with larger gaps",
    rules: [...EXACT, DOUBLE_GAPS],
    needs: [OWNERS],
    finer: [...EXACT, DOUBLE_GAPS, DOUBLE_GAPS],
    accepts: USUAL.accepts,
    stages: SOON,
  },
  {
    name: "order only",
    rules: [...EXACT, ORDER_ONLY],
    needs: [DEAD_LOCALS, FLOATING, ORDER_ONLY],
    finer: EXACT,
    accepts: USUAL.accepts,
    stages: LATE,
  },
  {
    name: "repeats and order only",
    rules: [REPEATED_ONCE, ...EXACT, ORDER_ONLY],
    needs: [ORDER_ONLY],
    finer: [REPEATED_TWICE, ...EXACT, ORDER_ONLY],
    accepts: WITHOUT_STEP_INVARIANTS,
    stages: LATE,
  },
];

export function listVariants(model: Model, selected: readonly number[]): readonly VariantRow[] {
  const rows = VARIANTS.map(
    ({ name, stages, ...recipe }): VariantRow => ({
      name,
      stages,
      make: (effort) => separatedStampVariant(model, selected, recipe, effort),
    }),
  );
  return [
    ...rows,
    { name: "sets", stages: [SMALL], make: (effort) => setVariant(model, selected, false, effort) },
    { name: "covering", stages: COVERING, make: (effort) => setVariant(model, selected, true, effort) },
  ];
}
