import { type Nodes, noNodes, type Recode, Unreadable } from "../../abi/stored-layout.js";
import {
  loadHeap,
  loadValues,
  type RelieveMemory,
  restoreCounters,
  type SavedBytes,
  type SavedSearch,
} from "./checkpoint.js";
import { withoutGaps } from "./heap-gaps.js";
import { findsOwnNodes, nodesOf, SavedNodes } from "./interned-nodes.js";
import type { SearchContext } from "./slow-path.js";
import type { Workers } from "./workers.js";

/** States that are packed at once. */
const BLOCK = 1 << 12;

type Take = (into: Uint8Array) => void;

/**
 * Restores a search that other code has saved, into an empty one. It reads the states by the saved layout, packs them
 * again, and builds a new visited set. Predecessors stay as they are. Sleep sets become empty, so those states are
 * expanded completely.
 *
 * @returns false if there is not enough memory
 * @throws the error of `from` if this code cannot read the states
 */
export function rebuild(
  context: SearchContext,
  saved: SavedSearch,
  from: SavedBytes,
  relieveMemory: RelieveMemory,
): boolean {
  try {
    return rebuildFrom(context, saved, from, relieveMemory);
  } catch (error) {
    if (error instanceof RangeError) return false;
    if (!(error instanceof Unreadable)) throw error;
    throw from.foreign?.(error.message) ?? from.damaged(error.message);
  }
}

function rebuildFrom(
  context: SearchContext,
  saved: SavedSearch,
  from: SavedBytes,
  relieveMemory: RelieveMemory,
): boolean {
  const { model, workers, foundStates, delayed } = context;
  const storage = model.storage?.();
  if (storage === undefined) throw from.damaged("its search is stored in another form");
  const take: Take = (into) => from.take(into);
  const { layout = storage.firstLayout(), heap } = saved;
  const { state: width, batch } = workers.plan;
  if (saved.state !== 8 * Math.ceil(layout.packed / 2)) throw new Unreadable("its states have another length");
  const now = workers.heapStart === undefined ? noNodes : nodesOf(workers);
  const isLayoutSame = JSON.stringify(layout) === JSON.stringify(storage.layout);
  // Interning all values again would take twice their memory.
  const keepsHeap = isLayoutSame && isHeapLoadable(saved, workers);
  // A store is loaded as it is, so its nodes keep their numbers.
  const keepsNumbers = keepsHeap || saved.store !== undefined || (now === noNodes && heap === undefined);
  const isSame = keepsNumbers && isLayoutSame;
  if (saved.store !== undefined && !isSame) throw new Unreadable("its states have another layout");
  const packer = (then: Nodes): ((states: Uint8Array) => Uint8Array) =>
    isSame ? (states) => states : packWith(storage.recoder(layout, then, now), saved.state, width);
  const block = Math.min(BLOCK, batch);

  // These states may refer to interned values, which come later in the checkpoint.
  const [first = 0, length = 0] = saved.lists[0] ?? [];
  const waiting = foundStates.createList(saved.state);
  waiting.load(first, length, take, () => relieveMemory([waiting]));
  loadLists(context, saved, take, relieveMemory);
  restoreCounters(workers, saved.counted);
  if (keepsHeap && !loadHeap(workers, saved, from)) return false;
  if (keepsHeap && !findsOwnNodes(workers)) throw new Unreadable("its values have other hashes");
  const then = heap === undefined || keepsHeap ? noNodes : savedNodes(saved, layout.node, take);
  if (!loadValues(workers, saved, from)) return false;
  relieveMemory([waiting]);
  const pack = packer(then);
  let row = first;
  const next = (states: Uint8Array): void => {
    waiting.read(row, states);
    row += states.length / saved.state;
    waiting.dropBefore(row);
  };
  foundStates.states.load(first, first, take);
  for (const states of blocks(length - first, block, saved.state, next)) {
    foundStates.states.append(pack(states));
    workers.rehash();
    relieveMemory([waiting]);
  }
  waiting.clear();

  const fits = saved.shards.map((size, shard) => delayed.growFor(shard, size));
  const addStates = (count: number, isToDisk: boolean): boolean => {
    for (const states of blocks(count, block, saved.state, take)) {
      for (const [shard, some] of byShard(workers, pack(states)))
        if (!delayed.addFound(shard, some, isToDisk)) return false;
      workers.rehash();
      relieveMemory();
    }
    return true;
  };
  for (const [shard, size] of saved.shards.entries()) {
    if (size === 0) continue;
    // Unchanged states come in the order of their hashes, so they would crowd into one part of a smaller table.
    const isToDisk = isSame && !fits[shard];
    // The first one may be the all-zero state.
    if (!addStates(1, false) || !addStates(size - 1, isToDisk)) return false;
  }
  return !workers.heapIsFull;
}

