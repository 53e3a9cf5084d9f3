import { suggest } from "../../suggest.js";
import type * as ast from "../../syntax/ast.js";
import { subtypes } from "../../syntax/visit.js";
import { notAType, unknownType } from "../errors/names.js";
import { resolveExpression } from "./expressions.js";
import { reportRepeatedFields } from "./patterns.js";
import type { NameContext, NameResolver } from "./scope.js";

export function resolveType(r: NameResolver, context: NameContext, type: ast.TypeExpr): void {
  switch (type.kind) {
    case "namedType":
      resolveTypeName(r, context, type.name);
      return;
    case "rangeType":
      resolveExpression(r, context, type.low);
      resolveExpression(r, context, type.high);
      return;
    case "symmetricType":
      resolveExpression(r, context, type.size);
      return;
    case "seqType":
      resolveType(r, context, type.of);
      if (type.max !== undefined) resolveExpression(r, context, type.max);
      return;
    case "variantsType":
      for (const variant of type.variants) reportRepeatedFields(r, variant.fields);
      break;
    case "recordType":
      reportRepeatedFields(r, type.fields);
  }
  for (const part of subtypes(type)) resolveType(r, context, part);
}

function resolveTypeName(r: NameResolver, context: NameContext, name: ast.Name): void {
  const symbol = context.scope.find(name.text);
  if (r.isAmbiguous(symbol)) return;
  if (symbol?.kind === "type") {
    r.symbolOf.set(name, symbol);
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
  if (/^(int(eger)?|nat(ural)?|number)$/i.test(name)) return "int";
  if (/^(list|array|sequence)$/i.test(name)) return "seq of …";
  return undefined;
}
