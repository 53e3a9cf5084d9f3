import type { Diagnostic } from "../../base/diagnostic.js";
import { isOverlapping, type Span } from "../../base/source.js";
import { compute } from "../../model/arithmetic.js";
import { boundDivision, boundTooLarge, channelWithoutBuffer, countTooSmall, emptyRange } from "../errors/constants.js";
import { boundText } from "../errors/quote-expression.js";
import type { AnySymbol, DefinitionSymbol } from "../names/symbols.js";
import type * as ast from "../syntax/ast.js";
import { isInProgressBlock } from "../syntax/progress.js";
import { deadlinesIn, declarationsOf } from "../syntax/visit.js";
import type { Context } from "./context.js";
import { interpretBound } from "./interpreted-bounds.js";
import { deadlineTooShort } from "./time/errors.js";

/*
 * Evaluates bounds (`lo..hi`, `max n`, `symmetric n`). Types need them before there is a model. Arithmetic is computed
 * here, also in a spec with other errors. The interpreter evaluates the rest.
 */

export const ARITHMETIC = ["+", "-", "*", "div", "mod"] as const;

/**
 * A constant whose value makes lowering impossible. `reportConstantErrors` catches it; it never leaves lowering. It has
 * no diagnostic for an unknown name, which is already reported.
 */
export class ConstantError extends Error {
  constructor(readonly diagnostic: Diagnostic | undefined) {
    super(diagnostic?.message);
  }
}

/** Returns the value of a bound, a safe integer. Never throws for a bound that `checkBounds` has accepted. */
export function evaluateBound(expr: ast.Expr, context: Context): number {
  const value = evaluate(expr, context);
  if (!Number.isSafeInteger(value)) throw new ConstantError(boundTooLarge(expr.span));
  return value;
}

function evaluate(expr: ast.Expr, context: Context): number {
  switch (expr.kind) {
    case "int":
      return expr.value;
    case "paren":
      return evaluateBound(expr.inner, context);
    case "unary":
      return expr.operator === "-" ? -evaluateBound(expr.operand, context) : interpretBound(expr, context);
    case "binary":
      return evaluateBinary(expr, context);
    case "name":
      return evaluateName(expr, context);
    case "call":
      return evaluateCall(expr, context);
    default:
      return interpretBound(expr, context);
  }
}

function evaluateBinary(expr: ast.ExprNode<"binary">, context: Context): number {
  const operator = ARITHMETIC.find((each) => each === expr.operator);
  if (operator === undefined) return interpretBound(expr, context);
  const [left, right] = [evaluateBound(expr.left, context), evaluateBound(expr.right, context)];
  if ((operator === "div" || operator === "mod") && right <= 0)
    throw new ConstantError(boundDivision(expr.right.span, operator, right));
  return compute(operator, left, right);
}

function evaluateName(expr: ast.ExprNode<"name">, context: Context): number {
  const symbol = symbolOfName(expr, context);
  if (symbol.kind === "const") {
    const { declaration } = symbol;
    const given = context.givenNumbers.get(declaration);
    if (given !== undefined) return given;
    context.inTypes.add(declaration);
    return context.whileEvaluating(declaration, expr.span, () => evaluateBound(context.value(declaration), context));
  }
  if (symbol.kind === "definition" && symbol.declaration.parameters.length === 0 && !isRecursive(symbol, context))
    return evaluateBound(symbol.declaration.body, context);
  return interpretBound(expr, context);
}

export function isRecursive({ declaration }: DefinitionSymbol, { typed: { resolved } }: Context): boolean {
  return [resolved, ...resolved.abstracts.values()].some(({ recursion }) => recursion.has(declaration));
}

/** Resolves a name. In the bounds of an abstract spec, a constant means the one of the same name in this spec. */
export function symbolOfName(name: ast.Node, context: Context): AnySymbol {
  const { symbolOf, abstracts, globals } = context.typed.resolved;
  const own = symbolOf.get(name);
  if (own !== undefined) return own;
  for (const abstract of abstracts.values()) {
    const symbol = abstract.symbolOf.get(name);
    if (symbol === undefined) continue;
    if (symbol.kind !== "const" || context.givenNumbers.has(symbol.declaration)) return symbol;
    return globals.get(symbol.name) ?? symbol;
  }
  throw new ConstantError(undefined);
}

