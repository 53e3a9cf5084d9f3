import { type Bound, componentsOf, type Type } from "../contracts/types.js";
import { compute } from "./arithmetic.js";

export type BoundOperator = Extract<Bound, object>["operator"];

/** Returns a number if both operands are numbers. */
export function combineBounds(operator: BoundOperator, left: Bound, right: Bound): Bound {
  if (typeof left !== "number" || typeof right !== "number") return { operator, left, right };
  return operator === "min" || operator === "max" ? Math[operator](left, right) : compute(operator, left, right);
}

/** Replaces the constants that have a value. Returns a number if all have one. */
export function substituteBound(bound: Bound, values: ReadonlyMap<string, number>): Bound {
  if (typeof bound === "number") return bound;
  if (typeof bound === "string") return values.get(bound) ?? bound;
  return combineBounds(bound.operator, substituteBound(bound.left, values), substituteBound(bound.right, values));
}

/** Returns a bound in the syntax of the language. */
export function printBound(bound: Bound): string {
  if (typeof bound !== "object") return `${bound}`;
  const { operator, left, right } = bound;
  if (operator === "min" || operator === "max") return `${operator}(${printBound(left)}, ${printBound(right)})`;
  const operand = (part: Bound): string => (typeof part === "object" ? `(${printBound(part)})` : `${part}`);
  return `${operand(left)} ${operator} ${operand(right)}`;
}

/** The member with the concrete number, for each member that holds a `Bound`. */
export const BOUND_MEMBERS = {
  lowBound: "low",
  highBound: "high",
  maxBound: "max",
  sizeBound: "size",
  ticksBound: "ticks",
} as const;

/** True if the type or one of its parts depends on a symbolic constant. */
export function hasSymbolicBound(type: Type): boolean {
  return Object.keys(BOUND_MEMBERS).some((member) => member in type) || componentsOf(type).some(hasSymbolicBound);
}

export function printAtMost(low: Bound, high: Bound): string {
  return `${printBound(low)} <= ${printBound(high)}`;
}
