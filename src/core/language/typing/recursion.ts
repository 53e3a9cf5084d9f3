import { recursiveResult, resultHint } from "../errors/recursion.js";
import type { DefinitionSymbol } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";
import { markIfOpen } from "./argument-types.js";
import type { Inference } from "./context.js";
import { generalise, inferParameters } from "./declarations.js";
import { checkDeclared } from "./expressions.js";
import { settleOrdered } from "./order.js";
import { inferAnnotation } from "./type-annotations.js";
import type { Type } from "./typed-spec.js";
import { ERROR_TYPE } from "./unify.js";

/**
 * Infers the signatures of definitions that call each other. Within their bodies each has one type, as in ML. They
 * share their type parameters, so that one use determines the types of all of them.
 */
export function inferRecursive(t: Inference, members: readonly DefinitionSymbol[]): void {
  const outerDeferred = t.deferred;
  t.deferred = [];
  const firstOrdered = t.ordered.length;
  const [firstId, reported] = [t.types.nextId, t.diagnostics.length];
  const assumed = members.map((symbol) => {
    const { declaration: d } = symbol;
    const written = d.result && inferAnnotation(t, d.result);
    const [parameters, result] = [inferParameters(t, d), written ?? t.assumePart(d.body)];
    t.signature.set(symbol, { parametric: [], parameters, result });
    return { symbol, written, parameters, result };
  });
  const inferred = assumed.map((member) => {
    const { symbol, written, result } = member;
    const { body, name } = symbol.declaration;
    const actual = checkDeclared(t, body, written, (is) => `\`${name.text}\` is ${is}`);
    if (written !== undefined) return { ...member, actual: written };
    if (t.types.unify(result, actual)) return { ...member, actual };
    t.report(recursiveResult(symbol.declaration, t.describe.value(actual), t.describe.value(result)));
    return { ...member, actual: ERROR_TYPE, result: ERROR_TYPE };
  });
  t.runDeferred();
  markIfOpen(t, members, reported);
  t.deferred = outerDeferred;
  for (const { symbol, result } of assumed) suggestResultType(t, symbol.declaration, result, reported);
  // If a body may be `none` where the recursive calls were taken for a value, inference is repeated.
  for (const { symbol, result, actual } of inferred) t.settlePart(symbol.declaration.body, result, actual);
  const types = inferred.flatMap(({ parameters, result }) => [...parameters, result]);
  const { parametric } = generalise(t, types, ERROR_TYPE, firstId);
  settleOrdered(t, t.ordered.splice(firstOrdered));
  for (const { symbol, parameters, result, actual } of inferred)
    t.signature.set(symbol, { parametric, parameters, result: t.types.join(actual, result) ?? actual });
}

/** If the type of a recursive call was needed before it was known, the hint names the annotation that gives it. */
function suggestResultType(t: Inference, d: ast.DefDeclaration, result: Type, from: number): void {
  for (const [at, diagnostic] of t.diagnostics.entries()) {
    if (at < from || diagnostic.code !== "E0315") continue;
    const isResult = [...t.typeOf].some(([{ span }, type]) => span === diagnostic.span && type === result);
    if (isResult) t.diagnostics[at] = { ...diagnostic, hint: resultHint(d) };
  }
}
