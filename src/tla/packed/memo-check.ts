import { resultOrFault } from "../../core/contracts/transition-system.js";
import { asymmetryOf } from "../engine/checked-machine.js";
import type { Machine, Predicate } from "../engine/machine.js";
import { livenessOf } from "../temporal/liveness.js";

/*
 * Compares the memoised results for some states with a plain evaluation: the claims and constraints, the successors in
 * their order, and the atoms of temporal formulas. A state is compared just before it is expanded, with the results
 * that the search has kept by then.
 *
 * Most of the cost is that of compiling the plain code. So of many instances of one action or atom, such as those for
 * each process, a state compares only one. Further ones take turns as the search grows.
 */

const FIRST = 8;
/** A prime, as regular models repeat with short periods. From this number on, only its multiples are compared. */
const SPARSE = 8191;
/** Up to this many instances of actions, or of atoms, are all compared. */
const FEW = 8;
/** The claims and atoms of steps are compared on the first steps of a state. */
const MAX_STEPS = 4;
/** Bounds the numbers that are compared for one state, which can have millions of successors. */
const MAX_RESULTS = 1 << 12;

/** True for the first states, then for two in each doubling, and then for one in `SPARSE`. */
export function isSampled(number: number): boolean {
  if (number >= SPARSE) return number % SPARSE === 0;
  const before = number - 1;
  return number < FIRST || before % (1 << (30 - Math.clz32(before))) === 0;
}

/** Returns a function that selects the items for the state with a number. Instances of one thing have one key. */
function selector<T>(items: readonly T[], keyOf: (item: T) => unknown): (number: number) => readonly T[] {
  const groups = Map.groupBy(items, keyOf);
  return (number) => {
    const turns = 32 - Math.clz32(number / SPARSE + 1);
    return items.length <= FEW ? items : [...groups.values()].map((all) => all[(number % turns) % all.length] as T);
  };
}

function truthOf(code: Predicate): number {
  const truth = resultOrFault(code);
  return typeof truth === "boolean" ? Number(truth) : -1;
}

/** Returns a function that is true if both evaluations agree on the state in `now`. Claims are indices. */
export function memoCheck(machine: Machine, invariants: readonly number[], stepInvariants: readonly number[]) {
  const { evaluator, next, spec } = machine;
  const { atoms, actors } = livenessOf(machine);
  const ofSteps = [...stepInvariants.map((claim) => machine.claim(claim)), ...machine.actionConstraints()];
  const ofStates = [...invariants.map((claim) => machine.claim(claim)), ...machine.constraints()];
  const instancesFor = selector([...machine.instances.entries()], ([, { term }]) => term.expr);
  const atomsFor = selector(atoms.all, ({ term: { expr }, isStep }) => `${expr.span.start} ${expr.span.end} ${isStep}`);
  const results = (number: number, isPlain: boolean): readonly number[] => {
    const instances = new Set(instancesFor(number).map(([index]) => index));
    const indices = (ofStep: boolean) =>
      atomsFor(number).flatMap(({ index, isStep }) => (isStep === ofStep ? index : []));
    const atomsOfStep = (): readonly number[] => {
      const actor = isPlain ? undefined : actors.ofStep();
      return indices(true).map((atom) =>
        actor === undefined ? truthOf(atoms.code(atom)) : Number(actors.truth(atom, actor) ?? -1),
      );
    };
    const found: number[] = [];
    let steps = 0;
    const { level } = machine;
    evaluator.isPlain = isPlain;
    try {
      (isPlain ? machine : atoms.steps).successors({
        isSkipped: (instance) => !instances.has(instance),
        state: () => {
          const isChange = next.some((value, at) => value !== machine.now[at]);
          if (isChange && steps++ < MAX_STEPS) found.push(...ofSteps.map(truthOf), ...atomsOfStep());
          return found.push(machine.instance, ...next) < MAX_RESULTS;
        },
        // Memoised code may test the symmetry in more states than it has to.
        fault: (fault) => asymmetryOf(spec, fault) !== undefined || found.push(-1 - machine.instance) < MAX_RESULTS,
      });
      machine.level = level - 1;
      return [...found, ...[...ofStates, ...indices(false).map((atom) => atoms.code(atom))].map(truthOf)];
    } finally {
      evaluator.isPlain = false;
      machine.level = level;
    }
  };
  return (number: number): boolean => {
    const [kept, plain] = [results(number, false), results(number, true)];
    return kept.length === plain.length && kept.every((each, at) => each === plain[at]);
  };
}
