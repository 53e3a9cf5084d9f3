import { resultOrFault } from "../../engine/transition-system.js";
import type { Machine, Predicate } from "../engine/machine.js";
import { livenessOf } from "../temporal/liveness.js";

/*
 * Compares the memoised results for some states with a plain evaluation: the claims and constraints, the successors in
 * their order, and the atoms of temporal formulas. A state is compared just before it is expanded, with the results
 * that the search has kept by then.
 */

const FIRST = 8;
/** Beyond this number, one state in `SPARSE` is compared. */
const SPARSE = 1 << 12;

/** Bounds the numbers that are compared for one state, which can have millions of successors. */
const MAX_RESULTS = 1 << 12;

/** True for the first states, then for two in each doubling. They are odd, as regular models repeat with even periods. */
export function isSampled(number: number): boolean {
  if (number > SPARSE) return number % (SPARSE - 3) === 0;
  const before = number - 1;
  return number < FIRST || before % (1 << (30 - Math.clz32(before))) === 0;
}

/** Returns a function that is true if both evaluations agree on the state in `now`. Claims are indices. */
export function memoCheck(machine: Machine, invariants: readonly number[], stepInvariants: readonly number[]) {
  const { evaluator, next } = machine;
  const { atoms, actors } = livenessOf(machine);
  const ofSteps = [...stepInvariants.map((claim) => machine.claim(claim)), ...machine.actionConstraints()];
  const ofStates = [
    ...invariants.map((claim) => machine.claim(claim)),
    ...machine.constraints(),
    ...atoms.all.flatMap(({ index, isStep }) => (isStep ? [] : [atoms.code(index)])),
  ];
  const truthOf = (code: Predicate): number => {
    const truth = resultOrFault(code);
    return typeof truth === "boolean" ? Number(truth) : -1;
  };
  const results = (isPlain: boolean): readonly number[] => {
    const found: number[] = [];
    evaluator.isPlain = isPlain;
    try {
      machine.successors({
        state: (transition) => found.push(transition, ...next, ...ofSteps.map(truthOf), actors.ofStep()) < MAX_RESULTS,
        fault: (_, transition) => found.push(-1 - transition) < MAX_RESULTS,
      });
      return [...found, ...ofStates.map(truthOf)];
    } finally {
      evaluator.isPlain = false;
    }
  };
  return (): boolean => {
    const [kept, plain] = [results(false), results(true)];
    return kept.length === plain.length && kept.every((each, at) => each === plain[at]);
  };
}
