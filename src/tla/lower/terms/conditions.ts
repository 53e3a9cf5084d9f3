import { present } from "../../../core/base/present.js";
import { ALWAYS, type Graph, isLiteral, NEVER, type Node, nodeOf } from "./nodes.js";

/* Conditions, folded as they are built. All tests of one narrow integer against constants are one `among`. */

type Junction = "and" | "or";

/** Returns the condition that a narrow integer is `subject.low + i` for some bit i. */
export function among(subject: Node, bits: bigint): Node {
  const mask = bits & subject.mask;
  if (mask === 0n) return NEVER;
  if (mask === subject.mask) return ALWAYS;
  subject.tests ??= new Map();
  let test = subject.tests.get(mask);
  if (test === undefined) {
    test = testOfOperand(subject, mask);
    if (test === undefined) {
      test = (subject.graph as Graph).create("among", [subject]);
      test.mask = mask;
    }
    subject.tests.set(mask, test);
  }
  return test;
}

function testOfOperand({ operation, first, second, third, low }: Node, mask: bigint): Node | undefined {
  if (operation === "+" && isLiteral(second)) return among(first, mask);
  // With more than two values, the tests stay with their subject, so that they fold with each other.
  if (operation !== "if" || !isLiteral(second) || !isLiteral(third)) return undefined;
  return mask === 1n << BigInt(second.low - low) ? first : not(first);
}

export function not(node: Node): Node {
  if (node.negation === undefined) {
    const isTest = node.operation === "among";
    node.negation = isTest ? among(node.first, ~node.mask) : (node.graph as Graph).create("not", [node]);
    node.negation.negation = node;
  }
  return node.negation;
}

function haveOneSubject(a: Node, b: Node): boolean {
  return a.operation === "among" && b.operation === "among" && a.first === b.first;
}

/** Returns the truth of `goal` where `fact` has the truth `holds`, if a short search finds it. */
function decided(fact: Node, holds: boolean, goal: Node, depth: number): boolean | undefined {
  if (fact === goal) return holds;
  if (fact.negation === goal) return !holds;
  const { operation } = fact;
  if (operation === "not") return decided(fact.first, !holds, goal, depth);
  if (haveOneSubject(fact, goal)) {
    const possible = holds ? fact.mask : fact.first.mask ^ fact.mask;
    const passing = possible & goal.mask;
    return passing === 0n ? false : passing === possible ? true : undefined;
  }
  if (depth === 0) return undefined;
  if (goal.operation === "among" && goal.first.operation === "if") {
    const choice = goal.first;
    const side = decided(fact, holds, choice.first, 0);
    if (side !== undefined) return decidedOn(side ? choice.second : choice.third, goal);
  }
  if (operation !== (holds ? "and" : "or")) return undefined;
  return decided(fact.second, holds, goal, depth - 1) ?? decided(fact.first, holds, goal, depth - 1);
}

/** Returns the truth of an `among` where its subject equals one of its own arms, if that decides it. */
function decidedOn(arm: Node, test: Node): boolean | undefined {
  const passing = (test.mask >> BigInt(arm.low - test.first.low)) & arm.mask;
  return passing === 0n ? false : passing === arm.mask ? true : undefined;
}

const SHALLOW = 2;
const DEEP = 6;

function join(operation: Junction, a: Node, b: Node): Node {
  const isAnd = operation === "and";
  const neutral = isAnd ? ALWAYS : NEVER;
  const deciding = isAnd ? NEVER : ALWAYS;
  if (a === neutral || b === deciding) return b;
  if (b === neutral || a === deciding) return a;
  if (haveOneSubject(a, b)) return among(a.first, isAnd ? a.mask & b.mask : a.mask | b.mask);
  const second = decided(a, isAnd, b, SHALLOW);
  if (second !== undefined) return second === isAnd ? a : deciding;
  const first = decided(b, isAnd, a, SHALLOW);
  if (first !== undefined) return first === isAnd ? b : deciding;
  if (decided(b, !isAnd, a, SHALLOW) === !isAnd) return a;
  const rest = remainder(a, isAnd, b);
  if (rest !== undefined) return join(operation, a, rest);
  const front = remainder(b, isAnd, a);
  if (front !== undefined) return join(operation, front, b);
  return factored(operation, a, b) ?? nodeOf(operation, [a, b]);
}

