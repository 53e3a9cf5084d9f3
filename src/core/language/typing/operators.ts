import { isBitOperator } from "../../model/bits.js";
import { shortText } from "../errors/quote-expression.js";
import { differentElements, incomparable, mismatch, typeAsValue } from "../errors/types.js";
import type * as ast from "../syntax/ast.js";
import type { Inference } from "./context.js";
import { indexHint } from "./error-hints.js";
import { check, checkComparedToNone, infer } from "./expressions.js";
import { requireOrdered } from "./order.js";
import { refusePower } from "./powers.js";
import type { Type } from "./typed-spec.js";
import { BOOL, ERROR_TYPE, INT, isNumeric, seqOf, setOf } from "./unify.js";

export function inferUnary(t: Inference, e: ast.ExprNode<"unary">): Type {
  if (e.operator === "-") {
    check(t, e.operand, INT, "`-` negates an int");
    return INT;
  }
  const but = e.operator === "not" ? "`not` negates a bool" : `\`${e.operator}\` needs a bool`;
  check(t, e.operand, BOOL, but);
  return BOOL;
}

export function inferBinary(t: Inference, e: ast.ExprNode<"binary">, hint: Type | undefined): Type {
  switch (e.operator) {
    case "and":
    case "or":
    case "=>":
    case "<=>":
    case "~>":
    case "until":
      return checkBoth(t, e, BOOL, `\`${e.operator}\` combines bools`);
    case "+":
      return inferAddition(t, e, "`+` adds ints");
    case "-":
      return inferAddition(t, e, "`-` subtracts ints");
    case "*":
      return checkBoth(t, e, INT, "`*` multiplies ints");
    case "div":
    case "mod":
      return checkBoth(t, e, INT, `\`${e.operator}\` divides ints`);
    case "&":
    case "& ~":
    case "|":
    case "^":
    case "<<":
    case ">>":
      return inferBits(t, e);
    case "..":
      checkBoth(t, e, INT, "`..` needs ints");
      return setOf(
        isConstantBound(t, e.left) && isConstantBound(t, e.right) ? { kind: "range", low: e.left, high: e.right } : INT,
      );
    case "==":
    case "!=":
      return inferEquality(t, e);
    case "<":
    case "<=":
    case ">":
    case ">=":
      return inferOrder(t, e);
    case "in":
    case "not in":
      return inferMembership(t, e);
    case "subset of":
      inferSets(t, e, undefined);
      return BOOL;
    case "union":
      return inferSets(t, e, hint);
    case "intersect":
    case "\\": {
      inferSets(t, e, hint);
      return t.typeOf.get(e.left) ?? t.fresh();
    }
    case "++":
      return inferConcat(t, e);
  }
}

function checkBoth(t: Inference, e: ast.ExprNode<"binary">, sides: Type, but: string): Type {
  check(t, e.left, sides, but);
  check(t, e.right, sides, but);
  return sides;
}

/** What does the work of a bit operator on other types. */
const WITHOUT_BITS: Partial<Record<ast.BinaryOperator, Partial<Record<Type["kind"], string>>>> = {
  "&": { bool: "a and b", set: "a intersect b" },
  "& ~": { bool: "a and not b", set: "a \\ b" },
  "|": { bool: "a or b", set: "a union b" },
  "^": { bool: "a != b", set: "(a \\ b) union (b \\ a)" },
};

/** Reports only the first operand that is no int. */
function inferBits(t: Inference, e: ast.ExprNode<"binary">): Type {
  const before = t.diagnostics.length;
  const but = `\`${e.operator}\` works on the bits of ints`;
  for (const side of [e.left, e.right]) {
    const type = infer(t, side, INT);
    if (t.types.unify(type, INT) || t.diagnostics.length > before) continue;
    const instead = WITHOUT_BITS[e.operator]?.[t.types.nonOptional(type).kind];
    if (instead === undefined) t.reportMismatch(side, type, INT, but);
    else t.report(mismatch(side, t.describe.value(type), but, `write \`${instead}\``));
  }
  if (e.operator === "^" && t.diagnostics.length === before && t.typeOf.get(e.right) !== ERROR_TYPE) refusePower(t, e);
  return t.diagnostics.length > before ? ERROR_TYPE : INT;
}

