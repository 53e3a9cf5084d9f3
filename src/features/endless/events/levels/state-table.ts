import { doubled } from "../../../../speed/search/walk/likeness/columns.js";

/** Numbers packed states in the order in which they are added. Each has a note: where it came from. */
export class StateTable {
  size = 0;
  states: Int32Array;
  notes: Int32Array;
  /** Pairs of a number plus one and a hash. */
  #slots: Int32Array;

  constructor(readonly width: number) {
    this.notes = new Int32Array(1 << 8);
    this.states = new Int32Array(this.notes.length * width);
    this.#slots = new Int32Array(4 * this.notes.length);
  }

  /** Returns false if the state is known. */
  add(from: Int32Array, at: number, note: number): boolean {
    const { width, states } = this;
    const slots = this.#slots;
    let hash = 0;
    for (let word = 0; word < width; word++) {
      hash = Math.imul(hash ^ (from[at + word] as number), 0x9e3779b1);
      hash ^= hash >>> 15;
    }
    const mask = slots.length - 2;
    let slot = (hash << 1) & mask;
    for (; slots[slot] !== 0; slot = (slot + 2) & mask) {
      if (slots[slot + 1] !== hash) continue;
      const start = ((slots[slot] as number) - 1) * width;
      let same = 0;
      while (same < width && states[start + same] === from[at + same]) same++;
      if (same === width) return false;
    }
    for (let word = 0; word < width; word++) states[this.size * width + word] = from[at + word] as number;
    this.notes[this.size] = note;
    slots[slot] = ++this.size;
    slots[slot + 1] = hash;
    if (this.size === this.notes.length) this.#grow();
    return true;
  }

  at(number: number): Int32Array {
    return this.states.slice(number * this.width, (number + 1) * this.width);
  }

  #grow(): void {
    this.states = doubled(this.states);
    this.notes = doubled(this.notes);
    const old = this.#slots;
    const slots = new Int32Array(2 * old.length);
    const mask = slots.length - 2;
    for (let at = 0; at < old.length; at += 2) {
      if (old[at] === 0) continue;
      let slot = ((old[at + 1] as number) << 1) & mask;
      while (slots[slot] !== 0) slot = (slot + 2) & mask;
      slots[slot] = old[at] as number;
      slots[slot + 1] = old[at + 1] as number;
    }
    this.#slots = slots;
  }
}
