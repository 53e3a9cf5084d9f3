import type { Span } from "../../core/base/source.js";
import { Refusal } from "../../core/language/lower/time/errors.js";
import { compute } from "../../core/model/arithmetic.js";
import { ALL_INTS, componentsOf, type Expr, type ExprNode, type Type } from "../../core/model/ir.js";
import { arithmeticBounds } from "../../core/model/values/infer-bounds.js";
import type { Floors } from "./floors.js";
import {
  FAR,
  type Instant,
  isExact,
  isLeaf,
  joinInstants,
  type Leaf,
  leavesOf,
  type Numbers,
  type Shape,
  shifted,
  signed,
  VARIES,
  zip,
} from "./shapes.js";
import { type Tie, tieOf } from "./ties.js";

/*
 * The operations on instants. Each is monotonic, so a value that has stopped ageing stays above the true one. A
 * comparison with an exact value is then right if the floors are low enough.
 */

export const PRESENT: Instant = { kind: "instant", sources: { "": 0 }, blurs: {}, least: 0 };

/** The value of `deadline of A`. It is true at any age, but it is no multiple of a tick away from `now`. */
export const DEADLINE: Instant = { ...PRESENT, sources: { "": FAR, "deadline#": 0 } };

/** Refuses all but numbers. */
export function requirePlain(shape: Shape, at: Expr): Shape {
  const kind = leavesOf(shape).find((leaf) => leaf.kind !== "range")?.kind;
  if (kind !== undefined) throw new Refusal(kind === "distance" ? "ageAsNumber" : "instantAsNumber", at);
  return shape;
}

export function asNumbers(shape: Shape, at: Expr): Numbers {
  return isLeaf(requirePlain(shape, at)) ? (shape as Numbers) : ALL_INTS;
}

export function exactly(value: number): Numbers {
  return { kind: "range", low: value, high: value };
}

export class Arithmetic {
  /** For each sum and comparison, its operand that is a duration. */
  readonly durations = new Map<Expr, "left" | "right" | undefined>();
  /** An expression whose value would change with the length of a tick. */
  countsTicks: Span | undefined;
  /** For each comparison, and each other expression that rounding can change: see ties.ts. */
  readonly ties = new Map<Expr, Tie | "none">();

  /** @param isForProof true if no instant stops ageing, so that any two can be compared */
  constructor(
    readonly floors: Floors,
    readonly isForProof: boolean,
  ) {}

  compute(expr: ExprNode<"arithmetic">, left: Shape, right: Shape): Shape {
    const { operator } = expr;
    const isSum = operator === "+" || operator === "-";
    if (isSum && isLeaf(left) && isLeaf(right) && (left.kind !== "range" || right.kind !== "range"))
      return this.#add(expr, left, right);
    this.#noteDuration(expr, undefined);
    const [one, other] = [asNumbers(left, expr.left), asNumbers(right, expr.right)];
    if ((operator === "div" || operator === "mod") && one.low === one.high && other.low === other.high && other.low > 0)
      return exactly(compute(operator, one.low, other.low));
    const [low, high] = arithmeticBounds(operator, one, other);
    return { kind: "range", low: Math.max(low, -FAR), high: Math.min(high, FAR) };
  }

