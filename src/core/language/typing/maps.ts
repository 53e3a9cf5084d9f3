import { emptyTotalFunction } from "../errors/maps.js";
import type * as ast from "../syntax/ast.js";
import type { Inference } from "./context.js";
import { check, inferAlternatives } from "./expressions.js";
import { requireFinite, whyInfinite } from "./infinite-types.js";
import type { Type } from "./typed-spec.js";
import { type Meeting, mapParts, optional, unbounded } from "./unify.js";

/*
 * A map literal has the keys that its context expects. If there is no such context, as in `const M = [1: 2]`, it has
 * the type of its own keys, and `[]` is a sequence. Its type then names it as its `origin`. If that type meets a
 * function with other keys, inference is repeated, and the literal takes those.
 */

type FunctionType = Meeting["type"];

/** The function types that literals take in the next pass. One with an `origin` yields to one without. */
export type LateMaps = ReadonlyMap<ast.Expr, FunctionType>;

/** Returns the types for another pass; undefined if this pass has found none. */
export function nextLateMaps(t: Inference): LateMaps | undefined {
  const next = new Map(t.lateMaps);
  let hasChanged = false;
  for (const { literal, type } of t.types.meetings) {
    const known = next.get(literal);
    if (known !== undefined && (known.origin === undefined || type.origin !== undefined)) continue;
    const [key, value] = [type.key, type.value].map((part) => t.types.substitute(part, (unknown) => unknown));
    next.set(literal, { ...type, key: key ?? type.key, value: value ?? type.value });
    hasChanged = true;
  }
  return hasChanged ? next : undefined;
}

/** Returns the function type that the context or an earlier pass expects of a literal. */
export function expectedFunction(t: Inference, e: ast.Expr, hint: Type | undefined): FunctionType | undefined {
  const expected = hint && t.types.nonOptional(hint);
  const late = t.lateMaps.get(e);
  if (expected?.kind === "function" && (expected.origin === undefined || late === undefined)) {
    // If the context has several key types, the literal has only the first.
    const borrower = expected.otherKeys && e.kind !== "function" ? e : expected.borrower;
    return { ...expected, origin: expected.origin && e, borrower };
  }
  if (late === undefined) return undefined;
  const renew = (type: Type): Type => (type.kind === "unknown" ? t.fresh() : mapParts(type, renew));
  return { kind: "function", key: renew(late.key), value: renew(late.value), origin: late.origin && e, borrower: e };
}

/** Makes a `[]` a map in the next pass, because it is used with a key that is no position. */
export function takeAsMap(t: Inference, { origin }: Extract<Type, { kind: "seq" }>): void {
  if (origin === undefined) return;
  t.types.meetings.push({
    literal: origin,
    type: { kind: "function", key: t.fresh(), value: optional(t.fresh()), origin },
  });
}

/** `[]` where a function is expected. */
export function inferEmptyMap(t: Inference, e: ast.Expr, expected: FunctionType): Type {
  const { key, value, origin, borrower } = expected;
  const { kind } = t.types.prune(value);
  if (kind !== "option" && kind !== "unknown" && whyInfinite(t, key) === undefined)
    t.report(emptyTotalFunction(e.span, t.describe.text({ kind: "function", key, value })));
  return { kind: "function", key, value: optional(value), isLiteral: true, origin, borrower };
}

/** `[a: 1, b: 2]` is partial unless it has `_: e`, or a total function is expected. */
export function inferEntries(t: Inference, e: ast.ExprNode<"entries">, hint: Type | undefined): Type {
  const expected = expectedFunction(t, e, hint);
  const keys = e.entries.map(({ key }) => key);
  const values = [...e.entries, ...(e.rest === undefined ? [] : [e.rest])].map(({ value }) => value);
  if (expected !== undefined)
    for (const key of keys)
      check(t, key, expected.key, `the keys of this function are ${t.describe.text(expected.key)}`);
  const key = expected?.key ?? inferAlternatives(t, keys, "the keys of a map", undefined);
  const value = unbounded(t.types.prune(inferValues(t, values, expected?.value)));
  if (e.rest !== undefined && e.rest.value.kind !== "none")
    requireFinite(t, e.rest, key, "`_`", "leave `_` out, so that the other keys have `none`, or declare finite keys");
  const isPartial = expected === undefined ? e.rest === undefined : t.types.prune(expected.value).kind === "option";
  const origin = expected === undefined ? e : expected.origin;
  const borrower = expected?.borrower;
  return { kind: "function", key, value: isPartial ? optional(value) : value, isLiteral: true, origin, borrower };
}

function inferValues(t: Inference, values: readonly ast.Expr[], expected: Type | undefined): Type {
  if (expected === undefined) return inferAlternatives(t, values, "the values of a map", undefined);
  const but = `the values of this function are ${t.describe.text(expected)}`;
  const types = values.map((value) => check(t, value, expected, but));
  return types.reduce((joined, type) => t.types.join(joined, type) ?? joined);
}
