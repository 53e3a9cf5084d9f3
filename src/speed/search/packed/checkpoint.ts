import type { Warning } from "../../../core/base/warning.js";
import type { Count, Integer } from "../../../core/contracts/datum.js";
import type { Standstill } from "../../../core/contracts/search-counters.js";
import type { CompiledModel } from "../../abi/abi.js";
import { armsIn, joinArms } from "../../abi/arm-sets.js";
import { heap } from "../../abi/heap-layout.js";
import { endOf, loadStore, saveStore, seal, sealedEnd } from "../../abi/node-store.js";
import type { StoredLayout } from "../../abi/stored-layout.js";
import { checksumOf } from "../storage/checksum.js";
import type { Rows } from "../storage/row-file.js";
import { type AddressRange, withoutGaps } from "./heap-gaps.js";
import { rebuild } from "./rebuild.js";
import { archiveBytes, archiveHead, restoreArchive, type SavedArchive } from "./saved-archive.js";
import type { SearchContext } from "./slow-path.js";
import { planOf } from "./worker/memory-map.js";
import { workerCode } from "./worker/worker-code.js";
import type { Workers } from "./workers.js";

/*
 * A checkpoint is a head and bytes. The bytes are the lists of found-states.ts, the heap of interned values, the
 * store of hosted code, and the states in each shard of the visited set, on disk too. Packed states hold addresses of
 * interned values, so these must return to the same addresses. A search that has any resumes with the same number of
 * workers and the same batch sizes, unless they are in a store.
 *
 * The same code loads the bytes as they are. Other code, of another release or build, reads the states by the layout in
 * the head and packs them again (rebuild.ts).
 */

/** The search in the head of a checkpoint. */
export interface SavedSearch {
  /** The code's fingerprint and its layout of states. Undefined if saved by c39dd7a: see `firstLayout`. */
  readonly code?: string | undefined;
  readonly layout?: StoredLayout | undefined;
  /** Bytes of a state. */
  readonly state: Count;
  /**
   * @asType integer
   * @minimum 1
   * @maximum 64
   */
  readonly workers: number;
  readonly sizes: { readonly wave: BatchSize; readonly records: BatchSize; readonly wide: Count };
  /** States in each shard of the visited set. */
  readonly shards: readonly Count[];
  readonly counts: Counts;
  /** The next state to expand, and the end of the level. */
  readonly next: Count;
  readonly levelEnd: Count;
  /** For each list, the first row that was not dropped, and the length with dropped rows. */
  readonly lists: readonly (readonly [first: Count, length: Count])[];
  readonly counted: Counted;
  /** See `Counters.arms`. Releases up to 0.4.0 do not save it. A new numbering of arms needs a new member. */
  readonly arms?: readonly Count[] | undefined;
  /** Releases up to 0.8.0 save neither of these. */
  readonly standstill?: Standstill | undefined;
  readonly warnings?: readonly Warning[] | undefined;
  /** The address of the heap of interned values, and its cells. */
  readonly heap: readonly Count[] | undefined;
  /** The parts of the heap that the bytes leave out: see `HeapGaps`. */
  readonly gaps?: readonly AddressRange[] | undefined;
  /** The end of the `NodeStore` of hosted code. Undefined if its values are in the heap. */
  readonly store?: Count | undefined;
  /** The `sealedEnd` of that store. Releases up to 0.4.0 seal nothing. */
  readonly sealed?: Count | undefined;
  /** See `CompiledModel`. */
  readonly mayListViews?: boolean | undefined;
  /** See saved-archive.ts. */
  readonly archive?: SavedArchive | undefined;
}

/**
 * See `Sizes`.
 *
 * @asType integer
 * @minimum 1
 * @maximum 1073741824
 */
type BatchSize = number;

export interface SavedBytes {
  /** Fills `into` with the next bytes. */
  take(into: Uint8Array): void;
  /** Returns the error to throw if the checkpoint is damaged. */
  damaged(what: string): Error;
  /** Returns the error to throw if this release cannot resume it. Default: `damaged`. */
  foreign?(what: string): Error;
}

export const counts = ["states", "initial", "outside", "steps", "depth", "expanded", "level"] as const;
export type Counts = Readonly<Record<(typeof counts)[number], Count>>;

