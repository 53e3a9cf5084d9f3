import { present } from "../../core/base/present.js";
import { isSwitchedOff } from "../../core/base/shortcuts.js";
import type { Expr, Parameter } from "../core.js";
import { childrenOf } from "../expressions.js";
import type { PartsTest } from "../values/heap.js";
import { elementsOf, force, functionOf, textOf, tupleOf, UNSET, type Value, valueAt } from "../values/index.js";
import { operand } from "../values/lazy-sets.js";
import { PRODUCT, TAG } from "../values/nodes.js";
import { loop, type Pattern, patternOf } from "./binders.js";
import { closure } from "./closures.js";
import type { Cell, Code, Context, Step, Test } from "./context.js";
import { fieldsOf, valuesOf } from "./functions.js";
import { type Binding, is, part, type Term, type TermOf } from "./scope.js";
import { resolve } from "./unfold.js";
import { enumerators } from "./walks/enumerators.js";

/* A filter over `A \X B` or `[a: A, b: B]` runs as nested loops, and builds only the elements that it keeps. */

export interface ProductPattern extends Pattern {
  /** A cell for each component. */
  readonly parts: readonly Cell[];
  /** Builds the element with these components. */
  readonly join: Code;
}

/** True if a name occurs other than as in `q[1]` or `q.a`. Each such use would build the element again. */
function usesWhole(expr: Expr, name: Parameter, { run }: Context): boolean {
  const isLiteral = ({ kind }: Expr): boolean => kind === "integer" || kind === "string";
  const needsTuple = (each: Expr): boolean => {
    if (!run.analysis.of(each).free.has(name)) return false;
    if (each.kind === "call" && (each.target === name || each.args.length === 0)) return true;
    const isComponent = each.kind === "apply" && isLiteral(each.key) && each.function.kind === "call";
    return isComponent && each.function.target === name ? false : childrenOf(each).some(needsTuple);
  };
  return needsTuple(expr);
}

/** Undefined unless the filter ranges over a product or a set of records. A single name stands for the whole. */
export function productPattern(term: TermOf<"filter">, context: Context): ProductPattern | undefined {
  const { binder, body } = term.expr;
  const { heap, analysis } = context.run;
  if (binder.set === undefined || enumerators.has(heap) || isSwitchedOff("joins")) return undefined;
  const set = resolve(part(term, binder.set), context);
  if (!is(set, "product") && !is(set, "recordSet")) return undefined;
  // A constant set is built once for all evaluations.
  if (analysis.isFixed(set) && !analysis.isFixed(term)) return undefined;
  const { span } = set.expr;
  const fields = is(set, "recordSet") ? fieldsOf(set.expr.fields, heap).names : undefined;
  const keys = fields === undefined ? undefined : elementsOf(heap, fields);
  const items = is(set, "product") ? set.expr.items : present(keys);
  const single = binder.names[0] as Parameter;
  if (binder.isTuple ? keys || binder.names.length !== items.length : usesWhole(body, single, context))
    return undefined;
  const component = (): Parameter => ({ kind: "parameter", name: "component", arity: 0, span });
  const names = binder.isTuple ? binder.names : items.map(component);
  const { cell, scope } = patternOf({ ...binder, names, isTuple: true }, term, context);
  const parts = names.map((name) => (scope.get(name) as { cell: Cell }).cell);
  const split = (): void => {
    for (const [at, each] of parts.entries()) each.value = valueAt(heap, cell.value, at);
  };
  const values = valuesOf(parts.map((each) => () => each.value));
  const join = () => (fields === undefined ? tupleOf(heap, values()) : functionOf(heap, fields, values()));
  if (binder.isTuple) return { cell, split, parts, join, scope };
  const uses = names.map((target): Expr => ({ kind: "call", target, args: [], span }));
  const named = keys?.map((key, at) => ({ name: textOf(heap, key), value: present(uses[at]) }));
  const expr: Expr = named ? { kind: "record", fields: named, span } : { kind: "tuple", items: uses, span };
  const whole: Binding = { kind: "term", term: { expr, scope } };
  return { cell, split, parts, join, scope: term.scope.with([[single, whole]]) };
}

/** Returns code that closes `test` over the present names, as a test of the parts of an element. */
export function partsTest({ parts }: ProductPattern, test: Test, term: Term, context: Context): () => PartsTest {
  let candidate: readonly Value[] = [];
  const close = closure(term, context, () => {
    for (let at = 0; at < parts.length; at++) (parts[at] as Cell).value = candidate[at] as Value;
    return test();
  });
  return () => {
    const admits = close();
    return (values) => {
      candidate = values;
      return admits(UNSET);
    };
  };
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
