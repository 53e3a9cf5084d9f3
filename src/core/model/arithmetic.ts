import type { Arithmetic } from "./expressions.js";

/** `div` rounds down, and the remainder is in 0..right-1. No result is -0. */
export function compute(operator: Arithmetic, left: number, right: number): number {
  switch (operator) {
    case "+":
      return left + right;
    case "-":
      return left - right;
    case "*":
      return left * right + 0;
    case "div":
      return (left - (left % right)) / right - (left % right < 0 ? 1 : 0) + 0;
    case "mod":
      return (left % right) + (left % right < 0 ? right : 0);
  }
}
