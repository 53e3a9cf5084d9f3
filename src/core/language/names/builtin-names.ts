import type * as ast from "../syntax/ast.js";
import type { AnySymbol } from "./symbols.js";

/*
 * Built-in functions are in no scope, so a spec may declare or bind their names. A call means the built-in function,
 * unless the spec's own name also takes arguments in an expression.
 */

/** The number of arguments of each built-in function, and its use as messages show it. */
const SIGNATURES = {
  size: { min: 1, max: 1, usage: "size(set)" },
  len: { min: 1, max: 1, usage: "len(seq)" },
  min: { min: 1, max: Infinity, usage: "min(set)` or `min(a, b)" },
  max: { min: 1, max: Infinity, usage: "max(set)` or `max(a, b)" },
  sum: { min: 1, max: 1, usage: "sum(set)" },
  union: { min: 1, max: 1, usage: "union(set of sets)` or `a union b" },
  head: { min: 1, max: 1, usage: "head(seq)" },
  tail: { min: 1, max: 1, usage: "tail(seq)" },
  last: { min: 1, max: 1, usage: "last(seq)" },
  append: { min: 2, max: 2, usage: "append(seq, element)" },
  range: { min: 1, max: 1, usage: "range(function)` or `range(seq)" },
  domain: { min: 1, max: 1, usage: "domain(function)` or `domain(seq)" },
  powerset: { min: 1, max: 1, usage: "powerset(set)" },
};

/** The name of each built-in symbol that a call can mean. */
export type BuiltinName = keyof typeof SIGNATURES;

export const builtins: ReadonlyMap<string, (typeof SIGNATURES)[BuiltinName]> = new Map(Object.entries(SIGNATURES));

const SYMBOLS: ReadonlyMap<string, AnySymbol> = new Map(
  [...builtins.keys()].map((name) => [name, { kind: "builtin", name }]),
);

/** The present instant, and the type of instants. They exist unless another name hides them. */
export const NOW: AnySymbol = { kind: "builtin", name: "now" };
export const TIME: AnySymbol = { kind: "builtin", name: "time" };

/** It exists if a model has `memory`, and no other name hides it. */
export const FLUSHED: AnySymbol = { kind: "builtin", name: "flushed" };

export function builtinNamed(name: string): AnySymbol | undefined {
  return SYMBOLS.get(name);
}

/** True if `name(…)` in an expression can mean what the declaration introduces. */
export function takesArguments(d: ast.Declaration | ast.VariantDeclaration): boolean {
  if (!("kind" in d)) return d.fields.length > 0;
  return d.kind === "def" ? d.parameters.length > 0 : d.kind === "process" && d.parameter !== undefined;
}

/** True if calls mean this symbol, and not the built-in function of its name. */
export function hidesBuiltin(own: AnySymbol | undefined): boolean {
  return own !== undefined && builtins.has(own.name) && "declaration" in own && takesArguments(own.declaration);
}

/** Returns what a call means. `own`: the symbol of its name in the scope. Only built-in functions take `e for …`. */
export function calleeOf(e: ast.ExprNode<"call">, own: AnySymbol | undefined): AnySymbol | undefined {
  const isForEach = e.arguments.some((argument) => argument.kind === "map" && !argument.hasBraces);
  // The symbol of an imported name can have another name than the call.
  const isCallable = own !== undefined && "declaration" in own && takesArguments(own.declaration);
  return isCallable && !isForEach ? own : (builtinNamed(e.callee.text) ?? own);
}
