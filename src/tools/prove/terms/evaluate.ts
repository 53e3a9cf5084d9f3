/* Exact evaluation of terms. Numbers become `bigint` where a double would round. */

import type { FunctionSymbol, Operator, Scalar, TermNode } from "./term.js";

export const scalarOf = (value: bigint): Scalar => (Number.isSafeInteger(Number(value)) ? Number(value) : value);

function calculateLarge(operator: Operator, a: bigint, b: bigint): bigint {
  if (operator === "+") return a + b;
  if (operator === "-") return a - b;
  if (operator === "*") return a * b;
  if (b === 0n) return 0n;
  const size = b < 0n ? -b : b;
  const remainder = ((a % size) + size) % size;
  return operator === "mod" ? remainder : (a - remainder) / b;
}

function calculateSmall(operator: Operator, a: number, b: number): number {
  if (operator === "+") return a + b;
  if (operator === "-") return a - b;
  if (operator === "*") return a * b;
  if (a < 0) return NaN;
  return operator === "mod" ? a % b : (a - (a % b)) / b;
}

/** Applies an operator that is neither a symbol nor a quantifier. `read` returns the value of an operand. */
export function operate<Key>(operator: Operator, operands: readonly Key[], read: (operand: Key) => Scalar): Scalar {
  if (operator === "and") return operands.every(read);
  if (operator === "or") return operands.some(read);
  const a = read(operands[0] as Key);
  if (operator === "not") return !a;
  if (operator === "ite") return read(operands[a ? 1 : 2] as Key);
  const b = read(operands[1] as Key);
  if (operator === "=") return a === b;
  if (operator === "<=") return a <= b;
  const small = typeof a === "number" && typeof b === "number" ? calculateSmall(operator, a, b) : NaN;
  return Number.isSafeInteger(small) ? small + 0 : scalarOf(calculateLarge(operator, BigInt(a), BigInt(b)));
}

/** Returns the value. Throws if the symbol cannot have it. */
export function checkedValue(symbol: FunctionSymbol | TermNode, value: Scalar | undefined): Scalar {
  if (typeof value === "boolean") {
    if (symbol.sort === "Bool") return value;
  } else if (value !== undefined && symbol.sort === "Int" && symbol.low <= value && value <= symbol.high) {
    return typeof value === "bigint" ? scalarOf(value) : value;
  }
  throw new RangeError(`${symbol.name} cannot have the value ${value}`);
}
