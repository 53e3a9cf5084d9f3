import { expect, test } from "vitest";
import {
  createStore,
  endOf,
  type NodeStore,
  reopen,
  sealedEnd,
  sealFirstChunks,
  share,
  takeChunk,
} from "../../../../src/speed/abi/node-store.js";
import { lastPartOf } from "../../../../src/tla/packed/archived-values.js";
import { Heap, type Value } from "../../../../src/tla/values/index.js";
import { SET } from "../../../../src/tla/values/nodes.js";

const attach = (store: NodeStore) => Heap.attach(store, { isAlone: () => true, noRoom: () => new Error("full") }, []);

function singleton(heap: Heap, element: Value): Value {
  const at = heap.begin(2);
  heap.words.set([SET, element], at);
  return heap.finish(2);
}

test.each([
  [1, 1],
  [2, 1],
  [3, 3],
])("a chunk is not sealed without one that it refers to: room for %i seals %i", (room, sealed) => {
  const store = createStore();
  const [first, second, third] = [attach(store), attach(store), attach(store)] as const;
  const ends = [first, second, third].map((heap, at) => {
    singleton(heap, 1_000_001 + 2 * at);
    return endOf(store);
  });
  singleton(second, third.emptySet);
  sealFirstChunks(store, 16 * (ends[room - 1] as number), (node) => lastPartOf(store.words, node));
  expect(sealedEnd(store)).toBe(ends[sealed - 1]);
});

test("threads that start late need no copy of a large store", () => {
  const store = createStore(2 ** 24, 2);
  takeChunk(store, 2 ** 18);
  const { words } = store;
  expect(store.isShared).toBe(false);
  share(store);
  expect([store.isShared, store.words === words]).toEqual([true, true]);
});

test("a small store reserves more than it may use, so that the allocator gives it fresh pages", () => {
  const store = createStore(2 ** 24);
  expect(takeChunk(store, 2 ** 19)).toBeGreaterThan(0);
  expect([store.words.byteLength, store.words.buffer.byteLength]).toEqual([2 ** 24, 2 ** 25]);
  expect(takeChunk(store, 2 ** 19)).toBe(0);
});

test("a small store keeps its limit and can be shared after its own thread has reopened it", () => {
  const store = createStore(2 ** 24);
  takeChunk(store, 2 ** 19);
  expect(takeChunk(reopen(store), 2 ** 19)).toBe(0);
  share(store);
  expect(store.words.byteLength).toBe(2 ** 24);
});
