import { isStackOverflow } from "../../../core/base/limits.js";
import { isForced, isSwitchedOff } from "../../../core/base/shortcuts.js";
import { type Heap, NotInScratch, OutOfCredit, UNIT_BYTES, UNIT_WORDS, UNLIMITED } from "../../values/heap.js";
import { enumerators } from "../walks/enumerators.js";
import { EarlyMoves } from "./early-moves.js";
import { type Original, ScratchFull, Twin } from "./twin.js";

/*
 * Decides which evaluations run on a scratch heap: see docs/internals/tla-evaluation.md. No result depends on that.
 * Amounts are in the units of node-store.ts.
 */

const MIB = 2 ** 20;

/** An evaluator that memoises has more to lose by a move. Its sizes are multiples of `Heap.cacheBytes`. */
const PLAIN = { debt: MIB, heap: 32 * MIB };
const MEMOISED = { debt: 1, heap: 8 };
const MAX_BYTES = 1024 * MIB;

/** However much the others owe, an evaluation may owe this share of the most debt. */
const OWN_SHARE = 1 / 16;

/** What an evaluation may build without debt, in each run and for each state that it finds. */
const ALLOWANCE = 256 / UNIT_BYTES;
const MAX_ALLOWANCE = 1 << 16;

/** An evaluation returns to the main heap unless it builds this many times what it copies. */
const MIN_WASTE = 4;

/**
 * It also tries the main heap again, ever more rarely, since it may build the same values in each state. The first
 * trial comes after this many times its own debt.
 */
const WASTE_PER_TRIAL = 32;

/**
 * An evaluation that was too large for the scratch heap may fill the main heap, except for this. That has the capacity
 * of all memory, of which the runtime needs at least this much.
 */
const RESERVED_BYTES = 80 * MIB;

/** The most debt with `EVERYSTEP_FORCE=scratch-moves`, which interrupts small evaluations. */
const FORCED_DEBT = 16;

/** What the evaluations of one evaluator share. */
export class Scratch {
  readonly isForced = isForced("scratch");
  readonly isOff = isSwitchedOff("scratch");
  readonly earlyMode = EarlyMoves.mode;
  readonly maxDebt: number;
  readonly ownDebt: number;
  readonly allowance: number;
  /** The sum of all debts. */
  debt = 0;
  trials = 1;
  readonly #heapBytes: number;
  #twin: Twin | undefined;

  constructor(
    readonly original: Original,
    memoises: boolean,
  ) {
    const { cacheBytes } = original.run.heap;
    const bytesOf = (use: "debt" | "heap") => (memoises ? Math.min(MEMOISED[use] * cacheBytes, MAX_BYTES) : PLAIN[use]);
    const movesEarly = isForced("scratch-moves");
    this.maxDebt = movesEarly ? FORCED_DEBT : bytesOf("debt") / UNIT_BYTES;
    this.ownDebt = Math.floor(OWN_SHARE * this.maxDebt);
    this.allowance = movesEarly ? 0 : ALLOWANCE;
    this.#heapBytes = this.isForced || movesEarly ? 2 * MIB : bytesOf("heap");
  }

  get twin(): Twin {
    this.#twin ??= new Twin(this.original, this.#heapBytes);
    return this.#twin;
  }

  dropTwin(): void {
    this.#twin = undefined;
  }
}

/** An evaluation that starts again on the scratch heap once it has built too much in the main heap. */
export abstract class Movable<T> {
  readonly #scratch: Scratch;
  readonly #heap: Heap;
  readonly #early: EarlyMoves;
  #place: "main" | "early" | "scratch" | "fixed" | "oversized";
  #debt = 0;
  #allowance: number;
  #moved: WeakMap<Twin, () => T> | undefined;
  /** On the scratch heap: what it has built beyond its allowance and `MIN_WASTE`. */
  #waste = 0;

  constructor(scratch: Scratch) {
    this.#scratch = scratch;
    this.#heap = scratch.original.run.heap;
    this.#place = scratch.isOff ? "fixed" : scratch.isForced ? "scratch" : "main";
    this.#allowance = scratch.allowance;
    this.#early = new EarlyMoves(scratch.earlyMode);
  }

  /** It may be interrupted wherever a spec can have an error, but not after an effect. */
  protected abstract runOnMainHeap(): T;

  protected abstract compileFor(twin: Twin): () => T;

