/* The bit operators. Their operands are integers in 0..2^53 - 1, so no result depends on the width of a word. */

const BIT_OPERATORS = ["&", "& ~", "|", "^", "<<", ">>"] as const;

/** `a & ~b` is one operation, which clears the bits of b in a. */
export type BitOperator = (typeof BIT_OPERATORS)[number];

/** A longer shift has the same effect: it leaves 0, or overflows. */
export const MAX_SHIFT = 53;

export function isBitOperator(operator: string): operator is BitOperator {
  return BIT_OPERATORS.some((each) => each === operator);
}

/** Requires operands that are not negative. The result of `<<` may exceed 2^53. */
export function computeBits(operator: BitOperator, left: number, right: number): number {
  switch (operator) {
    case "<<":
      return left * 2 ** Math.min(right, MAX_SHIFT);
    case ">>":
      return Math.floor(left / 2 ** Math.min(right, MAX_SHIFT));
    case "&":
      return Number(BigInt(left) & BigInt(right));
    case "& ~":
      return Number(BigInt(left) & ~BigInt(right));
    case "|":
      return Number(BigInt(left) | BigInt(right));
    case "^":
      return Number(BigInt(left) ^ BigInt(right));
  }
}

interface Bounds {
  readonly low: number;
  readonly high: number;
}

/** Returns bounds of the results for those operands that are not negative. The bounds may be infinite. */
export function bitBounds(operator: BitOperator, left: Bounds, right: Bounds): readonly [low: number, high: number] {
  const [a, b] = [Math.max(0, left.high), Math.max(0, right.high)];
  const isConstant = left.low === a && right.low === b && a + b < Infinity;
  if (isConstant && operator !== "<<") return [computeBits(operator, a, b), computeBits(operator, a, b)];
  switch (operator) {
    case "<<":
      return [isConstant ? Math.min(computeBits("<<", a, b), Number.MAX_SAFE_INTEGER) : 0, computeBits("<<", a, b)];
    case ">>":
      return [0, computeBits(">>", a, Math.max(0, right.low))];
    case "&":
      return [0, Math.min(a, b)];
    case "& ~":
      return [0, a];
    case "|":
    case "^":
      return [0, a + b === Infinity ? Infinity : 2 ** bitLengthOf(Math.max(a, b)) - 1];
  }
}

/** Returns the number of binary digits of a natural number. It is 0 for 0. */
export function bitLengthOf(value: number): number {
  return value < 1 ? 0 : Math.floor(value).toString(2).length;
}
