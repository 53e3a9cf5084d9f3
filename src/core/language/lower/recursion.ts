import type * as ir from "../../model/ir.js";
import { definitionUses } from "../names/recursion.js";
import type { DefinitionSymbol } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";
import { asKind, type Context, lookUp } from "./context.js";
import { asArgument, lowerExpr, type NodeBase } from "./expressions.js";
import { withPatternsOf } from "./pattern-parameters.js";
import { isAlwaysInType, withAnyBounds } from "./range-checks.js";

/*
 * Lowers recursive definitions. Any other definition takes its bounds from the arguments of each call. A recursive one
 * has one type for all calls, so its parameters and its result have no ranges and no lengths. The keys of a function
 * cannot be widened, and are checked instead.
 */

/** Lowers definitions that call each other, at the current type arguments. Returns the index of the first. */
export function lowerComponent(members: readonly DefinitionSymbol[], context: Context): number {
  const first = context.definitions.length;
  // The calls need the parameters of all members, so each definition gets its body afterwards.
  const heads = members.map((symbol) => headOf(symbol, context));
  context.definitions.push(...heads);
  const bodies = members.map(({ declaration }) => declaration.body);
  for (const [use, symbol] of definitionUses(bodies, context.typed.resolved.symbolOf))
    if (members.includes(symbol)) context.recursiveUses.set(use, first + members.indexOf(symbol));
  for (const [at, head] of heads.entries()) {
    const { declaration } = asKind(members[at], "definition");
    const body = withPatternsOf(declaration, head.parameters, lowerAs(declaration.body, head.result, context), context);
    context.definitions[first + at] = { ...head, body };
  }
  return first;
}

function headOf(symbol: DefinitionSymbol, context: Context): ir.Definition & { readonly result: ir.Type } {
  const { doc, span } = symbol.declaration;
  const parameters = symbol.declaration.parameters.map((parameter) => {
    if (parameter.pattern !== undefined)
      return context.newBinding(parameter.name.text, withAnyBounds(context.patternType(parameter.pattern)));
    const name = asKind(context.symbol(parameter), "binding");
    const binding = context.newBinding(name.name, withAnyBounds(context.bindingType(name)));
    context.alias(name, binding);
    return binding;
  });
  const result = withAnyBounds(context.concrete(lookUp(symbol, context.typed.signature).result));
  const body: ir.Expr = { kind: "literal", type: result, span, value: null };
  return { name: symbol.name, parameters, result, body, doc, span };
}

/** Lowers a call of a recursive definition, from inside its component or from outside. */
export function lowerCallOfRecursive(use: ast.Expr, definition: number, node: NodeBase, context: Context): ir.Expr {
  const { parameters = [], result = node.type } = context.definitions[definition] ?? {};
  const values = (use.kind === "call" ? use.arguments : []).map((argument, i) =>
    lowerAs(argument, parameters[i]?.type ?? context.typeOf(argument), context),
  );
  if (!context.recursiveUses.has(use)) return { kind: "call", ...node, definition, arguments: values };
  return { kind: "recursiveCall", type: result, span: node.span, definition, arguments: values };
}

function lowerAs(expr: ast.Expr, type: ir.Type, context: Context): ir.Expr {
  const value = asArgument(lowerExpr(expr, context), type);
  if (isAlwaysInType(value, type)) return value;
  return { kind: "check", type, span: value.span, operand: value, keepsBounds: true };
}
