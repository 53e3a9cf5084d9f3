import { totalmem } from "node:os";
import { createStore, endOf, type NodeStore, takeChunk } from "../../src/speed/abi/node-store.js";
import { Heap } from "../../src/tla/values/index.js";

/** The bytes that are skipped are only reserved, but a system reserves no more than it has. */
export function maySkip(bytes: number): boolean {
  return totalmem() > 1.5 * bytes;
}

/** Puts all further nodes after this many bytes. */
export function skipTo(bytes: number, store: NodeStore): void {
  if (takeChunk(store, bytes / 16 - endOf(store)) === 0) throw new Error(`cannot reserve ${bytes} bytes`);
}

const FAR = 2 ** 33;
const store = createStore(FAR + 2 ** 30);

/** Returns a heap in which the index of each word exceeds 31 bits, if the system allows that. */
export function farHeap(order: readonly string[]): Heap {
  if (maySkip(FAR) && endOf(store) < FAR / 16) skipTo(FAR, store);
  return Heap.attach(store, { isAlone: () => true, noRoom: () => new RangeError("the heap is full") }, order);
}
