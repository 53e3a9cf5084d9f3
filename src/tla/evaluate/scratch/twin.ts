import { present } from "../../../core/base/present.js";
import { NotInScratch } from "../../values/heap.js";
import { Heap, UNSET, type Value } from "../../values/index.js";
import { UNASKED_WARNING } from "../calls/arguments.js";
import { type Context, Frame, type Runtime, type StateCells } from "../context.js";
import { accessOf, isWriting } from "../data.js";
import { Analysis } from "../facts.js";
import type { Term } from "../scope.js";
import { Level } from "../summary.js";
import { indicesIn } from "../unfold.js";
import { Border } from "./border.js";

export class ScratchFull extends NotInScratch {}

/** Where the plain code of an evaluator starts. */
export interface Original {
  readonly run: Runtime;
  readonly now: StateCells;
  readonly next: StateCells;
}

/** The runtime and the states for plain code on a scratch heap. Such code has no effects. */
export class Twin {
  readonly border: Border;
  readonly run: Runtime;
  readonly now: StateCells;
  readonly next: StateCells;
  /** True after the stack has overflowed, which can leave the heap half changed. */
  isSpoiled = false;
  readonly original: Original;

  constructor(original: Original, maxBytes: number) {
    const { run, now, next } = original;
    const heap = Heap.createScratch(run.spec.order, maxBytes, () => new ScratchFull());
    this.original = original;
    this.border = new Border(run.heap, heap);
    this.now = { id: now.id, values: new Int32Array(now.values.length) };
    this.next = { id: next.id, values: new Int32Array(next.values.length) };
    this.run = {
      ...run,
      heap,
      analysis: new Analysis(isWriting(run.spec)),
      natives: { ...run.natives, heap },
      watch: run.watch && this.border.watch(run.watch),
      warn: (warning) => {
        if (this.run.unasked > 0) throw UNASKED_WARNING;
        run.warn(warning);
      },
      onConstant: undefined,
      gate: {
        before: (call) => {
          if (accessOf(call) !== "environment") throw new NotInScratch();
          run.gate?.before(call);
        },
      },
      failedArguments: [],
      cachedByKey: new Map(),
      scratch: undefined,
    };
  }

  context(): Context {
    const { run, now, next } = this;
    return { run, now, next, isPrimed: false, frame: new Frame(), procedures: [], depth: 0 };
  }

  /**
   * Returns code that copies the variables of a term, runs `code`, and frees all that it has built. `Init` or an action
   * may be in progress.
   *
   * @param given the highest level whose variables have values
   */
  entered<T>(term: Term, given: Level, code: () => T): () => T {
    const { original } = this;
    const { analysis } = original.run;
    const regions = present(this.run.heap.regions);
    const used = indicesIn(term, original.run);
    const level = Math.min(given, analysis.facts(term).level);
    const copy = (from: StateCells, { values }: StateCells, isGiven: boolean): void => {
      values.fill(UNSET);
      if (isGiven) for (const index of used) values[index] = this.border.copyIn(from.values[index] as Value);
    };
    const { run, now, next } = this;
    const evaluate = (): T => {
      const saved = { now: now.values.slice(), next: next.values.slice(), depth: run.depth };
      try {
        run.depth = original.run.depth;
        copy(original.now, now, level >= Level.state);
        copy(original.next, next, level >= Level.action);
        return code();
      } finally {
        now.values.set(saved.now);
        next.values.set(saved.next);
        run.depth = saved.depth;
        run.failedArguments.length = 0;
        regions.free();
      }
    };
    return () => regions.within(evaluate);
  }
}
