import {
  comparesInPattern,
  fieldCount,
  noneNotPossible,
  patternMismatch,
  undeterminedType,
  unknownVariantField,
} from "../errors/types.js";
import type { VariantSymbol } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";
import { comparedIn } from "../syntax/visit.js";
import type { Inference } from "./context.js";
import { checkExhaustive, type MatchNode } from "./exhaustive-match.js";
import { check } from "./expressions.js";
import { requireField } from "./records.js";
import type { Type } from "./typed-spec.js";
import { BOOL, ERROR_TYPE, INT } from "./unify.js";

/** Infers the types of the names in a pattern that destructures a value of `type`. */
export function inferPattern(t: Inference, pattern: ast.Pattern, type: Type): void {
  t.patternType.set(pattern, type);
  switch (pattern.kind) {
    case "wildcard":
      return;
    case "name": {
      const symbol = t.symbol(pattern);
      if (symbol?.kind === "variant") inferVariantPattern(t, pattern, symbol, [], type);
      else if (symbol?.kind === "binding") t.bindingType.set(symbol, type);
      return;
    }
    case "none": {
      const pruned = t.types.prune(type);
      if (pruned.kind === "unknown") t.types.unify(pruned, { kind: "option", of: t.fresh() });
      else if (pruned.kind !== "option") {
        t.report(noneNotPossible(pattern.span, `the value is ${t.describe.value(pruned)}, which is never \`none\``));
      }
      return;
    }
    case "bool":
      requirePattern(t, pattern, BOOL, "`true` or `false`", type);
      return;
    case "int":
      requirePattern(t, pattern, INT, "an int", type);
      return;
    case "equal":
      check(t, pattern.value, type, `the value there is ${t.describe.value(type)}`);
      return;
    case "variant": {
      const symbol = t.symbol(pattern.name);
      if (symbol?.kind === "variant") inferVariantPattern(t, pattern, symbol, pattern.arguments, type);
      else for (const argument of pattern.arguments) inferPattern(t, argument, ERROR_TYPE);
      return;
    }
    case "tuple":
      inferTuplePattern(t, pattern, type);
      return;
    case "record":
      inferRecordPattern(t, pattern, type);
      return;
  }
}

/**
 * Infers the patterns of a `match`. After a `none` arm the value has type T, not `T?`. If all patterns fit the subject,
 * they must be exhaustive.
 */
export function inferArms(t: Inference, match: MatchNode, subject: Type): void {
  const before = t.diagnostics.length;
  let remaining = subject;
  for (const { pattern } of match.arms) {
    inferPattern(t, pattern, remaining);
    refuseComparison(t, pattern, "match");
    if (pattern.kind === "none") remaining = t.types.nonOptional(remaining);
  }
  if (t.diagnostics.length === before) checkExhaustive(t, match, subject);
}

function requirePattern(t: Inference, pattern: ast.Pattern, expected: Type, words: string, actual: Type): void {
  if (!t.types.unify(expected, actual)) t.report(patternMismatch(pattern.span, words, t.describe.value(actual)));
}

function inferVariantPattern(
  t: Inference,
  pattern: ast.Pattern,
  symbol: VariantSymbol,
  given: readonly ast.Pattern[],
  type: Type,
): void {
  const named = t.namedType.get(symbol.type) ?? ERROR_TYPE;
  requirePattern(t, pattern, named, t.describe.value(named), type);
  const declared = symbol.declaration.fields.map((field) => field.name.text);
  const written = pattern.kind === "variant" ? pattern.fields : undefined;
  if (written === undefined && given.length !== declared.length)
    t.report(fieldCount(pattern.span, symbol, declared, given.length));
  const types = t.variantFields.get(symbol.declaration) ?? [];
  given.forEach((argument, i) => {
    const field = written?.[i];
    const position = field === undefined ? i : declared.indexOf(field.text);
    if (field !== undefined && position < 0) t.report(unknownVariantField(field, symbol.name, declared));
    inferPattern(t, argument, types[position] ?? ERROR_TYPE);
  });
}

function inferTuplePattern(t: Inference, pattern: Extract<ast.Pattern, { kind: "tuple" }>, type: Type): void {
  const unwrapped = t.types.nonOptional(type);
  if (unwrapped.kind === "tuple" && unwrapped.items.length !== pattern.items.length) {
    t.report(patternMismatch(pattern.span, `a tuple of ${pattern.items.length}`, t.describe.value(type)));
    for (const item of pattern.items) inferPattern(t, item, ERROR_TYPE);
    return;
  }
  const items = unwrapped.kind === "tuple" ? unwrapped.items : pattern.items.map(() => t.fresh());
  if (unwrapped.kind !== "tuple") requirePattern(t, pattern, { kind: "tuple", items }, "a tuple", type);
  pattern.items.forEach((item, i) => {
    inferPattern(t, item, items[i] ?? t.fresh());
  });
}

function inferRecordPattern(t: Inference, pattern: Extract<ast.Pattern, { kind: "record" }>, type: Type): void {
  const unwrapped = t.types.nonOptional(type);
  t.patternType.set(pattern, unwrapped);
  if (unwrapped.kind === "unknown") {
    if (unwrapped !== ERROR_TYPE)
      t.report(undeterminedType(pattern, "this record", "declare the type of the value: a record `{f: T}`"));
  } else if (unwrapped.kind !== "record") {
    t.report(patternMismatch(pattern.span, "a record", t.describe.value(type)));
  }
  for (const { name, pattern: inner } of pattern.fields)
    inferPattern(t, inner, requireField(t, name, type) ?? ERROR_TYPE);
}

/** Refuses `== e` in a pattern that takes a value apart: in `let`, `match` and parameters. */
export function refuseComparison(
  t: Inference,
  pattern: ast.Pattern,
  where: Parameters<typeof comparesInPattern>[1],
): void {
  const [value] = comparedIn(pattern);
  if (value !== undefined) t.report(comparesInPattern(value, where));
}
