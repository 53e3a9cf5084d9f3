import { Unsupported } from "../../../core/contracts/language/unsupported.js";
import { compute } from "../../../core/model/arithmetic.js";
import type { Arithmetic } from "../../../core/model/expressions.js";
import { among, balanced, not, some } from "./conditions.js";
import { ALWAYS, type Guarded, isLiteral, literal, lowBits, NEVER, type Node, nodeOf } from "./nodes.js";

/* Integers and their comparisons, folded as they are built. */

export function equals(a: Node, b: Node): Node {
  if (a === b) return ALWAYS;
  if (a.high < b.low || b.high < a.low) return NEVER;
  if (isLiteral(a)) return equals(b, a);
  if (isLiteral(b) && a.mask !== 0n) return among(a, 1n << BigInt(b.low - a.low));
  if (baseOf(a) === baseOf(b)) return NEVER;
  return nodeOf("equal", a.id > b.id ? [a, b] : [b, a]);
}

export function less(a: Node, b: Node): Node {
  if (a.high < b.low) return ALWAYS;
  if (a.low >= b.high) return NEVER;
  if (baseOf(a) === baseOf(b)) return a.low < b.low ? ALWAYS : NEVER;
  if (isLiteral(b) && a.mask !== 0n) return among(a, lowBits(b.low - a.low));
  if (isLiteral(a) && b.mask !== 0n) return among(b, ~lowBits(a.low - b.low + 1));
  return nodeOf("less", [a, b]);
}

export function atMost(a: Node, b: Node): Node {
  return not(less(b, a));
}

/** Returns the `x` of `x + 1`. */
function baseOf(node: Node): Node {
  return node.operation === "+" && isLiteral(node.second) ? node.first : node;
}

function bounded(operation: Arithmetic, a: Node, b: Node, low: number, high: number): Node {
  if (low < -(2 ** 31) || high >= 2 ** 31) throw new Unsupported("a number that may need over 32 bits", undefined);
  return low === high ? literal(low) : nodeOf(operation, [a, b], low, high);
}

export function plus(node: Node, offset: number): Node {
  const base = baseOf(node);
  const total = node.low - base.low + offset;
  if (total === 0) return base;
  const sum = bounded("+", base, literal(total), base.low + total, base.high + total);
  sum.mask = base.mask;
  return sum;
}

/** A divisor below 1 counts as 1. */
export function arithmetic(operation: Arithmetic, a: Node, right: Node): Node {
  const b = operation === "div" || operation === "mod" ? positive(right) : right;
  if (isLiteral(b) && (operation === "+" || operation === "-")) return plus(a, operation === "+" ? b.low : -b.low);
  if (isLiteral(a) && operation === "+") return plus(b, a.low);
  if (operation === "mod" && !(isLiteral(a) && isLiteral(b)))
    return a.low >= 0 && a.high < b.low ? a : bounded(operation, a, b, 0, b.high - 1);
  const corners = [a.low, a.high].flatMap((x) => [compute(operation, x, b.low), compute(operation, x, b.high)]);
  return bounded(operation, a, b, Math.min(...corners), Math.max(...corners));
}

function positive(node: Node): Node {
  return node.low > 0 ? node : node.high <= 1 ? literal(1) : nodeOf("greatest", [node, literal(1)], 1, node.high);
}

export function sum(nodes: readonly Node[]): Node {
  return nodes.length === 0 ? literal(0) : balanced(nodes, (a, b) => arithmetic("+", a, b));
}

/** Returns the number of conditions that hold. */
export function count(conditions: readonly Node[]): Node {
  const open = conditions.filter(({ operation }) => operation !== "truth");
  const sure = conditions.filter((condition) => condition === ALWAYS).length;
  const subject = subjectOf(open);
  if (subject === undefined) return plus(sum(open.map((each) => ifElse(each, literal(1), literal(0)))), sure);
  const cases = Array.from({ length: subject.high - subject.low + 1 }, (_, at) => {
    const bit = 1n << BigInt(at);
    return { guard: among(subject, bit), value: literal(sure + open.filter(({ mask }) => mask & bit).length) };
  });
  return select(cases);
}

