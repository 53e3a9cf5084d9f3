import type { Expr, Name } from "../core.js";

/* Levels, and what a place in an expression demands of the level of what stands there. */

export const Level = { constant: 0, state: 1, action: 2, temporal: 3 } as const;
export const levelNames = ["a constant", "a state expression", "an action", "a temporal formula"] as const;

/* A use is the highest level that is allowed at a place, with these flags. */
export const MAX = 3;
/** The level at the place counts for the level of the whole. */
export const COUNTS = 4;
/** The whole depends on more than the value at the place, as under a prime: it is not Leibniz. */
export const OPAQUE = 8;
export const ANY = Level.temporal | COUNTS;
export const VALUE = Level.action | COUNTS;

/** The use of a place that has the use `inner` in an expression that has the use `outer`. */
export function nest(outer: number, inner: number): number {
  const max = inner & COUNTS ? Math.min(outer & MAX, inner & MAX) : inner & MAX;
  return max | (outer & inner & COUNTS) | ((outer | inner) & OPAQUE);
}

export function join(one: number, other: number): number {
  return Math.min(one & MAX, other & MAX) | ((one | other) & ~MAX);
}

export interface Summary {
  readonly level: number;
  readonly uses: ReadonlyMap<Name, number>;
}

/** The arguments of native operators that TLC's definitions ignore, so that they have no level. */
export const IGNORED: ReadonlyMap<string, readonly number[]> = new Map([
  ["Print", [0]],
  ["PrintT", [0]],
  ["Assert", [1]],
  ["TLCGet", [0]],
  ["TLCSet", [0, 1]],
  ["ToString", [0]],
  ["TLCDefer", [0]],
]);

const STRIDE = 50;

function leftOf(expr: Expr): Expr | undefined {
  if (expr.kind === "call") return expr.args[0];
  return expr.kind === "binary" ? expr.left : expr.kind === "apply" ? expr.function : undefined;
}

/** Returns every 50th left operand of a chain like `a + b + c`, the innermost first, as far as they are not known. */
export function milestonesOf(expr: Expr, known: ReadonlyMap<unknown, unknown>): readonly Expr[] {
  const found: Expr[] = [];
  for (let depth = 1, left = leftOf(expr); left !== undefined && !known.has(left); depth++, left = leftOf(left)) {
    if (depth % STRIDE === 0) found.push(left);
  }
  return found.reverse();
}
