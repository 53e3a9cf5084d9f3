import type { Span } from "../../base/source.js";
import type { Binder, Definition, Expr, ExprNode, Parameter } from "../../tla/core.js";
import { nativeOf } from "../../tla/library/index.js";

/*
 * A check takes one value where TLA+ allows several, but a proof has to cover all. These functions change a resolved
 * module in place, so that every engine stops there with an error of the kind `limit`.
 */

/** The native operators whose results follow from their arguments, without an order of the elements of a set. */
const DETERMINED_MODULES = ["Naturals", "Integers", "Sequences", "FiniteSets", "Bags", "Bitwise", "Relation", "Graphs"];
const DETERMINED = `Assert Print PrintT TLCEval :> @@ Permutations Range IsInjective kSubset Max Min SetToSeqs SeqOf
  Contains IsPrefix SelectInSubSeq SelectLastInSubSeq FoldLeft FoldRight ApaFoldSeqLeft`.split(/\s+/);

export function isChoice(expr: Expr): boolean {
  if (expr.kind === "native") return !DETERMINED_MODULES.includes(expr.module) && !DETERMINED.includes(expr.name);
  return expr.kind === "choose" || (expr.kind === "case" && expr.arms.length > 1);
}

/** Registers, random values, the clock and files make a step depend on more than its state. */
export function forbidEffect(expr: Expr): void {
  if (expr.kind !== "native" || !isChoice(expr)) return;
  const { hasEffect, access } = nativeOf(expr.module, expr.name) ?? {};
  if (hasEffect || access) replace(expr, stop(expr.span));
}

export function forbidChoice(expr: Expr): void {
  if (expr.kind === "case") replace(expr, withOneArm(expr));
  else if (expr.kind === "choose" && expr.binder.set !== undefined) replace(expr, withOneCandidate(expr));
  else replace(expr, stop(expr.span));
}

function replace(expr: Expr, by: Expr): void {
  for (const key of Object.keys(expr)) Reflect.deleteProperty(expr, key);
  Object.assign(expr, by);
}

function stop(span: Span): Expr {
  return { kind: "unsupported", what: "a value that TLA+ leaves open", isTemporal: false, span };
}

/** Each guard becomes `guard /\ (a later guard => stop)`. */
function withOneArm(expr: ExprNode<"case">): Expr {
  const { span } = expr;
  const arms = expr.arms.map((arm, at): typeof arm => {
    const items = expr.arms.slice(at + 1).map(({ guard }) => guard);
    if (items.length === 0) return arm;
    const left: Expr = { kind: "or", items, span };
    const isOnly: Expr = { kind: "binary", operator: "implies", left, right: stop(span), span };
    return { ...arm, guard: { kind: "and", items: [arm.guard, isOnly], span } };
  });
  return { ...expr, arms };
}

/** `LET all == {x \in S : P} IN CHOOSE one \in all : \A other \in all : other = one \/ stop` */
function withOneCandidate({ binder, body, span }: ExprNode<"choose">): Expr {
  const all: Definition = {
    kind: "definition",
    name: "all",
    module: "",
    parameters: [],
    body: { kind: "filter", binder, body, span },
    isInLet: true,
    doc: undefined,
    span,
  };
  const one: Parameter = { kind: "parameter", name: "one", arity: 0, span };
  const other: Parameter = { ...one, name: "other" };
  const use = (target: Parameter | Definition): Expr => ({ kind: "call", target, args: [], span });
  const bind = (name: Parameter): Binder => ({ names: [name], isTuple: false, set: use(all) });
  const isSame: Expr = { kind: "binary", operator: "equal", left: use(other), right: use(one), span };
  const test: Expr = { kind: "or", items: [isSame, stop(span)], span };
  const isOnly: Expr = { kind: "forall", binders: [bind(other)], body: test, span };
  return { kind: "let", definitions: [all], body: { kind: "choose", binder: bind(one), body: isOnly, span }, span };
}
