import type * as ast from "../syntax/ast.js";
import { type AnySymbol, builtins } from "./symbols.js";

/*
 * Built-in functions are in no scope, so a spec may declare or bind their names. A call means the built-in function,
 * unless the spec's own name also takes arguments in an expression.
 */

const SYMBOLS: ReadonlyMap<string, AnySymbol> = new Map(
  [...builtins.keys()].map((name) => [name, { kind: "builtin", name }]),
);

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
