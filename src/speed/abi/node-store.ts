/*
 * THE INTERNED VALUES OF HOSTED CODE
 *
 * Like the heap of speed/compiler/values/intern.ts, a store has each distinct list of words once. It is not in a
 * WebAssembly memory, which ends at 4 GiB. It is one array of units of 16 bytes:
 *
 *   cells    see `cell`
 *   chunks   a unit with the numbers of units that the chunk has and that it uses, then nodes
 *   a node   the next node in its bucket or 0, the number of words that follow, the words
 *
 * The number of a node is that of its first unit. The index of a word may exceed 31 bits: no bit operator takes it.
 *
 * Each `NodeWriter` fills chunks of its own. It links a node with a compare-and-swap of the bucket's head, and searches
 * the bucket again if the head has changed. So threads need no lock.
 *
 * A small store grows by copying. A large or shared one reserves all that it may need. The system provides a page only
 * when it is written to.
 *
 * The first chunks can be sealed. They get no more nodes, so none of theirs refers to a later chunk. A search can then
 * drop all later chunks at once.
 */

/** Plain data. After `share`, another thread can `reopen` a clone. */
export interface NodeStore {
  words: Int32Array;
  buckets: Int32Array;
  isShared: boolean;
  /** If true, a large store is in shared memory before `share`, where a copy would double its resident memory. */
  readonly mayBeShared: boolean;
  /** The most units. */
  limit: number;
  /** The most bytes for any one cache of an evaluator that uses the store. */
  readonly cacheBytes: number;
}

export const UNIT_WORDS = 4;
export const UNIT_BYTES = 4 * UNIT_WORDS;

/** Word offsets in a node. The first word is the link. */
export const NODE_LENGTH = 1;
export const NODE_WORDS = 2;

/** The word offset in a chunk of the units in use. Its first word has all units. Both include the first unit. */
const USED = 1;

/** Indices of words: the first free unit, the number of nodes (roughly), that of buckets minus one, and `sealedEnd`. */
const cell = { end: 0, count: 1, mask: 2, sealed: 3 } as const;
const FIRST_CHUNK = 4;

/** Twice the number of a node fits 31 bits, and an array has at most 2^32 elements. */
const MAX_STORE_BYTES = 2 ** 34;
const DEFAULT_BYTES = 2 ** 32;
const FIRST_UNITS = 1 << 17;
/** Reserving causes a garbage collection. A random walk stays below this size. */
const MAX_COPIED_UNITS = 1 << 21;
/** The arrays that a store leaves behind stay resident for a while. */
const MAX_COPIED_SHARE = 1 / 64;
/**
 * For a smaller array, glibc reuses freed memory and clears it, which makes all of it resident. That would happen to
 * the scratch heap of each new evaluator, once a search has dropped its values.
 */
const MIN_RESERVED_BYTES = 2 ** 25;
const CHUNK_UNITS = 1 << 12;
/** A chunk has room for this many nodes like its first one, unless it would exceed `MAX_CHUNK_UNITS`. */
const NODES_PER_CHUNK = 32;
const MAX_CHUNK_UNITS = 1 << 20;
const FIRST_BUCKETS = 1 << 12;
const UNITS_PER_BUCKET = 4;
const NODES_PER_COUNT = 1 << 10;

/** The share of a worker's memory that one cache may take. */
const CACHE_SHARE = 1 / 48;
const MIN_CACHE_BYTES = 1 << 20;

