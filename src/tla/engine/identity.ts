import { catchFault, resultOrFault, type Truth } from "../../core/contracts/transition-system.js";
import type { Spec } from "../core.js";
import { fromInteger, UNSET, type Value } from "../values/index.js";
import { defersConstraints, hasVolatileConstraints } from "./findings.js";
import type { Machine, MachineOptions, Predicate } from "./machine.js";
import { Orbits } from "./orbits.js";
import type { State } from "./state.js";
import { compileKeys, type Key } from "./tuple-keys.js";
import { compileView } from "./view.js";

/*
 * What tells the states of a search apart, besides their values.
 *
 * ACTION_CONSTRAINT. A step that violates one leads to a marked copy of its target, which is outside a constraint of
 * the same name. So the claims about the step and its target are checked, the source is no deadlock, and nothing is
 * expanded.
 *
 * VIEW. Only the key identifies a state, and a search keeps the first state with each key. That of a state inside the
 * constraints is its view. A state outside must not hide one inside, so its key is the whole state.
 *
 * A CONSTRAINT that reads more than the state: see `hasVolatileConstraints`. As in TLC, it is evaluated each time that
 * a state is generated, before all else. If it is not true then, the step leads to a marked copy.
 */

/** True if states are identified by keys. */
export function hasKeys({ view, symmetry }: Spec, options: MachineOptions): boolean {
  return view !== undefined || (symmetry !== undefined && options.symmetry === "trusted");
}

export interface Identity {
  /** The index of the first action constraint that the step violates, plus one. 0 if there is none. */
  dropped: number;
  /** `UNSET` unless `hasKeys`. */
  key: Value;
  /** True if `key` is of a state outside the constraints. */
  isOutside: boolean;
  /** Only for such constraints: the first one that was not true, or `null` if there is none. */
  excluded?: Exclusion | null;
}

interface Exclusion {
  readonly index: number;
  readonly truth: Truth;
}

const identifiers = new WeakMap<Machine, Identifier>();

/** Adds its identity to the initial state in `now`, or to the successor in `next`, if values do not suffice. */
export function identified(machine: Machine, state: State, isInitial: boolean): State {
  const identifier = identifiers.getOrInsertComputed(machine, () => new Identifier(machine));
  if (!identifier.isNeeded || (identifier.isDeferred && !isInitial)) return state;
  return { ...state, identity: { ...identifier.identify(isInitial, state) } };
}

/** Computes the identity of the branch that a visitor of the machine receives. */
export class Identifier {
  /** False if values suffice. */
  readonly isNeeded: boolean;
  /** See `defersConstraints`. */
  readonly isDeferred: boolean;
  readonly #identity: Identity = { dropped: 0, key: UNSET, isOutside: false };
  readonly #machine: Machine;
  readonly #actionConstraints: readonly Predicate[];
  readonly #exclusionOf: (() => Exclusion | null) | undefined;
  readonly #keyOf: ((isInitial: boolean, state: State | undefined) => Value) | undefined;
  readonly #saved: Int32Array;

  /** @param isReduced true if a key stands for its orbit, as it always does under a trusted symmetry */
  constructor(machine: Machine, isReduced = false) {
    const orbits = isReduced || machine.options.symmetry === "trusted" ? Orbits.of(machine) : undefined;
    this.#machine = machine;
    this.isDeferred = defersConstraints(machine);
    this.#actionConstraints = machine.actionConstraints();
    // Behind a gate, their only effects are writes that are dropped.
    const isVolatile = machine.evaluator.gate === undefined && hasVolatileConstraints(machine);
    this.#exclusionOf = isVolatile ? compileExclusion(machine) : undefined;
    this.#keyOf = hasKeys(machine.spec, machine.options) ? this.#compileKey(orbits) : undefined;
    this.#saved = new Int32Array(machine.now.length);
    this.isNeeded = this.#actionConstraints.length > 0 || this.#exclusionOf !== undefined || this.#keyOf !== undefined;
  }

  /**
   * Identifies the initial state in `now`, or the successor in `next`. The result is valid until the next call.
   *
   * @param state the same state, if `TLCGet` may need it
   * @throws EvaluationFault, which ends the branch like an error in the action
   */
  identify(isInitial: boolean, state?: State): Readonly<Identity> {
    const identity = this.#identity;
    const constraints = this.#actionConstraints;
    identity.dropped = 0;
    if (this.#exclusionOf !== undefined) identity.excluded = this.#inState(this.#exclusionOf, isInitial, state);
    for (let at = 0; at < constraints.length && !isInitial && !identity.excluded && identity.dropped === 0; at++)
      if (!(constraints[at] as Predicate)()) identity.dropped = at + 1;
    // A walk compares no states.
    if (this.#machine.evaluator.wideSets.draws !== undefined) identity.key = UNSET;
    else if (this.#keyOf !== undefined) identity.key = this.#keyOf(isInitial, state);
    return identity;
  }

  #inState<T>(evaluate: () => T, isInitial: boolean, state: State | undefined): T {
    const { now, next, effects } = this.#machine;
    const before = effects.state;
    this.#saved.set(now);
    if (!isInitial) now.set(next);
    effects.state = state;
    try {
      return evaluate();
    } finally {
      now.set(this.#saved);
      effects.state = before;
    }
  }

  #compileKey(orbits: Orbits | undefined): (isInitial: boolean, state: State | undefined) => Value {
    const machine = this.#machine;
    const identity = this.#identity;
    const { heap, now, next } = machine;
    const constraints = machine.constraints();
    const view = compileView(machine, orbits);
    const marked = new Int32Array(now.length + 1);
    let outside: Key | undefined;
    const isInside = (): boolean =>
      identity.excluded === undefined ? constraints.every((constraint) => constraint()) : identity.excluded === null;
    const onFault = (): boolean => false;
    const keyOf = (values: Int32Array): Value => {
      identity.isOutside = identity.dropped > 0 || (constraints.length > 0 && !catchFault(isInside, onFault));
      if (!identity.isOutside) return view.keyOf(values);
      marked.set(values);
      marked[values.length] = fromInteger(heap, identity.dropped);
      outside ??= compileKeys(machine, Array.from({ length: marked.length }), orbits);
      return outside(marked);
    };
    if (constraints.length === 0 && !view.isEvaluated) return (isInitial) => keyOf(isInitial ? now : next);
    const keyOfNow = (): Value => keyOf(now);
    return (isInitial, state) => this.#inState(keyOfNow, isInitial, state);
  }
}

function compileExclusion(machine: Machine): () => Exclusion | null {
  const constraints = machine.constraints();
  return () => {
    for (const [index, constraint] of constraints.entries()) {
      const truth = resultOrFault(constraint);
      if (truth !== true) return { index, truth };
    }
    return null;
  };
}
