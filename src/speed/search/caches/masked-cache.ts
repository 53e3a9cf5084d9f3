import type { Code, Local } from "../../wasm/function-builder.js";
import type { Module } from "../../wasm/module-builder.js";
import { differ, highestOf, inLocals, inMemory, type Load, mixOf, storeWords } from "../visited/hash.js";

/** The result of a lookup. */
export interface Lookup {
  /** The address of the entry that belongs to the key. */
  readonly entry: Local;
  /** Pushes 1 if the entry has another key. */
  isMiss(): Code;
  storeKey(): void;
}

/**
 * A direct-mapped cache for results that depend on some bits of a packed state. These bits are the key. An entry begins
 * with its key, which is compared in full.
 */
export class MaskedCache {
  readonly end: number;
  readonly #start: number;

  /** @param shape there are 2^`bits` entries of `bytes` bytes */
  constructor(
    module: Module,
    base: number,
    readonly shape: { readonly words64: number; readonly bits: number; readonly bytes: number },
  ) {
    this.#start = Math.ceil(base / 64) * 64;
    this.end = this.#start + (shape.bytes << shape.bits);
    // The key of zeros belongs to the first entry, so that entry must begin with another key.
    module.data(this.#start, new Uint8Array(8 * shape.words64).fill(1, 0, 1));
  }

  lookUp(code: Code, state: Load, mask: Load): Lookup {
    const { words64, bits, bytes } = this.shape;
    const key = inLocals(code, words64, (word) => {
      state(word);
      return mask(word).op("i64.and");
    });
    const entry = code.local("i32");
    mixOf(code, key, words64);
    highestOf(code, bits).elementAddress(bytes, this.#start).set(entry);
    return {
      entry,
      isMiss: () => differ(code, key, inMemory(code, entry), words64),
      storeKey: () => storeWords(code, entry, key, words64),
    };
  }
}