/** @param maxBytes the most bytes of nodes */
export function createStore(maxBytes = DEFAULT_BYTES, workers = 1): NodeStore {
  const cacheBytes = Math.max(MIN_CACHE_BYTES, 2 ** Math.floor(Math.log2((CACHE_SHARE * maxBytes) / workers)));
  const limit = Math.max(FIRST_UNITS, Math.floor(Math.min(maxBytes, MAX_STORE_BYTES) / UNIT_BYTES));
  const none = new Int32Array(0);
  const store = { words: none, buckets: none, isShared: false, mayBeShared: workers > 1, limit, cacheBytes };
  // V8 discards all code that reads a field when that first changes. So it changes before there is such code.
  Object.assign(store, arraysOf(FIRST_UNITS, false));
  store.words[cell.end] = FIRST_CHUNK;
  store.words[cell.sealed] = FIRST_CHUNK;
  store.words[cell.mask] = FIRST_BUCKETS - 1;
  return store;
}

function arraysOf(units: number, isShared: boolean, minBytes = 0): Pick<NodeStore, "words" | "buckets"> {
  const array = (length: number, bytes = 0) =>
    new Int32Array(new (isShared ? SharedArrayBuffer : ArrayBuffer)(Math.max(4 * length, bytes)), 0, length);
  const buckets = array(2 ** Math.ceil(Math.log2(units / UNITS_PER_BUCKET)));
  return { words: array(units * UNIT_WORDS, minBytes), buckets };
}

/** The first free unit. */
export function endOf({ words }: NodeStore): number {
  return words[cell.end] as number;
}

/** Bytes of the chunks and of the buckets in use. */
export function bytesIn(store: NodeStore): number {
  return endOf(store) * UNIT_BYTES + 4 * ((store.words[cell.mask] as number) + 1);
}

export function capacityOf({ limit }: NodeStore): number {
  return limit * UNIT_BYTES;
}

export function tableOf({ words }: NodeStore): { readonly nodes: number; readonly buckets: number } {
  return { nodes: words[cell.count] as number, buckets: (words[cell.mask] as number) + 1 };
}

/** The first unit that is not sealed. */
export function sealedEnd({ words }: NodeStore): number {
  return words[cell.sealed] as number;
}

/** Seals all chunks, or those that a saved store had sealed. No other thread may use the store. */
export function seal(store: NodeStore, end = endOf(store)): void {
  store.words[cell.sealed] = end;
}

/**
 * If nothing is sealed, seals the most chunks within `maxBytes` that refer to no later one.
 *
 * @param lastPartOf returns the greatest number of a node that a node refers to
 */
export function sealFirstChunks(store: NodeStore, maxBytes: number, lastPartOf: (node: number) => number): void {
  if (sealedEnd(store) > FIRST_CHUNK) return;
  const { words } = store;
  let last = 0;
  for (const [start, end] of chunksOf(store)) {
    const next = start / UNIT_WORDS + (words[start] as number);
    if (next * UNIT_BYTES > maxBytes) return;
    for (let at = start + UNIT_WORDS; at < end; at += UNIT_WORDS * unitsOf(words[at + NODE_LENGTH] as number))
      last = Math.max(last, lastPartOf(at / UNIT_WORDS));
    if (last < next) seal(store, next);
  }
}

/** No other thread may use the store. Its writers must not be used again. */
export function dropUnsealed(store: NodeStore): void {
  const { nodes, buckets } = tableOf(store);
  store.words[cell.count] = (nodes * sealedEnd(store)) / endOf(store);
  store.words[cell.end] = sealedEnd(store);
  link(store, buckets);
}

/** True if the store ends below this many bytes. */
export function endsBelow({ limit }: NodeStore, bytes: number): boolean {
  return limit < Math.floor(bytes / UNIT_BYTES);
}

/** Moves a store to arrays of `units`, or of fewer if the system refuses. Returns false if it refuses `least`. */
function move(store: NodeStore, least: number, units: number, isShared: boolean): boolean {
  for (let size = units; size >= least; size = Math.floor(0.75 * size)) {
    try {
      const { words, buckets } = arraysOf(size, isShared, size === store.limit && !isShared ? MIN_RESERVED_BYTES : 0);
      words.set(store.words.subarray(0, FIRST_CHUNK * UNIT_WORDS));
      for (const [start, end] of chunksOf(store)) words.set(store.words.subarray(start, end), start);
      buckets.set(store.buckets.subarray(0, (words[cell.mask] as number) + 1));
      Object.assign(store, { words, buckets, limit: size < units ? size : store.limit });
      return true;
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
    }
  }
  return false;
}