/** The form of a heap is fixed since release 0.5.0, the first that saves `arms`. */
function isHeapLoadable({ heap, store, arms }: SavedSearch, { heapStart }: Workers): boolean {
  return arms !== undefined && store === undefined && heap !== undefined && heap[0] === heapStart;
}

/** Loads the lists that follow the states. */
export function loadLists(
  { foundStates }: SearchContext,
  saved: SavedSearch,
  take: Take,
  relieveMemory: RelieveMemory,
): void {
  const { excluded, sleepSets, predecessors } = foundStates;
  const behind = saved.lists.slice(1);
  const load = (list: typeof predecessors.rows): void => {
    const [first, length] = behind.shift() ?? [0, 0];
    list.load(first, length, take, () => relieveMemory());
  };
  if (excluded !== undefined) load(excluded);
  if (behind.length > predecessors.lists.length) {
    const [first, length] = behind.shift() ?? [0, 0];
    for (const _ of blocks(length - first, BLOCK, 1, take));
  }
  sleepSets?.load(saved.next, saved.lists[0]?.[1] ?? 0, (into) => into.fill(0));
  predecessors.lists.forEach(load);
}

function savedNodes({ heap = [], gaps }: SavedSearch, node: readonly [number, number], take: Take): SavedNodes {
  const [start = 0, next = 0] = heap;
  const words = new Uint32Array(Math.ceil((next - start) / 4));
  for (const [from, to] of withoutGaps([start, next], gaps))
    take(new Uint8Array(words.buffer, from - start, to - from));
  return new SavedNodes(words, start, node);
}

/** Reads `count` states in blocks. Each block is valid until the next one is read. */
function* blocks(count: number, maxCount: number, width: number, take: Take): Generator<Uint8Array, void, undefined> {
  const room = new Uint8Array(Math.min(count, maxCount) * width);
  for (let left = count; left > 0; left -= maxCount) {
    const states = room.subarray(0, Math.min(left, maxCount) * width);
    take(states);
    yield states;
  }
}

/** Returns a function that packs a block of states again. Its result is valid until the next call. */
function packWith(recode: Recode, before: number, now: number): (states: Uint8Array) => Uint8Array {
  const [old, fresh] = [before / 4, now / 4];
  const packed = new Uint32Array(BLOCK * fresh);
  return (states) => {
    const words = new Uint32Array(states.buffer, states.byteOffset, states.length / 4);
    const count = words.length / old;
    packed.fill(0, 0, count * fresh);
    for (let at = 0; at < count; at++) {
      recode(words.subarray(at * old, (at + 1) * old), packed.subarray(at * fresh, (at + 1) * fresh));
    }
    return new Uint8Array(packed.buffer, 0, count * now);
  };
}

/** Splits a block of states by shard. */
function byShard({ plan, worker }: Workers, states: Uint8Array): Iterable<readonly [number, Uint8Array]> {
  if (plan.shards === 1) return [[0, states]];
  worker.views.bytes.set(states, plan.states);
  const parts = new Map<number, { readonly bytes: Uint8Array; length: number }>();
  for (let at = 0; at < states.length; at += plan.state) {
    const shard = worker.call.shardOf(plan.states + at);
    const part = parts.getOrInsertComputed(shard, () => ({ bytes: new Uint8Array(states.length), length: 0 }));
    part.bytes.set(states.subarray(at, at + plan.state), part.length);
    part.length += plan.state;
  }
  return Array.from(parts, ([shard, { bytes, length }]) => [shard, bytes.subarray(0, length)] as const);
}
