import type { Span } from "../../core/base/source.js";
import { hidesBuiltin } from "../../core/language/names/builtin-names.js";
import { processNamedBy } from "../../core/language/names/symbols.js";
import type { BinaryOperator, Expr, ExprNode, Node } from "../../core/language/syntax/ast.js";
import { AT_LEVEL, isNonAssociative, levelOf, prefixLevelOf } from "../../core/language/syntax/operator-precedence.js";
import { levelsOf } from "../../core/language/syntax/progress.js";
import { scan } from "../../core/language/syntax/tokens.js";
import { patternsOf, subexpressions } from "../../core/language/syntax/visit.js";
import { isBitOperator } from "../../core/model/bits.js";
import { type Mutant, quoted, replaced } from "./mutant.js";
import { adjacentPaths, type Context, otherNames, withBound } from "./other-names.js";

/** The operators that replace an operator. Those of a comparison include its negation. */
const OTHER_OPERATORS: Readonly<Partial<Record<BinaryOperator, readonly BinaryOperator[]>>> = {
  "<": ["<=", ">="],
  "<=": ["<", "==", ">"],
  ">": [">=", "<="],
  ">=": [">", "==", "<"],
  "==": ["!="],
  "!=": ["=="],
  in: ["not in"],
  "not in": ["in"],
  "subset of": ["=="],
  and: ["or"],
  or: ["and"],
  "=>": ["and", "<=>"],
  "<=>": ["=>"],
  "~>": ["=>"],
  until: ["~>"],
  union: ["intersect", "\\"],
  intersect: ["union"],
  "\\": ["union", "intersect"],
  "+": ["-"],
  "-": ["+"],
  "*": ["+"],
  div: ["*"],
  mod: ["div"],
  "&": ["|", "& ~"],
  "& ~": ["&"],
  "|": ["&", "^"],
  "^": ["|"],
  "<<": [">>"],
  ">>": ["<<"],
};
const OTHER_BUILTINS: Readonly<Record<string, string>> = { min: "max", max: "min", head: "last", last: "head" };
const DROPS_LEFT: readonly BinaryOperator[] = ["and", "or", "=>", "union", "intersect", "+", "*", "++", "|"];
const DROPS_RIGHT: readonly BinaryOperator[] = [
  "and",
  "or",
  "union",
  "intersect",
  "\\",
  "+",
  "-",
  "*",
  "div",
  "mod",
  "++",
  "&",
  "& ~",
  "|",
  "^",
];
const ORDERINGS: readonly BinaryOperator[] = ["<", "<=", ">", ">="];
/** The precedence of an expression that is no operator. */
const OPERAND = 100;

/** Returns the mutants of an expression and of all its parts. */
export function expressionMutants(e: Expr, context: Context, parent?: Expr): readonly Mutant[] {
  const inner = withBound(context, patternsOf(e), e.kind === "fold" ? [e.accumulator] : []);
  return [
    ...ownMutants(e, context, parent),
    ...negations(e, context, parent),
    ...subexpressions(e).flatMap((part) => expressionMutants(part, inner, e)),
  ];
}

/** Returns the mutants that write `true` or `false` for a condition. */
export function fixedConditions(e: Expr | undefined, { source }: Context, ...values: readonly boolean[]): Mutant[] {
  return e === undefined || e.kind === "bool" ? [] : values.map((value) => replaced(source, e.span, String(value)));
}

