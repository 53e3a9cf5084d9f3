import { isStackOverflow } from "../../../core/base/limits.js";
import { isSwitchedOff } from "../../../core/base/shortcuts.js";
import { EvaluationFault } from "../../../core/contracts/transition-system.js";
import type { Expr } from "../../core.js";
import { OutOfCredit } from "../../values/heap.js";
import { isEnumerable, isStorable, isTooLarge, sizeOf, UNSET, type Value } from "../../values/index.js";
import { isClosed } from "../asymmetry.js";
import { UNASKED_WARNING } from "../calls/arguments.js";
import { type Context, Frame, type Runtime } from "../context.js";
import { functionValue, keysOf } from "../functions.js";
import type { TermOf } from "../scope.js";
import { Trait } from "../summary.js";

/*
 * A constant function may name permuted values, as in `[s \in {A, B} |-> IF s = A THEN B ELSE A]`. It is usually
 * evaluated key by key, and each name is an event. If no permutation p changes the whole function, then f[p(k)] is
 * p(f[k]) for every key, so reading the built function is no event.
 */

const MAX_KEYS = 1024;
/** The `Heap.effort` for one table. The spec may never read its costly keys, or those with an error or a warning. */
const MAX_EFFORT = 100_000;

const tables = new WeakMap<Runtime, Map<Expr, Value>>();

/** Returns the value of a constant function that has events, if no permutation changes it. Otherwise `UNSET`. */
export function symmetricTable(formula: TermOf<"function">, context: Context): Value {
  const { run } = context;
  const { heap, watch, analysis } = run;
  if (watch === undefined || !analysis.isFixed(formula) || !isClosed(formula, run)) return UNSET;
  const build = (): Value => {
    const own = { ...context, frame: new Frame(), depth: 0 };
    const keys = keysOf(formula, own)();
    const isSmall = isEnumerable(heap, keys) && !isTooLarge(heap, keys) && sizeOf(heap, keys) <= MAX_KEYS;
    return isSmall ? heap.lasting(functionValue(formula, own)()) : UNSET;
  };
  const test = (): Value => {
    if ((analysis.facts(formula).traits & Trait.data) !== 0 || isSwitchedOff("symmetric-tables")) return UNSET;
    const { events, cause } = watch;
    const { effort, maxEffort } = heap;
    heap.maxEffort = Math.min(maxEffort, effort + MAX_EFFORT);
    run.unasked += 1;
    try {
      const table = build();
      if (table === UNSET || watch.events === events) return UNSET;
      return isStorable(heap, table) && !watch.isMoved(table) ? table : UNSET;
    } catch (error) {
      const isOwnLimit = error instanceof OutOfCredit && heap.effort > heap.maxEffort && heap.maxEffort < maxEffort;
      const isTooLong = isOwnLimit || (isStackOverflow(error) && heap.regions === undefined);
      if (isTooLong || error instanceof EvaluationFault || error === UNASKED_WARNING) return UNSET;
      throw error;
    } finally {
      run.unasked -= 1;
      heap.maxEffort = maxEffort;
      watch.events = events;
      watch.cause = cause;
    }
  };
  const known = tables.getOrInsertComputed(run, () => new Map());
  return known.getOrInsertComputed(formula.expr, test);
}