/** Moves lists of the search, and these ones, to disk if memory is short. */
export type RelieveMemory = (more?: readonly Rows[]) => void;

export type Position = Pick<SavedSearch, "next" | "levelEnd">;

export function headOf(context: SearchContext, { next, levelEnd }: Position): SavedSearch {
  const { model, workers, counters, foundStates, delayed } = context;
  const { states, initial, outside, steps, depth, expanded } = counters;
  // A complete search has entered an empty level, and does so again when it is resumed.
  const level = counters.end === "exhausted" ? counters.level - 1 : counters.level;
  const { words } = workers.worker.views;
  const cells = heapCells.map((at) => (words[at >>> 2] ?? 0) >>> 0);
  return {
    code: fingerprint(model),
    layout: model.storage?.().layout,
    state: workers.plan.state,
    workers: workers.plan.workers,
    sizes: { wave: workers.plan.batch, records: workers.plan.records, wide: workers.plan.wide },
    shards: delayed.sizes,
    counts: { states, initial, outside, steps, depth, expanded, level },
    next,
    levelEnd,
    lists: foundStates.lists.map(({ first, length }) => [first, length] as const),
    counted: readCounters(workers, model),
    arms: workers.arms(),
    standstill: counters.standstill,
    warnings: model.warnings && [...model.warnings.found.values()],
    heap: workers.heapStart === undefined ? undefined : [workers.heapStart, ...cells],
    gaps: workers.heapGaps.all,
    store: workers.store && endOf(workers.store),
    sealed: workers.store && sealedEnd(workers.store),
    ...(model.mayListViews && { mayListViews: true }),
    ...(foundStates.archive && archiveHead(context, foundStates.archive)),
  };
}

/** Returns the bytes of a checkpoint. Each piece is valid until the next one is read. */
export function* bytesOf(context: SearchContext): Generator<Uint8Array, void, undefined> {
  const { workers, foundStates, delayed } = context;
  for (const list of foundStates.lists) yield* list.save();
  if (foundStates.archive !== undefined) return yield* archiveBytes(context, foundStates.archive);
  if (workers.heapStart !== undefined) {
    const { views, heapEnd } = workers.worker.instance;
    for (const part of withoutGaps([workers.heapStart, heapEnd], workers.heapGaps.all))
      yield views.bytes.subarray(...part);
  }
  if (workers.store !== undefined) yield* saveStore(workers.store);
  for (const shard of workers.shards.keys()) yield* delayed.save(shard);
}

/**
 * Restores a saved search into an empty one.
 *
 * @param relieveMemory called repeatedly
 * @returns false if there is not enough memory
 * @throws the error of `from` if the head belongs to another kind of search
 */
export function restore(
  context: SearchContext,
  saved: SavedSearch,
  from: SavedBytes,
  relieveMemory: RelieveMemory,
): boolean {
  const { model, workers, counters, foundStates, delayed } = context;
  if (!isValid(context, saved)) throw from.damaged("its search is stored in another form");
  Object.assign(counters, saved.counts);
  restoreArms(workers, saved);
  counters.standstill = resumedStandstill(saved, model);
  for (const warning of saved.warnings ?? []) model.warnings?.add(warning);
  const { archive } = saved;
  if (archive !== undefined) return restoreArchive(context, { ...saved, archive }, from, relieveMemory);
  if (!hasSameLayout(context, saved)) return rebuild(context, saved, from, relieveMemory);
  const take = (into: Uint8Array): void => from.take(into);
  for (const [at, list] of foundStates.lists.entries()) {
    list.load(...(saved.lists[at] ?? [0, 0]), take, () => relieveMemory());
  }
  restoreCounters(workers, saved.counted);
  if (saved.heap !== undefined && !loadHeap(workers, saved, from)) return false;
  if (!loadValues(workers, saved, from)) return false;
  relieveMemory();
  return [...workers.shards.keys()].every((at) => delayed.load(at, saved.shards[at] ?? 0, take));
}

/** Code with a profile does not watch, so two parts of a search can differ in that. */
function resumedStandstill({ standstill = "unwatched" }: SavedSearch, model: CompiledModel): Standstill {
  return standstill === (model.watchesStandstills ? "unwatched" : "none") ? "unknown" : standstill;
}

const heapCells = [heap.next, heap.buckets, heap.mask, heap.count] as const;

