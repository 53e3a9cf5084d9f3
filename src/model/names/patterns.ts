import { suggest } from "../../suggest.js";
import type * as ast from "../../syntax/ast.js";
import { repeatedNames } from "../../syntax/visit.js";
import { repeatedField, unknownName } from "../errors/names.js";
import { resolveExpression } from "./expressions.js";
import { bind, type NameContext, type NameResolver } from "./scope.js";

/**
 * Resolves the variants in a pattern and adds its new names to the scope of `context`. `mayCompare`: the pattern is a
 * part of one that selects, as in binders and `receive`.
 */
export function resolvePattern(r: NameResolver, context: NameContext, pattern: ast.Pattern, mayCompare = false): void {
  switch (pattern.kind) {
    case "wildcard":
    case "none":
    case "bool":
    case "int":
      return;
    case "name": {
      const symbol = context.scope.find(pattern.text);
      if (symbol?.kind === "variant") r.symbolOf.set(pattern, symbol);
      else bind(r, context, pattern, pattern.text, mayCompare);
      return;
    }
    case "equal":
      resolveExpression(r, context, pattern.value);
      return;
    case "variant":
      resolveVariant(r, context, pattern.name);
      for (const argument of pattern.arguments) resolvePattern(r, context, argument, mayCompare);
      return;
    case "record": {
      reportRepeatedFields(r, pattern.fields);
      for (const field of pattern.fields) resolvePattern(r, context, field.pattern, mayCompare);
      return;
    }
    case "tuple":
      for (const item of pattern.items) resolvePattern(r, context, item, mayCompare);
      return;
  }
}

/** Resolves the pattern of a binder or a `receive`, which selects the values that match. */
export function resolveSelectingPattern(r: NameResolver, context: NameContext, pattern: ast.Pattern): void {
  resolvePattern(r, context, pattern, pattern.kind !== "name");
}

function resolveVariant(r: NameResolver, context: NameContext, name: ast.Name): void {
  const symbol = context.scope.find(name.text);
  if (r.isAmbiguous(symbol)) return;
  if (symbol?.kind === "variant") {
    r.symbolOf.set(name, symbol);
    return;
  }
  r.report(unknownName(name.span, name.text, suggest(name.text, r.namesOf("variant"))));
}

export function reportRepeatedFields(r: NameResolver, fields: readonly { readonly name: ast.Name }[]): void {
  for (const { name, first } of repeatedNames(fields.map((field) => field.name)))
    r.report(repeatedField(name, first.span));
}
