import { isSwitchedOff } from "../../core/base/shortcuts.js";
import type { Machine } from "../engine/machine.js";
import { originsOf } from "../engine/origins.js";
import { unfolded } from "../engine/terms.js";
import { Level, part, type Term } from "../evaluate/index.js";

/**
 * The `A` of an atom `<<A>>_v`, if it consists of disjuncts of `Next`, after any guards. It is true of a step exactly
 * if the guards are true, and one of the disjuncts has a branch to the same successor.
 */
export interface ActionGroup {
  /** A state predicate, like the `pc[self] # "ncs"` that PlusCal writes for a label with `:-`. */
  readonly guard: Term | undefined;
  /** Indices into `Machine.instances`. */
  readonly instances: readonly number[];
}

/** Returns the group of each atom that has one. */
export function actionGroupsOf(
  machine: Machine,
  atoms: readonly { readonly term: Term }[],
): readonly (ActionGroup | undefined)[] {
  return isSwitchedOff("origins") ? [] : atoms.map(({ term }) => actionGroupOf(machine, term));
}

function actionGroupOf(machine: Machine, atom: Term): ActionGroup | undefined {
  const { evaluator } = machine;
  if (atom.expr.kind !== "angle" || evaluator.hasUngatedEffect(atom) || !evaluator.solvesForRoot(atom))
    return undefined;
  const groupOf = (action: Term, guard?: Term): ActionGroup | undefined => {
    const instances = originsOf(machine).instancesOf(action);
    return instances && { guard, instances };
  };
  const action = part(atom, atom.expr.action);
  const whole = groupOf(action);
  const term = unfolded(evaluator, action);
  if (whole !== undefined || term.expr.kind !== "and") return whole;
  const guard = part(term, { ...term.expr, items: term.expr.items.slice(0, -1) });
  const last = term.expr.items.at(-1);
  return last && evaluator.level(guard) <= Level.state ? groupOf(part(term, last), guard) : undefined;
}
