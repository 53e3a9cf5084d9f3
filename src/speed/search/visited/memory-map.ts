import type { Code, Local } from "../../wasm/function-builder.js";

/*
 * The memory of a shard, from low to high addresses:
 *
 *   cells      32-bit numbers that WebAssembly and JavaScript exchange (`cell`)
 *   probes     for each state of the current chunk: the address of its home bucket in the low half, and the high half
 *              of its hash in the high half
 *   notes      a bit for each value of the highest 16 bits of a hash: set if a candidate has it (disk-runs.ts)
 *   batch      incoming records, of which the new ones move to the start; or packed states on their way to or from disk
 *   filter     once the shard has spilled: like the notes, with about one bit for each slot
 *   table      buckets of slots (hash-table.ts)
 *   store      the wide states, in the order in which they were found
 *   marks      while candidates are resolved (disk-runs.ts): a bit for each slot
 *
 * Batch, table and store grow, and the areas behind them move up. Memory behind the last area is all zeros.
 */

export const cell = {
  /** Start and end of the table, and its number of buckets. */
  table: 64,
  tableEnd: 68,
  buckets: 72,
  /** Number of states, including the all-zero state, which has no slot. */
  size: 76,
  /** Nonzero if the all-zero state is in the set. */
  zero: 80,
  room: 88,
  /** Bytes of the memory. Reading the size of a shared memory itself is slow. */
  bytes: 92,
  /** Number of records that the last call kept. */
  count: 96,
  /** The greatest distance of a state from its home bucket, in bytes. */
  longest: 100,
  store: 104,
  /** The slot at which a walk over the table continues. */
  walk: 112,
  /** States set aside while the table grows: their start, the address for the next one, and the end of their area. */
  asideStart: 116,
  aside: 120,
  asideEnd: 124,
  /** Start of the marks; 0 if there are none. */
  marks: 108,
  /** The least and the greatest high half of a hash in the batch area. */
  least: 84,
  greatest: 136,
  /** Bytes of the filter, which ends at the table. */
  filterBytes: 140,
  /** 64 bits that are written and never read. */
  unread: 128,
} as const;

/** States per chunk. They fit in the fastest cache together with their probes. */
export const CHUNK = 256;

export const PROBES = 4096;

export const NOTES = PROBES + 8 * CHUNK;
export const NOTES_BYTES = 2 ** 16 / 8;

export const BATCH = NOTES + NOTES_BYTES;

/** Returns the start of the table behind a batch area for `records` records. */
export function tableAfter(words64: number, records: number): number {
  return Math.ceil((BATCH + records * (8 * words64 + 8)) / 4096) * 4096;
}

export function load(code: Code, from: number): Code {
  return code.i32(0).memory("i32.load", from);
}

export function store(code: Code, to: number, value: () => unknown): Code {
  code.i32(0);
  value();
  return code.memory("i32.store", to);
}

export function loadLocal(code: Code, from: number): Local {
  const local = code.local("i32");
  load(code, from).set(local);
  return local;
}
