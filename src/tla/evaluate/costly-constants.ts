import { cached } from "../../base/cached.js";
import { meter, OutOfWork } from "../../base/meter.js";
import { isSwitchedOff } from "../../base/shortcuts.js";
import { unlessThrown } from "../../base/unless-thrown.js";
import type { Expr } from "../core.js";
import type { Heap, Value } from "../values/index.js";
import { isClosed } from "./asymmetry.js";
import type { Context } from "./context.js";
import type { Term } from "./scope.js";
import { Trait } from "./summary.js";
import { resolve } from "./unfold.js";

/* Gives a constant or an assumption to compiled code, once the evaluator has spent as much on it as compiling takes. */

interface CostlyConstants {
  /** The most work of the evaluator for one constant, without that for the constants in it. Tests change it. */
  units: number;
  /** Only a thread that has the compiler sets it. It returns undefined if the evaluator has to decide. */
  compile?: (term: Term, context: Context) => Value | undefined;
  /** The `meter.limit` that belongs to the constant in progress. */
  limit: number;
}

export const costlyConstants: CostlyConstants = { units: 1 << 18, limit: Number.POSITIVE_INFINITY };

/** The results of compiled code. Each use of a constant has its own closure, and would compile it again. */
const results = new WeakMap<Heap, Map<Expr, Value>>();

/** Copying such a set from compiled code takes as long as building it. */
function isDescription({ expr }: Term): boolean {
  if (expr.kind === "unary" || expr.kind === "binary") return ["subsets", "functionSet"].includes(expr.operator);
  return expr.kind === "product" || expr.kind === "recordSet";
}

/** @param evaluate returns the value of the term, which may be lazy */
export function compiledIfCostly(term: Term, context: Context, evaluate: () => Value): Value {
  const { heap, watch, analysis } = context.run;
  const { compile, units, limit } = costlyConstants;
  // Code would escape any other limit on work.
  const isLimited = meter.limit !== limit || heap.maxEffort - heap.effort < units;
  if (compile === undefined || isLimited || watch || heap.regions || context.procedures.length > 0) return evaluate();
  const meaning = resolve(term, context);
  if (isDescription(meaning)) return evaluate();
  const known = results.get(heap)?.get(meaning.expr);
  if (known !== undefined && isClosed(meaning, context.run)) return known;
  const compiled = (): Value | undefined => {
    const value = isSwitchedOff("constant-code") ? undefined : compile(term, context);
    if (value !== undefined && heap.isLasting && isClosed(meaning, context.run))
      cached(results, heap, () => new Map()).set(meaning.expr, value);
    return value;
  };
  const { spent } = meter;
  const within = <T>(more: number, work: () => T): T => {
    meter.limit = costlyConstants.limit = meter.spent + more;
    return work();
  };
  // Files are read only by the evaluator.
  const own = analysis.facts(term).traits & Trait.data ? Number.POSITIVE_INFINITY : units;
  try {
    return unlessThrown([OutOfWork], () => within(own, evaluate)) ?? within(Infinity, () => compiled() ?? evaluate());
  } finally {
    meter.limit = costlyConstants.limit = limit + meter.spent - spent;
  }
}