/** Returns false if the store cannot have this many units. */
function makeRoom(store: NodeStore, units: number): boolean {
  if (units * UNIT_WORDS <= store.words.length) return true;
  const wanted = 4 * Math.max(units / 2, store.words.length / UNIT_WORDS);
  const isCopied = wanted <= Math.min(MAX_COPIED_UNITS, store.limit * MAX_COPIED_SHARE);
  return move(store, units, isCopied ? wanted : store.limit, !isCopied && store.mayBeShared);
}

/**
 * Lets other threads use a store.
 *
 * @throws RangeError if there is no memory
 */
export function share(store: NodeStore): void {
  const { buffer, length } = store.words;
  store.isShared = buffer instanceof SharedArrayBuffer || move(store, length / UNIT_WORDS, store.limit, true);
  if (!store.isShared) throw new RangeError("no memory for values");
}

/** Returns a store that may have been cloned. Cloning cuts the byte length of an array to 32 bits. */
export function reopen(store: NodeStore): NodeStore {
  // A page may lack `SharedArrayBuffer`.
  const { buffer } = store.words;
  if (!(buffer instanceof ArrayBuffer)) store.words = new Int32Array(buffer);
  return store;
}

/** Returns the first unit of a new chunk, or 0 if there is no room. */
export function takeChunk(store: NodeStore, units: number): number {
  for (;;) {
    const first = Atomics.load(store.words, cell.end);
    if (!makeRoom(store, first + units)) return 0;
    if (Atomics.compareExchange(store.words, cell.end, first, first + units) !== first) continue;
    store.words[first * UNIT_WORDS] = units;
    store.words[first * UNIT_WORDS + USED] = 1;
    return first;
  }
}

/** Yields the range of words that each chunk uses. */
function* chunksOf(store: NodeStore): Generator<readonly [start: number, end: number], void, undefined> {
  const { words } = store;
  for (let at = FIRST_CHUNK * UNIT_WORDS; at < endOf(store) * UNIT_WORDS; at += (words[at] as number) * UNIT_WORDS)
    yield [at, at + (words[at + USED] as number) * UNIT_WORDS];
}

/** Returns the units of a node with this many words. */
function unitsOf(length: number): number {
  return (length + NODE_WORDS + UNIT_WORDS - 1) >>> 2;
}

/** The even and the odd words are mixed separately, so that a processor can do both at once. */
function hashOf(words: Int32Array, start: number, length: number): number {
  let even = length;
  let odd = length & 1 ? (words[start + length - 1] as number) : 0;
  for (let at = 1; at < length; at += 2) {
    even = Math.imul(((even << 13) | (even >>> 19)) ^ (words[start + at - 1] as number), 0x9e37_79b1);
    odd = Math.imul(((odd << 13) | (odd >>> 19)) + (words[start + at] as number), 0x85eb_ca6b);
  }
  const both = Math.imul(even ^ (even >>> 15), 0xc2b2_ae35) + odd;
  const hash = Math.imul(both ^ (both >>> 16), 0x9e37_79b1);
  return hash ^ (hash >>> 15);
}

/**
 * Adds buckets if there are more nodes than buckets. No other thread may use the store.
 *
 * @param linkParts lets several threads call `linkPart`
 */
export function rehash(store: NodeStore, linkParts?: () => void): void {
  const { words, buckets } = store;
  const before = (words[cell.mask] as number) + 1;
  let size = before;
  while (size < (words[cell.count] as number) && size < buckets.length) size = Math.min(4 * size, buckets.length);
  if (size > before) link(store, size, linkParts);
}

