import * as ir from "../../model/ir.js";
import { mayBeSparse, sizeOf } from "../../model/sizes.js";
import { hasSymbolicBound } from "../../model/symbolic-bounds.js";
import { withChildren } from "../../model/visit.js";
import { twoKeyTypes } from "../errors/maps.js";
import { typesDependOnValue } from "../errors/proofs.js";
import type * as ast from "../syntax/ast.js";
import type { KeyUse } from "../typing/typed-spec.js";
import { isSameType } from "./abstract-values.js";
import { ConstantError } from "./bounds.js";
import { asKind, type Context } from "./context.js";
import { lowerExpr, type NodeBase } from "./expressions.js";

/** Throws a `ConstantError` if the uses of a literal or a parameter disagree on its keys. See typing/shared-keys.ts. */
export function requireSameKeys(context: Context): void {
  const { keyUses } = context.typed;
  const agrees = ({ own, given }: KeyUse): boolean => context.concrete(own) === context.concrete(given);
  const wrong = keyUses.find((use) => !agrees(use));
  if (wrong === undefined) return;
  const isOther = ({ subject, use }: KeyUse): boolean =>
    subject === wrong.subject && use !== wrong.use && use !== subject;
  const other = keyUses.find((each) => isOther(each) && agrees(each));
  const [own, given] = [context.concrete(wrong.own), context.concrete(wrong.given)];
  throw new ConstantError(twoKeyTypes(wrong, ir.typeName(own), ir.typeName(given), other?.use));
}

/** `[]` */
export function emptyMap(node: NodeBase): ir.Expr {
  return { kind: "entries", ...node, base: undefined, entries: [] };
}

/** Returns `[p in S: e]`. A sparse map that is `none` on a whole type is `[]`, which enumerates nothing. */
export function functionNode(binders: readonly ir.Binder[], body: ir.Expr, node: NodeBase): ir.Expr {
  const isEmpty = mayBeSparse(node.type) && isNone(body) && isOverKeys(binders, asKind(node.type, "function").key);
  return isEmpty ? emptyMap(node) : { kind: "function", ...node, binders, body };
}

/**
 * A `[k in S: e]` takes the keys of the functions beside it. If S is a range that these keys would make an error, it
 * keeps its own, as it does in a `def`.
 */
export function withOwnKeys(expr: ir.Expr): ir.Expr {
  return mapFunctions(expr, keepOwnKeys);
}

/** Returns an operand that is only compared. There, a `[k in S: e]` over any set S may lack keys of the other side. */
export function asCompared(expr: ir.Expr): ir.Expr {
  return mapFunctions(expr, (each) => {
    const type = asKind(each.type, "function");
    if (type.value.kind === "option" || each.binders.every(({ set }) => isWholeType(set))) return keepOwnKeys(each);
    return { ...each, type: { ...type, value: { kind: "option", of: type.value } } };
  });
}

/** Changes each `[k in S: e]` that can be the value of an expression, or a part of that value. */
function mapFunctions(expr: ir.Expr, change: (each: ir.ExprNode<"function">) => ir.Expr): ir.Expr {
  const inner = (part: ir.Expr): ir.Expr => mapFunctions(part, change);
  switch (expr.kind) {
    case "function":
      return change(expr);
    case "if":
      return { ...expr, then: inner(expr.then), else: inner(expr.else) };
    case "match":
      return { ...expr, arms: expr.arms.map((arm) => ({ ...arm, body: inner(arm.body) })) };
    case "let":
      return { ...expr, body: inner(expr.body) };
    case "map":
      return { ...expr, element: inner(expr.element) };
    default:
      return COLLECTIONS.includes(expr.kind) ? withChildren(expr, inner) : expr;
  }
}

const COLLECTIONS: readonly ir.Expr["kind"][] = ["tuple", "record", "set", "seq", "union", "intersect", "difference"];