/** Loads the saved heap at its addresses. Returns false if there is not enough memory. */
export function loadHeap(workers: Workers, saved: SavedSearch, from: SavedBytes): boolean {
  const [start = 0, ...cells] = saved.heap ?? [];
  const [next = 0] = cells;
  if (!workers.worker.instance.extendHeap(next)) return false;
  const { bytes, words } = workers.worker.instance.views;
  for (const [index, at] of heapCells.entries()) words[at >>> 2] = cells[index] ?? 0;
  for (const part of withoutGaps([start, next], saved.gaps)) from.take(bytes.subarray(...part));
  workers.heapGaps.restore(saved.gaps ?? []);
  return true;
}

/** Loads the store of hosted code, if one is saved. Returns false if there is not enough memory. */
export function loadValues({ store }: Workers, saved: SavedSearch, from: SavedBytes): boolean {
  if (store === undefined || saved.store === undefined) return true;
  if (saved.sealed !== undefined) seal(store, saved.sealed);
  return loadStore(store, saved.store, from);
}

/** True if the code that saved the search has the same layout in memory. */
export function hasSameLayout({ model, workers, foundStates }: SearchContext, saved: SavedSearch): boolean {
  return (
    saved.code === fingerprint(model) &&
    saved.state === workers.plan.state &&
    saved.lists.length === foundStates.lists.length &&
    saved.heap?.[0] === workers.heapStart
  );
}

/** True if the head fits this search and is consistent. */
function isValid({ model, workers, foundStates }: SearchContext, saved: SavedSearch): boolean {
  const { lists, next, levelEnd, heap: cells } = saved;
  const counted = readCounters(workers, model);
  const addresses = [cells?.[0] ?? 0, ...(saved.gaps ?? []).flat(), cells?.[1] ?? 0];
  const [states, predecessors] = [lists[0], lists.at(-2)];
  return (
    (saved.archive !== undefined || saved.shards.length === workers.shards.length) &&
    (saved.sealed ?? 0) <= (saved.store ?? 0) &&
    (saved.store === undefined || workers.store !== undefined) &&
    lists.every(([first, length]) => first <= length) &&
    counters.every((each) => counted[each].length === saved.counted[each].length) &&
    (cells === undefined || cells.length === 1 + heapCells.length) &&
    addresses.every((address, at) => (addresses[at - 1] ?? 0) <= address) &&
    next <= levelEnd &&
    states?.[0] === foundStates.firstRetained(next) &&
    states[1] >= levelEnd &&
    predecessors?.[0] === 0 &&
    predecessors[1] === states[1]
  );
}

/**
 * An event of `SearchListener`, the first of its kind. A checkpoint stores events, not verdicts: the search that
 * resumes it evaluates them again.
 */
export type SearchEvent = readonly [what: "verdict" | "step" | "faulted" | "stuck", ...numbers: Integer[]];

/** How a search uses symmetry, as its checkpoints store it. */
export interface SymmetryNote {
  /** True if states represent orbits. Undefined if saved by a release that searched them with the model as written. */
  readonly reduced?: boolean | undefined;
  /** The message of the error that ended a search of orbits before this search of all states. */
  readonly after?: string | undefined;
  /** See `Symmetry`. Releases up to 0.9.0 do not save it. */
  readonly labellingLimit?: Count | undefined;
  /** See `Symmetry`. Releases up to 0.14.0 do not save it. */
  readonly variableOrder?: readonly Count[] | undefined;
}

/** The head of a checkpoint: plain data, which msgpack can encode. */
export interface SearchHead extends SymmetryNote {
  readonly told: readonly SearchEvent[];
  readonly search: SavedSearch;
  /** The names behind the numbers in this head. Undefined, like `sum`, if c39dd7a saved it. */
  readonly names?: Names | undefined;
  /** The checksum of the spec, its constants and the specs that it refines. Undefined if saved by 0.1.0 or 0.2.0. */
  readonly spec?: string | undefined;
  /** `LoweredModel.shapes` if the search is lowered. */
  readonly shapes?: string | undefined;
  /** The checksum of the members above. */
  readonly sum?: string | undefined;
  /** Present if the check has results of other searches. See check/further/search-log.ts. */
  readonly log?: SavedLog | undefined;
}

