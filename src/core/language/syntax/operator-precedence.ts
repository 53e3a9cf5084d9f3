import { present } from "../../base/present.js";
import { cover, type Span } from "../../base/source.js";
import { isBitOperator } from "../../model/bits.js";
import type { Expr, ExprNode, UnaryOperator } from "./ast.js";

/*
 * Applies precedence to the flat list `operand (operator operand)*` that the grammar returns, by Dijkstra's shunting
 * yard algorithm: an operator waits on a stack until one that binds less tightly follows. Non-associative operators are
 * folded to the left like others; `check-structure.ts` then finds the chains and reports them.
 *
 * A long row of one associative operator becomes a balanced tree. Its depth grows with the logarithm of the row, so
 * that every phase can recurse over the tree. The operands keep their order, and so the order of evaluation.
 */

/** Precedence of each operator; a greater number binds tighter. */
const LEVEL = {
  "~>": 1,
  until: 1,
  "<=>": 2,
  "=>": 3,
  or: 4,
  and: 5,
  "==": 7,
  "!=": 7,
  "<": 7,
  "<=": 7,
  ">": 7,
  ">=": 7,
  in: 7,
  "not in": 7,
  "subset of": 7,
  union: 8,
  "\\": 8,
  intersect: 9,
  "..": 10,
  "|": 11,
  "^": 12,
  "&": 13,
  "& ~": 13,
  "<<": 14,
  ">>": 14,
  "+": 15,
  "-": 15,
  "++": 15,
  "*": 16,
  div: 16,
  mod: 16,
} as const;

export type BinaryOperator = keyof typeof LEVEL;

const LOGICAL_PREFIX = 6;
const MINUS = 17;
/** `at` and `is` have the precedence of the comparisons. */
export const AT_LEVEL = 7;

export function levelOf(operator: BinaryOperator): number {
  return LEVEL[operator];
}

export function prefixLevelOf(operator: UnaryOperator): number {
  return operator === "-" ? MINUS : LOGICAL_PREFIX;
}

/**
 * Operators for which `(a o b) o c` is `a o (b o c)`. Not `*`: between large numbers and 0 the order decides on
 * overflow.
 */
const ASSOCIATIVE: ReadonlySet<BinaryOperator> = new Set(["and", "or", "union", "intersect", "+", "++"]);

/** Rows with more operands are balanced. */
const MIN_BALANCED = 32;

/** True if two operators of this level need parentheses between them. */
export function isNonAssociative(level: number): boolean {
  return level === LEVEL["~>"] || level === LEVEL["<=>"] || level === AT_LEVEL || level === LEVEL[".."];
}

/** True if C, Go, Python and Rust do not all take an operation `inner` for this operand of a bit operator `outer`. */
export function isDisputed(outer: BinaryOperator, inner: BinaryOperator, side: "left" | "right"): boolean {
  if (!isBitOperator(outer)) return false;
  if (!isBitOperator(inner)) return true;
  const isShiftedMask = LEVEL[outer] === LEVEL["&"] && LEVEL[inner] === LEVEL["<<"];
  return side === "right" && (isShiftedMask || (outer === "|" && inner === "^"));
}

/** True if the text is a binary operator. A single blank separates its words. */
export function isBinaryOperator(text: string): text is BinaryOperator {
  return Object.hasOwn(LEVEL, text);
}

export function isUnaryOperator(text: string): text is UnaryOperator {
  return text === "not" || text === "-" || text === "always" || text === "eventually";
}

export type FlatItem =
  | { readonly kind: "operand"; readonly expr: Expr }
  | { readonly kind: "prefix"; readonly operator: UnaryOperator; readonly span: Span }
  | { readonly kind: "infix"; readonly operator: BinaryOperator }
  | Omit<ExprNode<"at">, "process">
  | Pick<ExprNode<"is">, "kind" | "pattern">;

type PendingOperator = Extract<FlatItem, { kind: "prefix" | "infix" }>;

/** Builds the tree of a flat list: prefixes and an operand, then operators and operands in turn. */
export function foldOperators(items: readonly FlatItem[]): Expr {
  const operands: Expr[] = [];
  const pending: PendingOperator[] = [];

  function applyPending(isDone: (level: number, top: PendingOperator) => boolean): void {
    for (let top = pending.at(-1); top !== undefined && !isDone(levelOfPending(top), top); top = pending.at(-1)) {
      pending.pop();
      if (top.kind === "prefix") operands.push(unary(top, takeOperand(operands)));
      else if (ASSOCIATIVE.has(top.operator)) applyPendingRow(top.operator);
      else {
        const last = takeOperand(operands);
        operands.push(binary(top.operator, takeOperand(operands), last));
      }
    }
  }

  /** Folds the operands of an operator that was popped, and of the equal ones below it. */
  function applyPendingRow(operator: BinaryOperator): void {
    let count = 2;
    for (let top = pending.at(-1); top?.kind === "infix" && top.operator === operator; top = pending.at(-1)) {
      pending.pop();
      count += 1;
    }
    operands.push(foldRow(operator, operands.splice(-count)));
  }

  for (const item of items) {
    switch (item.kind) {
      case "operand":
        operands.push(item.expr);
        break;
      case "prefix":
        pending.push(item);
        break;
      case "infix": {
        const level = levelOf(item.operator);
        const { operator } = item;
        const isDeferred = operator === "=>" || ASSOCIATIVE.has(operator);
        applyPending(
          (below, top) => below < level || (isDeferred && top.kind === "infix" && top.operator === operator),
        );
        pending.push(item);
        break;
      }
      case "is": {
        applyPending((top) => top < AT_LEVEL);
        const subject = takeOperand(operands);
        operands.push({ ...item, subject, span: cover(subject.span, item.pattern.span) });
        break;
      }
      case "at": {
        // A ranking is a number, so it can be an operand of arithmetic.
        if (item.ranking === undefined) applyPending((top) => top < AT_LEVEL);
        const process = takeOperand(operands);
        const { kind, ...rest } = item;
        operands.push({ kind, process, ...rest, span: cover(process.span, item.span) });
        break;
      }
    }
  }
  applyPending(() => false);
  return takeOperand(operands);
}

function levelOfPending(item: PendingOperator): number {
  return item.kind === "prefix" ? prefixLevelOf(item.operator) : levelOf(item.operator);
}

function unary(item: Extract<PendingOperator, { kind: "prefix" }>, operand: Expr): Expr {
  return { kind: "unary", operator: item.operator, operand, span: cover(item.span, operand.span) };
}

function binary(operator: BinaryOperator, left: Expr, right: Expr): Expr {
  return { kind: "binary", operator, left, right, span: cover(left.span, right.span) };
}

function foldRow(operator: BinaryOperator, operands: readonly Expr[]): Expr {
  if (operands.length <= MIN_BALANCED) return operands.reduce((left, right) => binary(operator, left, right));
  const middle = Math.ceil(operands.length / 2);
  return binary(operator, foldRow(operator, operands.slice(0, middle)), foldRow(operator, operands.slice(middle)));
}

function takeOperand(operands: Expr[]): Expr {
  return present(operands.pop());
}
