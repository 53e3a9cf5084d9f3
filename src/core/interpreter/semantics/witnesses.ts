import { present } from "../../base/present.js";
import type { Expr, Type } from "../../model/ir.js";
import type { Value } from "../../model/values/value.js";
import type { Frame } from "./frame.js";

/*
 * A step can use a message in a set without a name for it, and leave it there: `when Prepared(r) in sent`. The states
 * do not show that, so a branch that is described records the records and variants that it finds in variables.
 */

/** Records that the step has found this element in the set, if the set is a variable or a part of one. */
export function recordWitness(set: Expr, value: Value, frame: Frame): void {
  if (frame.accesses === undefined || set.type.kind !== "set" || !mayBeMessage(set.type.of)) return;
  const slot = slotOf(set, frame);
  if (slot !== undefined) frame.accesses.addWitness(slot, value);
}

/** Records the values that were chosen for the patterns of these binders. */
export function recordWitnesses(
  binders: readonly { readonly set: Expr; readonly patterns: readonly unknown[] }[],
  values: readonly Value[],
  frame: Frame,
): void {
  if (frame.accesses === undefined) return;
  const sets = binders.flatMap(({ set, patterns }) => patterns.map(() => set));
  for (const [at, set] of sets.entries()) recordWitness(set, present(values[at]), frame);
}

/** Evaluates a set from which the step then chooses. Its other elements are no witnesses. */
export function withoutWitnessesOf<T>(set: Expr, frame: Frame, evaluate: () => T): T {
  return frame.accesses === undefined ? evaluate() : frame.accesses.withoutWitnesses(slotOf(set, frame), evaluate);
}

function mayBeMessage(type: Type): boolean {
  if (type.kind !== "variants") return type.kind === "record";
  return type.variants.some(({ fields }) => fields.length > 0);
}

/** Returns the variable that has all elements of the set. */
function slotOf(set: Expr, frame: Frame): number | undefined {
  switch (set.kind) {
    case "variable":
      return set.slot;
    case "apply":
      return slotOf(set.target, frame);
    case "filter":
      return slotOf(set.binder.set, frame);
    case "call":
      return slotOf(present(frame.program.model.definitions[set.definition]).body, frame);
    default:
      return undefined;
  }
}
