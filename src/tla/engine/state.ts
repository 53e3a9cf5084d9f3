import { type Identity, identified } from "./identity.js";
import type { Machine } from "./machine.js";

/** A state of the reference engine. */
export interface State {
  /** One value for each of `Spec.variables`. */
  readonly values: Int32Array;
  /** The number of states on the path by which it was found, for `TLCGet("level")`. */
  readonly level: number;
  /** True if it was made of values alone, so that its level is a guess. */
  readonly isDecoded?: boolean;
  /** The state before it on that path. */
  readonly before?: State | undefined;
  /** The index into `Machine.instances` of the action that led here on that path. */
  readonly instance?: number | undefined;
  /** The seed of the random values of its walk. Undefined in a search. */
  readonly walkKey?: number | undefined;
  /** Undefined if only `values` identifies it. */
  readonly identity?: Readonly<Identity> | undefined;
}

/** Sets the state, or the step, in which the machine evaluates. */
export function load(machine: Machine, state: State, after?: State): void {
  machine.now.set(state.values);
  if (after !== undefined) machine.next.set(after.values);
  machine.effects.state = state;
  machine.effects.after = after;
}

/** Returns the successor that the machine is visiting. */
export function successorOf(machine: Machine, before: State): State {
  const { next, instance, effects } = machine;
  effects.pending = "generated";
  try {
    const state = { values: next.slice(), level: before.level + 1, before, instance };
    const { walkKey } = before;
    return identified(machine, walkKey === undefined ? state : { ...state, walkKey }, false);
  } finally {
    effects.pending = undefined;
  }
}

export function hashValues(values: Int32Array): number {
  let hash = 0;
  for (let at = 0; at < values.length; at++) {
    hash = Math.imul(hash ^ (values[at] as number), 0x9e3779b1);
    hash ^= hash >>> 15;
  }
  return hash;
}

export function haveSameValues(one: Int32Array, other: Int32Array): boolean {
  for (let at = 0; at < one.length; at++) if (one[at] !== other[at]) return false;
  return true;
}
