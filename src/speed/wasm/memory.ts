/** `WebAssembly.Memory`, or the part of it used here if the program has no types for WebAssembly. */
export type Memory = typeof globalThis extends { WebAssembly: { Memory: { prototype: infer T } } }
  ? T
  : { readonly buffer: ArrayBufferLike; grow(pages: number): number };

/** Typed arrays over a WebAssembly memory that may grow. An array is valid until compiled code is called. */
export class MemoryViews {
  readonly #memory: Memory;
  /** Another thread can grow a shared memory. Any other one detaches its arrays when it grows. */
  readonly #mayGrowUnnoticed: boolean;
  #bytes: Uint8Array;
  #words: Int32Array;
  #doubles: Float64Array;

  /** @param isPrefix true if the arrays need not cover what is added later. This is faster for a shared memory. */
  constructor(memory: Memory, { isPrefix = false } = {}) {
    this.#memory = memory;
    this.#mayGrowUnnoticed = !isPrefix && !(memory.buffer instanceof ArrayBuffer);
    this.#bytes = new Uint8Array(memory.buffer);
    this.#words = new Int32Array(memory.buffer);
    this.#doubles = new Float64Array(memory.buffer);
  }

  get bytes(): Uint8Array {
    this.#refresh();
    return this.#bytes;
  }

  get words(): Int32Array {
    this.#refresh();
    return this.#words;
  }

  get doubles(): Float64Array {
    this.#refresh();
    return this.#doubles;
  }

  /** Like `words`. Even a prefix then covers the addresses below `end`. */
  wordsUpTo(end: number): Int32Array {
    if (end > this.#bytes.length) this.#renew();
    return this.#words;
  }

  get(address: number): number {
    return this.#words[address >>> 2] ?? this.words[address >>> 2] ?? 0;
  }

  put(address: number, value: number): void {
    this.words[address >>> 2] = value;
  }

  #refresh(): void {
    if (this.#mayGrowUnnoticed || this.#bytes.length === 0) this.#renew();
  }

  #renew(): void {
    const { buffer } = this.#memory;
    if (this.#bytes.buffer === buffer) return;
    this.#bytes = new Uint8Array(buffer);
    this.#words = new Int32Array(buffer);
    this.#doubles = new Float64Array(buffer);
  }
}

/** A loop copies up to this many words faster than `set`, which needs a new view. */
const MAX_WORDS_IN_LOOP = 64;

/** Copies `count` words from one memory to another. */
export function copyRange(from: Int32Array, fromIndex: number, to: Int32Array, toIndex: number, count: number): void {
  if (count > MAX_WORDS_IN_LOOP) to.set(from.subarray(fromIndex, fromIndex + count), toIndex);
  else for (let at = 0; at < count; at++) to[toIndex + at] = from[fromIndex + at] ?? 0;
}
