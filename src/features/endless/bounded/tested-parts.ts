import { present } from "../../../core/base/present.js";
import type { Span } from "../../../core/base/source.js";
import type { Expr, Model } from "../../../core/model/ir.js";
import { hasPart } from "../../../core/model/visit.js";

/** See `Rungs.isTestedDespite`. With `p` idle, `a and (p => q)` is tested, and `a or (p => q)` is not. */
export function isTestedDespite({ claims, definitions }: Model, claim: string, idle: readonly Span[]): boolean {
  const has = (expr: Expr, { start, end }: Span): boolean =>
    hasPart(expr, definitions, ({ span }) => span.start <= start && end <= span.end);
  const conjunctsOf = (expr: Expr): readonly Expr[] => {
    if (expr.kind === "and") return [expr.left, expr.right];
    if (expr.kind === "implies") return [expr.right];
    if (expr.kind === "always") return [expr.operand];
    if (expr.kind === "call") return [present(definitions[expr.definition]).body];
    return expr.kind === "let" || (expr.kind === "quantifier" && expr.quantifier === "forall") ? [expr.body] : [];
  };
  const isTested = (expr: Expr, inside: readonly Span[]): boolean => {
    if (inside.length === 0) return true;
    const parts = conjunctsOf(expr).map((part) => ({ part, own: inside.filter((span) => has(part, span)) }));
    // An idle premise or set lies in no conjunct, and makes all of them idle.
    const isReached = inside.every((span) => parts.some(({ own }) => own.includes(span)));
    return isReached && parts.some(({ part, own }) => isTested(part, own));
  };
  const predicate = claims.find(({ name }) => name === claim)?.predicate;
  return predicate !== undefined && isTested(predicate, idle);
}
