import { heap as cells, HEAP_BYTES, initializeHeap, MAX_ADDRESS } from "../../compiler/abi/heap-layout.js";
import { defineHeapFunctions } from "../../compiler/values/intern.js";
import type { Memory } from "../../compiler/wasm/memory.js";
import { Module } from "../../compiler/wasm/module-builder.js";
import { BOOLEAN, HEADER, INTEGER, LENGTH, SET, TRUE, UNSET, type Value } from "./nodes.js";
import { ValueError } from "./value-error.js";

export interface HeapSetup {
  /** Holds an initialised or restored heap: see compiler/abi/heap-layout.ts. */
  readonly memory: Memory;
  /** Returns the number of the node with the words at an address. */
  readonly intern: (address: number, words: number) => number;
  /** The address and size of memory that only this thread uses. */
  readonly scratch: number;
  readonly scratchBytes: number;
  /** Enlarges the hash table if it is full. Omit it if other threads use the heap. */
  readonly rehash?: (() => unknown) | undefined;
  /** The tokens of the spec by first occurrence. All users of a heap need the same list. */
  readonly order: readonly string[];
}

const PAGE = 65536;
const PRIVATE_SCRATCH = 1024;
const PRIVATE_SCRATCH_BYTES = 1 << 16;
const CALLS_BETWEEN_REHASHES = 2048;

let privateModule: WebAssembly.Module | undefined;

function compilePrivateModule(): WebAssembly.Module {
  const module = new Module();
  const { intern, rehash } = defineHeapFunctions(module);
  module.export("intern", intern);
  module.export("rehash", rehash);
  return new WebAssembly.Module(module.encode());
}

/** One thread's view of a heap of interned values, with the caches of that thread. */
export class Heap {
  /** The memory. It may end before a node of another thread, and interning may detach it: see `view`. */
  words: Int32Array;
  readonly ranks = new Map<string, number>();
  readonly strings = new Map<string, Value>();
  readonly texts = new Map<Value, string>();
  /** The explicit value of each lazy node that was forced. */
  readonly forced = new Map<Value, Value>();
  /** `1..n` at index n, or `UNSET`. */
  readonly tupleDomains = new Int32Array(1024);
  /** A direct-mapped table of pairs: a lazy set, and a value that is in it. */
  readonly members = new Int32Array(1 << 16);
  /** The closures of filtered sets and of lazy functions. */
  readonly tests: ((element: Value) => boolean)[] = [];
  readonly mappings: ((key: Value) => Value)[] = [];
  /** The cache of permute.ts, and the misses since it last grew. */
  images = new Int32Array(0);
  imageMisses = 0;
  readonly #memory: Memory;
  readonly #intern: HeapSetup["intern"];
  readonly #rehash: HeapSetup["rehash"];
  #scratch: number;
  #scratchWords: number;
  #untilRehash = CALLS_BETWEEN_REHASHES;
  #emptySet: Value = UNSET;

  private constructor({ memory, intern, scratch, scratchBytes, rehash, order }: HeapSetup) {
    this.#memory = memory;
    this.#intern = intern;
    this.#rehash = rehash;
    this.#scratch = scratch >>> 2;
    this.#scratchWords = scratchBytes >>> 2;
    this.words = new Int32Array(memory.buffer);
    for (const token of order) if (!this.ranks.has(token)) this.ranks.set(token, this.ranks.size);
  }

  /** Creates a heap for this thread alone. */
  static create(order: readonly string[]): Heap {
    privateModule ??= compilePrivateModule();
    const start = PRIVATE_SCRATCH + PRIVATE_SCRATCH_BYTES;
    const memory = new WebAssembly.Memory({ initial: Math.ceil((start + HEAP_BYTES) / PAGE) + 16 });
    initializeHeap(new Int32Array(memory.buffer), start);
    const { exports } = new WebAssembly.Instance(privateModule, { env: { memory } });
    const guarded = (name: string): HeapSetup["intern"] => {
      const call = exports[name] as HeapSetup["intern"];
      return (address, words) => {
        try {
          return call(address, words);
        } catch (error) {
          throw error instanceof WebAssembly.RuntimeError ? noRoom() : error;
        }
      };
    };
    const rehash = guarded("rehash");
    return new Heap({
      memory,
      intern: guarded("intern"),
      rehash: () => rehash(0, 0),
      scratch: PRIVATE_SCRATCH,
      scratchBytes: PRIVATE_SCRATCH_BYTES,
      order,
    });
  }

  /** Uses the heap of a search. Attach again after the heap is cleared or restored: the caches hold ids. */
  static attach(setup: HeapSetup): Heap {
    return new Heap(setup);
  }

  get emptySet(): Value {
    if (this.#emptySet === UNSET) {
      const at = this.begin(1);
      this.words[at] = SET;
      this.#emptySet = this.finish(1);
    }
    return this.#emptySet;
  }

  /** Reads the word at an index of the memory. */
  word(index: number): number {
    const { words } = this;
    return (index < words.length ? words[index] : this.#cover(index + 1)[index]) as number;
  }

  header(value: Value): number {
    return value & 1 ? INTEGER : value <= TRUE ? BOOLEAN : this.word((value >> 1) + HEADER);
  }

  /** Returns a view that covers a node and all older ones. It is valid until the next `begin` or `finish`. */
  view(node: Value): Int32Array {
    const end = (node >> 1) + HEADER + this.word((node >> 1) + LENGTH);
    return end <= this.words.length ? this.words : this.#cover(end);
  }

  /** Starts a node of at most `count` words. Returns the index in `words` to write them at. Nodes do not nest. */
  begin(count: number): number {
    if (count > this.#scratchWords) this.#enlargeScratch(count);
    if (this.#scratch + count > this.words.length) this.#cover(this.#scratch + count);
    return this.#scratch;
  }

  /** Returns the value with the first `count` words written since `begin`. */
  finish(count: number): Value {
    const node = this.#intern(this.#scratch << 2, count);
    if (--this.#untilRehash === 0) {
      this.#untilRehash = CALLS_BETWEEN_REHASHES;
      this.#rehash?.();
    }
    return node << 1;
  }

  #cover(length: number): Int32Array {
    // `buffer` may lag behind the growth by another thread. Growing by nothing updates it.
    if (this.#memory.buffer.byteLength < length * 4) this.#memory.grow(0);
    this.words = new Int32Array(this.#memory.buffer);
    if (this.words.length < length) throw new Error("internal error: a value outside the heap");
    return this.words;
  }

  /** Takes a larger scratch area from the heap, in the way that `allocate` of compiler/values/intern.ts does. */
  #enlargeScratch(count: number): void {
    const words = 2 * count;
    const view = this.#cover(cells.full / 4 + 1);
    if ((Atomics.load(view, cells.next / 4) >>> 0) + words * 4 > MAX_ADDRESS) throw noRoom();
    const address = Atomics.add(view, cells.next / 4, words * 4) >>> 0;
    const missing = Math.ceil((address + words * 4) / PAGE) - this.#memory.grow(0);
    try {
      if (missing > 0) this.#memory.grow(missing);
    } catch (error) {
      throw error instanceof RangeError ? noRoom() : error;
    }
    this.#scratch = address >>> 2;
    this.#scratchWords = words;
  }
}

function noRoom(): ValueError {
  return new ValueError("limit", "there is no memory for more values", "check the spec with smaller constants");
}
