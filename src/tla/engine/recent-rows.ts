import { UNSET, type Value } from "../values/index.js";

const FIRST_ENTRIES = 2;
const MAX_ENTRIES = 1 << 12;
/** A table grows while more than one in this many lookups misses. */
const MISS = 32;

/** A direct-mapped cache from lists of values to results. Lists are compared in full. It grows with its misses. */
export class RecentRows {
  /** Entries of a list and its result. Valid until the next `find`. */
  words: Int32Array;
  readonly #width: number;
  readonly #maxBytes: number;
  #entries = FIRST_ENTRIES;
  #debt = 0;

  /** @param width the words of a list and of its result */
  constructor(width: number, maxBytes: number, maxEntries = MAX_ENTRIES) {
    this.#width = width;
    this.#maxBytes = Math.min(maxBytes, 4 * width * maxEntries);
    this.words = new Int32Array(FIRST_ENTRIES * width);
  }

  /** Returns the index of the result. If its first word is `UNSET`, the caller fills it in, and that word last. */
  find(values: Int32Array, first: number, end: number): number {
    if (this.#debt > MISS * this.#entries) this.#grow();
    const { words } = this;
    let hash = 0;
    for (let at = first; at < end; at++) hash = Math.imul(hash ^ (hash >>> 15) ^ (values[at] as Value), 0x9e37_79b1);
    const start = this.#width * (hash >>> (Math.clz32(this.#entries) + 1)) - first;
    let at = first;
    while (at < end && words[start + at] === values[at]) at += 1;
    if (at === end) {
      if (this.#debt > 0) this.#debt -= 1;
      return start + end;
    }
    for (; at < end; at++) words[start + at] = values[at] as Value;
    words[start + end] = UNSET;
    this.#debt += MISS;
    return start + end;
  }

  #grow(): void {
    this.#debt = 0;
    if (2 * this.words.byteLength > this.#maxBytes) return;
    this.#entries *= 2;
    this.words = new Int32Array(this.#entries * this.#width);
  }
}