function ownMutants(e: Expr, context: Context, parent: Expr | undefined): readonly Mutant[] {
  const { source, typed } = context;
  switch (e.kind) {
    case "int":
      return [e.value - 1, e.value + 1].map((value) => replaced(source, e.span, String(value)));
    case "bool":
      return [replaced(source, e.span, String(!e.value))];
    case "name":
      return [...nameMutants(e, context), ...constantMutants(e, context, parent)];
    case "call":
      return [...nameMutants(e.callee, context), ...builtinMutants(e, context, parent)];
    case "prime":
      return [{ ...rewritten(e, source.slice(e.operand.span), OPERAND, parent), description: "drop `'`" }];
    case "unary": {
      const focus = { start: e.span.start, end: e.span.start + e.operator.length };
      const span = { start: e.span.start, end: e.operand.span.start };
      const dropped = { span, replacement: "", focus, description: `drop \`${e.operator}\`` };
      if (e.operator === "not" || e.operator === "-") return [dropped];
      return [dropped, replaced(source, focus, e.operator === "always" ? "eventually" : "always")];
    }
    case "binary":
      return [...operatorMutants(e, context, parent), ...droppedOperands(e, context)];
    case "quantifier": {
      const word = { start: e.span.start, end: e.span.start + e.quantifier.length };
      const other = replaced(source, word, e.quantifier === "forall" ? "exists" : "forall");
      return [other, ...e.binders.flatMap(({ condition }) => fixedConditions(condition, context, true))];
    }
    case "map":
    case "seqMap":
      return e.binders.flatMap(({ condition }) => fixedConditions(condition, context, true));
    case "filter":
      return fixedConditions(e.predicate, context, true);
    case "if":
      return fixedConditions(e.condition, context, true, false);
    case "set":
      return droppedItems(e.elements, context);
    case "is":
      return nameMutants(e.pattern.name, context);
    case "at": {
      if (e.labels.length > 1) return levelsOf(e).flatMap(({ labels }) => droppedItems(labels, context));
      const process = processNamedBy(e.process, typed.resolved);
      return e.labels.flatMap(({ text, span }) => adjacentPaths(text, process).map((to) => replaced(source, span, to)));
    }
    default:
      return [];
  }
}

export function nameMutants(name: Node, context: Context): readonly Mutant[] {
  const symbol = context.typed.resolved.symbolOf.get(name);
  return (symbol ? otherNames(symbol, context) : []).map((other) => replaced(context.source, name.span, other));
}

/** Changes a use of a constant by one. Beside `<` and the like, the other operators already have that effect. */
function constantMutants(e: ExprNode<"name">, context: Context, parent: Expr | undefined): readonly Mutant[] {
  if (context.typed.resolved.symbolOf.get(e)?.kind !== "const" || !isNumber(e, context)) return [];
  if (parent?.kind === "binary" && ORDERINGS.includes(parent.operator)) return [];
  return [`${e.text} - 1`, `${e.text} + 1`].map((text) => ({
    ...replaced(context.source, e.span, text),
    ...rewritten(e, text, levelOf("+"), parent),
  }));
}

function builtinMutants(e: ExprNode<"call">, { source, typed }: Context, parent: Expr | undefined): readonly Mutant[] {
  const other = OTHER_BUILTINS[e.callee.text];
  if (other === undefined || typed.resolved.symbolOf.get(e.callee)?.kind !== "builtin") return [];
  const kept = (e.arguments.length > 1 ? e.arguments : []).map((argument) => ({
    // An argument like `if p then a else b` would take in the text after the call.
    ...rewritten(e, source.slice(argument.span), isSimple(argument) ? OPERAND : 0, parent),
    description: `${quoted(source, e.span)} to ${quoted(source, argument.span)}`,
  }));
  return hidesBuiltin(typed.resolved.globals.get(other)) ? kept : [replaced(source, e.callee.span, other), ...kept];
}

/** Negates a condition, unless another mutant has that effect or negates its parts. */
function negations(e: Expr, { source, typed }: Context, parent: Expr | undefined): readonly Mutant[] {
  if (typed.typeOf.get(e)?.kind !== "bool" || parent?.kind === "unary" || parent?.kind === "prime") return [];
  if (parent?.kind === "binary" && levelOf(parent.operator) === AT_LEVEL) return [];
  const isCovered = e.kind === "binary" ? e.operator !== "subset of" : ["bool", "unary", "paren"].includes(e.kind);
  if (isCovered) return [];
  const text = `not ${bracketed(source.slice(e.span), levelOfExpression(e) < OPERAND)}`;
  return [{ ...rewritten(e, text, prefixLevelOf("not"), parent), description: `negate ${quoted(source, e.span)}` }];
}

