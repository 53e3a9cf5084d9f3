import { present } from "../../core/base/present.js";
import { ownLevelOf } from "../../core/model/analysis/levels.js";
import type { Builder } from "../../core/model/build/terms.js";
import type { Expr } from "../../core/model/ir.js";
import { BOOL } from "../../core/model/terms.js";
import { hasPart } from "../../core/model/visit.js";

/**
 * Lets a property assume that time goes on: `passes` is true again and again. Each finite behaviour continues to such a
 * one. So a conjunct that only a prefix can break needs no premise, and its trace needs no loop.
 */
export function assumingTime(property: Expr, passes: () => Expr, t: Builder): Expr {
  if (isSafety(property, t)) return property;
  if (property.kind === "and")
    return {
      ...property,
      left: assumingTime(property.left, passes, t),
      right: assumingTime(property.right, passes, t),
    };
  const { start } = property.span;
  // An explanation leaves out a part without text.
  const left = t.at({ start, end: start }, () =>
    t.node("always", BOOL, { operand: t.node("eventually", BOOL, { operand: passes() }) }),
  );
  return t.at(property.span, () => t.node("implies", BOOL, { left, right: property, site: undefined }));
}

/** True only if each behaviour that violates the formula has a prefix that does. */
function isSafety(formula: Expr, t: Builder): boolean {
  const { definitions } = t.model;
  const isLocal = (expr: Expr): boolean => !hasPart(expr, definitions, (part) => ownLevelOf(part) === "temporal");
  if (isLocal(formula)) return true;
  switch (formula.kind) {
    case "always":
      return isSafety(formula.operand, t);
    case "not":
      return formula.operand.kind === "eventually" && isLocal(formula.operand.operand);
    case "and":
    case "or":
      return isSafety(formula.left, t) && isSafety(formula.right, t);
    case "implies":
      return isLocal(formula.left) && isSafety(formula.right, t);
    case "quantifier":
      return isSafety(formula.body, t);
    case "let":
      return isLocal(formula.value) && isSafety(formula.body, t);
    case "call":
      return formula.arguments.every(isLocal) && isSafety(present(definitions[formula.definition]).body, t);
    default:
      return false;
  }
}
