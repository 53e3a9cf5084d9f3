import { MAX_ASLEEP } from "../../../abi/abi.js";
import { MAX_CACHED_RECORDS } from "../../caches/transition-cache.js";
import { barrierCell, CELLS_END } from "../../runtime/barrier.js";
import { addresses } from "../../runtime/instance.js";

/*
 * The memory in which batches are expanded and accepted. All workers of a search share it. From low to high addresses:
 *
 *   cells        numbers that workers and compiled code exchange (`cell`)
 *   the batch    states, a byte for each (1: outside a constraint, not expanded), sleep sets; after the expansion, the
 *                number of branches of each state, and the position of its first branch
 *   blocks       for each block of the batch and each shard, see `RANGE_WORDS`
 *   new records  for each shard of the visited set, the records that were new, and their bounds; then, for each
 *                position, a bit and the address of its record (search-order.ts)
 *   new states   words, rows of predecessors, excluded bytes, sleep sets, branch indices that do not fit a row
 *   areas        for each worker: cells (`own`), flags, stage, front cache, out-buffers, memory of its compiled code
 *
 * The heap of interned values follows. A packed state of W 32-bit words takes ceil(W / 2) 64-bit words. A record is a
 * state and a 64-bit key. The high half of the key is the index of the predecessor in the batch. The low half is the
 * branch index, and with `hasSleepSets` its lowest byte is the sleep set. Keys ascend in the order of the search. On
 * the slow path, the highest bit of a key marks an error. The record then begins with its transition and location.
 */

/** Addresses of 32-bit numbers that all workers share. Those of `barrierCell` lie between them. */
export const cell = {
  /** State numbers: of the first state in the batch, and of its first new one. */
  first: 512,
  found: 516,
  /** States in the batch, and in a block. */
  count: 520,
  block: 524,
  /** The next block to process. */
  next: 528,
  /** Not zero if a worker has an event to report, or no room. */
  stop: barrierCell.stop,
  /** Positions for the branches of a block. */
  blockPositions: 564,
  /** A member of `lookUpMode`. */
  lookUpMode: 568,
  /** The number of states that each shard should have room for. */
  expectedStates: 572,
  /** Not zero if a memoised result has differed from a plain evaluation. */
  hasWrongMemo: 508,
  /** See `HostEvaluator.newLevel`. */
  newLevel: 504,
  /** The number of parts of an errand. */
  parts: 500,
  /** If not 0, the end of the heap or of the store at which the workers stop: see ceiling.ts. */
  ceiling: 492,
  /** The fast path gives up a state at this branch index, or up to one stage later. */
  branchLimit: 488,
  /** Not zero once a worker has seen one: see standstills.ts. */
  hasStandstill: 484,
} as const;

/** Addresses in a worker's area, relative to its start. */
export const own = {
  /** 64 bits: the key of the next branch. */
  key: 0,
  /** 64 bits: branches of the batch so far. */
  steps: 8,
  /** Not zero if there is an event to report, and if there was no room. Both are also read as one 64-bit number. */
  hasEvent: 16,
  isFull: 20,
  /** The address of the state that is being expanded. */
  state: 24,
  /** Not zero if branches are written in order, with errors. The first `skip` branches of a state are left out. */
  isOnSlowPath: 28,
  skip: 32,
  /** New states that satisfy all constraints. */
  inside: 36,
  /** Not zero if a branch index did not fit a row of predecessors. */
  hasWideBranch: 40,
  /** See `SleepSetCells` (speed/abi/abi.ts). */
  sleepSet: 44,
  successorSleepSet: 48,
  isCountOnly: 52,
  /** The address of the next record on the stage. */
  staged: 56,
  /** The position of the next branch in `Plan.branchTransitions`. */
  position: 60,
  /** For each phase, the milliseconds spent in it so far, as a 64-bit float. */
  phaseTimes: 64,
  /** From here on, for each shard, the address of the next record, and the end of the buffer: 0 on the slow path. */
  outBuffers: 88,
} as const;