export interface SavedLog {
  /** Identifies the model, its claims and its limits. */
  readonly check: string;
  /** The name of the saved search. */
  readonly running: string;
  readonly earlier: readonly EarlierSearch[];
}

export interface EarlierSearch {
  readonly name: string;
  /** A `CheckResult`. */
  readonly result: unknown;
  /** Releases up to 0.8.0 do not save it. */
  readonly standstill?: Standstill | undefined;
  /** False if the search has to run again. */
  readonly isFinal: boolean;
}

/** Names of the parts of a model, by their numbers in a search. */
export interface Names {
  readonly transitions: readonly string[];
  readonly sites: readonly string[];
  readonly invariants: readonly string[];
  readonly reachables: readonly string[];
  readonly constraints: readonly string[];
  /** The step invariants and refinements. Undefined if saved by a release whose search did not check them. */
  readonly stepInvariants?: readonly string[] | undefined;
}

export interface Snapshot {
  readonly head: SearchHead;
  /**
   * Returns the bytes. They must be read before the search goes on. The caller may keep each piece, unless it passes
   * true: then a piece is valid until the next one is read, and needs no memory.
   */
  pieces(isBorrowed?: boolean): Iterable<Uint8Array>;
}

export interface Checkpoint extends SavedBytes {
  readonly head: SearchHead;
  /** Seconds that the search took before. */
  readonly seconds: number;
  /** Called when all bytes are read. */
  end(): void;
}

/** Stores snapshots of a search. */
export interface CheckpointWriter {
  /** Returns true if it is time for a snapshot. Called between two time slices. */
  due(): boolean;
  /** Stores a snapshot. `seconds` is the time that the search has taken. */
  keep(snapshot: Snapshot, seconds: number): void;
}

export const counters = ["taken", "changed", "tried", "evaluated", "witnessed", "excluded"] as const;

/**
 * Counters of compiled code, summed over all workers: one for each transition or site, and two for each constraint (see
 * `EmittedFunctions.excluded`).
 */
export type Counted = Readonly<Record<(typeof counters)[number], readonly Count[]>>;

export function readCounters(workers: Workers, { transitions, sites }: CompiledModel): Counted {
  return {
    taken: [...workers.flags("taken")],
    changed: [...workers.flags("changed")],
    tried: [...workers.counters("tried", transitions)],
    evaluated: [...workers.counters("evaluated", sites)],
    witnessed: [...workers.counters("witnessed", sites)],
    excluded: workers.excludedBy().flatMap(({ count, first }) => [count, first]),
  };
}

/** Counters saturate here. Callers only check whether they are zero. */
const MAX_COUNT = 2 ** 31;

/** Puts saved counters into the memory of the first worker. No worker may have counted before. */
export function restoreCounters({ codes: [code], worker }: Workers, counted: Counted): void {
  if (code === undefined) return;
  const { bytes, words } = worker.views;
  bytes.set(counted.taken, code.area.isTaken + 1);
  bytes.set(counted.changed, code.area.isChanged + 1);
  for (const which of ["tried", "evaluated", "witnessed"] as const) {
    words.set(
      counted[which].map((count) => Math.min(count, MAX_COUNT)),
      code[which] >>> 2,
    );
  }
  words.set(counted.excluded, code.excluded >>> 2);
}

/** If the checkpoint has no arms, all count as taken. */
function restoreArms(workers: Workers, saved: SavedSearch): void {
  const arms = armsIn(workers.worker.views.words, workers.codes[0] ?? {});
  arms.set(joinArms(arms.length, [saved.arms]));
}

const fingerprints = new WeakMap<CompiledModel, string>();

/**
 * A checksum of the compiled code, as written for one worker. The code determines the layout of states, the order of
 * steps, the hash functions and the addresses of interned values. So code with the same fingerprint can read the bytes
 * of a checkpoint.
 */
export function fingerprint(model: CompiledModel): string {
  return fingerprints.getOrInsertComputed(model, (compiled) => {
    const { words, transitions, constraints, hasSleepSets } = compiled;
    const sizes = { wave: 1 << 4, records: 1 << 10 };
    const plan = planOf({
      words,
      transitions,
      constraints,
      hasPredicates: true,
      hasSleepSets,
      workers: 1,
      shards: 1,
      sizes,
    });
    return checksumOf(workerCode({ ...compiled, isProfiled: false }, plan, plan.end).code);
  });
}
