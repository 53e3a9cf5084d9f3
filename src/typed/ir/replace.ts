import { cached } from "../../base/cached.js";
import type { Expr, ExprNode, Model } from "./ir.js";

/** Members without expressions of this model. */
const FOREIGN = ["span", "type", "source", "tree", "abstract"];

/**
 * Replaces each expression of one kind, inner ones first. Reads the model as plain data, so that it misses no member.
 * Parts without a change keep their identity.
 */
export function replaceExprs<M extends Model, K extends "constant" | "at">(
  model: M,
  kind: K,
  replace: (expr: ExprNode<K>) => Expr,
): M {
  const copies = new Map<object, unknown>();
  const copyMembers = (part: object): object => {
    const members = Object.entries(part).map(([key, old]) => [key, FOREIGN.includes(key) ? old : copy(old), old]);
    if (members.every(([, value, old]) => value === old)) return part;
    return Array.isArray(part) ? members.map(([, value]) => value) : Object.fromEntries(members);
  };
  const copy = (part: unknown): unknown => {
    if (typeof part !== "object" || part === null) return part;
    return cached(copies, part, () => {
      const copied = copyMembers(part);
      return "kind" in part && part.kind === kind ? replace(copied as ExprNode<K>) : copied;
    });
  };
  return copy(model) as M;
}