/** What the shards do with their records (delayed-duplicates.ts). */
export const lookUpMode = {
  add: 0,
  /** They also note the hashes of the new ones, which become candidates. */
  delay: 1,
  /** They have `Plan.newCounts` candidates in place of new records, and keep those without a mark. */
  resolve: 2,
} as const;

/** Words about the records of a block for a shard: their address and their number. */
export const RANGE_WORDS = 2;

/** Bits of a key that hold the sleep set, below the branch index. */
export const SLEEP_SET_BITS = MAX_ASLEEP;

/** The most states and bytes in the front cache, so few that they stay in the caches of one core. */
const FRONT = 1 << 14;
const FRONT_BYTES = 1 << 17;

export const STAGE_BYTES = 1 << 12;

/** The most records of a batch, and their most bytes. */
const RECORDS = 1 << 20;
const RECORD_BYTES = 1 << 25;

export interface PlanOptions {
  readonly words: number;
  /** See `CompiledModel`. */
  readonly keyWords64?: number | undefined;
  readonly transitions: number;
  readonly constraints: number;
  /** True if there is a claim or constraint to evaluate. */
  readonly hasPredicates: boolean;
  readonly hasSleepSets?: boolean | undefined;
  /** True if workers measure the time of each phase. */
  readonly isProfiled?: boolean | undefined;
  /** True if an evaluator expands the states, which takes a hundred times as long as compiled code. */
  readonly isHosted?: boolean | undefined;
  /** True if the workers observe `cell.ceiling`. */
  readonly hasCeiling?: boolean | undefined;
  /** True if they observe `cell.branchLimit`, and a key of the slow path has the transition plus 1 as its high half. */
  readonly hasBranchLimit?: boolean | undefined;
  /** True if they fill `Plan.branchTransitions`. */
  readonly countsActions?: boolean | undefined;
  /** See `PackedOptions`. */
  readonly recordedAtoms?: readonly number[] | undefined;
  readonly workers: number;
  readonly shards: number;
  readonly sizes?: Sizes | undefined;
  /** Bytes for the whole search, if they are bounded. */
  readonly memory?: number | undefined;
}

export interface Sizes {
  /** The most states in a batch, and the most records for their successors. */
  readonly wave: number;
  readonly records: number;
  /** The least number of states in a level that several workers share. */
  readonly wide?: number;
}

/** The sizes and addresses of a search. */
export type Plan = Readonly<ReturnType<typeof planOf>>;

/** A worker's part of the memory. */
export type Area = Readonly<ReturnType<typeof areaOf>>;

/** The most states in a batch. That of one worker fits the cache; several workers need more to share. */
export const MAX_BATCH_ALONE = 1 << 15;
const MAX_BATCH_SHARED = 1 << 18;
/** A memory limit does not make batches smaller than this. */
const MIN_BATCH = 1 << 11;
const WIDE = 1 << 12;
const WIDE_IF_HOSTED = 1 << 8;
const BATCH_BYTES = 1 << 22;

/** Bytes that a batch takes with its successors, for each byte of its states, roughly. */
const BYTES_PER_STATE_BYTE = 16;

/** The share of limited memory that a batch may take. A batch of `MIN_BATCH` states may take more. */
const BATCH_SHARE = 1 / 64;

/** Positions for each record. A branch to a recent state takes a position, but no record. */
const BRANCHES_PER_RECORD = 4;

/** Returns the room for records of one shard: twice the average, since shards differ. */
function roomOf(shards: number, records: number): number {
  return shards === 1 ? records : Math.min(records, Math.ceil((2 * records) / shards));
}

/** Returns the most blocks in a batch of this many workers. */
export function blocksFor(workers: number): number {
  return workers === 1 ? 1 : Math.max(64, 16 * workers);
}

let defaultSizes: Sizes | undefined;

/** Replaces the sizes for searches that choose none. Tests of small specs are faster with small batches. */
export function setDefaultSizes(sizes: Sizes | undefined): void {
  defaultSizes = sizes;
}

