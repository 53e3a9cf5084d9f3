import { OutOfWork, withinUnits } from "../../core/base/meter.js";
import { unlessThrown } from "../../core/base/unless-thrown.js";
import { resultOrFault } from "../../core/contracts/transition-system.js";
import type { Machine, Predicate } from "../engine/machine.js";
import { hashValues } from "../engine/state.js";

/*
 * Looks at the first states of a search, to choose its code. No result depends on it, so a hash identifies a state. The
 * guard needs the closures that it compiles.
 */

/** So much work of the evaluator makes a search long, however few its steps are. */
const MAX_UNITS = 1 << 16;
/** A state that is found counts as this many steps: it is still to be expanded. */
const STEPS_OF_STATE = 6;

/**
 * See `Lowering.isLong`.
 *
 * @param claims indices into `Machine.claims`
 * @param initial the values of the first initial states in a row
 * @param hasMore true if there are others, or if they are costly
 */
export function isLongSearch(
  machine: Machine,
  claims: readonly number[],
  initial: Int32Array,
  work: number,
  hasMore: boolean,
): boolean {
  const { now, next } = machine;
  const ofPart = (wanted: string): readonly Predicate[] =>
    claims.flatMap((claim) => (machine.claims[claim]?.part === wanted ? [machine.claim(claim)] : []));
  const [ofStates, ofSteps] = [ofPart("always"), ofPart("step")];
  const [constraints, actionConstraints] = [machine.constraints(), machine.actionConstraints()];
  const areTrue = (predicates: readonly Predicate[]): boolean => predicates.every((predicate) => predicate());
  const found = new Map<number, Int32Array>();
  const add = (state: Int32Array): void => {
    if (!found.has(hashValues(state))) found.set(hashValues(state), state.slice());
  };
  let steps = 0;
  const visit = (): boolean => {
    if (areTrue(actionConstraints)) add(next);
    return areTrue(ofSteps) && ++steps <= work;
  };
  const search = (): boolean => {
    for (let at = 0; at < initial.length; at += now.length) add(initial.subarray(at, at + now.length));
    const areClaimsTrue = (state: Int32Array): boolean => {
      now.set(state);
      return areTrue(ofStates);
    };
    if (hasMore && ![...found.values()].every(areClaimsTrue)) return false;
    for (const state of found.values()) {
      if (!areClaimsTrue(state)) return false;
      if (!areTrue(constraints)) continue;
      const before = steps;
      if (!machine.successors({ state: visit, fault: () => false })) return steps > work;
      if (steps === before && machine.checksDeadlock) return false;
      if (hasMore || STEPS_OF_STATE * found.size > work) return true;
    }
    return hasMore;
  };
  return (unlessThrown([OutOfWork], () => withinUnits(MAX_UNITS, () => resultOrFault(search))) ?? true) === true;
}
