/* Interval arithmetic. A boolean is an interval within 0..1. */

import { operate } from "../terms/evaluate.js";
import type { Bounds, FunctionSymbol, Scalar, TermNode } from "../terms/term.js";
import { type Assignment, defaultOf } from "./assignment.js";

export const yes: Bounds = { low: 1, high: 1 };
export const no: Bounds = { low: 0, high: 0 };
export const maybe: Bounds = { low: 0, high: 1 };
export const everything: Bounds = { low: -Infinity, high: Infinity };

export const isPoint = ({ low, high }: Bounds): boolean => low === high;

/** Widens an end that may have been rounded. */
export const interval = (low: number, high: number): Bounds => ({
  low: Number.isSafeInteger(low) ? low : -Infinity,
  high: Number.isSafeInteger(high) ? high : Infinity,
});

export const point = (value: Scalar): Bounds =>
  typeof value === "boolean" ? (value ? yes : no) : interval(Number(value), Number(value));

const hull = (a: Bounds, b: Bounds): Bounds => ({ low: Math.min(a.low, b.low), high: Math.max(a.high, b.high) });

/** Caches `hullOfEntries`, because nested quantifiers repeat the same ranges. */
const hulls = new WeakMap<Assignment, Map<FunctionSymbol, Map<string, Bounds>>>();

function resultsOf(symbol: FunctionSymbol, ranges: readonly Bounds[], assignment: Assignment): Bounds {
  if (ranges.every(isPoint)) {
    const keys = ranges.map(({ low }, index) => (symbol.parameters[index] === "Bool" ? low === 1 : low));
    return point(assignment.call(symbol, keys));
  }
  const ofAssignment = hulls.getOrInsertComputed(assignment, () => new Map<FunctionSymbol, Map<string, Bounds>>());
  const ofSymbol = ofAssignment.getOrInsertComputed(symbol, () => new Map<string, Bounds>());
  const key = ranges.map(({ low, high }) => `${low}..${high}`).join();
  return ofSymbol.getOrInsertComputed(key, () => hullOfEntries(symbol, ranges, assignment));
}

function hullOfEntries(symbol: FunctionSymbol, ranges: readonly Bounds[], assignment: Assignment): Bounds {
  let results = point(defaultOf(symbol));
  for (const { keys, value } of assignment.entries(symbol)) {
    const isInside = ranges.every(({ low, high }, index) => low <= Number(keys[index]) && Number(keys[index]) <= high);
    if (isInside) results = hull(results, point(value));
  }
  return results;
}

/** Returns an interval with all values that a node has for operands within the given intervals. */
export function intervalOf(node: TermNode, operands: readonly Bounds[], assignment: Assignment): Bounds {
  if (node.symbol) return resultsOf(node.symbol, operands, assignment);
  const a = operands[0] as Bounds;
  const b = operands[1] as Bounds;
  switch (node.operator) {
    case "not":
      return isPoint(a) ? point(a.low === 0) : maybe;
    case "and":
      return operands.some(({ high }) => high === 0) ? no : operands.every(isPoint) ? yes : maybe;
    case "or":
      return operands.some(({ low }) => low === 1) ? yes : operands.every(isPoint) ? no : maybe;
    case "ite":
      return isPoint(a) ? (operands[2 - a.low] as Bounds) : hull(b, operands[2] as Bounds);
    case "=":
      return a.high < b.low || b.high < a.low ? no : isPoint(a) && isPoint(b) ? yes : maybe;
    case "<=":
      return a.high <= b.low ? yes : a.low > b.high ? no : maybe;
    case "+":
      return interval(a.low + b.low, a.high + b.high);
    case "-":
      return interval(a.low - b.high, a.high - b.low);
    default:
      return operands.every(isPoint) ? point(operate(node.operator, operands, ({ low }) => low)) : node;
  }
}
