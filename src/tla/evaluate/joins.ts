import { isSwitchedOff } from "../../base/shortcuts.js";
import type { Expr, Parameter } from "../core.js";
import { childrenOf } from "../expressions.js";
import { force } from "../values/index.js";
import { operand } from "../values/lazy-sets.js";
import { PRODUCT, TAG } from "../values/nodes.js";
import { loop, type Pattern, patternOf } from "./binders.js";
import type { Cell, Code, Context, Step } from "./context.js";
import { type Binding, is, part, type Term, type TermOf } from "./scope.js";
import { resolve } from "./unfold.js";
import { enumerators } from "./walks/enumerators.js";

/* A filter over `A \X B` runs as nested loops, and builds only the tuples that it keeps. */

export interface ProductPattern extends Pattern {
  /** A cell for each component. */
  readonly parts: readonly Cell[];
}

/** True if a name occurs other than as in `q[1]`. Each such use would build the tuple again. */
function usesWhole(expr: Expr, name: Parameter, { run }: Context): boolean {
  const needsTuple = (each: Expr): boolean => {
    if (!run.analysis.of(each).free.has(name)) return false;
    if (each.kind === "call" && (each.target === name || each.args.length === 0)) return true;
    const isComponent = each.kind === "apply" && each.key.kind === "integer" && each.function.kind === "call";
    return isComponent && each.function.target === name ? false : childrenOf(each).some(needsTuple);
  };
  return needsTuple(expr);
}

/** Undefined unless the filter ranges over a product. A single name stands for the tuple of the parts. */
export function productPattern(term: TermOf<"filter">, context: Context): ProductPattern | undefined {
  const { binder, body } = term.expr;
  if (binder.set === undefined || enumerators.has(context.run.heap)) return undefined;
  const set = resolve(part(term, binder.set), context);
  if (!is(set, "product") || context.run.analysis.isFixed(set) || isSwitchedOff("joins")) return undefined;
  const { items, span } = set.expr;
  const single = binder.names[0] as Parameter;
  if (binder.isTuple ? binder.names.length !== items.length : usesWhole(body, single, context)) return undefined;
  const component = (): Parameter => ({ kind: "parameter", name: "component", arity: 0, span });
  const names = binder.isTuple ? binder.names : items.map(component);
  const pattern = patternOf({ ...binder, names, isTuple: true }, term, context);
  const parts = names.map((name) => (pattern.scope.get(name) as { cell: Cell }).cell);
  if (binder.isTuple) return { ...pattern, parts };
  const expr: Expr = { kind: "tuple", items: names.map((target) => ({ kind: "call", target, args: [], span })), span };
  const whole: Binding = { kind: "term", term: { expr, scope: pattern.scope } };
  return { ...pattern, parts, scope: term.scope.with([[single, whole]]) };
}

/** Like `loop`, in the same order. It may give values only to the parts. */
export function productLoop(set: Code, pattern: ProductPattern, body: Step, at: Term, context: Context): Step {
  const { heap } = context.run;
  const factors = pattern.parts.map(() => context.frame.add());
  const nested = pattern.parts.reduceRight((inner, cell, index) => {
    const factor = factors[index] as Cell;
    return loop(() => factor.value, { cell, split: undefined }, inner, at, context);
  }, body);
  const plain = loop(set, pattern, body, at, context);
  return () => {
    const product = set();
    if ((heap.header(product) & TAG) !== PRODUCT) return plain();
    for (const [index, factor] of factors.entries()) factor.value = force(heap, operand(heap, product, 1 + index));
    return factors.some((factor) => factor.value === heap.emptySet) || nested();
  };
}
