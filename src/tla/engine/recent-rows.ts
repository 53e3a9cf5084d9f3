import { UNSET, type Value } from "../values/index.js";

const FIRST_ENTRIES = 1 << 6;
const MAX_ENTRIES = 1 << 12;

/** A direct-mapped cache from lists of values to results. Lists are compared in full. It grows with its misses. */
export class RecentRows {
  /** Entries of a list and its result. Valid until the next `find`. */
  words: Int32Array;
  readonly #width: number;
  readonly #maxBytes: number;
  #entries = FIRST_ENTRIES;
  #misses = 0;

  /** @param width the words of a list and of its result */
  constructor(width: number, maxBytes: number) {
    this.#width = width;
    this.#maxBytes = maxBytes;
    this.words = new Int32Array(FIRST_ENTRIES * width);
  }

  /** Returns the index of the result. If its first word is `UNSET`, the caller fills it in, and that word last. */
  find(values: Int32Array): number {
    if (this.#misses > this.#entries) this.#grow();
    const { length } = values;
    const { words } = this;
    let hash = 0;
    for (let at = 0; at < length; at++) hash = Math.imul(hash ^ (hash >>> 15) ^ (values[at] as Value), 0x9e37_79b1);
    const entry = this.#width * (hash >>> (Math.clz32(this.#entries) + 1));
    let at = 0;
    while (at < length && words[entry + at] === values[at]) at += 1;
    if (at === length) return entry + length;
    for (; at < length; at++) words[entry + at] = values[at] as Value;
    words[entry + length] = UNSET;
    this.#misses += 1;
    return entry + length;
  }

  #grow(): void {
    this.#misses = 0;
    if (this.#entries >= MAX_ENTRIES || 4 * this.words.byteLength > this.#maxBytes) return;
    this.#entries *= 4;
    this.words = new Int32Array(this.#entries * this.#width);
  }
}