/** `+` and `-` take ints. Other languages also use them for collections. */
function inferAddition(t: Inference, e: ast.ExprNode<"binary">, but: string): Type {
  const sides = [e.left, e.right];
  const atStart = t.diagnostics.length;
  for (const side of sides) {
    const before = t.diagnostics.length;
    const type = infer(t, side, INT);
    if (t.types.unify(type, INT) || t.diagnostics.length > before) continue;
    const hint = t.isTypeName(side) ? undefined : collectionHint(t, e.operator, type);
    if (hint === undefined) {
      t.reportMismatch(side, type, INT, but);
    } else if (before === atStart) {
      // The hint for one side also applies to the other.
      for (const other of sides.slice(sides.indexOf(side) + 1)) infer(t, other);
      const rewritten = forCollection(t, e);
      // The operators of sets bind less tightly than `+` and `-`.
      const enclosed = t.types.nonOptional(type).kind === "set" ? `(${rewritten})` : rewritten;
      t.report(mismatch(side, t.describe.value(type), but, rewritten ? `write \`${enclosed}\`` : hint));
      return INT;
    }
  }
  return INT;
}

/** The expressions that need no parentheses as an operand. */
const CLOSED_KINDS: readonly string[] = "name call index field paren set seq filter map".split(" ");

/** Returns `a + b` or `a - b` with the operator for the collection `a`. Undefined if it is too long to quote. */
export function forCollection(t: Inference, e: ast.ExprOf["binary"], textOf = shortText): string | undefined {
  const [left, right] = [e.left, e.right].map((side) => t.types.nonOptional(t.typeOf.get(side) ?? ERROR_TYPE));
  const [a, b] = [textOf(e.left), textOf(e.right)];
  if ((left?.kind !== "set" && left?.kind !== "seq") || a === undefined || b === undefined) return undefined;
  if (t.types.nonOptional(left.of).kind === left.kind || right?.kind === "unknown") return undefined;
  const isWhole = right?.kind === left.kind;
  const operand = CLOSED_KINDS.includes(e.right.kind) ? b : `(${b})`;
  if (left.kind === "set") return `${a} ${e.operator === "+" ? "union" : "\\"} ${isWhole ? operand : `{${b}}`}`;
  if (e.operator !== "+") return undefined;
  return isWhole ? `${a} ++ ${e.right.kind === "binary" ? b : operand}` : `append(${a}, ${b})`;
}

export function collectionHint(t: Inference, operator: ast.BinaryOperator, type: Type): string | undefined {
  const { kind } = t.types.nonOptional(type);
  if (kind === "seq" && operator === "+") return "to join sequences, write `s ++ t`; for one element, `append(s, x)`";
  if (kind === "seq") return "to remove the element at position i, write `s[1..i - 1] ++ s[i + 1..len(s)]`";
  if (kind !== "set") return undefined;
  return operator === "+"
    ? "to join sets, write `a union b`; for one element, `a union {x}`"
    : "for the difference of two sets, write `a \\ b`; for one element, `a \\ {x}`";
}

/** Infers the types of both sides. A side that needs a hint, such as a literal, is inferred second. */
function inferSides(t: Inference, left: ast.Expr, right: ast.Expr): readonly [Type, Type] {
  if (isLiteral(left) && !isLiteral(right)) {
    const second = infer(t, right);
    return [infer(t, left, second), second];
  }
  const first = infer(t, left);
  return [first, infer(t, right, first)];
}

function isLiteral(e: ast.Expr): boolean {
  if (e.kind === "paren") return isLiteral(e.inner);
  return ["none", "set", "seq", "function", "entries", "record", "tuple"].includes(e.kind);
}

function inferEquality(t: Inference, e: ast.ExprNode<"binary">): Type {
  const before = t.diagnostics.length;
  const [left, right] = inferSides(t, e.left, e.right);
  checkComparedToNone(t, e.left, left, e.right);
  checkComparedToNone(t, e.right, right, e.left);
  if (t.types.unify(left, right) || t.diagnostics.length > before) return BOOL;
  const type = comparedType(t, e.left, right) ?? comparedType(t, e.right, left);
  if (type === undefined)
    t.report(incomparable(e.span, e.operator, t.describe.value(left), t.describe.value(right), comparisonHint(t, e)));
  else t.report(typeAsValue(type, `\`${e.operator}\` compares it with a single value`, membershipHint(e)));
  return BOOL;
}