function operatorMutants(e: ExprNode<"binary">, context: Context, parent: Expr | undefined): readonly Mutant[] {
  const { source } = context;
  const focus = operatorSpan(e, context);
  // `x <= 0` is `x == 0` for most types.
  const isOrdered = [e.left, e.right].every((side) => isNumber(side, context) && source.slice(side.span) !== "0");
  const orderings: readonly BinaryOperator[] = e.operator === "==" && isOrdered ? ["<=", ">="] : [];
  return [...(OTHER_OPERATORS[e.operator] ?? []), ...orderings].map((operator) => {
    const [left, right] = (["left", "right"] as const).map((side) =>
      bracketed(source.slice(e[side].span), levelOfExpression(e[side]) < levelBeside(operator, side)),
    );
    const before = source.slice({ start: e.left.span.end, end: focus.start }) || " ";
    const after = source.slice({ start: focus.end, end: e.right.span.start }) || " ";
    const text = `${left}${before}${operator}${after}${right}`;
    return { ...replaced(source, focus, operator), ...rewritten(e, text, levelOf(operator), parent), focus };
  });
}

/** Drops one operand of a row such as `a and b and c`. Numbers stay, because they have mutants of their own. */
function droppedOperands({ operator, left, right, span }: ExprNode<"binary">, { source }: Context): readonly Mutant[] {
  const drop = (operand: Expr, start: number, end: number): readonly Mutant[] => {
    if (operand.kind === "int" || (operand.kind === "binary" && operand.operator === operator)) return [];
    const description = `drop ${quoted(source, operand.span)}`;
    return [{ span: { start, end }, replacement: "", focus: operand.span, description }];
  };
  return [
    ...(DROPS_LEFT.includes(operator) ? drop(left, span.start, right.span.start) : []),
    ...(DROPS_RIGHT.includes(operator) ? drop(right, left.span.end, span.end) : []),
  ];
}

/** Drops one of several items of a list, with its comma. */
function droppedItems(items: readonly Node[], { source }: Context): readonly Mutant[] {
  if (items.length < 2) return [];
  return items.map(({ span: focus }, at) => {
    const next = items[at + 1]?.span.start;
    const span = next === undefined ? { ...focus, start: items[at - 1]?.span.end ?? 0 } : { ...focus, end: next };
    return { span, replacement: "", focus, description: `drop ${quoted(source, focus)}` };
  });
}

export function operatorSpan({ left, right }: Pick<ExprNode<"binary">, "left" | "right">, { source }: Context): Span {
  const start = left.span.end;
  const { tokens } = scan(source.slice({ start, end: right.span.start }));
  return { start: start + (tokens[0]?.span.start ?? 0), end: start + (tokens.at(-2)?.span.end ?? 0) };
}

/** Writes a text for an expression, in brackets if its precedence `level` is too low for its place. */
function rewritten(e: Expr, text: string, level: number, parent: Expr | undefined): Omit<Mutant, "description"> {
  return { span: e.span, replacement: bracketed(text, level < levelRequired(e, parent)), focus: e.span };
}

/** Returns the lowest precedence that needs no brackets in the place of an expression. */
function levelRequired(e: Expr, parent: Expr | undefined): number {
  if (parent === undefined) return 0;
  if (parent.kind === "binary") return levelBeside(parent.operator, parent.left === e ? "left" : "right");
  if (parent.kind === "is") return AT_LEVEL + 1;
  if (parent.kind === "unary") return prefixLevelOf(parent.operator);
  // The target of `[k]`, `.f`, `'` or `with`.
  return parent.span.start === e.span.start && parent.kind !== "map" ? OPERAND : 0;
}

function levelBeside(operator: BinaryOperator, side: "left" | "right"): number {
  if (isBitOperator(operator)) return prefixLevelOf("-");
  const level = levelOf(operator);
  return !isNonAssociative(level) && side === (operator === "=>" ? "right" : "left") ? level : level + 1;
}

function levelOfExpression(e: Expr): number {
  if (e.kind === "binary") return levelOf(e.operator);
  if (e.kind === "unary") return prefixLevelOf(e.operator);
  return e.kind === "at" || e.kind === "is" ? AT_LEVEL : OPERAND;
}

function isSimple({ kind }: Expr): boolean {
  return ["int", "name", "call", "index", "field", "paren"].includes(kind);
}

function isNumber(e: Expr, { typed }: Context): boolean {
  const kind = typed.typeOf.get(e)?.kind;
  return kind === "int" || kind === "range";
}

function bracketed(text: string, isNeeded: boolean): string {
  return isNeeded ? `(${text})` : text;
}
