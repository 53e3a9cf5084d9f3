import type { Expr, ExprNode, Model } from "./ir.js";

/** Members without parts of this model. */
const FOREIGN = ["span", "source", "language", "tree", "abstract"];

/** Replaces each expression of one kind, inner ones first. */
export function replaceExprs<M extends Model, K extends "constant" | "at" | "enabled">(
  model: M,
  kind: K,
  replace: (expr: ExprNode<K>) => Expr,
): M {
  return replaceParts(model, (part) => ("kind" in part && part.kind === kind ? replace(part as ExprNode<K>) : part));
}

/**
 * Replaces expressions, statements, types and all other objects, inner ones first. Reads the model as plain data, so
 * that it misses no member. Parts without a change keep their identity. `old`: the part with its old members.
 */
export function replaceParts<M extends Model>(model: M, replace: (part: object, old: object) => object): M {
  const copies = new Map<object, unknown>();
  const copyMembers = (part: object): object => {
    const members = Object.entries(part).map(([key, old]) => [key, FOREIGN.includes(key) ? old : copy(old), old]);
    if (members.every(([, value, old]) => value === old)) return part;
    return Array.isArray(part) ? members.map(([, value]) => value) : Object.fromEntries(members);
  };
  const copy = (part: unknown): unknown => {
    if (typeof part !== "object" || part === null) return part;
    return copies.getOrInsertComputed(part, () => replace(copyMembers(part), part));
  };
  return copy(model) as M;
}
