import { type Diagnostic, warning } from "../../base/diagnostic.js";
import { isInside, type Span } from "../../base/source.js";
import { componentsOf } from "../../contracts/types.js";
import type * as ir from "../../model/ir.js";
import { childrenOf, unchecked } from "../../model/visit.js";
import { lineOf } from "../print/expressions.js";
import type * as ast from "../syntax/ast.js";
import { takeName } from "../syntax/fresh-names.js";
import { allExpressions } from "../syntax/visit.js";
import type { TypedSpec } from "../typing/typed-spec.js";

/* W0108: the order of the language is total. Books mean inclusion, a prefix, every entry, or dictionary order. */

type Vector = Extract<ir.Type, { kind: "function" | "seq" }>;

const ORDERS = {
  function: "the first key that differs decides",
  seq: "the length decides, and then the first element that differs",
};

const OPEN_ENDED: readonly ast.Expr["kind"][] = ["if", "let", "fold", "the"];
const INDEXABLE: readonly ast.Expr["kind"][] = ["name", "call", "index", "field", "prime", "paren"];

export function orderOfSets({ left, operator, right, span }: ast.ExprNode<"binary">): Diagnostic {
  // The last part of an `if` or a `let` would take in the text after it.
  const isOpen = allExpressions([right]).some(
    ({ kind, span }) => span.end === right.span.end && OPEN_ENDED.includes(kind),
  );
  const [a, b] = [lineOf(left), isOpen ? `(${lineOf(right)})` : lineOf(right)];
  const subset = operator.startsWith("<") ? `${a} subset of ${b}` : `${b} subset of ${a}`;
  const inclusion = operator.endsWith("=") ? subset : `(${subset} and ${a} != ${b})`;
  return warning("W0108", span, `\`${operator}\` does not test inclusion: it orders sets by size, then by elements`, {
    hint: `if you mean inclusion, write \`${inclusion}\``,
  });
}

export function isVector(type: ir.Type): type is Vector {
  return type.kind === "function" || type.kind === "seq";
}

export function orderOfVectors(comparison: ast.ExprNode<"binary">, type: Vector, typed: TypedSpec): Diagnostic {
  const { left, operator, right, span } = comparison;
  const [low, high] = operator.startsWith("<") ? [left, right] : [right, left];
  const [a, b, k] = [operandText(low), operandText(high), freshName("k", comparison, typed)];
  const isStrict = !operator.endsWith("=");
  const each = `(forall ${k} in domain(${a}): ${isMap(type) ? `${b}[${k}] != none and ` : ""}${a}[${k}] <= ${b}[${k}])`;
  const prefix = `(len(${a}) ${isStrict ? "<" : "<="} len(${b}) and ${b}[1..len(${a})] == ${a})`;
  const before = `(${dictionaryOrder(a, b, k)})`;
  const meant = [left, right].map((side) => asMeant(lineOf(side), type));
  const hints = [
    `if you mean every entry, write \`${isStrict ? `(${a} != ${b} and ${each})` : each}\``,
    ...(type.kind === "seq" ? [`For a prefix, write \`${prefix}\``] : []),
    ...(type.kind === "seq"
      ? [`For dictionary order, write \`${isStrict ? before : `(${a} == ${b} or ${before})`}\``]
      : []),
    `If the real system uses this order, write \`${meant.join(` ${operator} `)}\``,
  ];
  const message = `\`${operator}\` does not compare every entry: ${ORDERS[type.kind]}`;
  return warning("W0108", span, message, { hint: hints.join(". ") });
}

/** `call`: one of `min` or `max`. */
export function extremeOfVectors(call: ast.ExprNode<"call">, type: Vector, typed: TypedSpec): Diagnostic {
  const name = call.callee.text;
  const operands = call.arguments.map(operandText);
  const [a, b] = operands;
  const [k, v] = [freshName("k", call, typed), freshName("v", call, typed)];
  const all = b === undefined ? a : `{${operands.join(", ")}}`;
  const pair = type.kind === "seq" ? `(_, ${v})` : `(${v}, _)`;
  const ofPairs = `(let ${pair} = ${name}(${asMeant(v, type)} for ${v} in ${all}): ${v})`;
  const whole = b === undefined || type.kind === "seq" ? ofPairs : `${name}(${all})`;
  const isPlain = b !== undefined && !isMap(type);
  const present = isMap(type) ? ` when ${v}[${k}] != none` : "";
  const entry = isPlain
    ? `${name}(${operands.map((each) => `${each}[${k}]`).join(", ")})`
    : `${name}(${v}[${k}] for ${v} in ${all}${present})`;
  const keys = isPlain ? `domain(${a})` : `union(domain(${v}) for ${v} in ${all})`;
  const merged = type.kind === "seq" ? `[${entry} for ${k} in ${keys}]` : `[${k} in ${keys}: ${entry}]`;
  const w = freshName("w", call, typed);
  const before = name === "min" ? dictionaryOrder(v, w, k) : dictionaryOrder(w, v, k);
  const first = `(the ${v} in ${all}: forall ${w} in ${all}: ${v} == ${w} or ${before})`;
  const hints = [
    `if you mean every entry, write \`${merged}\``,
    ...(type.kind === "seq" ? [`For dictionary order, write \`${first}\``] : []),
    `If the real system uses this order, write \`${whole}\``,
  ];
  const message = `\`${name}\` takes one whole value: ${ORDERS[type.kind]}`;
  return warning("W0108", call.span, message, { hint: hints.join(". ") });
}