/** Returns the integer that all conditions test, if there is one. */
function subjectOf(conditions: readonly Node[]): Node | undefined {
  const subject = conditions[0]?.first;
  return conditions.every((each) => each.operation === "among" && each.first === subject) ? subject : undefined;
}

/** Returns by how much a value exceeds the subject of an `among` wherever that holds; NaN if this varies. */
function offsetUnder({ first: subject, mask }: Node, value: Node): number {
  if (baseOf(value) === subject) return value.low - subject.low;
  if (!isLiteral(value) || (mask & (mask - 1n)) !== 0n) return Number.NaN;
  return value.low - subject.low - Math.round(Math.log2(Number(mask)));
}

/** True for the test that a number of 0..1 is 1. */
export function isBit(test: Node): boolean {
  return test.operation === "among" && test.first.low === 0 && test.first.high === 1 && test.mask === 2n;
}

/** Chooses between two integers. */
export function ifElse(condition: Node, yes: Node, no: Node): Node {
  if (condition === ALWAYS || yes === no) return yes;
  if (condition === NEVER) return no;
  if (condition.operation === "not") return ifElse(condition.first, no, yes);
  if (yes.operation === "if" && yes.first === condition) return ifElse(condition, yes.second, no);
  if (no.operation === "if" && no.first === condition) return ifElse(condition, yes, no.third);
  if (condition.operation === "among") {
    const offset = offsetUnder(condition, yes);
    if (offset === offsetUnder(not(condition), no)) return plus(condition.first, offset);
  }
  if (yes === literal(1) && no === literal(0) && isBit(condition.first)) {
    if (condition.operation === "or") return ifElse(condition.second, yes, condition.first.first);
    if (condition.operation === "and") return ifElse(condition.second, condition.first.first, no);
  }
  const low = Math.min(yes.low, no.low);
  const node = nodeOf("if", [condition, yes, no], low, Math.max(yes.high, no.high));
  if (node.mask !== 0n) node.mask = (yes.mask << BigInt(yes.low - low)) | (no.mask << BigInt(no.low - low));
  return node;
}

/** Chooses an integer by guards that exclude each other. Where none holds, the result is any number. */
export function select(given: readonly Guarded<Node>[]): Node {
  const cases = given.filter(({ guard }) => guard !== NEVER);
  if (cases.length <= 1) return cases[0]?.value ?? literal(0);
  const byValue = grouped(cases);
  const subject = subjectOf(cases.map(({ guard }) => guard));
  const shifted = ({ guard, value }: Guarded<Node>): Guarded<Node> => {
    const offset = offsetUnder(guard, value);
    return { guard, value: Math.abs(offset) < 2 ** 16 ? plus(guard.first, offset) : value };
  };
  const byOffset = subject === undefined ? byValue : grouped(cases.map(shifted));
  const shorter = byOffset.length < byValue.length ? byOffset : byValue;
  return firstOf(shorter);
}

/** Returns the integer of the first guard that holds, or else the last one. The list is not empty. */
export function firstOf(cases: readonly Guarded<Node>[]): Node {
  const last = cases.at(-1) as Guarded<Node>;
  return cases.reduceRight((rest, { guard, value }) => ifElse(guard, value, rest), last.value);
}

/** Joins the guards of equal values. */
export function grouped<T>(cases: readonly Guarded<T>[]): readonly Guarded<T>[] {
  const guards = new Map<T, Node[]>();
  for (const { guard, value } of cases) {
    guards.getOrInsert(value, []).push(guard);
  }
  return guards.size === cases.length ? cases : Array.from(guards, ([value, each]) => ({ guard: some(each), value }));
}
