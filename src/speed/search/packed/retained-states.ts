import type { Memory } from "../../wasm/memory.js";
import type { ExportedFunction, Loadable } from "../runtime/instance.js";
import type { MoreThreads } from "../runtime/team.js";
import type { GraphMemory } from "../storage/graph-memory.js";
import type { Rows } from "../storage/row-file.js";
import type { GraphValues } from "./graph-values.js";
import type { SearchContext } from "./slow-path.js";
import type { StepLog } from "./step-log.js";

export type StateRows = Pick<Rows, "length" | "width" | "read">;

/** The states that a search has found, for passes over their graph. The search must not go on meanwhile. */
export interface RetainedStates {
  /** 32-bit words of a packed state. */
  readonly words: number;
  /** See `CompiledModel`. */
  readonly keyWords64?: number | undefined;
  /** Packed states by number, in whole 64-bit words. Once they are archived, `read` is that of `ArchivedStates`. */
  readonly states: StateRows;
  /** Undefined if the interned values are never dropped. */
  readonly values?: GraphValues | undefined;
  /** For each state, a byte that is not zero if the state violates a constraint. */
  readonly excluded: Rows | undefined;
  /** The number of initial states. They come first. */
  readonly initial: number;
  /** How many states, the first ones, were expanded. At a limit of the search, the last one may be in part. */
  readonly expanded: number;
  /** How many states, the first ones, were expanded completely or are excluded. */
  readonly finished: number;
  /** True if these are all reachable states, and all were expanded. */
  readonly isComplete: boolean;
  readonly steps: number;
  /** The steps that the search has recorded. */
  readonly log?: StepLog | undefined;
  readonly memory: GraphMemory;
  /** The most workers that may take part, now or later. */
  readonly workers: number;
  /** Threads that may help. Undefined if there are too few states for that. */
  readonly helpers: MoreThreads | undefined;
  /**
   * Writes code for an address and provides memory there. If the search has interned values, it is the memory of the
   * search, which no other code may use meanwhile.
   *
   * @param isShared several threads use the memory
   * @throws RangeError if there is not enough memory
   */
  load<T extends Loadable>(write: (base: number, maxPages: number | undefined) => T, isShared?: boolean): LoadedCode<T>;
}

/** A generous estimate of the bytes of a graph for each state and step. Threads must leave room for them. */
const GRAPH_BYTES = 32;

/** See `PackedSearch.retained`. */
export function retainedStatesOf(
  { model, workers, counters, foundStates, valueBudget, log }: SearchContext,
  memory: GraphMemory,
  values: GraphValues | undefined,
): RetainedStates | undefined {
  const { states, excluded, initial, length, rows } = foundStates;
  const { end, steps } = counters;
  if (end === "violation" || end === "memory" || end === "disk" || rows.first > 0) return undefined;
  const finished = end === "exhausted" ? length : foundStates.positionAfter(counters.expanded);
  memory.lists = [...foundStates.movable, ...(log?.movable ?? [])];
  if (end !== undefined) valueBudget?.onSearchEnd();
  // After the search, the graph reuses the memory of the visited set, unless a checkpoint may need that.
  if (end !== undefined) memory.onSearchEnd(end === "stopped" ? [] : workers.shards.map(({ table }) => table));
  const unmovable = memory.disk === undefined ? GRAPH_BYTES * (steps + length) : 0;
  return {
    words: workers.plan.words,
    keyWords64: model.keyWords64,
    states: { length, width: states.width, read: (first, into) => (values?.archived ?? states).read(first, into) },
    values,
    excluded,
    initial,
    finished,
    expanded: end === "max-states" ? Math.min(finished + 1, length) : finished,
    isComplete: end === "exhausted",
    steps,
    log,
    memory,
    workers: workers.plan.workers,
    helpers: end === undefined ? undefined : workers.helpersFor(length, memory.room - unmovable),
    load: (write, isShared) => workers.load(write, isShared),
  };
}

/** Limits the number of states that a graph has steps from. */
export function withOpenStates(retained: RetainedStates, maxFinished = Number.POSITIVE_INFINITY): RetainedStates {
  return { ...retained, finished: Math.min(retained.finished, maxFinished) };
}

export interface LoadedCode<T> {
  readonly code: T;
  readonly memory: Memory;
  /** True if no other code uses this memory and the heap in it. */
  readonly isSeparate: boolean;
  /** `recordedTruth` of the search, if its compiled code records its steps. */
  readonly evaluate?: ExportedFunction | undefined;
}
