import { present } from "../../../../core/base/present.js";
import type { Expr, Model } from "../../../../core/model/ir.js";
import { summaryOf } from "../../../../core/model/values/evaluation-rules.js";
import type { PropertyPart } from "../bare-conjuncts.js";

/** See `ClaimTexts.partsOf`. */
export function partsOfProperty(model: Model, name: string): readonly PropertyPart[] {
  const { predicate } = model.claims.find((claim) => claim.name === name && claim.kind === "property") ?? {};
  const entered = new Set<number>();
  const partsOf = (expr: Expr): PropertyPart[] => {
    const { span } = expr;
    const { isTemporal, isStep, isFlexible } = summaryOf(expr, model);
    if (!isTemporal && isStep) return [{ about: "first step", span }];
    if (!isTemporal)
      return isFlexible ? [{ about: "first state", span, mayGiveValues: mayGiveValues(expr, model) }] : [];
    if (expr.kind === "and") return [...partsOf(expr.left), ...partsOf(expr.right)];
    if (expr.kind === "let" || (expr.kind === "quantifier" && expr.quantifier === "forall")) return partsOf(expr.body);
    if (expr.kind === "call" && !entered.has(expr.definition)) {
      entered.add(expr.definition);
      return partsOf(present(model.definitions[expr.definition]).body);
    }
    if (expr.kind === "always" && isOfOneStep(expr.operand, model)) return [{ about: "all steps", span }];
    const whole: PropertyPart = { about: "behaviour", span };
    if (expr.kind !== "implies" || !isOfOneStep(expr.left, model)) return [whole];
    return [{ about: "first step", span: expr.left.span, isPremise: true }, whole];
  };
  return predicate === undefined ? [] : partsOf(predicate);
}

function isOfOneStep(expr: Expr, model: Model): boolean {
  const { isTemporal, isStep } = summaryOf(expr, model);
  return isStep && !isTemporal;
}

function mayGiveValues(expr: Expr, model: Model): boolean {
  switch (expr.kind) {
    case "call":
      return mayGiveValues(present(model.definitions[expr.definition]).body, model);
    case "quantifier":
      return mayGiveValues(expr.body, model);
    case "and":
      return mayGiveValues(expr.left, model) || mayGiveValues(expr.right, model);
    case "not":
      return expr.operand.kind === "variable" || expr.operand.kind === "apply";
    case "equal":
    case "member":
      return !expr.negated;
    default:
      return expr.kind !== "compare" && expr.kind !== "implies";
  }
}
