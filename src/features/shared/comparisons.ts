import type { Comparison } from "../../core/contracts/language.js";
import type { Model } from "../../core/language/model.js";
import type { Expr } from "../../core/model/ir.js";
import { allSteps } from "../../core/model/steps.js";
import { eachExpr, eachStatement, hasPart } from "../../core/model/visit.js";

export function isConstant(expr: Expr, { definitions }: Model): boolean {
  return !hasPart(expr, definitions, ({ kind }) => kind === "variable" || kind === "binding");
}

export function listComparisons(model: Model): readonly Comparison[] {
  const { definitions, source } = model;
  const ofSteps = new Set<Expr>();
  for (const { body } of allSteps(model)) eachStatement(body, { expr: (expr) => ofSteps.add(expr) });
  for (const expr of ofSteps) {
    const called = expr.kind === "call" ? definitions[expr.definition] : undefined;
    if (called) eachExpr(called.body, (part) => ofSteps.add(part));
  }
  return [...ofSteps].flatMap((expr) => {
    const [left, right] = sidesOf(expr);
    if (left === undefined || right === undefined) return [];
    const [subject, constant] = isConstant(left, model) ? [right, left] : [left, right];
    if (!isConstant(constant, model)) return [];
    return { subject: source.slice(subject.span), constant: source.slice(constant.span) };
  });
}

/** `n in 0..9` compares `n` with 9. */
function sidesOf(expr: Expr): readonly Expr[] {
  if (expr.kind === "member" && expr.set.kind === "interval") return [expr.element, expr.set.high];
  return expr.kind === "compare" ? [expr.left, expr.right] : [];
}
