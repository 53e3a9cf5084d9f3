import { onlyAfterType, twiceOptional } from "../errors/types.js";
import { TIME } from "../names/builtin-names.js";
import type * as ast from "../syntax/ast.js";
import { variantsIn } from "../syntax/visit.js";
import type { Inference } from "./context.js";
import { requireFinite } from "./infinite-types.js";
import { recordOf } from "./records.js";
import type { Type } from "./typed-spec.js";
import { BOOL, ERROR_TYPE, INT, mapParts, setOf } from "./unify.js";

export function inferAnnotation(t: Inference, type: ast.TypeExpr): Type {
  return t.writtenType.getOrInsertComputed(type, () => typeOfAnnotation(t, type));
}

function typeOfAnnotation(t: Inference, type: ast.TypeExpr): Type {
  switch (type.kind) {
    case "boolType":
      return BOOL;
    case "intType":
      return INT;
    case "rangeType":
      return { kind: "range", low: type.low, high: type.high };
    case "namedType": {
      const symbol = t.symbol(type.name);
      if (symbol === TIME) return { kind: "int", instant: `${type.span.start}` };
      // A type that uses itself is infinite, and already reported.
      const named = symbol?.kind === "type" ? t.namedType.get(symbol.declaration) : undefined;
      return withOwnInstants(named ?? ERROR_TYPE, type);
    }
    case "variantsType":
      t.report(onlyAfterType(type.span, "variants"));
      return ERROR_TYPE;
    case "symmetricType":
      t.report(onlyAfterType(type.span, "symmetric"));
      return ERROR_TYPE;
    case "recordType":
      return recordOf(
        t,
        type.fields.map((field) => ({ name: field.name.text, type: inferAnnotation(t, field.type) })),
      );
    case "tupleType":
      return { kind: "tuple", items: type.items.map((item) => inferAnnotation(t, item)) };
    case "optionType": {
      const of = inferAnnotation(t, type.of);
      if (of.kind !== "option") return { kind: "option", of };
      t.report(twiceOptional(type.span, `\`${t.describe.text(of)}\``));
      return of;
    }
    case "setType":
      return setOf(inferAnnotation(t, type.of));
    case "seqType":
      return { kind: "seq", of: inferAnnotation(t, type.of), max: type.max };
    case "functionType": {
      const key = inferAnnotation(t, type.key);
      const value = inferAnnotation(t, type.value);
      if (value.kind !== "option") requireFinite(t, type.key, key, "the key of a total function", mapHint(t, value));
      return { kind: "function", key, value };
    }
  }
}

/** Each use of a type's name has instants of its own, which can stop ageing sooner than those of other uses. */
function withOwnInstants(type: Type, use: ast.Node): Type {
  if (type.kind === "int" && type.instant) return { ...type, instant: `${use.span.start}/${type.instant}` };
  return mapParts(type, (part) => withOwnInstants(part, use));
}

export const BOUND_HINT = "use a range, such as `0..9`, for `int`, and give a sequence a `max`";

/** For a total function with infinitely many keys and these values. */
function mapHint(t: Inference, value: Type): string {
  if ((value.kind !== "set" && value.kind !== "seq") || value.of.kind !== "option")
    return `for a map whose keys can be missing, declare \`K -> V?\` and start with \`[]\`; or ${BOUND_HINT}`;
  const whole = t.describe.text({ ...value, of: value.of.of });
  return `this \`?\` belongs to the elements; for a map whose keys can be missing, write \`(${whole})?\``;
}

export function declareType(t: Inference, d: ast.TypeDeclaration): void {
  const { definition } = d;
  if (definition.kind !== "variantsType" && definition.kind !== "symmetricType") {
    const of = inferAnnotation(t, definition);
    // The copy carries the name.
    const type: Type = of.kind === "variants" || of.kind === "symmetric" || of === ERROR_TYPE ? of : { ...of };
    t.namedType.set(d, type);
    if (type !== of) t.describe.aliases.set(type, d.name.text);
    return;
  }
  for (const variant of variantsIn(d)) {
    t.variantFields.set(
      variant,
      variant.fields.map((field) => inferAnnotation(t, field.type)),
    );
  }
  const type: Type = { kind: definition.kind === "variantsType" ? "variants" : "symmetric", declaration: d };
  t.writtenType.set(definition, type);
  t.namedType.set(d, type);
}
