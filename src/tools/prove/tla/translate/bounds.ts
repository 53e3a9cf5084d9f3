import { make, named, natural } from "./code.js";
import type { Code } from "./node.js";

/* Linear terms over the symbolic integers. What is said of them here is true for all values that a proof covers. */

export interface Unknown {
  readonly id: string;
  /** It only ever grows, so earlier conclusions stay true. */
  least: number;
  /** True if `least` may become 1, which the verdict then says. */
  readonly mayStartAtOne: boolean;
}

export interface Bound {
  readonly offset: number;
  readonly factors: ReadonlyMap<Unknown, number>;
}

/** A missing bound is infinite. */
export interface Interval {
  readonly lo?: Bound | undefined;
  readonly hi?: Bound | undefined;
}

type Limit = Bound | undefined;

export const fixed = (offset: number): Bound => ({ offset, factors: new Map() });
export const boundOf = (unknown: Unknown): Bound => ({ offset: 0, factors: new Map([[unknown, 1]]) });
export const numberIn = (bound: Limit) => (bound?.factors.size === 0 ? bound.offset : undefined);
export const shifted = (bound: Limit, by: number): Limit => sum(bound, fixed(by));
export const scaled = (bound: Limit, factor: number): Limit => sum(fixed(0), bound, factor);

/** Returns `a + factor * b`; undefined also if a number leaves 32 bits. */
export function sum(a: Limit, b: Limit, factor = 1): Limit {
  if (a === undefined || b === undefined) return undefined;
  const factors = new Map(a.factors);
  for (const [unknown, own] of b.factors) {
    factors.set(unknown, (factors.get(unknown) ?? 0) + factor * own);
    if (factors.get(unknown) === 0) factors.delete(unknown);
  }
  const offset = a.offset + factor * b.offset;
  return [offset, ...factors.values()].every((each) => Math.abs(each) < 2 ** 31) ? { offset, factors } : undefined;
}

export function leastOf(bound: Limit): number {
  let least = bound?.offset ?? -Infinity;
  for (const [unknown, factor] of bound?.factors ?? []) least += factor > 0 ? factor * unknown.least : -Infinity;
  return least;
}

export const isAtMost = (a: Limit, b: Limit): boolean => leastOf(sum(b, a, -1)) >= 0;

/** Returns a bound below both and one above both. */
function around(a: Limit, b: Limit): Interval {
  const [up, down] = [leastOf(sum(b, a, -1)), leastOf(sum(a, b, -1))];
  const [small, large, gap] = up >= down ? [a, b, Math.min(0, up)] : [b, a, Math.min(0, down)];
  return { lo: shifted(small, gap), hi: shifted(large, -gap) };
}

export const hull = (a: Interval, b: Interval): Interval => ({ lo: around(a.lo, b.lo).lo, hi: around(a.hi, b.hi).hi });

/** Returns an interval that contains the given one, and is never empty. */
export function inhabited({ lo, hi }: Interval): Interval {
  if (lo === undefined || hi === undefined) return { lo, hi };
  const lower = around(lo, hi).lo;
  return lower === undefined ? { lo } : { lo: lower, hi };
}

/** Lets an integer start at 1, if the interval is empty only at 0. */
export function avoidEmpty({ lo, hi }: Interval): void {
  const width = sum(hi, lo, -1);
  const [unknown, other] = width?.factors.keys() ?? [];
  if (leastOf(width) === -1 && other === undefined && unknown?.least === 0 && unknown.mayStartAtOne) unknown.least = 1;
}

const termsOf = ({ factors }: Bound) => [...factors].sort(([a], [b]) => (a.id < b.id ? -1 : 1));

/** Equal exactly for equal bounds. */
export function keyOfBound(bound: Bound): string {
  if (bound.factors.size === 0) return `${bound.offset}`;
  return termsOf(bound).reduce((key, [{ id }, factor]) => `${key}+${factor}*${id}`, `${bound.offset}`);
}

export function writeBound(bound: Bound): Code {
  const { offset } = bound;
  if (bound.factors.size === 0 && offset >= 0) return natural(offset);
  const terms = termsOf(bound);
  const parts = terms.map(([{ id }]) => named(id));
  const factors = terms.map(([, factor]) => factor);
  const [first, second] = parts;
  return first && !second && factors[0] === 1 && offset === 0
    ? first
    : make({ kind: "linear", factors, offset, parts });
}