  #add(expr: ExprNode<"arithmetic">, left: Leaf, right: Leaf): Leaf {
    const sign = expr.operator === "+" ? 1 : -1;
    if (left.kind === "instant" && right.kind === "instant" && sign < 0) {
      this.#noteDuration(expr, undefined);
      const [lead, base] = isExact(right) ? [left, right] : [right, left];
      if (!isExact(base)) throw new Refusal("twoInstants", expr);
      if (!isNow(base)) this.#noteTie(expr, "opaque");
      const moved = shifted(lead, { kind: "range", low: -FAR, high: -base.least });
      const varies = lead[VARIES] || base[VARIES];
      return { kind: "distance", lead: { ...moved, [VARIES]: varies }, sign: lead === left ? 1 : -1 };
    }
    const [moved, by] = right.kind === "range" ? [left, signed(right, sign)] : [right, asNumbers(left, expr)];
    const ownSign = moved === left ? 1 : sign;
    this.#noteDuration(expr, moved === left ? "right" : "left");
    if (moved.kind === "instant" && ownSign > 0) return shifted(moved, by);
    if (moved.kind !== "distance") throw new Refusal("instantAsNumber", expr);
    return { ...moved, lead: shifted(moved.lead, signed(by, moved.sign * ownSign)), sign: moved.sign * ownSign };
  }

  /** `operator`: `==` for all that compare by equality. */
  compare(expr: Expr, operator: string, left: Shape, right: Shape): undefined {
    if (isLeaf(left) && isLeaf(right) && (expr.kind === "compare" || expr.kind === "equal")) {
      const [distance, other] = left.kind === "distance" ? [left, right] : [right, left];
      const hasDuration = distance.kind === "distance" && other.kind === "range";
      this.#noteDuration(expr, hasDuration ? (distance === left ? "right" : "left") : undefined);
      if (hasDuration) {
        const pair = [distance.lead, shifted(PRESENT, signed(other, distance.sign))] as const;
        const isLeadFirst = (distance === left) === distance.sign > 0;
        return isLeadFirst ? this.#order(expr, operator, ...pair) : this.#order(expr, operator, pair[1], pair[0]);
      }
    }
    zip(left, right, (one, other) => {
      if (one.kind === "instant" && other.kind === "instant") this.#order(expr, operator, one, other);
      else if (one.kind !== "range" || other.kind !== "range") throw mixed(one, other, expr);
      else this.#noteTie(expr, "none");
      return one;
    });
  }

  #order(at: Expr, operator: string, left: Instant, right: Instant): undefined {
    const side = isNow(left) ? (isNow(right) ? "none" : "left") : isNow(right) ? "right" : "neither";
    // Two sets can differ in an instant that each rounding merges with one of its neighbours.
    const hasRule = at.kind === "compare" || (at.kind === "equal" && !hasSets(at.left.type));
    this.#noteTie(at, hasRule ? side : "opaque");
    if (this.isForProof) return;
    const [stored, exact] = isExact(right) ? [left, right] : [right, left];
    if (!isExact(exact)) throw new Refusal("twoInstants", at);
    // `stored <= exact` is the same for all values up to `exact`. Other comparisons tell a tie from those below it.
    const ignoresTie = (stored === left ? ["<=", ">"] : [">=", "<"]).includes(operator) && !tieOf(at);
    const turn = exact.least - (ignoresTie ? 0 : 1);
    this.floors.keepAbove(turn, stored, at);
    this.floors.addTurn(turn, stored);
    if (at.kind !== "compare") this.floors.addTurn(exact.least, stored);
    if (left[VARIES] || right[VARIES]) this.floors.turns.varying.add(at.span.start);
  }

  /** `min(one, other)`, or with the sign 1 `max(one, other)`. */
  choose(expr: Expr, sign: number, one: Shape, other: Shape): Shape {
    if (!isLeaf(one) || !isLeaf(other)) return one ?? other;
    if (one.kind === "instant" && other.kind === "instant") {
      const both = joinInstants(one, other);
      if (sign < 0 || !(isExact(one) || isExact(other))) return both;
      const least = Math.max(...[one, other].filter(isExact).map((each) => each.least));
      this.floors.keepAbove(least, both, expr);
      return { ...both, blurs: {}, least };
    }
    const [limited, limit] = one.kind === "distance" ? [one, other] : [other, one];
    if (limited.kind === "distance" && limited.sign === sign && limit.kind === "range") {
      const { low } = signed(limit, sign);
      this.floors.keepAbove(low, limited.lead, expr);
      this.countsTicks ??= expr.span;
      this.#noteTie(expr, "opaque");
      return signed({ kind: "range", low, high: FAR }, sign);
    }
    if (one.kind !== "range" || other.kind !== "range") throw mixed(one, other, expr);
    const pick = sign > 0 ? Math.max : Math.min;
    return { kind: "range", low: pick(one.low, other.low), high: pick(one.high, other.high) };
  }

  /** A definition, or the parts of a value, can have several uses. */
  #noteTie(expr: Expr, tie: Tie | "none"): void {
    const known = this.ties.get(expr) ?? tie;
    const isOrder = (expr.kind === "compare" || expr.kind === "equal") && ![known, tie].includes("opaque");
    this.ties.set(expr, known === tie ? tie : isOrder ? "neither" : "opaque");
  }

  #noteDuration(expr: Expr, side: "left" | "right" | undefined): void {
    // A definition can add to an instant in one call, and to a number in another.
    if (this.durations.has(expr) && this.durations.get(expr) !== side) this.countsTicks ??= expr.span;
    this.durations.set(expr, side);
  }
}

function hasSets(type: Type): boolean {
  return type.kind === "set" || componentsOf(type).some(hasSets);
}

/** True for `now` plus a duration. */
function isNow({ sources }: Instant): boolean {
  return Object.keys(sources).every((place) => place === "");
}

export function mixed(one: Leaf, other: Leaf, at: { readonly span: Span }): Refusal {
  return new Refusal(one.kind === "distance" || other.kind === "distance" ? "ageAsNumber" : "numberAsInstant", at);
}
