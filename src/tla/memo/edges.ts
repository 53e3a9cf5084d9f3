import type { Value } from "../values/index.js";

/* A hash table with linear probing. An entry is a node, an answer, the next node and one unused word. */

export const TARGET = 2;

const FIRST_BITS = 6;
const MAX_BITS = 21;

export class Edges {
  table = new Int32Array(4 << FIRST_BITS);
  #shift = 32 - FIRST_BITS;
  #count = 0;
  readonly #maxBits: number;

  constructor(maxBytes = Number.POSITIVE_INFINITY) {
    this.#maxBits = Math.min(MAX_BITS, Math.log2(maxBytes / 16));
  }

  get isFull(): boolean {
    return this.#count > (1 << this.#maxBits) * 0.6;
  }

  /** Returns the index of an entry in `table`, or the complement of the index where it belongs. */
  find(node: number, answer: Value): number {
    const { table } = this;
    const mask = table.length - 1;
    let at = (Math.imul(Math.imul(node, 0x85eb_ca6b) + answer, 0x9e37_79b1) >>> this.#shift) << 2;
    for (; table[at] !== 0; at = (at + 4) & mask) if (table[at] === node && table[at + 1] === answer) return at;
    return ~at;
  }

  /** Adds an edge that is not there. */
  add(node: number, answer: Value, target: number): void {
    if (++this.#count * 8 > this.table.length && this.#shift > 32 - this.#maxBits) this.#grow();
    this.#put(node, answer, target);
  }

  clear(): void {
    this.table.fill(0);
    this.#count = 0;
  }

  #put(node: number, answer: Value, target: number): void {
    const { table } = this;
    const at = ~this.find(node, answer);
    table[at] = node;
    table[at + 1] = answer;
    table[at + TARGET] = target;
  }

  #grow(): void {
    const old = this.table;
    this.table = new Int32Array(2 * old.length);
    this.#shift -= 1;
    for (let at = 0; at < old.length; at += 4) {
      const node = old[at] as number;
      if (node !== 0) this.#put(node, old[at + 1] as Value, old[at + TARGET] as number);
    }
  }
}