  run(): T {
    if (this.#place !== "main") return this.#runElsewhere();
    const { writer, effort } = this.#heap;
    const { maxDebt, ownDebt, debt } = this.#scratch;
    const outer = writer.credit;
    const granted = Math.max(maxDebt - debt, ownDebt - this.#debt, 0);
    const credit = granted + this.#allowance;
    writer.credit = credit;
    this.#heap.effort = 0;
    this.#early.runs += 1;
    try {
      return this.runOnMainHeap();
    } catch (error) {
      if (!(error instanceof OutOfCredit)) throw error;
    } finally {
      const left = writer.credit;
      writer.credit = outer;
      if (left !== credit || this.#debt > 0) this.#settle(granted, left);
      this.#heap.effort = effort;
    }
    return this.#runMoved();
  }

  #runElsewhere(): T {
    if (this.#place === "early") return this.#runEarly();
    return this.#place === "scratch" ? this.#runMoved() : this.#runFixed();
  }

  /** Hands over a state. The receiver is not interrupted, and what it builds is no debt of this evaluation. */
  deliver(emit: () => boolean): boolean {
    const { writer } = this.#heap;
    const { credit } = writer;
    writer.credit = UNLIMITED;
    try {
      return emit();
    } finally {
      writer.credit = credit < this.#scratch.maxDebt ? credit + this.#allowance : credit;
    }
  }

  #settle(granted: number, left: number): void {
    if (isAfterEffect(left)) this.#heap.writer.credit = UNLIMITED;
    else if (left < granted || this.#debt > 0) this.#owe(granted - left);
    if (left < 0) this.#place = "scratch";
    else if (left < granted && this.#early.measure(granted - left, this.#heap)) this.#place = "early";
  }

  #owe(amount: number): void {
    const change = Math.max(amount, -this.#debt);
    this.#debt += change;
    this.#scratch.debt += change;
  }

  /** Whatever goes wrong on the scratch heap, it returns to the main heap, and may move again. */
  #runEarly(): T {
    const { writer } = this.#heap;
    const outer = writer.credit;
    writer.credit = UNLIMITED;
    try {
      if (!enumerators.has(this.#heap)) return this.#runIn(this.#scratch.twin);
    } catch (error) {
      if (error instanceof NotInScratch || isStackOverflow(error)) this.#scratch.dropTwin();
      else if (!(error instanceof OutOfCredit)) throw error;
    } finally {
      writer.credit = outer;
    }
    if (this.#place === "early") this.#early.fail();
    this.#place = "main";
    return this.run();
  }

  #runMoved(): T {
    const { writer } = this.#heap;
    const outer = writer.credit;
    writer.credit = UNLIMITED;
    try {
      if (!enumerators.has(this.#heap)) return this.#runIn(this.#scratch.twin);
      this.#place = "fixed";
    } catch (error) {
      if (!(error instanceof NotInScratch || isStackOverflow(error))) throw error;
      this.#scratch.dropTwin();
      this.#place = error instanceof ScratchFull ? "oversized" : "fixed";
    } finally {
      writer.credit = outer;
    }
    return this.#runFixed();
  }

  #runFixed(): T {
    if (this.#place === "fixed") return this.runOnMainHeap();
    const { writer, capacity } = this.#heap;
    const outer = writer.credit;
    writer.credit = Math.floor(Math.max(capacity / 4, capacity - RESERVED_BYTES) / UNIT_BYTES);
    try {
      return this.runOnMainHeap();
    } catch (error) {
      throw error instanceof OutOfCredit ? this.#heap.noRoom() : error;
    } finally {
      writer.credit = isAfterEffect(writer.credit) ? UNLIMITED : outer;
    }
  }

  #runIn(twin: Twin): T {
    this.#moved ??= new WeakMap();
    const code = this.#moved.getOrInsertComputed(twin, () => this.compileFor(twin));
    const { heap } = twin.run;
    const { writer, effort, maxEffort, hasEarlyMove } = heap;
    const { copiedWords } = twin.border;
    const isEarly = this.#place === "early";
    const outer = writer.credit;
    writer.credit = 0;
    heap.effort = 0;
    heap.maxEffort = isEarly ? this.#early.budget : Number.POSITIVE_INFINITY;
    heap.hasEarlyMove = heap.maxEffort < Number.POSITIVE_INFINITY;
    try {
      return code();
    } catch (error) {
      twin.isSpoiled ||= isStackOverflow(error);
      throw error;
    } finally {
      const copied = (twin.border.copiedWords - copiedWords) / UNIT_WORDS;
      if (!isEarly) this.#review(-writer.credit, copied);
      else if (!this.#early.review(heap.effort, -writer.credit, copied)) this.#place = "main";
      writer.credit = outer;
      heap.effort = effort;
      heap.maxEffort = maxEffort;
      heap.hasEarlyMove = hasEarlyMove;
    }
  }

  /** Decides after a run on the scratch heap whether to return to the main heap. */
  #review(built: number, copied: number): void {
    const scratch = this.#scratch;
    this.#waste += built - MIN_WASTE * copied - this.#allowance;
    const isFrugal = this.#waste < -scratch.ownDebt;
    const isDue = this.#waste > scratch.trials * WASTE_PER_TRIAL * scratch.ownDebt;
    if (scratch.isForced || !(isFrugal || isDue)) return;
    if (isDue) scratch.trials += 1;
    else {
      this.#allowance = Math.min(4 * this.#allowance, MAX_ALLOWANCE);
      scratch.debt -= this.#debt;
    }
    this.#place = "main";
    this.#debt = 0;
    this.#waste = 0;
  }
}

/** An effect sets the credit to `UNLIMITED`. */
function isAfterEffect(credit: number): boolean {
  return credit > UNLIMITED >> 1;
}
