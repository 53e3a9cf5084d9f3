import { NODES_PER_SLICE, type TimeSliced } from "../../core/contracts/time-slices.js";
import { Arena, Bytes, Numbers } from "../../speed/search/storage/paged-list.js";
import type { GroupBits } from "./fairness.js";
import type { Graph } from "./state-graph.js";
import { SweepWindow } from "./sweep-window.js";
import { IN, OUT, PENDING } from "./trim.js";

export interface Predicate {
  (state: number): boolean;
  /** See `PredicateTable.tableOf`. The predicate is false where the table has `no`, which is 0 or 1. */
  readonly literal?: { readonly table: Bytes; readonly no: number };
}

export interface PartConditions {
  /** True if a behaviour may enter the part in any state, false if only in an initial one. */
  readonly mayBeginAnywhere: boolean;
  readonly mayBegin: Predicate;
  readonly mayStay: Predicate;
  /** True where a behaviour may stop if fairness allows it. */
  readonly isAccepting: Predicate;
  readonly bits: GroupBits;
}

/*
 * The states that a behaviour can visit after it begins to stay in certain states. A sweep in ascending order finds
 * most of them, because most steps lead to greater numbers. If the graph grows, the sweep continues.
 *
 * The sweep also tries to prove that the part has no cycle, by a ranking function (R. W. Floyd, "Assigning meanings to
 * programs", 1967). No step may lower the rank, and a step to a smaller number must raise it. Every cycle has such a
 * step. Further sweeps pass on raised ranks. Unlike the result of trimming, most ranks stay valid as the graph grows.
 * Without them, a check of `Served` in the model `bakery_waits` takes 10 % more processor time.
 *
 * A state that is not reached has the mark 0, and one outside the part has `OUT`. A state of rank r has 2r + 1 until it
 * is visited, and 2r + 2 afterwards. So a mark only increases.
 */

const REACHED = 1;
const RANK = 2;
const MAX_MARK = OUT - 3;

/** The proof is abandoned after this many further sweeps, or once they have visited each state this often. */
const MAX_SWEEPS = 24;
const MAX_VISITS = 3;

export class ReachablePart {
  readonly arena: Arena;
  readonly marks: Bytes;
  /** True if the proof is abandoned. After `extend`, the marks are then those of trim.ts. */
  mayHaveCycle = false;
  /** The last `extend` has added no state below this one. */
  firstAdded = 0;
  /** The number of states that the first sweep has passed. */
  #swept = 0;
  /** The states that were first reached behind the sweep. */
  readonly #queue: Numbers;
  /** The least state whose rank was raised behind a sweep. */
  #leastRaised = Number.POSITIVE_INFINITY;
  #visits = 0;

  constructor(within: Arena) {
    this.arena = new Arena(within);
    this.marks = new Bytes(this.arena);
    this.#queue = new Numbers(this.arena);
  }

