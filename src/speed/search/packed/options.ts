import type { Threads } from "../runtime/team.js";
import type { TeamGrowth } from "../runtime/team-growth.js";
import type { Bounds, Collector, Purpose } from "../storage/memory-budget.js";
import type { SavedBytes, SavedSearch } from "./checkpoint.js";
import { affordableThreads, type Dismissal, THREAD_BYTES } from "./dismissal.js";
import type { Sizes } from "./worker/memory-map.js";

export interface PackedOptions extends Bounds, Collector, Purpose {
  readonly maxStates?: number | undefined;
  readonly maxDepth?: number | undefined;
  /** Called after every batch. Returns true to end the search. */
  readonly stop?: (() => boolean) | undefined;
  /** See `BreadthOptions`. */
  readonly onActivity?: ((activity?: string) => void) | undefined;
  /** See `BreadthOptions`. */
  readonly countsActions?: boolean | undefined;
  /** The number of workers, 1 by default. */
  readonly workers?: number | undefined;
  /** Starts the other workers. Without it, this thread works alone. */
  readonly threads?: Threads | undefined;
  /** Ends `threads` if memory is short. */
  readonly dismissal?: Dismissal | undefined;
  readonly growth?: TeamGrowth | undefined;
  readonly shards?: number | undefined;
  readonly sizes?: Sizes | undefined;
  /** Called for each shard and batch. Returns true to move the shard to disk although it is not full. */
  readonly spillNow?: (() => boolean) | undefined;
  /** Called after each batch. Returns true to drop the interned values although memory is not short. */
  readonly archiveNow?: (() => boolean) | undefined;
  /** The bytes of values that a phase may add. By default, they follow from the memory. */
  readonly allowance?: number | undefined;
  /** A saved search of the same spec, to resume. */
  readonly from?: (SavedBytes & { readonly head: { readonly search: SavedSearch } }) | undefined;
  /** True if step invariants are to be checked on the steps that `from` has taken. This needs `retainStates`. */
  readonly hasUncheckedSteps?: boolean | undefined;
  /** If defined, TLA+ code records its steps and these `CompiledStatePredicates.atomNumbers` for the graph. */
  readonly recordedAtoms?: readonly number[] | undefined;
}

/** The most bytes in a shard: addresses have 32 bits. */
export const SHARD_BYTES = 4 * 2 ** 30;

/** The share of memory that the visited set takes, roughly. */
const VISITED_SHARE = 0.6;

/** Returns a multiple of the workers, and enough shards to use all memory. */
export function shardsFor({ workers = 1, memory = 0 }: PackedOptions): number {
  return workers * Math.max(1, Math.ceil((VISITED_SHARE * memory) / SHARD_BYTES / workers));
}

export type WorkersOptions = Readonly<ReturnType<typeof workersOptions>>;

export function workersOptions(given: PackedOptions, isHosted = false) {
  const threadBytes = THREAD_BYTES[isHosted ? "hosted" : "compiled"];
  // Without `resident`, the limit applies only to what the search holds.
  const processLimit = given.resident && given.memory;
  const maxThreads = affordableThreads(processLimit ?? Number.POSITIVE_INFINITY, threadBytes);
  const options = { ...given, workers: Math.min(given.workers ?? 1, 1 + maxThreads) };
  const saved = options.from?.head.search;
  const shards = saved && !saved.archive ? saved.shards.length : (options.shards ?? shardsFor(options));
  // Interned values keep their addresses only with the same number of workers and the same batch sizes.
  // Those of a store have no addresses, and each worker's evaluator needs memory.
  const isFree = saved?.heap === undefined || (saved.store !== undefined && options.workers !== saved.workers);
  const { workers, sizes } = isFree ? options : saved;
  return {
    ...options,
    workers,
    shards,
    sizes,
    /** Bytes for the whole search, if they bound its batches. */
    memory: isFree ? options.memory : undefined,
    /** The most bytes for the values of hosted code. */
    storeBytes: options.memory,
    /** Defined if threads count against a memory limit. A checkpoint may need areas for more workers than that. */
    threadLimit: processLimit === undefined ? undefined : { count: maxThreads, bytesEach: threadBytes },
    /** True if the search goes on from a checkpoint, perhaps with the last few states of a wide level. */
    isResumed: saved !== undefined,
    /** See `placeWorkers`. */
    heapStart: saved?.store === undefined ? saved?.heap?.[0] : undefined,
  };
}
