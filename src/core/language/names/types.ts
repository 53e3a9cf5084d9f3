import { suggest } from "../../base/suggest.js";
import { keywordAsBound } from "../errors/constants.js";
import { notAType, unknownType } from "../errors/names.js";
import type * as ast from "../syntax/ast.js";
import { KEYWORD_NAMES } from "../syntax/tokens.js";
import { allTypes, typeExpressions } from "../syntax/visit.js";
import { TIME } from "./builtin-names.js";
import { resolveExpression } from "./expressions.js";
import { reportRepeatedFields } from "./patterns.js";
import type { NameContext, NameResolver } from "./scope.js";

export function resolveType(r: NameResolver, context: NameContext, type: ast.TypeExpr): void {
  for (const part of allTypes([type])) {
    if (part.kind === "namedType") resolveTypeName(r, context, part.name);
    if (part.kind === "recordType") reportRepeatedFields(r, part.fields);
    if (part.kind === "variantsType") for (const variant of part.variants) reportRepeatedFields(r, variant.fields);
  }
  const upperBounds = allTypes([type]).map((part) => part.kind === "rangeType" && part.high);
  for (const bound of typeExpressions(type)) {
    const isKeyword = bound.kind === "name" && mayBeginDeclaration(bound) && !context.scope.find(bound.text);
    if (isKeyword && upperBounds.includes(bound)) r.report(keywordAsBound(bound.span, bound.text));
    else resolveExpression(r, context, bound);
  }
}

function mayBeginDeclaration({ text }: ast.Name): boolean {
  return KEYWORD_NAMES.has(text) || text === "atomic";
}

function resolveTypeName(r: NameResolver, context: NameContext, name: ast.Name): void {
  const symbol = context.scope.find(name.text);
  if (r.isAmbiguous(symbol)) return;
  if (symbol?.kind === "type") {
    r.symbolOf.set(name, symbol);
  } else if (name.text === TIME.name) {
    r.symbolOf.set(name, TIME);
  } else if (symbol !== undefined) {
    r.report(notAType(name, symbol));
  } else {
    const isAlone = r.spec.declarations.some(
      (each) => each.kind === "type" && each.definition.kind === "namedType" && each.definition.name === name,
    );
    r.report(unknownType(name, foreignType(name.text) ?? suggest(name.text, r.namesOf("type")), isAlone));
  }
}

function foreignType(name: string): string | undefined {
  if (/^bool(ean)?$/i.test(name)) return "bool";
  if (/^nat(ural)?$/i.test(name)) return "0..";
  if (/^(int(eger)?|number)$/i.test(name)) return "int";
  if (/^(list|array|sequence)$/i.test(name)) return "seq of …";
  return undefined;
}
