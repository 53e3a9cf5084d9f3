import {
  type Fault,
  resultOrFault,
  type StepVisitor,
  type Transition,
  type TransitionSystem,
  type Truth,
} from "../../engine/transition-system.js";
import { present } from "../../values/value.js";
import { UNSET } from "../values/index.js";
import { identified } from "./identity.js";
import type { Machine, Predicate } from "./machine.js";
import { type CountPossible, compilePossible } from "./possible.js";
import { hashValues, haveSameValues, load, type State, successorOf } from "./state.js";

/** A branch out of a state. `instance` is an index into `Machine.instances`. */
export type Ending = { readonly transition: number; readonly instance: number } & (
  | { readonly next: State; readonly fault: undefined }
  | { readonly next: undefined; readonly fault: Fault }
);

/** Lists the branches out of a state, up to a number of them. */
export function endingsOf(machine: Machine, state: State, most = Number.POSITIVE_INFINITY): readonly Ending[] {
  const endings: Ending[] = [];
  load(machine, state);
  machine.successors({
    state: (transition) => {
      const next = successorOf(machine, state);
      return endings.push({ transition, instance: machine.instance, next, fault: undefined }) < most;
    },
    fault: (fault, transition) =>
      endings.push({ transition, instance: machine.instance, next: undefined, fault }) < most,
  });
  return endings;
}

/** The states and steps of a machine. Its action constraints follow its constraints. */
export class TlaSystem implements TransitionSystem<State> {
  readonly transitions: readonly Transition[];
  readonly invariants: number;
  readonly reachables = 0;
  readonly constraints: number;
  readonly stepInvariants: number;
  readonly #machine: Machine;
  readonly #invariants: readonly Predicate[];
  readonly #stepInvariants: readonly Predicate[];
  readonly #constraints: readonly Predicate[];
  readonly #countPossible: CountPossible | undefined;

  /** Claims are indices into `Machine.claims`. */
  constructor(machine: Machine, invariants: readonly number[], stepInvariants: readonly number[]) {
    this.#machine = machine;
    this.#invariants = invariants.map((claim) => machine.claim(claim));
    this.#stepInvariants = stepInvariants.map((claim) => machine.claim(claim));
    this.#constraints = machine.constraints();
    this.#countPossible = compilePossible(machine);
    this.transitions = machine.transitions;
    this.invariants = invariants.length;
    this.stepInvariants = stepInvariants.length;
    this.constraints = this.#constraints.length + machine.spec.actionConstraints.length;
  }

  initial(visitor: { state(state: State): boolean; fault(fault: Fault): boolean }): void {
    const machine = this.#machine;
    const { now, effects } = machine;
    const visit = (): boolean => {
      const values = now.slice();
      effects.countInitial();
      const state = identified(machine, { values, level: 1 }, true);
      const goesOn = effects.aside(() => {
        const fault = this.#countPossible?.(state);
        return fault === undefined ? visitor.state(state) : visitor.fault(fault);
      });
      now.set(values);
      return goesOn;
    };
    effects.searching(() => machine.initial({ state: visit, fault: (fault) => visitor.fault(fault) }));
  }

  successors(state: State, visitor: StepVisitor<State>): void {
    for (const { next, fault, transition } of this.expand(state)) {
      const wrong = next === undefined ? fault : this.#countPossible?.(next);
      if (!(wrong === undefined ? visitor.step(present(next), transition) : visitor.fault(wrong, transition))) return;
    }
  }

  protected expand(state: State): readonly Ending[] {
    return this.#machine.effects.searching(() => endingsOf(this.#machine, state));
  }

  hash({ values, identity }: State): number {
    return hashValues(identity === undefined || identity.key === UNSET ? values : Int32Array.of(identity.key));
  }

  equals(left: State, right: State): boolean {
    const [one, other] = [left.identity, right.identity];
    if (one !== undefined && one.key !== UNSET) return one.key === other?.key && one.isOutside === other.isOutside;
    return one?.dropped === other?.dropped && haveSameValues(left.values, right.values);
  }

  invariant(index: number, state: State): Truth {
    const { effects } = this.#machine;
    effects.isOfNewState = true;
    const truth = this.#evaluate(this.#invariants[index], state);
    effects.isOfNewState = false;
    return truth;
  }

  reachable(): Truth {
    return false;
  }

  constraint(index: number, state: State): Truth {
    const { length } = this.#constraints;
    if (index >= length) return state.identity?.dropped !== index - length + 1;
    return this.#evaluate(this.#constraints[index], state);
  }

  stepInvariant(index: number, before: State, after: State): Truth {
    return this.#evaluate(this.#stepInvariants[index], before, after);
  }

  mayTerminate(): Truth {
    return !this.#machine.checksDeadlock;
  }

  #evaluate(predicate: Predicate | undefined, state: State, after?: State): Truth {
    load(this.#machine, state, after);
    return this.#machine.effects.searching(() => resultOrFault(present(predicate)));
  }
}