  /** Tells the next `extend` that `mayBegin` has become true in a state. */
  beginIn(state: number): void {
    if (state >= this.#swept || this.marks.at(state) !== 0) return;
    this.marks.set(state, REACHED);
    this.#queue.push(state);
  }

  /** Adds the new states of the graph. Returns false, and leaves the part unusable, if a behaviour may stop in one. */
  *extend(graph: Graph, conditions: PartConditions): TimeSliced<boolean> {
    const finished = graph.growth?.finished ?? graph.states;
    this.marks.length = graph.states;
    const window = new SweepWindow(graph, this.marks);
    if (!conditions.mayBeginAnywhere) {
      for (const state of graph.initial)
        if (state >= this.#swept && !graph.isOpen(state) && conditions.mayBegin(state))
          window.set(state, window.at(state) || REACHED);
    }
    for (const [first, end] of window.blocks(this.#swept, finished)) {
      if (!this.#sweep(first, end, window, graph, conditions)) return false;
      yield;
    }
    this.firstAdded = this.#swept;
    this.#swept = finished;
    for (let at = 0; at < this.#queue.length; at++) {
      this.firstAdded = Math.min(this.firstAdded, this.#queue.at(at));
      if (!this.#visit(this.#queue.at(at), window, graph, conditions)) return false;
      if (at % NODES_PER_SLICE === 0) yield;
    }
    this.#queue.length = 0;
    yield* this.#raiseRanks(window);
    if (this.mayHaveCycle) {
      for (const [first, end] of window.blocks(0, graph.states)) {
        dropRanks(window.marksOf(first, end), finished - first);
        yield;
      }
    }
    window.flush();
    return true;
  }

  /** Like `#visit`, for all reached states of a block. */
  #sweep(first: number, end: number, window: SweepWindow, graph: Graph, conditions: PartConditions): boolean {
    const { mayBeginAnywhere, mayBegin, mayStay, isAccepting, bits } = conditions;
    const marks = window.marksOf(first, end);
    const [begins, stays] = [readTruths(mayBegin, first, end), readTruths(mayStay, first, end)];
    const isTrue = (predicate: Predicate, truth: number | undefined, state: number): boolean =>
      truth !== 0 && !graph.isOpen(state) && (truth === 1 || predicate(state));
    window.loadSteps(first, end);
    const { offsets } = window;
    for (let at = 0; at < marks.length; at++) {
      const state = first + at;
      if (marks[at] === 0 && !(mayBeginAnywhere && isTrue(mayBegin, begins[at], state))) continue;
      if (isTrue(mayStay, stays[at], state)) {
        // A mark of trim.ts may be even.
        this.#passOn((marks[at] ?? 0) | REACHED, state, at, window);
        if (offsets[at] !== offsets[at + 1] && bits.isFair(offsets[at] ?? 0)) continue;
        if (bits.mayStop(state) && isAccepting(state)) return false;
      } else marks[at] = OUT;
    }
    return true;
  }

  /** Visits the state with the index `at` in the loaded block. */
  #passOn(mark: number, state: number, at: number, window: SweepWindow): void {
    const { offsets, targets, marks, first } = window;
    const base = offsets[0] ?? 0;
    const end = ((offsets[at + 1] ?? 0) - base) | 0;
    const own = state - first;
    marks[own] = mark + 1;
    for (let step = ((offsets[at] ?? 0) - base) | 0; step < end; step++) {
      const index = ((targets[step] ?? 0) - first) | 0;
      if (index > own && index < marks.length) {
        // The maximum, without an unpredictable jump.
        const excess = mark - (marks[index] ?? 0);
        marks[index] = mark - (excess & (excess >> 31));
      } else this.#reach((index + first) >>> 0, mark, state, state, window);
    }
  }

  /** Marks a state of the queue and its successors. Returns false if a behaviour may stop there. */
  #visit(state: number, window: SweepWindow, graph: Graph, { mayStay, isAccepting, bits }: PartConditions): boolean {
    const mark = window.at(state);
    const isInside = !graph.isOpen(state) && mayStay(state);
    window.set(state, isInside ? mark + 1 : OUT);
    if (!isInside) return true;
    const { offsets, targets } = graph;
    const end = offsets.at(state + 1);
    for (let step = offsets.at(state); step < end; step++)
      this.#reach(targets.at(step), mark, state, this.#swept, window);
    return !(bits.mayStop(state) && isAccepting(state));
  }

  /** Passes on the mark of a state. `ahead`: the first state that the sweep has yet to pass. */
  #reach(target: number, mark: number, from: number, ahead: number, window: SweepWindow): void {
    const [old, raised] = [window.at(target), target < from ? mark + RANK : mark];
    if (raised <= old) return;
    if (raised > MAX_MARK) this.mayHaveCycle = true;
    window.set(target, Math.min(raised, MAX_MARK));
    if (target >= ahead) return;
    if (old === 0) this.#queue.push(target);
    else if (target < this.#leastRaised) this.#leastRaised = target;
  }

  *#raiseRanks(window: SweepWindow): TimeSliced<void> {
    this.#visits = 0;
    for (let sweeps = 0; this.#leastRaised < this.#swept; sweeps++) {
      this.mayHaveCycle ||= sweeps === MAX_SWEEPS || this.#visits > MAX_VISITS * this.#swept;
      if (this.mayHaveCycle) return;
      const blocks = window.blocks(this.#leastRaised, this.#swept);
      this.#leastRaised = Number.POSITIVE_INFINITY;
      for (const [first, end] of blocks) {
        this.#raiseBlock(first, end, window);
        yield;
      }
    }
  }

  #raiseBlock(first: number, end: number, window: SweepWindow): void {
    if (!window.mayHaveOdd(first, end)) return;
    const marks = window.marksOf(first, end);
    window.loadSteps(first, end);
    for (let at = 0; at < marks.length; at++) {
      const mark = marks[at] ?? 0;
      if ((mark & REACHED) === 0) continue;
      this.#passOn(mark, first + at, at, window);
      this.#visits += 1;
    }
  }
}

/** Marks the first `finished` states of the part as `IN`. This puts back those that trimming has left `PENDING`. */
function dropRanks(marks: Uint8Array, finished: number): void {
  for (let at = 0; at < marks.length; at++) if ((marks[at] ?? 0) % OUT !== 0) marks[at] = at < finished ? IN : PENDING;
}

/** Returns for each state 0 for false, 1 for true, or another value if the predicate must be called. */
function readTruths({ literal }: Predicate, first: number, end: number): Uint8Array {
  const words = new Int32Array(Math.ceil((end - first) / 4));
  const truths = new Uint8Array(words.buffer, 0, end - first);
  if (literal === undefined) return truths.fill(2);
  literal.table.read(first, truths);
  if (literal.no === 1) for (let at = 0; at < words.length; at++) words[at] = (words[at] ?? 0) ^ 0x01010101;
  return truths;
}
