import * as ir from "../../model/ir.js";
import { sizeOf } from "../../model/sizes.js";
import { hasSymbolicBound } from "../../model/symbolic-bounds.js";

/**
 * True if a value of the expression can never lie outside `type`. If in doubt, false: an unnecessary check costs
 * little, but a missing one would allow a wrong value in a state.
 */
export function isAlwaysInType(expr: ir.Expr, type: ir.Type): boolean {
  if (expr.kind === "literal") return isLiteralInType(expr.value, type);
  if ((expr.kind === "set" || expr.kind === "seq") && expr.elements.length === 0) return true;
  return isAlwaysWithin(expr.type, type);
}

function isLiteralInType(value: boolean | number | null, type: ir.Type): boolean {
  if (type.kind === "option") return value === null || isLiteralInType(value, type.of);
  if (typeof value === "boolean") return type.kind === "bool";
  if (value === null) return false;
  return type.kind === "range" && !hasSymbolicBound(type) && type.low <= value && value <= type.high;
}

/** True if every value of `from` belongs to `to`, with the ranges of `from` taken as plain ints. */
function isAlwaysWithin(from: ir.Type, to: ir.Type): boolean {
  switch (to.kind) {
    case "bool":
    case "variants":
    case "symmetric":
      return from.kind === to.kind;
    case "int":
      return false;
    case "range":
      return to === ir.ALL_INTS && from.kind !== "option";
    case "option":
      return isAlwaysWithin(from.kind === "option" ? from.of : from, to.of);
    case "set":
      return from.kind === "set" && isAlwaysWithin(from.of, to.of);
    case "seq":
      return from.kind === "seq" && to.max === undefined && isAlwaysWithin(from.of, to.of);
    case "tuple":
      return from.kind === "tuple" && to.items.every((item, i) => isPartWithin(from.items[i], item));
    case "record":
      return from.kind === "record" && to.fields.every((field, i) => isPartWithin(from.fields[i]?.type, field.type));
    case "function":
      return (
        from.kind === "function" && isExactKey(from.key) && isExactKey(to.key) && isAlwaysWithin(from.value, to.value)
      );
  }
}

/** True if the type has none of the parts in which two types that unify can differ: bounds and `none`. */
function isExactKey(type: ir.Type): boolean {
  if (type.kind === "variants") return true;
  const isExact = ["bool", "symmetric", "tuple", "record", "set", "function"].includes(type.kind);
  return isExact && ir.componentsOf(type).every(isExactKey);
}

function isPartWithin(from: ir.Type | undefined, to: ir.Type): boolean {
  return from !== undefined && isAlwaysWithin(from, to);
}

/** True if a value of `from` may contain a `none` where one of `to` has none. The two types have the same structure. */
export function mayHoldNone(from: ir.Type, to: ir.Type): boolean {
  if (from.kind === "option") return to.kind !== "option" || mayHoldNone(from.of, to.of);
  const parts = ir.componentsOf(from);
  return ir.componentsOf(to.kind === "option" ? to.of : to).some((part, i) => {
    const own = parts[i];
    return own !== undefined && mayHoldNone(own, part);
  });
}

/** Returns the type of a sequence without its `max`, and any other type as it is. */
export function withoutMax(type: ir.Type): ir.Type {
  return type.kind === "seq" ? { kind: "seq", of: type.of, max: undefined } : type;
}

/** Returns the type without its ranges and lengths. Variants and the keys of functions keep theirs. */
export function withAnyBounds(type: ir.Type): ir.Type {
  if (type.kind === "int" || type.kind === "range") return ir.ALL_INTS;
  if (type.kind === "variants") return type;
  if (type.kind === "function") return { ...type, value: withAnyBounds(type.value) };
  return ir.mapComponents(withoutMax(type), withAnyBounds);
}

/** Returns `from` with its own bounds, and with `none` only where `to` allows it. */
export function withoutNone(from: ir.Type, to: ir.Type): ir.Type {
  if (from.kind === "option" && to.kind !== "option") return withoutNone(from.of, to);
  if (from.kind !== "option" && to.kind === "option") return withoutNone(from, to.of);
  const parts = [...ir.componentsOf(to)];
  return ir.mapComponents(from, (part) => withoutNone(part, parts.shift() ?? part));
}

/** Returns `from` with the keys that the total functions in `to` have. */
export function withKeysOf(from: ir.Type, to: ir.Type): ir.Type {
  if (from.kind !== "option" && to.kind === "option") return withKeysOf(from, to.of);
  const parts = [...ir.componentsOf(to)];
  const inner = ir.mapComponents(from, (part) => withKeysOf(part, parts.shift() ?? part));
  const isTotal = to.kind === "function" && to.value.kind !== "option" && sizeOf(to.key) < Number.POSITIVE_INFINITY;
  return isTotal && inner.kind === "function" ? { ...inner, key: to.key } : inner;
}