export function planOf(needs: PlanOptions) {
  const { words, workers, shards, constraints, hasSleepSets = false } = needs;
  const words64 = Math.ceil(words / 2);
  const [state, record] = [8 * words64, 8 * words64 + 8];
  const { sizes = defaultSizes ?? { wave: workers === 1 ? MAX_BATCH_ALONE : MAX_BATCH_SHARED, records: RECORDS } } =
    needs;
  const { memory = Number.POSITIVE_INFINITY } = needs;
  const affordable = Math.max(MIN_BATCH, Math.floor((memory * BATCH_SHARE) / (BYTES_PER_STATE_BYTE * state)));
  const batch = Math.min(sizes.wave, Math.max(16, Math.floor(BATCH_BYTES / state)), affordable);
  const blocks = blocksFor(workers);
  const records = Math.min(sizes.records, Math.max(1 << 10, Math.floor(RECORD_BYTES / record)));
  const room = roomOf(shards, records);
  const positions = 64 * Math.ceil((BRANCHES_PER_RECORD * records) / 64);
  const entry = 4 * RANGE_WORDS * shards;
  const address = addresses(CELLS_END);
  return {
    ...needs,
    words64,
    keyWords64: needs.keyWords64 ?? words64,
    /** Bytes of a state, and of a record. */
    state,
    record,
    /** Bytes that a batch takes with its successors, roughly. */
    bytes: BYTES_PER_STATE_BYTE * batch * state,
    /** The most states, blocks and records in a batch. */
    batch,
    blocks,
    records,
    /** Positions for the branches of a batch. */
    positions,
    /** See `Sizes`. */
    wide: sizes.wide ?? (needs.isHosted ? WIDE_IF_HOSTED : WIDE),
    /** Bytes of the data about a block. */
    entry,
    /** Addresses in the memory that workers share. */
    states: address(batch * state),
    excluded: address(constraints > 0 ? batch : 0),
    sleepSets: address(hasSleepSets ? batch : 0),
    branches: address(4 * batch),
    starts: address(4 * batch),
    entries: address(blocks * entry),
    /** A word for each shard: the number of new records, or -1 if it had no memory for them. */
    newCounts: address(4 * shards),
    /** A word for each shard: the most memory that it may take, in pages of 64 KiB. */
    memoryLimits: address(4 * shards),
    /** New records of the first shard. Each shard has room for `shardRecords`. */
    newRecords: address(room * record * shards),
    shardRecords: room,
    /** For each shard, a word for each block and one more: see search-order.ts. */
    bounds: address(4 * (blocks + 1) * shards),
    /** A bit for each position. */
    bits: address(positions / 8),
    /** A word for each position. */
    recordAt: address(4 * positions),
    /** The same, with `countsActions`. */
    branchTransitions: address(needs.countsActions ? 4 * positions : 0),
    newStates: address(records * state),
    predecessors: address(5 * records),
    newExcluded: address(constraints > 0 ? records : 0),
    newSleepSets: address(hasSleepSets ? records : 0),
    branchIndices: address(4 * records),
    /** The first address of the first worker's area. */
    end: address(0),
  };
}

/** Each of up to this many workers has room for all records of a batch. More have less: all areas share one memory. */
const MAX_WORKERS_WITH_FULL_BUFFERS = 8;

export function areaOf({ state, record, shardRecords: all, shards, transitions, workers }: Plan, from: number) {
  const address = addresses(from);
  const recent = 2 ** Math.floor(Math.log2(Math.min(FRONT, Math.max(4, FRONT_BYTES / state))));
  const room = Math.ceil(all * Math.min(1, MAX_WORKERS_WITH_FULL_BUFFERS / workers));
  return {
    start: address(own.outBuffers + 8 * shards),
    /** A byte for each transition, the first for init: was it ever taken, and did it ever change the state? */
    isTaken: address(transitions + 1),
    isChanged: address(transitions + 1),
    /** Records that have not passed the front cache yet. It is full after `STAGE_BYTES`. */
    stage: address(STAGE_BYTES + MAX_CACHED_RECORDS * record),
    /** The front cache. `frontStates` is a power of two. */
    front: address(recent * state),
    frontStates: recent,
    /** The out-buffer of the first shard. Each has room for `shardRecords`. */
    out: address(shards * room * record),
    shardRecords: room,
    /** Where the memory of compiled code begins. */
    base: address(0),
  };
}