/** Links all nodes into this many buckets. It reads them in the order of memory, which is faster than by bucket. */
function link(store: NodeStore, size: number, linkParts?: () => void): void {
  const { words, buckets } = store;
  buckets.fill(0, 0, (words[cell.mask] as number) + 1);
  words[cell.mask] = size - 1;
  if (linkParts === undefined) linkPart(store, 0, 1);
  else linkParts();
}

/** Links the nodes of every `parts`th chunk. Other threads may link the other parts meanwhile. */
export function linkPart(store: NodeStore, part: number, parts: number): void {
  let index = 0;
  for (const [start, end] of chunksOf(store)) if (index++ % parts === part) linkChunk(store, start, end, parts > 1);
}

/** The second loop is short, so that a processor waits for many buckets at once. */
function linkChunk({ words, buckets }: NodeStore, start: number, end: number, isContended: boolean): void {
  const mask = words[cell.mask] as number;
  const after = (at: number): number => at + UNIT_WORDS * unitsOf(words[at + NODE_LENGTH] as number);
  for (let at = start + UNIT_WORDS; at < end; at = after(at))
    words[at] = hashOf(words, at + NODE_WORDS, words[at + NODE_LENGTH] as number) & mask;
  for (let at = start + UNIT_WORDS; at < end; at = after(at)) {
    const bucket = words[at] as number;
    if (isContended) words[at] = Atomics.exchange(buckets, bucket, at / UNIT_WORDS);
    else {
      words[at] = buckets[bucket] as number;
      buckets[bucket] = at / UNIT_WORDS;
    }
  }
}

/** Returns the bytes for `loadStore`, of the chunks before the unit `last`. */
export function* saveStore(store: NodeStore, last = endOf(store)): Generator<Uint8Array, void, undefined> {
  for (const [start, end] of chunksOf(store))
    if (start < last * UNIT_WORDS) yield new Uint8Array(store.words.buffer, 4 * start, 4 * (end - start));
}

/**
 * Fills an empty store. Returns false if there is no room.
 *
 * @param end the result of `endOf` for the saved store
 * @throws the error of `from` if the bytes are no chunks
 */
export function loadStore(
  store: NodeStore,
  end: number,
  from: { take(into: Uint8Array): void; damaged(what: string): Error },
): boolean {
  if (!makeRoom(store, end)) return false;
  const { words } = store;
  const take = (first: number, units: number): void =>
    from.take(new Uint8Array(words.buffer, first * UNIT_BYTES, units * UNIT_BYTES));
  const damaged = (): Error => from.damaged("its values are stored in another form");
  let count = 0;
  for (let first = FIRST_CHUNK; first < end; first += words[first * UNIT_WORDS] as number) {
    take(first, 1);
    const [units, used] = [words[first * UNIT_WORDS] as number, words[first * UNIT_WORDS + USED] as number];
    if (used < 1 || used > units || first + units > end) throw damaged();
    take(first + 1, used - 1);
    for (let node = first + 1; node < first + used; count++) {
      const length = words[node * UNIT_WORDS + NODE_LENGTH] as number;
      node += unitsOf(length);
      if (length < 0 || node > first + used) throw damaged();
    }
  }
  words[cell.end] = Math.max(end, FIRST_CHUNK);
  words[cell.count] = count;
  link(store, Math.min(store.buckets.length, 2 ** Math.ceil(Math.log2(Math.max(FIRST_BUCKETS, 2 * count)))));
  return true;
}

/** What a `NodeWriter` needs to know about its surroundings. */
export interface StoreUse {
  /** Returns true if no other thread uses the store at the moment. */
  isAlone(): boolean;
  /** Returns the error to throw if the store is full. */
  noRoom(): Error;
}

/** More units than any writer can add. */
export const UNLIMITED = 2 ** 30 - 1;

/** No length, header or id. */
const POISON = -2;

