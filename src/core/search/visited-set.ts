import type { StateList } from "../contracts/transition-system.js";

/*
 * The visited set of the reference search. States are numbered 0, 1, 2, … in the order in which they are found. Arrays
 * hold the data of each state at its number, so a state costs its own object and 20 to 30 bytes more.
 *
 * `slots` is a hash table with open addressing and linear probing. Its length is a power of two, and it is at most two
 * thirds full. A slot holds a state's number plus one, or 0 if it is free. The system's hash is mixed (Fibonacci
 * hashing, Knuth, TAOCP 6.4). Then the full hashes are compared, and if they are equal, the states themselves. So a
 * poor hash costs time, and never loses a state.
 */

/** Hash and equality of states, as in `TransitionSystem`. */
export interface Identity<S> {
  hash(state: S): number;
  equals(left: S, right: S): boolean;
  createList?(): StateList<S>;
}

/** The predecessor of an initial state. */
export const NOWHERE = -1;

const INITIAL_SIZE = 1 << 10;

export class VisitedSet<S> {
  readonly #identity: Identity<S>;
  readonly #states: StateList<S>;
  #hashes = new Int32Array(INITIAL_SIZE);
  #predecessors = new Int32Array(INITIAL_SIZE);
  #branches = new Uint32Array(INITIAL_SIZE);
  #outside = new Uint8Array(INITIAL_SIZE);
  #slots = new Int32Array(2 * INITIAL_SIZE);
  /** 32 minus the number of bits of a slot index. */
  #shift = 32 - Math.log2(2 * INITIAL_SIZE);

  constructor(identity: Identity<S>) {
    this.#identity = identity;
    this.#states = identity.createList?.() ?? [];
  }

  get size(): number {
    return this.#states.length;
  }

  /**
   * Returns the number of an equal state, or adds this one. A new state's number is the `size` before the call.
   *
   * @param isCopy true to add it in any case. Later calls still find the first number.
   */
  add(state: S, predecessor: number, branch: number, isCopy = false): number {
    const hash = this.#identity.hash(state) | 0;
    const mask = this.#slots.length - 1;
    let slot = Math.imul(hash, 0x9e3779b1) >>> this.#shift;
    for (;;) {
      const id = (this.#slots[slot] ?? 0) - 1;
      if (id < 0) break;
      if (this.#hashes[id] === hash && !isCopy && this.#isAt(id, state)) return id;
      slot = (slot + 1) & mask;
    }
    const id = this.#states.length;
    if (id === this.#hashes.length) this.#widen();
    this.#states.push(state);
    this.#hashes[id] = hash;
    this.#predecessors[id] = predecessor;
    this.#branches[id] = branch;
    this.#slots[slot] = id + 1;
    if (3 * this.#states.length > 2 * this.#slots.length) this.#rehash();
    return id;
  }

  state(id: number): S {
    const state = id < 0 ? undefined : this.#states.at(id);
    if (state === undefined) throw new RangeError(`no state ${id}`);
    return state;
  }

  predecessor(id: number): number {
    return this.#predecessors[id] ?? NOWHERE;
  }

  /** Returns the index of the branch that first led to a state. For an initial state, it counts initial states. */
  branch(id: number): number {
    return this.#branches[id] ?? 0;
  }

  putOutside(id: number): void {
    this.#outside[id] = 1;
  }

  isOutside(id: number): boolean {
    return this.#outside[id] === 1;
  }

  #isAt(id: number, state: S): boolean {
    return this.#states.isAt?.(id, state) ?? this.#identity.equals(this.state(id), state);
  }

  #widen(): void {
    const length = 2 * this.#hashes.length;
    this.#hashes = widened(this.#hashes, new Int32Array(length));
    this.#predecessors = widened(this.#predecessors, new Int32Array(length));
    this.#branches = widened(this.#branches, new Uint32Array(length));
    this.#outside = widened(this.#outside, new Uint8Array(length));
  }

  #rehash(): void {
    const slots = new Int32Array(2 * this.#slots.length);
    const mask = slots.length - 1;
    this.#shift -= 1;
    for (let id = 0; id < this.#states.length; id++) {
      let slot = Math.imul(this.#hashes[id] ?? 0, 0x9e3779b1) >>> this.#shift;
      while (slots[slot] !== 0) slot = (slot + 1) & mask;
      slots[slot] = id + 1;
    }
    this.#slots = slots;
  }
}

function widened<A extends { set(from: A): void }>(from: A, to: A): A {
  to.set(from);
  return to;
}
