import { isSwitchedOff } from "../../core/base/shortcuts.js";

/*
 * The number of a node means nothing in another process. The flat form of a state is bytes in which each node is
 * replaced by its content. Equal states have equal bytes, and no flat form is the start of another.
 */

/** Converts between flat forms and the packed states in the memory of one instance. */
export interface FlatForm {
  /** Writes the key of a state that has one (`CompiledModel.keyWords64`). `write` and `read` leave the key out. */
  writeKey?(address: number, to: FlatWriter): void;
  write(address: number, to: FlatWriter): void;
  read(from: FlatReader, address: number): void;
}

/** A flat form for one search, which may refer to the nodes that it has sealed (node-store.ts). */
export interface ArchiveForm extends Pick<FlatForm, "write" | "read"> {
  /** Writes only the part that identifies the state. */
  writeKey(address: number, to: FlatWriter): void;
  /** Writes one value of hosted code. */
  writeValue?(id: number, to: FlatWriter): void;
  /** Moves a reader past the key with which a form begins. Undefined if the key is the whole form. */
  readonly skipKey?: ((from: FlatReader) => void) | undefined;
}

const CACHE_BITS = 15;
const CACHED_BYTES = 1 << 21;
/** A loop copies up to this many bytes faster than `set`, which needs a new view. */
const MAX_LOOP = 48;

/** Collects the bytes of a state. It remembers those of recent nodes, so a new heap needs a `reset`. */
export class FlatWriter {
  bytes = new Uint8Array(1 << 12);
  words = new Int32Array(this.bytes.buffer);
  length = 0;
  /** Direct-mapped entries: a node, its kind, and the start and the end of its bytes in `#cached`. */
  readonly #entries = new Int32Array(4 << CACHE_BITS);
  readonly #cached = new Uint8Array(CACHED_BYTES);
  #cachedEnd = 0;
  readonly #maxNodeBytes = isSwitchedOff("flat-nodes") ? 0 : CACHED_BYTES / 16;

  /** Drops the bytes and the remembered nodes. */
  reset(): void {
    this.length = 0;
    this.#entries.fill(0);
    this.#cachedEnd = 0;
  }

  /** Makes room for `count` more bytes. */
  reserve(count: number): void {
    if (this.length + count <= this.bytes.length) return;
    const words = new Int32Array(Math.ceil((this.length + count) / 2));
    words.set(this.words);
    this.words = words;
    this.bytes = new Uint8Array(words.buffer);
  }

  /** Writes 32 bits, seven at a time. */
  number(value: number): void {
    this.reserve(5);
    let rest = value;
    for (; rest >>> 7 !== 0; rest >>>= 7) this.bytes[this.length++] = rest | 128;
    this.bytes[this.length++] = rest;
  }

  /** Writes the bytes of a node that is not 0, and returns true, if it remembers them. */
  recall(node: number, kind: number): boolean {
    const entries = this.#entries;
    const at = entryOf(node, kind);
    if (entries[at] !== node || entries[at + 1] !== kind) return false;
    const start = entries[at + 2] as number;
    const end = entries[at + 3] as number;
    this.reserve(end - start);
    this.length = copy(this.#cached, start, end, this.bytes, this.length);
    return true;
  }

  /** Notes that the bytes from `start` on are those of a node. `kind` tells apart its possible meanings. */
  remember(node: number, kind: number, start: number): void {
    const entries = this.#entries;
    if (this.length - start > this.#maxNodeBytes) return;
    if (this.#cachedEnd + this.length - start > CACHED_BYTES) {
      entries.fill(0);
      this.#cachedEnd = 0;
    }
    const at = entryOf(node, kind);
    entries[at] = node;
    entries[at + 1] = kind;
    entries[at + 2] = this.#cachedEnd;
    this.#cachedEnd = copy(this.bytes, start, this.length, this.#cached, this.#cachedEnd);
    entries[at + 3] = this.#cachedEnd;
  }
}

function entryOf(node: number, kind: number): number {
  return (Math.imul(node + Math.imul(kind, 0x85eb_ca6b), 0x9e37_79b1) >>> (32 - CACHE_BITS)) << 2;
}

/** Returns the end of the copy. */
function copy(from: Uint8Array, start: number, end: number, to: Uint8Array, at: number): number {
  if (end - start > MAX_LOOP) to.set(from.subarray(start, end), at);
  else for (let index = start; index < end; index++) to[at + index - start] = from[index] as number;
  return at + end - start;
}

export class FlatReader {
  bytes: Uint8Array = new Uint8Array(0);
  at = 0;

  byte(): number {
    const byte = this.bytes[this.at++];
    if (byte === undefined) throw new Error("a stored state ends too early");
    return byte;
  }

  number(): number {
    let value = 0;
    for (let shift = 0; ; shift += 7) {
      const byte = this.byte();
      value |= (byte & 127) << shift;
      if (byte < 128) return value;
    }
  }
}
