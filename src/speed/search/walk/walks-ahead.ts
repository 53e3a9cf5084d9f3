import { MemoryViews } from "../../wasm/memory.js";
import { CELLS_END } from "../runtime/barrier.js";
import { createMemory } from "../runtime/instance.js";
import { type MoreThreads, type RunPhase, type TaggedSetup, Team } from "../runtime/team.js";
import { CompiledWalker } from "./compiled-walker.js";
import { type Ending, endings, Walk, type WalkSettings } from "./random-walk.js";
import type { FastWalker } from "./simulation.js";
import { TieredWalker } from "./tiered-walker.js";
import type { WalkCode } from "./walk-code.js";

/*
 * All walks of a simulation draw from one sequence of random numbers. Each starts at the position at which the walk
 * before it ended, and depends on that position alone. So the other workers speculate: each takes consecutive walks
 * through a later range of positions, and logs them. The first worker skips a walk if a log has one with the same
 * start. From there on, all walks of that log fit.
 *
 * If all walks have one length, a range starts with a walk that fits. Otherwise the two chains of walks meet by chance,
 * after about as many walks as one has steps (the Kruskal count). A wrong guess costs time, and changes no result.
 */

/** The most walks in the log of a range. */
const LOGGED_WALKS = 1 << 17;

/** Indices in a log. `next` is the start of the next walk, and the range is finished if that is `end` or more. */
const head = { next: 0, end: 1, count: 2, length: 3 } as const;

/** Indices in the entry of a walk. The cells of `Walk.actions` follow in it. The entries follow the head. */
const entry = { start: 0, draws: 1, ending: 2, violations: 3, work: 4, length: 5 } as const;

/** The address in a log at which the entries end. `Walker.reached` of each walk follows. */
const REACHED_START = 8 * (head.length + LOGGED_WALKS * entry.length);

/** Returns the length of an entry, and how many a log has room for. */
function entriesOf({ transitions = 0 }: WalkSettings): { readonly width: number; readonly capacity: number } {
  const width = entry.length + 2 * transitions;
  return { width, capacity: Math.floor((LOGGED_WALKS * entry.length) / width) };
}

function reachedIn(log: Float64Array, walk: number, reachables: number): Uint8Array {
  return new Uint8Array(log.buffer, REACHED_START + walk * reachables, reachables);
}

/** The address of the number of draws in a phase, a 64-bit float. */
const DRAWS_CELL = CELLS_END;

export interface WalkThreadSetup extends TaggedSetup<"walk"> {
  readonly code: WalkCode;
  readonly settings: WalkSettings;
  /** In shared memory. */
  readonly log: Float64Array;
}

export interface LoggedWalk {
  readonly draws: number;
  readonly work: number;
  readonly ending: Ending;
  /** Two walks with the same number have the same violations. 0 means none. */
  readonly violations: number;
  readonly reached: Uint8Array | undefined;
  readonly actions: Float64Array | undefined;
}

/** Returns the worker of a thread, which continues the walks of its range in each phase. */
export function walkThread({ code, settings, log, memory }: WalkThreadSetup): RunPhase {
  const views = new MemoryViews(memory);
  const [first, { lowered }] = [new CompiledWalker(code), code];
  const walker: FastWalker = lowered === undefined ? first : new TieredWalker(first, () => lowered, 0);
  const numbers = new Map([["", 0]]);
  const { width, capacity } = entriesOf(settings);
  let walk: Walk | undefined;
  const append = ({ start, draws, work, actions }: Walk, ending: Ending, index: number, workers: number): void => {
    const key = walker.violations.join();
    const violations = numbers.getOrInsert(key, numbers.size * workers + index);
    const count = log[head.count] ?? 0;
    log.set([start, draws, endings.indexOf(ending), violations, work], head.length + count * width);
    if (actions !== undefined) log.set(actions.cells, head.length + count * width + entry.length);
    if (walker.reached !== undefined) reachedIn(log, count, code.reachables).set(walker.reached);
    log[head.count] = count + 1;
    log[head.next] = count + 1 < capacity ? start + draws : Infinity;
  };
  return (_, index, workers) => {
    try {
      for (let left = views.doubles[DRAWS_CELL / 8] ?? 0; left > 0 && isOpen(log);) {
        walk ??= new Walk(walker, settings, log[head.next] ?? 0);
        left = walk.advance(left);
        if (walk.ending === undefined) return;
        append(walk, walk.ending, index, workers);
        walk = undefined;
      }
    } catch (error) {
      walker.recoverFrom(error);
      walk = undefined;
      log[head.next] = Infinity;
    }
  };
}