export function hasSequence(type: ir.Type): boolean {
  return type.kind === "seq" || componentsOf(type).some(hasSequence);
}

/** True if the value, or each element of the set, has a sequence. `(len(s), s)` has asked for the length first. */
export function mayOrderSequences(given: ir.Expr): boolean {
  const expr = unchecked(given);
  if (expr.kind === "tuple") {
    const isMeasured = (item: ir.Expr, at: number) => expr.items.slice(0, at).some((each) => isLengthOf(each, item));
    return expr.items.some((item, at) => !isMeasured(item, at) && mayOrderSequences(item));
  }
  if (expr.kind === "set") return expr.elements.some(mayOrderSequences);
  if (expr.kind === "filter") return mayOrderSequences(expr.binder.set);
  return expr.kind === "map" ? mayOrderSequences(expr.element) : hasSequence(expr.type);
}

/** True for a `len` that mentions all names of the value, as in `(len(e.key), e)`. */
function isLengthOf(given: ir.Expr, value: ir.Expr): boolean {
  const length = unchecked(given);
  if (length.kind !== "builtin" || length.name !== "len") return false;
  const measured = namesIn(length);
  return namesIn(value).every((name) => measured.includes(name));
}

function namesIn(expr: ir.Expr): readonly unknown[] {
  if (expr.kind === "variable") return [expr.slot];
  return expr.kind === "binding" ? [expr.binding] : childrenOf(expr).flatMap(namesIn);
}

/** `word`: the operator or the keyword that orders values with a sequence inside. */
export function orderOfSequences(word: string, span: Span): Diagnostic {
  const hints = [
    `if you mean dictionary order, compare them with \`def before(a, b) = ${dictionaryOrder("a", "b", "k")}\``,
    "If the real system uses this order, put the length first: `(len(s), s)`",
  ];
  const message = `\`${word}\` orders sequences by length first, so \`[2]\` comes before \`[1, 9]\``;
  return warning("W0108", span, message, { hint: hints.join(". ") });
}

/** Returns the condition that `a` comes before `b`. */
function dictionaryOrder(a: string, b: string, k: string): string {
  const hasSameStart = `${k} <= len(${a}) + 1 and ${a}[1..${k} - 1] == ${b}[1..${k} - 1]`;
  return `exists ${k} in domain(${b}): ${hasSameStart} and (${k} > len(${a}) or ${a}[${k}] < ${b}[${k}])`;
}

/** Returns a pair that has the order of a value, and gets no warning. */
function asMeant(value: string, type: Vector): string {
  return type.kind === "seq" ? `(len(${value}), ${value})` : `(${value}, 0)`;
}

function isMap(type: Vector): boolean {
  return type.kind === "function" && type.value.kind === "option";
}

function operandText(e: ast.Expr): string {
  if (e.kind === "map") return lineOf({ ...e, hasBraces: true });
  return INDEXABLE.includes(e.kind) ? lineOf(e) : `(${lineOf(e)})`;
}

/** Returns a name that can be bound around the expression. */
function freshName(stem: string, e: ast.Expr, { resolved, bindingType, declaredType }: TypedSpec): string {
  const around = resolved.spec.declarations.find(({ span }) => isInside(e.span, span)) ?? e;
  const bound = [...bindingType.keys()].filter(({ node }) => isInside(node.span, around.span));
  const declared = [...declaredType.keys()].map(({ name }) => name.text);
  const taken = new Set([...resolved.globals.keys(), ...declared, ...bound.map(({ name }) => name)]);
  return takeName(stem, taken);
}
