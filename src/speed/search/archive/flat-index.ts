import { finishHash } from "../../../core/contracts/draws.js";
import { type ArchiveForm, FlatReader } from "../../abi/flat-form.js";
import { CachedRows } from "../storage/cached-rows.js";
import type { Disk } from "../storage/disk.js";
import type { FlatQueue } from "./flat-queue.js";
import { KeyIndex } from "./key-index.js";

/** Shares of the memory. */
const INDEX_SHARE = 1 / 2;
const FORMS_SHARE = 7 / 16;
const STARTS_SHARE = 1 / 16;

export interface FlatIndexOptions extends Pick<ArchiveForm, "skipKey"> {
  readonly disk: Disk;
  /** Of memory. */
  readonly bytes: number;
  /** If false, only the last page that was read is kept. */
  readonly keepsPages?: boolean;
  /** The bits of hashes that count. Tests make keys collide with it. */
  readonly hashMask?: number;
}

/**
 * Maps the flat keys of distinct states to their numbers, and numbers to flat forms, in a fixed amount of memory. A
 * form begins with its key, and no key is the start of another. Hashes only find forms, which are compared in full.
 *
 * A state is inserted when it is first wanted. The steps of a breadth-first search want new states in the order of
 * their numbers, and most others soon afterwards, while they are still in memory.
 *
 * All methods can throw `DiskError`.
 */
export class FlatIndex {
  /** How many states, the first ones, are in the index. */
  inserted = 0;
  readonly #queue: Pick<FlatQueue, "starts" | "forms">;
  readonly #starts: CachedRows;
  readonly #forms: CachedRows;
  readonly #index: KeyIndex;
  readonly #skipKey: ArchiveForm["skipKey"];
  readonly #hashMask: number;
  /** The start and the end of the form that was read last. */
  readonly #range = new Float64Array(2);
  readonly #rangeBytes = new Uint8Array(this.#range.buffer);
  readonly #reader = new FlatReader();
  #formLength = 0;
  /** The key that is wanted. */
  #key: Uint8Array = new Uint8Array();
  #keyStart = 0;
  #keyLength = 0;
  /** The state that was compared with it last. */
  #compared = 0;
  #firstHash = 0;
  #secondHash = 0;

  constructor(queue: Pick<FlatQueue, "starts" | "forms">, options: FlatIndexOptions) {
    const { disk, bytes, skipKey, keepsPages = true, hashMask = -1 } = options;
    this.#queue = queue;
    this.#starts = new CachedRows(queue.starts, keepsPages ? STARTS_SHARE * bytes : 1);
    this.#forms = new CachedRows(queue.forms, keepsPages ? FORMS_SHARE * bytes : 1);
    this.#index = new KeyIndex(disk, INDEX_SHARE * bytes, (number) => this.#isWanted(number));
    this.#skipKey = skipKey;
    this.#hashMask = hashMask;
  }

  /** Returns the number of the state whose key is some of these bytes, or undefined if there is none. */
  find(bytes: Uint8Array, start: number, length: number): number | undefined {
    this.#key = bytes;
    this.#keyStart = start;
    this.#keyLength = length;
    this.#hash(bytes, start, length);
    if (this.#index.has(this.#firstHash, this.#secondHash)) return this.#compared;
    while (this.inserted < this.#queue.starts.length) {
      this.insertNext();
      if (this.#hasReadKey()) return this.inserted - 1;
    }
    return undefined;
  }

  insertNext(): void {
    const reader = this.formOf(this.inserted);
    this.#skipKey?.(reader);
    this.#hash(reader.bytes, 0, this.#skipKey === undefined ? this.#formLength : reader.at);
    this.#index.add(this.#firstHash, this.#secondHash, this.inserted);
    this.inserted += 1;
  }

  /** Returns a reader at the start of a state's form. It is valid until the next call of any method. */
  formOf(number: number): FlatReader {
    const { starts, forms } = this.#queue;
    const range = this.#range;
    const reader = this.#reader;
    range[1] = forms.length;
    this.#starts.read(8 * number, number + 1 < starts.length ? 16 : 8, this.#rangeBytes);
    const start = range[0] as number;
    this.#formLength = ((range[1] as number) - start) | 0;
    if (this.#formLength > reader.bytes.length) reader.bytes = new Uint8Array(2 * this.#formLength);
    this.#forms.read(start, this.#formLength, reader.bytes);
    reader.at = 0;
    return reader;
  }

  #isWanted(number: number): boolean {
    this.#compared = number;
    this.formOf(number);
    return this.#hasReadKey();
  }

  /** True if the form that was read last begins with the wanted key. */
  #hasReadKey(): boolean {
    const { bytes } = this.#reader;
    const key = this.#key;
    const start = this.#keyStart;
    if (this.#formLength < this.#keyLength) return false;
    for (let at = this.#keyLength - 1; at >= 0; at--) if (bytes[at] !== key[start + at]) return false;
    return true;
  }

  #hash(bytes: Uint8Array, start: number, length: number): void {
    let one = length;
    let other = 0;
    for (let at = start, end = start + length; at < end; at++) {
      one = Math.imul(one ^ (bytes[at] as number), 0x9e37_79b1);
      other = Math.imul(((other << 13) | (other >>> 19)) + (bytes[at] as number), 0x85eb_ca6b);
    }
    this.#firstHash = finishHash(one + finishHash(other)) & this.#hashMask;
    this.#secondHash = finishHash(other ^ finishHash(one)) & this.#hashMask;
  }
}
