import { present } from "../../base/present.js";
import type * as ir from "../../model/ir.js";
import { extremeOfVectors, hasSequence, isVector, mayOrderSequences, orderOfSequences } from "../errors/orders.js";
import type { BuiltinName } from "../names/builtin-names.js";
import type * as ast from "../syntax/ast.js";
import { BOOL, type Context, INT, LoweredTerms, readBinding } from "./context.js";
import { lowerExpr, lowerValue, type NodeBase, requireValue } from "./expressions.js";
import { asCompared } from "./maps.js";
import { lowerBinders, lowerCountingBinders } from "./patterns.js";
import { byPosition } from "./sequence-binders.js";

/** Lowers a call of a built-in function. `sum(e for …)` and `union(…)` become other forms of the model. */
export function lowerBuiltin(name: BuiltinName, expr: ast.ExprNode<"call">, node: NodeBase, context: Context): ir.Expr {
  const [first] = expr.arguments;
  if (name === "union") return lowerUnion(present(first), node, context);
  if (name === "sum" && first?.kind === "map" && !first.hasBraces)
    return lowerSum(lowerCountingBinders(first.binders, context), lowerValue(first.element, context), node, context);
  const values = expr.arguments.map((argument, i) =>
    // An appended element may be `none`. Every other argument is a value.
    name === "append" && i === 1 ? lowerExpr(argument, context) : lowerValue(argument, context),
  );
  const [added] = values;
  if (name === "sum" && added?.type.kind === "seq") {
    const { binder, element } = byPosition(added, added.type.of, context);
    return lowerSum([binder], requireValue(element), node, context);
  }
  if ((name === "min" || name === "max") && first !== undefined) {
    const result = node.type.kind === "option" ? node.type.of : node.type;
    // `max({a, b})` of functions asks for the order itself.
    if (isVector(result) && (first.kind !== "set" || result.kind === "seq"))
      context.orderWarnings.set(first.span.end, extremeOfVectors(expr, result, context.typed));
    else if (hasSequence(result) && values.every(mayOrderSequences))
      context.orderWarnings.set(first.span.end, orderOfSequences(name, expr.span));
  }
  const builtin = builtinName(name, expr);
  if (builtin === "size") return { kind: "builtin", ...node, name: builtin, arguments: values.map(asCompared) };
  if (builtin !== "least" && builtin !== "greatest")
    return { kind: "builtin", ...node, name: builtin, arguments: values };
  return lowerExtreme(builtin, values, node, context);
}

/** Lowers `max(a, b, c)` to `max(max(a, b), c)`, as a balanced tree. The inner calls have no text. */
function lowerExtreme(name: "least" | "greatest", all: readonly ir.Expr[], node: NodeBase, context: Context): ir.Expr {
  const middle = Math.ceil(all.length / 2);
  const values = [all.slice(0, middle), all.slice(middle)].map((half) => {
    const first = present(half[0]);
    const { end } = first.span;
    return half.length === 1 ? first : lowerExtreme(name, half, { ...node, span: { start: end, end } }, context);
  });
  if (values.every(({ type }) => type.kind === "int" || type.kind === "range"))
    return { kind: "builtin", ...node, type: INT, name, arguments: values };
  return lowerChoice(name === "least" ? "<=" : ">=", values, node, context);
}

/** Lowers `min(a, b)` and `max(a, b)` of values other than ints to a comparison and an `if`. */
function lowerChoice(operator: ir.Comparison, values: readonly ir.Expr[], node: NodeBase, context: Context): ir.Expr {
  const named = values.map((value) => ({ value, binding: context.newBinding("", value.type) }));
  const [left, right] = named.map(({ value, binding }) => readBinding(binding, value.span));
  if (left === undefined || right === undefined) throw new Error("lower: a choice without two values");
  const condition: ir.Expr = { kind: "compare", type: BOOL, span: node.span, operator, left, right };
  return named.reduceRight<ir.Expr>(
    (body, { value, binding }) => ({ kind: "let", ...node, pattern: { kind: "binding", binding }, value, body }),
    { kind: "if", ...node, condition, then: left, else: right },
  );
}

function builtinName(name: ir.Builtin, expr: ast.ExprNode<"call">): ir.Builtin {
  if (expr.arguments.length > 1 && name === "min") return "least";
  if (expr.arguments.length > 1 && name === "max") return "greatest";
  return name;
}

/** Lowers `sum(e for x in S, y in T)` to a `fold` for each name. Equal values count each time, so there is no set. */
function lowerSum(all: readonly ir.Binder[], value: ir.Expr, { span }: NodeBase, context: Context): ir.Expr {
  const binders = all.flatMap(({ patterns, set }) =>
    patterns.map((pattern): ir.Binder => ({ patterns: [pattern], set })),
  );
  const addAll = (index: number, total: ir.Expr): ir.Expr => {
    const binder = binders[index];
    if (binder === undefined) return { kind: "arithmetic", type: INT, span, operator: "+", left: value, right: total };
    const accumulator = context.newBinding("total", INT);
    // With the span of the value, an explanation that quotes the operands shows the value alone.
    const before: ir.Expr = { kind: "binding", type: INT, span: value.span, binding: accumulator };
    return { kind: "fold", type: INT, span, accumulator, initial: total, binder, body: addAll(index + 1, before) };
  };
  return addAll(0, { kind: "literal", type: INT, span, value: 0 });
}

/** Lowers `union(e for x in S)` and `union(S)` to the set of the elements of all these sets. */
function lowerUnion(sets: ast.Expr, node: NodeBase, context: Context): ir.Expr {
  if (sets.kind === "map") {
    const binders = lowerBinders(sets.binders, context);
    return elementsOf(lowerValue(sets.element, context), binders, node, context);
  }
  const [binder, one] = new LoweredTerms(sets.span, context, "set").each(lowerValue(sets, context));
  return elementsOf(requireValue(one), [binder], node, context);
}

function elementsOf(set: ir.Expr, binders: readonly ir.Binder[], { type, span }: NodeBase, context: Context): ir.Expr {
  const [binder, element] = new LoweredTerms(span, context, "element").each(set);
  return { kind: "map", type, span, binders: [...binders, binder], element };
}
