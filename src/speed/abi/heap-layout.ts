/**
 * 32-bit cells of the heap of interned values. Several modules share one heap, so its cells have fixed addresses below
 * the memory of any module. The search initialises them before it calls compiled code, and calls `rehash` between
 * batches, when no other thread uses the heap. If there is no room for a node, compiled code sets `full` and traps. The
 * words at addresses 0 and 4 stay 0: they are the empty node.
 */
export const heap = {
  /** The first free address. */
  next: 256,
  /** The end of the available memory. */
  end: 260,
  /** The address of the hash table, and its number of buckets minus one. */
  buckets: 264,
  mask: 268,
  count: 272,
  full: 276,
  /** Not zero while several threads use the heap. At other times, code may rehash and free nodes itself. */
  isContended: 280,
  /** If not 0, the number of threads that neither have finished their part of a phase, nor wait to be alone. */
  running: 284,
  /** If not 0, the heap is full at this address. */
  limit: 288,
  /** If not 0, loops free their passes beyond this address, however little they have built. */
  crowded: 292,
} as const;

/** Byte offsets in a node: of its words, and of their count. */
export const NODE_HEADER = 8;
export const WORD_COUNT = 4;

/** The exclusive upper bound of heap addresses. It keeps the sum of an address and a size from overflowing. */
export const MAX_ADDRESS = 0xf000_0000;

const INITIAL_BUCKETS = 1 << 12;

export const HEAP_BYTES = INITIAL_BUCKETS * 4;

/** Runs this thread's part of a phase whose threads are counted in `heap.running`. It must not wait for the others. */
export function whileRunning(views: { readonly words: Int32Array }, runPart: () => void): void {
  try {
    runPart();
  } finally {
    Atomics.sub(views.words, heap.running / 4, 1);
  }
}

/**
 * Writes an empty heap into zeroed memory.
 *
 * @param words the whole memory at its present size
 * @param start a multiple of 4, followed by four free bytes for each bucket
 * @param buckets a power of two. The default takes `HEAP_BYTES`.
 */
export function initializeHeap(words: Int32Array | Uint32Array, start: number, buckets = INITIAL_BUCKETS): void {
  words[heap.buckets / 4] = start;
  words[heap.mask / 4] = buckets - 1;
  words[heap.next / 4] = start + 4 * buckets;
  words[heap.end / 4] = Math.min(words.byteLength, MAX_ADDRESS);
  words[heap.count / 4] = 0;
  words[heap.full / 4] = 0;
}