/** Returns what is left of a junction if a fact decides one of its operands. */
function remainder(fact: Node, holds: boolean, node: Node): Node | undefined {
  const { operation } = node;
  if (operation === "not") {
    const rest = remainder(fact, holds, node.first);
    return rest && not(rest);
  }
  if (operation !== "and" && operation !== "or") return undefined;
  const first = decided(fact, holds, node.first, 1);
  if (first !== undefined) return join(operation, first ? ALWAYS : NEVER, node.second);
  const second = decided(fact, holds, node.second, 1);
  return second === undefined ? undefined : join(operation, node.first, second ? ALWAYS : NEVER);
}

/** Turns `(p /\ x) \/ (p /\ y)` into `p /\ (x \/ y)`, and likewise for the other junction. */
function factored(outer: Junction, a: Node, b: Node): Node | undefined {
  const inner = outer === "and" ? "or" : "and";
  if (a.operation === "not" && b.operation === "not") return not(join(inner, a.first, b.first));
  if (a.operation !== inner || b.operation !== inner) return undefined;
  if (a.first === b.first) return join(inner, a.first, join(outer, a.second, b.second));
  return a.second === b.second ? join(inner, join(outer, a.first, b.first), a.second) : undefined;
}

export function and(a: Node, b: Node): Node {
  return join("and", a, b);
}

export function or(a: Node, b: Node): Node {
  return join("or", a, b);
}

export function implies(a: Node, b: Node): Node {
  return b === ALWAYS ? b : or(not(a), b);
}

/** Combines neighbours, so that a long list gives a shallow tree. The list is not empty. */
export function balanced<T>(items: readonly T[], combine: (a: T, b: T) => T, from = 0, to = items.length): T {
  if (to - from === 1) return items[from] as T;
  const middle = (from + to) >> 1;
  return combine(balanced(items, combine, from, middle), balanced(items, combine, middle, to));
}

function joinAll(operation: Junction, nodes: readonly Node[]): Node {
  const neutral = operation === "and" ? ALWAYS : NEVER;
  if (nodes.length <= 2) return join(operation, nodes[0] ?? neutral, nodes[1] ?? neutral);
  const bySubject = new Map<Node, Node>();
  for (const node of nodes) {
    if (node === neutral) continue;
    const subject = node.operation === "among" || node.operation === "not" ? node.first : node;
    bySubject.set(subject, join(operation, bySubject.get(subject) ?? neutral, node));
  }
  if (bySubject.size === 0) return neutral;
  const parts = factoredAll(operation, factoredAll(operation, [...bySubject.values()], 0), 1);
  return balanced(parts, (a, b) => join(operation, a, b));
}

/** Like `factored`, for all parts that have the same operand on one side. */
function factoredAll(outer: Junction, parts: readonly Node[], side: 0 | 1): readonly Node[] {
  const inner = outer === "and" ? "or" : "and";
  if (!parts.some(({ operation }) => operation === inner)) return parts;
  const groups = Map.groupBy(parts, (part) => (part.operation === inner ? present(part.operands[side]) : part));
  if (groups.size === parts.length) return parts;
  return Array.from(groups, ([common, group]) => {
    if (group.length === 1) return present(group[0]);
    if (group.includes(common)) return common;
    const rest = joinAll(
      outer,
      group.map(({ operands }) => present(operands[1 - side])),
    );
    return side === 0 ? join(inner, common, rest) : join(inner, rest, common);
  });
}

export function all(nodes: readonly Node[]): Node {
  return joinAll("and", nodes);
}

export function some(nodes: readonly Node[]): Node {
  return joinAll("or", nodes);
}

export function iff(a: Node, b: Node): Node {
  if (a === b) return ALWAYS;
  if (a.negation === b) return NEVER;
  if (a.operation === "truth") return a === ALWAYS ? b : not(b);
  if (b.operation === "truth") return iff(b, a);
  return haveOneSubject(a, b) ? among(a.first, ~(a.mask ^ b.mask)) : nodeOf("iff", [a, b]);
}

/** Returns a condition that equals `node` wherever `fact` holds, and may be simpler. */
export function assuming(fact: Node, node: Node, depth = DEEP): Node {
  const { operation } = node;
  if (operation === "truth" || fact === ALWAYS) return node;
  const truth = decided(fact, true, node, DEEP);
  if (truth !== undefined) return truth ? ALWAYS : NEVER;
  if (operation === "not") return not(assuming(fact, node.first, depth));
  if (depth === 0 || (operation !== "and" && operation !== "or")) return node;
  const first = assuming(fact, node.first, depth - 1);
  const second = assuming(fact, node.second, depth - 1);
  return first === node.first && second === node.second ? node : join(operation, first, second);
}
