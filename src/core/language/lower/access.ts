import { present } from "../../base/present.js";
import type * as ir from "../../model/ir.js";
import { patternOf, WILDCARD } from "../../model/terms.js";
import type * as ast from "../syntax/ast.js";
import { rangeIn } from "../syntax/visit.js";
import { isLiteralType } from "../typing/unify.js";
import { lowerMember } from "./calls/lasting-names.js";
import { asKind, type Context, INT, LoweredTerms, lookUp, readBinding } from "./context.js";
import { asArgument, lowerArgument, lowerExpr, lowerPart, lowerValue, type NodeBase } from "./expressions.js";
import { withKeysOf } from "./range-checks.js";
import { lowerLocal, processOf } from "./references.js";

export function lowerKey(keys: readonly ast.Expr[], type: ir.Type, context: Context): ir.Expr {
  const whole = type.kind === "option" ? type.of : type;
  const items = keys.length > 1 && whole.kind === "tuple" ? whole.items : [type];
  const lowered = keys.map((key, i) => lowerKeyItem(key, items[i] ?? type, context));
  const first = present(lowered[0]);
  if (lowered.length === 1) return first;
  const span = { start: first.span.start, end: present(lowered.at(-1)).span.end };
  return { kind: "tuple", type: { kind: "tuple", items: lowered.map((key) => key.type) }, span, items: lowered };
}

/** A map that is a key must have the entries of the total function that the key type names, and no others. */
function lowerKeyItem(key: ast.Expr, type: ir.Type, context: Context): ir.Expr {
  const lowered = lowerExpr(key, context);
  const argument = asArgument(lowered, type);
  const isChecked = argument !== lowered && argument.kind === "check";
  return isChecked ? { ...argument, type: withKeysOf(argument.type, type) } : argument;
}

export function lowerPosition(keys: readonly ast.Expr[], context: Context): ir.Expr {
  return lowerKey(keys, INT, context);
}

/** An element of a function or sequence has the declared type, even if inference assumed other bounds. */
export function lowerIndex(expr: ast.ExprNode<"index">, { span }: NodeBase, context: Context): ir.Expr {
  const target = lowerValue(expr.target, context);
  const { type } = target;
  const range = rangeIn(expr.keys);
  if (type.kind === "seq" && range !== undefined) {
    const bounds = [range.left, range.right].map((bound) => lowerValue(bound, context));
    const whole: ir.Type = { kind: "seq", of: type.of, max: undefined };
    return { kind: "builtin", type: whole, span, name: "slice", arguments: [target, ...bounds] };
  }
  if (type.kind === "seq")
    return { kind: "element", type: type.of, span, target, index: lowerPosition(expr.keys, context) };
  if (type.kind !== "function") throw new Error("lower: a key of neither a function nor a sequence");
  return { kind: "apply", type: type.value, span, target, key: lowerKey(expr.keys, type.key, context) };
}

/** Lowers `s[i..]` to `s[i..len(s)]`, with s evaluated once. */
export function lowerSuffix({ target, from, span }: ast.ExprNode<"suffix">, context: Context): ir.Expr {
  const value = lowerValue(target, context);
  const type: ir.Type = { kind: "seq", of: asKind(value.type, "seq").of, max: undefined };
  const terms = new LoweredTerms(span, context);
  const length = (whole: ir.Expr): ir.Expr => new LoweredTerms(value.span, context).len(whole);
  const sliceOf = (whole: ir.Expr) => terms.builtin("slice", type, whole, lowerValue(from, context), length(whole));
  if (target.kind === "name" && value.kind !== "call") return sliceOf(value);
  return terms.let(value, (whole) => sliceOf({ ...whole, span: value.span }));
}

export function lowerField(expr: ast.ExprNode<"field">, node: NodeBase, context: Context): ir.Expr {
  const member = context.typed.resolved.members.get(expr);
  if (member !== undefined) return lowerMember(member, node, context);
  const found = processOf(expr.target, context);
  if (found !== undefined) {
    const local = present(found.process.locals.find((each) => each.name === expr.name.text));
    return lowerLocal(local, found.instance, node, context);
  }
  const target = lowerValue(expr.target, context);
  if (target.type.kind === "variants") return lowerSharedField(target, target.type, expr.name.text, node, context);
  const field = fieldIndex(target.type, expr.name.text);
  return { kind: "field", ...node, type: fieldType(target.type, field), target, field };
}

/** Lowers a field that every variant has to a `match`. */
function lowerSharedField(
  subject: ir.Expr,
  { variants }: Extract<ir.Type, { kind: "variants" }>,
  name: string,
  node: NodeBase,
  context: Context,
): ir.Expr {
  const arms = variants.map(({ fields }, variant) => {
    const field = present(fields.find((each) => each.name === name));
    const binding = context.newBinding(name, field.type);
    const patterns = fields.map((each) => (each === field ? patternOf(binding) : WILDCARD));
    const body = readBinding(binding, node.span);
    return { pattern: { kind: "variant" as const, variant, arguments: patterns }, body };
  });
  return { kind: "match", ...node, subject, arms };
}

export function fieldType(type: ir.Type, field: number): ir.Type {
  return present(asKind(type, "record").fields[field]).type;
}

export function fieldIndex(type: ir.Type, name: string): number {
  const index = type.kind === "record" ? type.fields.findIndex((field) => field.name === name) : -1;
  if (index < 0) throw new Error(`lower: no field ${name}`);
  return index;
}

/** Checks new parts against declared ranges. The parts of a literal have none. */
export function lowerWith(expr: ast.ExprNode<"with">, context: Context): ir.Expr {
  const lowerNew = isLiteralType(lookUp(expr, context.typed.typeOf)) ? lowerArgument : lowerPart;
  const lowerUpdate = (target: ir.Expr, update: ast.Update): ir.Expr => {
    const { type } = target;
    const node = { type, span: expr.span, target };
    if (update.kind === "field") {
      const field = fieldIndex(type, update.name.text);
      return { kind: "withField", ...node, field, value: lowerNew(update.value, fieldType(type, field), context) };
    }
    if (type.kind === "seq") {
      const index = lowerPosition(update.keys, context);
      return { kind: "withElement", ...node, index, value: lowerNew(update.value, type.of, context) };
    }
    if (type.kind !== "function") throw new Error("lower: `with` on neither a function nor a sequence");
    const key = lowerKey(update.keys, type.key, context);
    return { kind: "withKey", ...node, key, value: lowerNew(update.value, type.value, context) };
  };
  return expr.updates.reduce(lowerUpdate, lowerValue(expr.target, context));
}
