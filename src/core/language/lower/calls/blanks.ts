import type { Span } from "../../../base/source.js";
import type * as ir from "../../../model/ir.js";
import { asKind, type Context, INT, LoweredTerms } from "../context.js";
import { emptyMap } from "../maps.js";
import { lowerConstant } from "../references.js";

/** True if the type has a value that singles out no symmetric one. */
function hasBlank(type: ir.Type): boolean {
  switch (type.kind) {
    case "symmetric":
      return false;
    case "variants":
      return type.variants.some(hasBlankFields);
    case "record":
      return hasBlankFields(type);
    case "tuple":
      return type.items.every(hasBlank);
    case "function":
      return hasBlank(type.value);
    case "range":
      return type.low <= type.high;
    default:
      return true;
  }
}

function hasBlankFields({ fields }: Pick<ir.VariantType, "fields">): boolean {
  return fields.every((field) => hasBlank(field.type));
}

/** Returns the type itself if it has a blank, and otherwise adds `none`. */
export function withBlank(type: ir.Type): ir.Type {
  return hasBlank(type) ? type : { kind: "option", of: type };
}

/** Returns the least value of a type from `withBlank`. That of an int without bounds is 0. */
export function blankOf(type: ir.Type, span: Span, context: Context): ir.Expr {
  const node = { type, span };
  const terms = new LoweredTerms(span, context);
  const ofPart = (part: ir.Type): ir.Expr => blankOf(part, span, context);
  switch (type.kind) {
    case "bool":
      return { kind: "literal", ...node, value: false };
    case "int":
      return { kind: "literal", ...node, value: 0 };
    case "range":
      if (type.lowBound !== undefined) return terms.check(boundValue(type.lowBound, span, context), type);
      return terms.node("literal", type, {
        value: type.low === Number.MIN_SAFE_INTEGER ? Math.min(0, type.high) : type.low,
      });
    case "option":
      return { kind: "literal", ...node, value: null };
    case "set":
    case "seq":
      return { kind: type.kind, ...node, elements: [] };
    case "tuple":
      return { kind: "tuple", ...node, items: type.items.map(ofPart) };
    case "record":
      return { kind: "record", ...node, fields: type.fields.map((field) => ofPart(field.type)) };
    case "variants": {
      const variant = type.variants.findIndex(hasBlankFields);
      const fields = type.variants[variant]?.fields ?? [];
      return { kind: "variant", ...node, variant, arguments: fields.map((field) => ofPart(field.type)) };
    }
    case "function": {
      if (type.value.kind === "option") return emptyMap(node);
      const [binder] = terms.each(terms.domain(type.key));
      return { kind: "function", ...node, binders: [binder], body: ofPart(type.value) };
    }
    case "symmetric":
      throw new Error("lower: a symmetric type has no blank");
  }
}

function boundValue(bound: ir.Bound, span: Span, context: Context): ir.Expr {
  const node = { type: INT, span };
  if (typeof bound === "number") return { kind: "literal", ...node, value: bound };
  if (typeof bound === "string") {
    const { declaration } = asKind(context.typed.resolved.globals.get(bound), "const");
    return { kind: "constant", ...node, index: lowerConstant(declaration, node, context) };
  }
  const { operator } = bound;
  const [left, right] = [boundValue(bound.left, span, context), boundValue(bound.right, span, context)];
  if (operator !== "min" && operator !== "max") return { kind: "arithmetic", ...node, operator, left, right };
  return { kind: "builtin", ...node, name: operator === "min" ? "least" : "greatest", arguments: [left, right] };
}
