import { Unsupported } from "../../../core/contracts/language/unsupported.js";
import type { ExprNode } from "../../core.js";
import { type AsymmetryWatch, fieldOf, isSymmetricNative, mayHaveModelValues } from "../../evaluate/asymmetry.js";
import type { Heap, Value } from "../../values/index.js";
import { and, count, type Guarded, grouped, less, literal, type Node, some } from "../terms/index.js";
import type { Constant, Symbolic } from "../values/symbolic.js";

/*
 * Lowered code never compares a state with its images, so it must have no event of evaluate/asymmetry.ts. The evaluator
 * computes all constants, and one event there ends the lowering. That leaves native operators and `CHOOSE`.
 */

/** Refuses an operator that may show the order or the names of model values, if they can be among these values. */
export function requireSymmetricNative(
  heap: Heap,
  { module, name, span }: ExprNode<"native">,
  values: readonly Symbolic[],
): void {
  if (!isSymmetricNative(module, name) && values.some((value) => isSuspect(heap, value)))
    throw new Unsupported(`\`${name}\` of model values under \`SYMMETRY\``, span);
}

function isSuspect(heap: Heap, value: Symbolic): boolean {
  switch (value.form) {
    case "boolean":
    case "integer":
      return false;
    case "constant":
      return mayHaveModelValues(heap, value.value);
    case "described":
      return value.isInterval === undefined;
    case "set":
      if (value.items !== undefined) return value.items.some((item) => isSuspect(heap, item.value));
      return [...value.members.keys()].some((element) => mayHaveModelValues(heap, element));
    case "function":
      return [...value.entries].some(([key, entry]) => mayHaveModelValues(heap, key) || isSuspect(heap, entry.value));
    case "mixed":
      return value.options.some((option) => isSuspect(heap, option.value));
  }
}

/**
 * Returns the condition that a `CHOOSE` has several candidates, and a permutation changes one of them.
 *
 * @param field the only field of the result that is used. Candidates that agree in it count as one.
 */
export function ambiguityOf(
  heap: Heap,
  watch: AsymmetryWatch,
  candidates: readonly Guarded<Constant>[],
  field: Value | undefined,
): Node {
  const partOf = (candidate: Constant) => (field !== undefined && fieldOf(heap, candidate.value, field)) || candidate;
  const parts = grouped(candidates.map(({ guard, value }) => ({ guard, value: partOf(value) })));
  const moved = candidates.flatMap(({ guard, value }) => (watch.isMoved(value.value) ? [guard] : []));
  const areSeveral = less(literal(1), count(parts.map(({ guard }) => guard)));
  return moved.length === candidates.length ? areSeveral : and(areSeveral, some(moved));
}
