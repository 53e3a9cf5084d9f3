import { meter, OutOfWork } from "../../core/base/meter.js";
import { isSwitchedOff } from "../../core/base/shortcuts.js";
import { unlessThrown } from "../../core/base/unless-thrown.js";
import type { Expr } from "../core.js";
import type { Heap, Value } from "../values/index.js";
import { isClosed } from "./asymmetry.js";
import { childTermsOf, traverse } from "./children.js";
import type { Context, Runtime } from "./context.js";
import type { Term } from "./scope.js";
import { LOOPS, Trait } from "./summary.js";
import { isRecursiveCall, resolve } from "./unfold.js";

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

/** True if a term has a loop or a recursion, outside the constants in it. */
export function hasLoop(root: Term, run: Runtime): boolean {
  let isFound = false;
  traverse(root, run, (term, mayEnter) => {
    if (isFound || (term.expr.kind !== "lambda" && run.analysis.isFixed(term))) return false;
    const { kind } = term.expr;
    isFound = !mayEnter || LOOPS.has(kind) || kind === "lambda" || isRecursiveCall(term, run);
    return !isFound;
  });
  return isFound;
}

/** Copying such a value from compiled code takes as long as building it. */
function isTable(term: Term, run: Runtime): boolean {
  const { kind } = term.expr;
  return (kind === "image" || kind === "function") && !childTermsOf(term).some((each) => hasLoop(each, run));
}

/** The same holds for such a set, which is mostly not built. */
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
      results.getOrInsertComputed(heap, () => new Map()).set(meaning.expr, value);
    return value;
  };
  const { spent } = meter;
  const within = <T>(more: number, work: () => T): T => {
    meter.limit = costlyConstants.limit = meter.spent + more;
    return work();
  };
  // Files are read only by the evaluator.
  const staysHere = (analysis.facts(term).traits & Trait.data) !== 0 || isTable(meaning, context.run);
  const own = staysHere ? Number.POSITIVE_INFINITY : units;
  try {
    return unlessThrown([OutOfWork], () => within(own, evaluate)) ?? within(Infinity, () => compiled() ?? evaluate());
  } finally {
    meter.limit = costlyConstants.limit = limit + meter.spent - spent;
  }
}