function isOpen(log: Float64Array): boolean {
  return (log[head.next] ?? 0) < (log[head.end] ?? 0);
}

/** The other workers of a simulation, as the first one uses them. */
export class WalksAhead {
  readonly team: Team;
  /** The most walks in a range. */
  readonly capacity: number;
  readonly #width: number;
  /** The first position of all ranges, and their end. */
  start = 0;
  end = 0;
  readonly #views: MemoryViews;
  readonly #logs: readonly Float64Array[];
  readonly #reachables: number;
  /** The log and the entry that `find` reads next. */
  #cursor = { log: 0, entry: 0 };

  constructor({ threads, count }: MoreThreads, code: WalkCode, settings: WalkSettings) {
    const memory = createMemory({ end: DRAWS_CELL + 8, hasHeap: false }, true);
    const bytes = REACHED_START + LOGGED_WALKS * code.reachables;
    this.#reachables = code.reachables;
    ({ capacity: this.capacity, width: this.#width } = entriesOf(settings));
    this.#views = new MemoryViews(memory);
    this.#logs = Array.from({ length: count }, () => new Float64Array(new SharedArrayBuffer(bytes)));
    const shared = { kind: "walk", memory, code, settings } as const;
    const setups = this.#logs.map((log, at): WalkThreadSetup => ({ ...shared, index: at + 1, log }));
    this.team = new Team(threads, memory, setups);
  }

  /** True if a range is not finished. */
  get isBusy(): boolean {
    return this.#logs.some(isOpen);
  }

  /** Gives the workers consecutive ranges of `size` positions. None may be busy. */
  assign(start: number, size: number): void {
    for (const [at, log] of this.#logs.entries()) log.set([start + at * size, start + (at + 1) * size, 0]);
    this.start = start;
    this.end = start + this.#logs.length * size;
    this.#cursor = { log: 0, entry: 0 };
  }

  /** Lets each worker draw up to this many numbers. */
  advance(draws: number, runOwnPart: () => void): void {
    this.#views.doubles[DRAWS_CELL / 8] = draws;
    this.team.run(0, runOwnPart);
  }

  /** Returns the walk that starts at a position, if it is logged. Positions must ascend, and no worker may be busy. */
  find(position: number): LoggedWalk | undefined {
    const cursor = this.#cursor;
    for (let log = this.#logs[cursor.log]; log !== undefined; log = this.#logs[++cursor.log]) {
      for (; cursor.entry < (log[head.count] ?? 0); cursor.entry++) {
        const at = head.length + cursor.entry * this.#width;
        const start = log[at + entry.start] ?? 0;
        if (start < position) continue;
        const ending = endings[log[at + entry.ending] ?? 0];
        if (start > position || ending === undefined) return undefined;
        return {
          draws: log[at + entry.draws] ?? 0,
          work: log[at + entry.work] ?? 0,
          ending,
          violations: log[at + entry.violations] ?? 0,
          reached: this.#reachables > 0 ? reachedIn(log, cursor.entry, this.#reachables) : undefined,
          actions: this.#width > entry.length ? log.subarray(at + entry.length, at + this.#width) : undefined,
        };
      }
      cursor.entry = 0;
    }
    return undefined;
  }
}
