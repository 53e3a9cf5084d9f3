import type { Threads } from "../runtime/team.js";
import type { Bounds, Collector, Purpose } from "../storage/memory-budget.js";
import type { SavedBytes, SavedSearch } from "./checkpoint.js";
import type { Sizes } from "./worker/memory-map.js";
import type { WorkersOptions } from "./workers.js";

export interface PackedOptions extends Bounds, Collector, Purpose {
  readonly maxStates?: number | undefined;
  readonly maxDepth?: number | undefined;
  /** Called after every batch. Returns true to end the search. */
  readonly stop?: (() => boolean) | undefined;
  /** The number of workers, 1 by default. */
  readonly workers?: number | undefined;
  /** Starts the other workers. Without it, this thread works alone. */
  readonly threads?: Threads | undefined;
  readonly shards?: number | undefined;
  readonly sizes?: Sizes | undefined;
  /** Called for each shard and batch. Returns true to move the shard to disk although it is not full. */
  readonly spillNow?: (() => boolean) | undefined;
  /** Called after each batch. Returns true to drop the interned values although memory is not short. */
  readonly archiveNow?: (() => boolean) | undefined;
  /** A saved search of the same spec, to resume. */
  readonly from?: (SavedBytes & { readonly head: { readonly search: SavedSearch } }) | undefined;
  /** True if step invariants are to be checked on the steps that `from` has taken. This needs `retainStates`. */
  readonly hasUncheckedSteps?: boolean | undefined;
  /** If defined, hosted code records its steps and these `CompiledStatePredicates.atomNumbers` for the graph. */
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

export function workersOptions(options: PackedOptions): WorkersOptions {
  const saved = options.from?.head.search;
  const shards = saved && !saved.archive ? saved.shards.length : (options.shards ?? shardsFor(options));
  // Interned values keep their addresses only with the same number of workers and the same batch sizes.
  // Those of a store have no addresses, and each worker's evaluator needs memory.
  const isFree = saved?.heap === undefined || (saved.store !== undefined && (options.workers ?? 1) !== saved.workers);
  const { workers = 1, sizes } = isFree ? options : saved;
  const memory = isFree ? options.memory : undefined;
  const { threads, recordedAtoms, memory: storeBytes } = options;
  return { workers, shards, sizes, memory, storeBytes, threads, recordedAtoms };
}
