import { bytesIn, createStore, type NodeStore, NodeWriter, type StoreUse } from "../../engine/abi/node-store.js";
import { headerIn, SET, UNSET, type Value } from "./nodes.js";
import { ValueError } from "./value-error.js";

/** One thread's view of a heap of interned values, with the caches of that thread. */
export class Heap {
  readonly ranks = new Map<string, number>();
  readonly strings = new Map<string, Value>();
  readonly texts = new Map<Value, string>();
  /** The total length of `texts`. */
  cachedCharacters = 0;
  /** The explicit value of each lazy node that was forced. */
  readonly forced = new Map<Value, Value>();
  /** `1..n` at index n, or `UNSET`. */
  readonly tupleDomains = new Int32Array(1024);
  /** A direct-mapped table of pairs: a lazy set, and a value that is in it. */
  readonly members = new Int32Array(1 << 16);
  /** The closures of filtered sets and of lazy functions. */
  readonly tests: ((element: Value) => boolean)[] = [];
  readonly mappings: ((key: Value) => Value)[] = [];
  /** Counts closure calls and choices that each use has to repeat. A value that needs one is not in `forced`. */
  unrepeatable = 0;
  /** The cache of permute.ts, and the misses since it last grew. */
  images = new Int32Array(0);
  imageMisses = 0;
  readonly #store: NodeStore;
  readonly #writer: NodeWriter;
  #emptySet: Value = UNSET;

  private constructor(store: NodeStore, use: StoreUse, order: readonly string[]) {
    this.#store = store;
    this.#writer = new NodeWriter(store, use);
    for (const token of order) if (!this.ranks.has(token)) this.ranks.set(token, this.ranks.size);
  }

  /** Creates a heap for this thread alone. */
  static create(order: readonly string[]): Heap {
    return new Heap(createStore(), { isAlone: () => true, noRoom }, order);
  }

  /**
   * Uses the store of a search.
   *
   * @param order the tokens of the spec by first occurrence. All users of a store need the same list.
   */
  static attach(store: NodeStore, use: StoreUse, order: readonly string[]): Heap {
    return new Heap(store, use, order);
  }

  /** The words of all nodes. The array is valid until the next `begin`. */
  get words(): Int32Array {
    return this.#store.words;
  }

  get bytes(): number {
    return bytesIn(this.#store);
  }

  /** The most bytes for any one cache: a power of two, or infinite. */
  get cacheBytes(): number {
    return this.#store.cacheBytes;
  }

  get emptySet(): Value {
    if (this.#emptySet === UNSET) {
      const at = this.begin(1);
      this.words[at] = SET;
      this.#emptySet = this.finish(1);
    }
    return this.#emptySet;
  }

  word(index: number): number {
    return this.#store.words[index] as number;
  }

  header(value: Value): number {
    return headerIn(this.#store.words, value);
  }

  /** Starts a node of at most `count` words. Returns the index in `words` to write them at. Nodes do not nest. */
  begin(count: number): number {
    return this.#writer.begin(count);
  }

  /** Returns the value with the first `count` words written since `begin`. */
  finish(count: number): Value {
    return this.#writer.finish(count) << 1;
  }
}

function noRoom(): ValueError {
  return new ValueError("limit", "there is no memory for more values", "check the spec with smaller constants");
}