function membershipHint({ operator }: ast.ExprNode<"binary">): string {
  return `to test membership, write \`x ${operator === "!=" ? "not in" : "in"} S\``;
}

/** Finds a type's name that is compared with a possible value of the type. */
function comparedType(t: Inference, e: ast.Expr, other: Type): ast.Expr | undefined {
  return t.isTypeName(e) && t.types.nonOptional(other).kind !== "set" ? e : undefined;
}

function comparisonHint(t: Inference, e: ast.ExprNode<"binary">): string | undefined {
  const right = t.types.nonOptional(t.typeOf.get(e.right) ?? BOOL);
  const left = t.types.nonOptional(t.typeOf.get(e.left) ?? BOOL);
  if (left.kind === "seq" && right.kind === "set") return sequenceHint(e.left, e.right);
  if (left.kind === "set" && right.kind === "seq") return sequenceHint(e.right, e.left);
  const isSetOf = (set: Type, element: Type) => set.kind === "set" && t.types.unify(set.of, element);
  if (isSetOf(right, left) || isSetOf(left, right)) return membershipHint(e);
  return indexHint(t, e.left, left, right) ?? indexHint(t, e.right, right, left);
}

function sequenceHint(seq: ast.Expr, set: ast.Expr): string {
  if (set.kind === "set" && set.elements.length === 0) return "for an empty sequence, write `[]`";
  return `for the set of its elements, write \`range(${shortText(seq) ?? "…"})\``;
}

function inferOrder(t: Inference, e: ast.ExprNode<"binary">): Type {
  const before = t.diagnostics.length;
  const left = infer(t, e.left);
  const right = infer(t, e.right, left);
  if (t.diagnostics.length > before) return BOOL;
  if (t.types.unify(left, right)) requireOrdered(t, e.left, left, `\`${e.operator}\``);
  else reportUnlike(t, e.operator, [e.left, e.right]);
  return BOOL;
}

/** Reports two operands of an order that have different types. Beside an int, the other one is taken as wrong. */
export function reportUnlike(t: Inference, operator: string, [left, right]: readonly [ast.Expr, ast.Expr]): void {
  const typeOf = (e: ast.Expr): Type => t.typeOf.get(e) ?? ERROR_TYPE;
  const [wrong, other] = isNumeric(t.types.nonOptional(typeOf(right))) ? [left, right] : [right, left];
  const but = `\`${operator}\` compares it with ${t.describe.value(typeOf(other))}`;
  t.reportMismatch(wrong, typeOf(wrong), typeOf(other), but);
}

function inferMembership(t: Inference, e: ast.ExprNode<"binary">): Type {
  const of = inferElements(t, e.right, `\`${e.operator}\` needs a set on its right`);
  const left = infer(t, e.left, of);
  for (const element of e.right.kind === "set" ? e.right.elements : [])
    if (element.kind === "name" && t.symbol(element) === undefined) t.expectedType.set(element, left);
  if (!t.types.unify(left, of)) {
    t.report(
      mismatch(
        e.left,
        t.describe.value(left),
        `the elements of the set are ${t.describe.text(of)}`,
        subsetHint(t, left, of, e.operator === "not in"),
      ),
    );
  }
  return BOOL;
}

function subsetHint(t: Inference, left: Type, of: Type, isNegated: boolean): string | undefined {
  const set = t.types.nonOptional(left);
  if (set.kind !== "set" || !t.types.unify(set.of, of)) return undefined;
  return `to test for a subset, write \`${isNegated ? "not " : ""}a subset of b\``;
}

/** Returns a replacement for a value of this type, which is no set. Undefined if the general hint is best. */
export type MismatchHint = (t: Inference, e: ast.Expr, type: Type) => string | undefined;

/** What a name may range over. A value of an undetermined type is taken for the first. */
export type Collections = "a set" | "a set or a sequence" | "a sequence or a set";

