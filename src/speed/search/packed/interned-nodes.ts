import { heap, NODE_HEADER, WORD_COUNT } from "../../abi/heap-layout.js";
import { NODE_LENGTH, NODE_WORDS, type NodeStore, NodeWriter, UNIT_WORDS } from "../../abi/node-store.js";
import type { Nodes, StoredLayout } from "../../abi/stored-layout.js";
import type { Workers } from "./workers.js";

/** Returns the interned values of a search. They must be used between batches. */
export function nodesOf(workers: Workers): Nodes {
  return workers.store === undefined ? heapNodes(workers) : storedNodes(workers.store);
}

const SAMPLED_BUCKETS = 1 << 12;

/** True if compiled code finds a sample of the nodes in a loaded heap, so that it hashes them as their writer did. */
export function findsOwnNodes(workers: Workers): boolean {
  const { instance } = workers.worker;
  const { views } = instance;
  const table = views.get(heap.buckets) >>> 2;
  const heads = views.words.slice(table, table + Math.min(SAMPLED_BUCKETS, views.get(heap.mask) + 1));
  const isFound = (address: number): boolean =>
    instance.call("intern", address + NODE_HEADER, views.get(address + WORD_COUNT)) === address >>> 2;
  return heads.every((address) => address === 0 || isFound(address));
}

function storedNodes(store: NodeStore): Nodes {
  const writer = new NodeWriter(store, { isAlone: () => true, noRoom: () => new RangeError("no memory for a node") });
  return {
    intern(words) {
      const at = writer.begin(words.length);
      store.words.set(words, at);
      return writer.finish(words.length);
    },
    words: (number) =>
      wordsAt(new Uint32Array(store.words.buffer), 4 * UNIT_WORDS * number, [4 * NODE_LENGTH, 4 * NODE_WORDS]),
  };
}

function heapNodes(workers: Workers): Nodes {
  return {
    /** @throws RangeError if there is no memory for the node */
    intern(words) {
      if (words.length === 0) return 0;
      const { plan, worker } = workers;
      if (words.byteLength > plan.shardRecords * plan.record * plan.shards)
        throw new RangeError("no memory for a node");
      worker.views.words.set(words, plan.newRecords >>> 2);
      try {
        return worker.instance.call("intern", plan.newRecords, words.length) >>> 0;
      } catch (error) {
        throw workers.heapIsFull ? new RangeError("no memory for a node") : error;
      }
    },
    words: (number) =>
      wordsAt(new Uint32Array(workers.worker.instance.views.words.buffer), 4 * number, [WORD_COUNT, NODE_HEADER]),
  };
}

/** The interned values of a saved search. */
export class SavedNodes implements Nodes {
  readonly #words: Uint32Array;
  readonly #start: number;
  readonly #node: StoredLayout["node"];

  /** @param start the address of the first word */
  constructor(words: Uint32Array, start: number, node: StoredLayout["node"]) {
    this.#words = words;
    this.#start = start;
    this.#node = node;
  }

  intern(): number {
    throw new Error("internal error: saved nodes are not added to");
  }

  words(number: number): Uint32Array {
    return number === 0 ? new Uint32Array(0) : wordsAt(this.#words, 4 * number - this.#start, this.#node);
  }
}

function wordsAt(memory: Uint32Array, address: number, [count, first]: StoredLayout["node"]): Uint32Array {
  const at = (address + first) / 4;
  return memory.slice(at, at + (memory[(address + count) / 4] ?? 0));
}
