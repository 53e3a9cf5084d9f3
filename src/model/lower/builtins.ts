import type * as ast from "../../syntax/ast.js";
import type * as ir from "../ir.js";
import type { Context } from "./context.js";
import { lowerExpr, lowerValue, type NodeBase, requireValue } from "./expressions.js";
import { lowerBinders } from "./patterns.js";

/** Lowers a call of a built-in function. `sum(e for …)` and `union(…)` become other forms of the model. */
export function lowerBuiltin(name: string, expr: ast.ExprNode<"call">, node: NodeBase, context: Context): ir.Expr {
  const [first] = expr.arguments;
  if (name === "union" && first !== undefined) return lowerUnion(first, node, context);
  if (name === "sum" && first?.kind === "map" && !first.braces) return lowerSum(first, node, context);
  const values = expr.arguments.map((argument, i) =>
    // An appended element may be `none`. Every other argument is a value.
    name === "append" && i === 1 ? lowerExpr(argument, context) : lowerValue(argument, context),
  );
  return { kind: "builtin", ...node, name: builtinName(name, expr), arguments: values };
}

function builtinName(name: string, expr: ast.ExprNode<"call">): ir.Builtin {
  switch (name) {
    case "min":
      return expr.arguments.length === 2 ? "least" : "min";
    case "max":
      return expr.arguments.length === 2 ? "greatest" : "max";
    case "size":
    case "len":
    case "sum":
    case "head":
    case "tail":
    case "last":
    case "append":
    case "range":
    case "domain":
    case "powerset":
      return name;
    default:
      throw new Error(`lower: no built-in ${name}`);
  }
}

const INT: ir.Type = { kind: "int" };

/** Lowers `sum(e for x in S, y in T)` to a `fold` for each name. Equal values count each time, so there is no set. */
function lowerSum(each: ast.ExprNode<"map">, { span }: NodeBase, context: Context): ir.Expr {
  const binders = lowerBinders(each.binders, context).flatMap(({ patterns, set }) =>
    patterns.map((pattern): ir.Binder => ({ patterns: [pattern], set })),
  );
  const value = lowerValue(each.element, context);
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
  const all = lowerValue(sets, context);
  if (all.type.kind !== "set") throw new Error("lower: the union of no set");
  const binding = context.newBinding("set", all.type.of);
  const one: ir.Expr = { kind: "binding", type: binding.type, span: sets.span, binding };
  return elementsOf(requireValue(one), [{ patterns: [{ kind: "binding", binding }], set: all }], node, context);
}

function elementsOf(set: ir.Expr, binders: readonly ir.Binder[], { type, span }: NodeBase, context: Context): ir.Expr {
  if (set.type.kind !== "set") throw new Error("lower: the union of values that are no sets");
  const binding = context.newBinding("element", set.type.of);
  const element: ir.Expr = { kind: "binding", type: binding.type, span, binding };
  const all = [...binders, { patterns: [{ kind: "binding" as const, binding }], set }];
  return { kind: "map", type, span, binders: all, element };
}
