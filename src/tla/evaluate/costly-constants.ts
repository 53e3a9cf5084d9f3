import { cached } from "../../base/cached.js";
import { meter, OutOfWork, withinUnits } from "../../base/meter.js";
import { isSwitchedOff } from "../../base/shortcuts.js";
import { unlessThrown } from "../../base/unless-thrown.js";
import type { Expr } from "../core.js";
import type { Heap, Value } from "../values/index.js";
import { isClosed } from "./asymmetry.js";
import type { Context } from "./context.js";
import type { Term } from "./scope.js";
import { Trait } from "./summary.js";
import { resolve } from "./unfold.js";

/* Gives a constant or an assumption to compiled code, once the evaluator has spent as much as compiling takes. */

interface CostlyConstants {
  /** The most work of the evaluator. Tests change it. */
  units: number;
  /** Only a thread that has the compiler sets it. It returns undefined if the evaluator has to decide. */
  compile?: (term: Term, context: Context) => Value | undefined;
}

export const costlyConstants: CostlyConstants = { units: 1 << 20 };

/** The results of compiled code. Each use of a constant has its own closure, and would compile it again. */
const results = new WeakMap<Heap, Map<Expr, Value>>();

/** @param evaluate returns the value of the term, which may be lazy */
export function compiledIfCostly(term: Term, context: Context, evaluate: () => Value): Value {
  const { heap, watch, analysis } = context.run;
  const { compile, units } = costlyConstants;
  // A constant inside another has a limit already.
  const isLimited = meter.limit < Number.POSITIVE_INFINITY || heap.maxEffort - heap.effort < units;
  if (compile === undefined || isLimited || watch || heap.regions || context.procedures.length > 0) return evaluate();
  if (analysis.facts(term).traits & Trait.data) return evaluate();
  const known = results.has(heap) ? results.get(heap)?.get(resolve(term, context).expr) : undefined;
  if (known !== undefined && isClosed(resolve(term, context), context.run)) return known;
  const cheap = unlessThrown([OutOfWork], () => withinUnits(units, evaluate));
  if (cheap !== undefined) return cheap;
  const compiled = isSwitchedOff("constant-code") ? undefined : compile(term, context);
  if (compiled === undefined) return withinUnits(Number.MAX_SAFE_INTEGER, evaluate);
  const meaning = resolve(term, context);
  if (heap.isLasting && isClosed(meaning, context.run))
    cached(results, heap, () => new Map()).set(meaning.expr, compiled);
  return compiled;
}
