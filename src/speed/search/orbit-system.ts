import {
  type StepVisitor,
  type Transition,
  type TransitionSystem,
  type Truth,
  visitBranches,
} from "../../core/contracts/transition-system.js";
import type { PathState } from "../../core/search/path.js";

/** Thrown if what a search of orbits has found is not so in the original system. */
export class OrbitMismatch extends Error {}

export type Representative<S> = (state: S) => S;

/**
 * A system of the representatives of another system's orbits. A representative has as many branches as in the original
 * system, in the same order.
 */
export class OrbitSystem<S> implements TransitionSystem<S> {
  readonly transitions: readonly Transition[];
  readonly invariants: number;
  readonly reachables: number;
  readonly constraints: number;
  readonly stepInvariants: number;
  readonly hasCrashes: boolean | undefined;
  readonly original: TransitionSystem<S>;
  readonly #representative: Representative<S>;

  constructor(system: TransitionSystem<S>, representative: Representative<S>) {
    this.original = system;
    this.#representative = representative;
    this.hasCrashes = system.hasCrashes;
    this.transitions = system.transitions;
    this.invariants = system.invariants;
    this.reachables = system.reachables;
    this.constraints = system.constraints;
    this.stepInvariants = system.stepInvariants;
  }

  initial({ state, fault }: Parameters<TransitionSystem<S>["initial"]>[0]): void {
    this.original.initial({ state: (first) => state(this.#representative(first)), fault });
  }

  successors(from: S, visitor: StepVisitor<S>): void {
    this.original.successors(from, {
      step: (next, transition) => visitor.step(this.#representative(next), transition, next),
      fault: (fault, transition) => visitor.fault(fault, transition),
    });
  }

  hash(state: S): number {
    return this.original.hash(state);
  }

  equals(left: S, right: S): boolean {
    return this.original.equals(left, right);
  }

  haveOtherValues(left: S, right: S): boolean {
    return this.original.haveOtherValues?.(left, right) === true;
  }

  invariant(index: number, state: S): Truth {
    return this.original.invariant(index, state);
  }

  reachable(index: number, state: S): Truth {
    return this.original.reachable(index, state);
  }

  constraint(index: number, state: S): Truth {
    return this.original.constraint(index, state);
  }

  stepInvariant(index: number, before: S, after: S): Truth {
    return this.original.stepInvariant(index, before, after);
  }

  mayTerminate(state: S): Truth {
    return this.original.mayTerminate(state);
  }
}

/**
 * Returns a path of the original system through the orbits of a path of representatives. It takes the first branch that
 * leads to the next orbit. So every step is one of the original system, and no permutation is needed.
 *
 * @throws OrbitMismatch if there is none
 */
export function unpermuted<S>(
  system: TransitionSystem<S>,
  representative: Representative<S>,
  path: readonly PathState<S>[],
): PathState<S>[] {
  const behaviour: PathState<S>[] = [];
  for (const { state } of path) {
    const next = findStep(system, behaviour.at(-1)?.state, (reached) => system.equals(representative(reached), state));
    if (next === undefined)
      throw new OrbitMismatch("internal error: a behaviour found up to symmetry is none of the spec");
    behaviour.push(next);
  }
  return behaviour;
}

/** Returns the first branch of a state, or of the initial states, to a wanted state. */
export function findStep<S>(
  system: TransitionSystem<S>,
  from: S | undefined,
  wanted: (state: S) => boolean,
): PathState<S> | undefined {
  let found: PathState<S> | undefined;
  visitBranches(system, from, (state, branch) => {
    if (wanted(state)) found = { state, branch };
    return found === undefined;
  });
  return found;
}