/** Adds nodes to a store. A node is written where it stays if it is new. */
export class NodeWriter {
  /** Falls by the units of each new node. */
  credit = UNLIMITED;
  readonly #store: NodeStore;
  readonly #use: StoreUse;
  /** Units: the first of the chunk, its first free one, and its end. */
  #chunk = 0;
  #free = 0;
  #end = 0;
  #uncounted = 0;

  constructor(store: NodeStore, use: StoreUse) {
    this.#store = store;
    this.#use = use;
  }

  /** Starts a node of at most `length` words. Returns the index to write them at. It may replace `store.words`. */
  begin(length: number): number {
    if (this.#free + unitsOf(length) > this.#end || this.#chunk < sealedEnd(this.#store))
      this.#takeChunk(unitsOf(length));
    return this.#free * UNIT_WORDS + NODE_WORDS;
  }

  /** Returns the number of the node with the first `length` words written since `begin`. */
  finish(length: number): number {
    const { words, buckets, isShared } = this.#store;
    const fresh = this.#free;
    const own = fresh * UNIT_WORDS;
    const bucket = hashOf(words, own + NODE_WORDS, length) & (words[cell.mask] as number);
    const end = NODE_WORDS + length;
    words[own + NODE_LENGTH] = length;
    for (;;) {
      const head = isShared ? Atomics.load(buckets, bucket) : (buckets[bucket] as number);
      for (let node = head; node !== 0; node = words[node * UNIT_WORDS] as number) {
        const other = node * UNIT_WORDS;
        let at = NODE_LENGTH;
        while (at < end && words[other + at] === words[own + at]) at++;
        if (at === end) return node;
      }
      words[own] = head;
      if (!isShared) buckets[bucket] = fresh;
      else if (Atomics.compareExchange(buckets, bucket, head, fresh) !== head) continue;
      this.#free = fresh + unitsOf(length);
      this.credit -= unitsOf(length);
      words[this.#chunk * UNIT_WORDS + USED] = this.#free - this.#chunk;
      if (++this.#uncounted === NODES_PER_COUNT) this.#count();
      return fresh;
    }
  }

  /** Makes an empty store one chunk, so that later nodes have greater numbers. No other writer may use it. */
  takeAll(): void {
    this.#take(this.#store.limit - FIRST_CHUNK);
  }

  /** The number of the next new node. */
  get top(): number {
    return this.#free;
  }

  /** Returns the first unit after a node. */
  after(node: number): number {
    return node + unitsOf(this.#store.words[node * UNIT_WORDS + NODE_LENGTH] as number);
  }

  /** After `takeAll`, removes the nodes from `first` on. Each bucket lists its newest nodes first. */
  truncate(first: number, onRemoved: (node: number) => void, poisons: boolean): void {
    const { words, buckets } = this.#store;
    for (let node = first; node < this.#free; node = this.after(node)) {
      const at = node * UNIT_WORDS;
      const bucket = hashOf(words, at + NODE_WORDS, words[at + NODE_LENGTH] as number) & (words[cell.mask] as number);
      if ((words[at] as number) < first) buckets[bucket] = words[at] as number;
      this.#uncounted -= 1;
      onRemoved(node);
    }
    if (poisons) words.fill(POISON, first * UNIT_WORDS, this.#free * UNIT_WORDS);
    this.#free = first;
    words[this.#chunk * UNIT_WORDS + USED] = first - this.#chunk;
  }

  #count(): void {
    Atomics.add(this.#store.words, cell.count, this.#uncounted);
    this.#uncounted = 0;
    if (this.#use.isAlone()) rehash(this.#store);
  }

  #takeChunk(needed: number): void {
    this.#take(Math.max(CHUNK_UNITS, 1 + needed, Math.min(1 + NODES_PER_CHUNK * needed, MAX_CHUNK_UNITS)));
  }

  #take(units: number): void {
    const first = takeChunk(this.#store, units);
    if (first === 0) throw this.#use.noRoom();
    this.#chunk = first;
    this.#free = first + 1;
    this.#end = first + units;
  }
}