export function inferElements(
  t: Inference,
  e: ast.Expr,
  but: string,
  hint?: Type,
  advice?: MismatchHint,
  over: Collections = "a set",
): Type {
  const before = t.diagnostics.length;
  const type = t.types.nonOptional(infer(t, e, hint));
  if (type.kind === "set" || (type.kind === "seq" && over !== "a set")) return type.of;
  if (type === ERROR_TYPE) return ERROR_TYPE;
  if (type.kind === "unknown") {
    const of = t.fresh();
    t.types.unify(type, over === "a sequence or a set" ? seqOf(of) : setOf(of));
    return of;
  }
  if (t.diagnostics.length > before) return ERROR_TYPE;
  const instead = advice?.(t, e, type);
  if (instead === undefined) t.reportMismatch(e, type, hint ?? setOf(t.fresh()), but);
  else t.report(mismatch(e, t.describe.value(type), but, instead));
  return ERROR_TYPE;
}

function inferSets(t: Inference, e: ast.ExprNode<"binary">, hint: Type | undefined): Type {
  const expected = hint !== undefined && t.types.nonOptional(hint).kind === "set" ? hint : undefined;
  const but = `\`${e.operator}\` needs two sets`;
  const isLiteralFirst = isLiteral(e.left) && !isLiteral(e.right);
  const [one, other] = isLiteralFirst ? [e.right, e.left] : [e.left, e.right];
  const first = inferElements(t, one, but, expected);
  const second = inferElements(t, other, but, expected ?? setOf(first));
  const joined = t.types.join(first, second);
  if (joined === undefined) {
    const [left, right] = isLiteralFirst ? [second, first] : [first, second];
    t.report(differentElements(e.span, e.operator, t.describe.text(left), t.describe.text(right)));
    return setOf(first);
  }
  return setOf(joined);
}

function inferConcat(t: Inference, e: ast.ExprNode<"binary">): Type {
  const left = check(t, e.left, seqOf(t.fresh()), "`++` needs two sequences");
  const right = check(t, e.right, seqOf(t.fresh()), "`++` needs two sequences");
  const [one, other] = [t.types.nonOptional(left), t.types.nonOptional(right)];
  if (one.kind !== "seq" || other.kind !== "seq") return ERROR_TYPE;
  const joined = t.types.join(one.of, other.of);
  if (joined === undefined)
    t.report(differentElements(e.span, "++", t.describe.text(one.of), t.describe.text(other.of)));
  return t.sequenceFrom(joined ?? one.of, e.left, e.right);
}

/**
 * True for arithmetic over constants whose values are such arithmetic in every model. Bounds of ranges must be of this
 * form.
 */
export function isConstantBound(t: Inference, e: ast.Expr, visited: ReadonlySet<ast.Declaration> = new Set()): boolean {
  switch (e.kind) {
    case "int":
      return true;
    case "paren":
      return isConstantBound(t, e.inner, visited);
    case "unary":
      return e.operator === "-" && isConstantBound(t, e.operand, visited);
    case "binary":
      return isArithmetic(e.operator) && isConstantBound(t, e.left, visited) && isConstantBound(t, e.right, visited);
    case "name": {
      const symbol = t.symbol(e);
      if (symbol?.kind !== "const" || visited.has(symbol.declaration)) return false;
      const { declaration } = symbol;
      if (t.numbers?.has(declaration) === false) return false;
      return valuesOf(t, declaration).every((value) => isConstantBound(t, value, new Set([...visited, declaration])));
    }
    default:
      return false;
  }
}

function isArithmetic(operator: ast.BinaryOperator): boolean {
  return ["+", "-", "*", "div", "mod"].includes(operator) || isBitOperator(operator);
}

function valuesOf(t: Inference, constant: ast.ConstDeclaration): readonly ast.Expr[] {
  const chosen = t.resolved.spec.declarations.flatMap((declaration) =>
    declaration.kind === "model"
      ? declaration.constants.filter((c) => c.name.text === constant.name.text && !c.isEach).map((c) => c.value)
      : [],
  );
  return [constant.value, ...chosen];
}