function keepOwnKeys(expr: ir.ExprNode<"function">): ir.Expr {
  const type = asKind(expr.type, "function");
  const sets = expr.binders.flatMap(({ patterns, set }) => patterns.map(() => set));
  if (!sets.every(isWholeType) || sizeOf(type.key) === Number.POSITIVE_INFINITY) return expr;
  const items = sets.map((set) => asKind(set.type, "set").of);
  const key: ir.Type = (items.length === 1 && items[0]) || { kind: "tuple", items };
  if ([key, type.key].some(hasSymbolicBound) && !isSameType(key, type.key)) {
    // A total function keeps its own range unless both ranges are equal, and then either one is right.
    if (key.kind === "range" && type.value.kind !== "option") return { ...expr, type: { ...type, key } };
    throw new ConstantError(typesDependOnValue(expr.span));
  }
  const isMissing = type.value.kind !== "option" && sizeOf(key) < sizeOf(type.key);
  return isMissing || isBeyond(key, type.key) ? { ...expr, type: { ...type, key } } : expr;
}

/** True if `own` has a value that `keys` lacks. The two types unify. */
function isBeyond(own: ir.Type, keys: ir.Type): boolean {
  if (keys.kind === "option") return isBeyond(own.kind === "option" ? own.of : own, keys.of);
  if (own.kind === "option") return true;
  if (own.kind === "seq" && keys.kind === "seq" && (own.max ?? Infinity) > (keys.max ?? Infinity)) return true;
  // A total function needs all its keys.
  if (
    own.kind === "function" &&
    keys.kind === "function" &&
    keys.value.kind !== "option" &&
    isBeyond(keys.key, own.key)
  )
    return true;
  if (own.kind === "range" && keys.kind === "range") return own.low < keys.low || own.high > keys.high;
  const parts = own.kind === keys.kind ? ir.componentsOf(own) : [];
  return parts.some((part, at) => isBeyond(part, ir.componentsOf(keys)[at] ?? part));
}

/** Only an interval with constant bounds has a range as the type of its elements. */
function isWholeType(set: ir.Expr): boolean {
  return set.kind === "domain" || (set.kind === "interval" && asKind(set.type, "set").of.kind === "range");
}

function isNone(expr: ir.Expr): boolean {
  return expr.kind === "literal" && expr.value === null;
}

/** True if the sets of the binders are types, and each choice from them is a key. */
function isOverKeys(binders: readonly ir.Binder[], keys: ir.Type): boolean {
  const sets = binders.flatMap(({ patterns, set }) => patterns.map(() => set));
  const parts = sets.length > 1 && keys.kind === "tuple" ? keys.items : [keys];
  return parts.length === sets.length && parts.every((part, at) => isTypeWithin(sets[at], part));
}

function isTypeWithin(set: ir.Expr | undefined, keys: ir.Type): boolean {
  if (set === undefined || !isWholeType(set)) return false;
  const { of } = asKind(set.type, "set");
  if (of.kind === "range" && ![of, keys].some(hasSymbolicBound))
    return keys.kind === "range" && keys.low <= of.low && of.high <= keys.high;
  return isSameType(of, keys);
}

/** Lowers `[a: 1, b: 2, _: 0]`. The value after `_` makes a function on all keys, which the entries change. */
export function lowerEntries(expr: ast.ExprNode<"entries">, node: NodeBase, context: Context): ir.Expr {
  const entries = expr.entries.map(({ key, value }) => ({
    key: lowerExpr(key, context),
    value: lowerExpr(value, context),
  }));
  const rest = expr.rest && lowerExpr(expr.rest.value, context);
  if (rest === undefined || isNone(rest)) return { kind: "entries", ...node, base: undefined, entries };
  const { key } = asKind(node.type, "function");
  const set: ir.Expr = { kind: "domain", type: { kind: "set", of: key }, span: node.span, of: key };
  const base = functionNode([{ patterns: [{ kind: "wildcard" }], set }], rest, node);
  return { kind: "entries", ...node, base, entries };
}