function evaluateCall(expr: ast.ExprNode<"call">, context: Context): number {
  const symbol = symbolOfName(expr.callee, context);
  const isExtreme = symbol.kind === "builtin" && (symbol.name === "min" || symbol.name === "max");
  if (!isExtreme || expr.arguments.length < 2) return interpretBound(expr, context);
  return (symbol.name === "min" ? Math.min : Math.max)(...expr.arguments.map((each) => evaluateBound(each, context)));
}

/** Runs `work`, and reports a `ConstantError` in it, at most once at each position. */
export function reportConstantErrors<T>(context: Context, work: () => T): T | undefined {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof ConstantError)) throw error;
    const { diagnostic } = error;
    if (diagnostic && !context.diagnostics.some(({ span }) => isSameSpan(span, diagnostic.span)))
      context.diagnostics.push(diagnostic);
    return undefined;
  }
}

/**
 * Checks the bounds of the types written outside `progress` blocks. A range must not be empty, and a length, capacity
 * or number of symmetric values must be at least one. If it reports nothing, `evaluateBound` throws for none of them.
 */
export function checkBounds(context: Context): void {
  for (const written of context.typed.writtenType.keys())
    if (!isInProgressBlock(written.span, context.typed.resolved.spec))
      reportErrorsOfBounds(written, context, () => checkType(written, context));
  for (const { max } of declarationsOf(context.typed.resolved.spec.declarations, "channel"))
    if (max !== undefined) reportErrorsOfBounds(max, context, () => requireBuffer(max, context));
  for (const bound of context.typed.resolved.spec.declarations.flatMap(deadlinesIn))
    reportErrorsOfBounds(bound, context, () => {
      const ticks = evaluateBound(bound, context);
      if (ticks < 1) throw new ConstantError(deadlineTooShort(bound.span, ticks));
      context.symbolic?.require(1, context.symbolic.boundOf(bound, context), bound.span, context);
    });
}

/** An error in a constant or a definition gets a note at the bounds that need it. */
function reportErrorsOfBounds({ span }: ast.Node, context: Context, check: () => void): void {
  const before = context.diagnostics.length;
  reportConstantErrors(context, check);
  const found = context.diagnostics[before];
  if (found?.span === undefined || found.source !== undefined || isOverlapping(found.span, span)) return;
  context.diagnostics[before] = { ...found, notes: [...found.notes, { message: "this bound needs the value", span }] };
}

/** Returns the text of the range; undefined if both bounds are numbers. */
function rangeText(low: ast.Expr, high: ast.Expr): string | undefined {
  return low.kind === "int" && high.kind === "int" ? undefined : `${boundText(low)}..${boundText(high)}`;
}

export function checkType(type: ast.TypeExpr, context: Context): void {
  if (type.kind === "seqType" && type.max !== undefined) requirePositive(type.max, "the `max` of a sequence", context);
  if (type.kind === "symmetricType") requirePositive(type.size, "the number of values of a `symmetric` type", context);
  if (type.kind !== "rangeType") return;
  const low = evaluateBound(type.low, context);
  if (type.high === undefined) return;
  const high = evaluateBound(type.high, context);
  if (low > high) throw new ConstantError(emptyRange(type.span, low, high, rangeText(type.low, type.high)));
  const { symbolic } = context;
  symbolic?.require(symbolic.boundOf(type.low, context), symbolic.boundOf(type.high, context), type.span, context);
}

function requireBuffer(max: ast.Expr, context: Context): void {
  if (evaluateBound(max, context) === 0) throw new ConstantError(channelWithoutBuffer(max.span));
  requirePositive(max, "the `max` of a channel", context);
}

function requirePositive(expr: ast.Expr, what: string, context: Context): void {
  const value = evaluateBound(expr, context);
  if (value < 1) throw new ConstantError(countTooSmall(expr.span, what, value));
  context.symbolic?.require(1, context.symbolic.boundOf(expr, context), expr.span, context);
}

function isSameSpan(left: Span | undefined, right: Span | undefined): boolean {
  return left?.start === right?.start && left?.end === right?.end;
}
