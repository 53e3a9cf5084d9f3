import { suggest } from "../../base/suggest.js";
import { notAVariant } from "../errors/imports.js";
import { repeatedField, unknownName } from "../errors/names.js";
import { noVariantAfterIs } from "../errors/variant-tests.js";
import type * as ast from "../syntax/ast.js";
import { repeatedNames, subexpressions, subpatterns, variantTestsIn } from "../syntax/visit.js";
import { resolveExpression } from "./expressions.js";
import { bind, type NameContext, type NameResolver, nestedContext, type PatternPlace } from "./scope.js";

/** Resolves the variants in a pattern and adds its new names to the scope of `context`. */
export function resolvePattern(r: NameResolver, context: NameContext, pattern: ast.Pattern, place: PatternPlace): void {
  const mayCompare = place === "selecting part";
  if (pattern.kind === "name") {
    const symbol = context.scope.find(pattern.text);
    if (symbol?.kind === "variant" && place === "let" && namesResult(r, pattern))
      bind(r, context, pattern, pattern.text);
    else if (symbol?.kind === "variant") r.symbolOf.set(pattern, symbol);
    else if (pattern.text.includes(".")) r.report(notAVariant(pattern, symbol, r.namesOf("variant")));
    else r.patternNames.set(bind(r, context, pattern, pattern.text, mayCompare), place);
  }
  if (pattern.kind === "equal") resolveExpression(r, context, pattern.value);
  if (pattern.kind === "variant") resolveVariant(r, context, pattern);
  if (pattern.kind === "record") reportRepeatedFields(r, pattern.fields);
  for (const part of subpatterns(pattern)) resolvePattern(r, context, part, mayCompare ? place : "part");
}

/** In `let ok = f()`, `ok` is meant as a new name, even if a variant has it. */
function namesResult({ calls }: NameResolver, pattern: ast.Pattern): boolean {
  return [...calls.keys()].some((statement) => statement.kind === "let" && statement.pattern === pattern);
}

/** Resolves a pattern, and returns a nested context in which its names are visible. */
export function withPattern(
  r: NameResolver,
  context: NameContext,
  pattern: ast.Pattern,
  place: PatternPlace,
): NameContext {
  const within = nestedContext(context);
  resolvePattern(r, within, pattern, place);
  return within;
}

/** Resolves the pattern of a binder or a `receive`, which selects the values that match. Only a binder has a `set`. */
export function resolveSelectingPattern(
  r: NameResolver,
  context: NameContext,
  pattern: ast.Pattern,
  set?: ast.Expr,
): void {
  const whole = set === undefined ? "arm" : isType(r, set) ? "type binder" : "binder";
  resolvePattern(r, context, pattern, pattern.kind === "name" ? whole : "selecting part");
}

function isType(r: NameResolver, set: ast.Expr): boolean {
  return set.kind === "paren" ? isType(r, set.inner) : r.symbolOf.get(set)?.kind === "type";
}

/** Resolves a condition, and adds the names that its conjuncts with `is` bind to the scope of `context`. */
export function resolveCondition(r: NameResolver, context: NameContext, e: ast.Expr): void {
  if (e.kind === "is") {
    resolveExpression(r, context, e.subject);
    resolvePattern(r, context, e.pattern, "selecting part");
  } else if (variantTestsIn(e).length === 0) resolveExpression(r, context, e);
  else for (const part of subexpressions(e)) resolveCondition(r, context, part);
}

/** Resolves a condition, and returns a nested context for the code that runs only if it is true. */
export function withCondition(r: NameResolver, context: NameContext, e: ast.Expr): NameContext {
  const within = nestedContext(context);
  resolveCondition(r, within, e);
  return within;
}

function resolveVariant(r: NameResolver, context: NameContext, { name, fields }: ast.VariantPattern): void {
  for (const repeated of repeatedNames(fields ?? [])) r.report(repeatedField(repeated.name, repeated.first.span));
  const symbol = context.scope.find(name.text);
  if (r.isAmbiguous(symbol)) return;
  if (symbol?.kind === "variant") r.symbolOf.set(name, symbol);
  else if (fields?.length === 0) r.report(noVariantAfterIs(name, symbol, r.namesOf("variant")));
  else r.report(unknownName(name.span, name.text, suggest(name.text, r.namesOf("variant"))));
}

export function reportRepeatedFields(r: NameResolver, fields: readonly { readonly name: ast.Name }[]): void {
  for (const { name, first } of repeatedNames(fields.map((field) => field.name)))
    r.report(repeatedField(name, first.span));
}
