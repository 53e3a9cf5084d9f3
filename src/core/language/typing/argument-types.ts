import { isInside } from "../../base/source.js";
import { withFirstUse } from "../errors/maps.js";
import { isUndetermined } from "../errors/types.js";
import type { Callable } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";
import type { Inference } from "./context.js";
import { infer } from "./expressions.js";
import { reachedFrom } from "./reached.js";
import type { Type } from "./typed-spec.js";
import { ERROR_TYPE, mapParts, unbounded } from "./unify.js";

/*
 * A body such as `a[1] + a[2]` or `m.from` does not decide the type of its parameter. The definition is then *open*:
 * inference is repeated, and its parameters start with the types of the arguments of its first use. A spec
 * without errors in its first pass has no open definition.
 */

/** Marks definitions as open if the diagnostics from index `reported` on are about a type that nothing decides. */
export function markIfOpen(t: Inference, symbols: readonly Callable[], reported: number): void {
  if (!t.diagnostics.slice(reported).some(isUndetermined)) return;
  for (const symbol of symbols)
    if (symbol.declaration.parameters.some(({ type }) => type === undefined)) t.foundOpen.add(symbol);
}

/** Marks a definition as open if its body took a sequence for a set, or the set in `s += t` for an int. */
export function markIfMistaken(t: Inference, symbol: Callable, at: number, parameter: Type, argument: ast.Expr): void {
  const kindOf = (type: Type | undefined) => type && t.types.nonOptional(type).kind;
  const [declared, taken, given] = [
    symbol.declaration.parameters[at],
    kindOf(parameter),
    kindOf(t.typeOf.get(argument)),
  ];
  const isMistaken =
    (taken === "set" && given === "seq") || (declared?.isVariable && taken === "int" && given === "set");
  if (declared?.type === undefined && isMistaken) t.foundOpen.add(symbol);
}

/** Records the types of the arguments at the first use of an open definition. The caller checks them afterwards. */
export function recordArguments(t: Inference, symbol: Callable, given: readonly ast.Expr[]): void {
  if (!t.open.has(symbol) || t.signature.has(symbol) || t.inProgress.has(symbol)) return;
  for (const [at, parameter] of symbol.declaration.parameters.entries()) {
    const argument = given[at];
    if (argument !== undefined && parameter.type === undefined)
      t.argumentType.set(parameter, inferTentatively(t, argument));
  }
}

/** Returns the type to expect of an argument. A total `[k in 1..5: e]` has its own keys, not those of the first use. */
export function withKeysOf(t: Inference, parameter: ast.Parameter, type: Type, argument: ast.Expr): Type {
  const expected = t.types.prune(type);
  if (!t.argumentType.has(parameter) || argument.kind !== "function" || expected.kind !== "function") return type;
  if (t.types.prune(expected.value).kind === "option") return type;
  const own = inferTentatively(t, argument);
  const isTotal = own.kind === "function" && t.types.prune(own.value).kind !== "option";
  return isTotal && t.types.unify(own.key, expected.key) ? { ...expected, key: own.key } : type;
}

/** Infers an expression that is inferred again later, and so drops its diagnostics and checks. */
export function inferTentatively(t: Inference, e: ast.Expr): Type {
  const [reported, deferred, final] = [t.diagnostics.length, t.deferred.length, t.finalChecks.length];
  const type = infer(t, e);
  t.diagnostics.length = reported;
  t.deferred.length = Math.min(t.deferred.length, deferred);
  t.finalChecks.length = final;
  return type;
}

/** Adds the first use to the mismatch at index `reported`, if that use has decided the type of the parameter. */
export function mentionFirstUse(
  t: Inference,
  use: ast.Node,
  symbol: Callable,
  parameter: ast.Parameter,
  reported: number,
): void {
  const [first, diagnostic] = [t.firstUse.get(symbol), t.diagnostics[reported]];
  if (first === undefined || first === use || diagnostic?.code !== "E0301" || parameter.type !== undefined) return;
  const binding = t.symbol(parameter);
  const type = t.types.nonOptional((binding?.kind === "binding" && t.bindingType.get(binding)) || ERROR_TYPE);
  const isBorrowed = type.kind === "function" && type.borrower !== undefined;
  if (isBorrowed || t.argumentType.has(parameter))
    t.diagnostics[reported] = withFirstUse(diagnostic, symbol.name, parameter, first);
}

/** Drops the errors about undecided types in imported definitions that the spec does not use. */
export function excuseUnusedImports(t: Inference): void {
  const { spec, imported } = t.resolved;
  if (imported.size === 0 || !t.diagnostics.some(isUndetermined)) return;
  const isOffered = (d: ast.Declaration): boolean => ["def", "macro", "procedure"].includes(d.kind) && imported.has(d);
  const roots = spec.declarations.filter((d) => !isOffered(d));
  const used = reachedFrom(t.resolved, roots);
  const unused = spec.declarations.filter((d) => !used.has(d));
  const kept = t.diagnostics.filter(
    (each) => !isUndetermined(each) || !unused.some((d) => isInside(each.span, d.span)),
  );
  t.diagnostics.splice(0, t.diagnostics.length, ...kept);
}

/** Returns the first type of a parameter without a declared one. Only keys keep their bounds. */
export function startingType(t: Inference, parameter: ast.Parameter): Type {
  const copy = (type: Type, isKey: boolean): Type => {
    const pruned = t.types.prune(type);
    if (pruned.kind === "unknown") return pruned === ERROR_TYPE ? pruned : t.fresh();
    const parts = mapParts(pruned, (part, at) => copy(part, isKey || (pruned.kind === "function" && at === 0)));
    if (isKey) return parts;
    if (parts.kind === "seq") return { ...parts, max: undefined, isLiteral: true };
    return parts.kind === "function" || parts.kind === "record" ? { ...parts, isLiteral: true } : unbounded(parts);
  };
  const given = t.argumentType.get(parameter);
  return given === undefined ? t.fresh() : copy(given, false);
}
