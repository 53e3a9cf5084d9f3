import { present } from "../../../../core/base/present.js";
import { type Level, ownLevelOf } from "../../../../core/model/analysis/levels.js";
import type { Expr, Model } from "../../../../core/model/ir.js";
import { hasPart } from "../../../../core/model/visit.js";
import { aboutSteps, changingScope, otherForm } from "./errors.js";
import { and, type Scope } from "./formulas.js";
import { isRigid } from "./states.js";

/** A property as `from ~> goal`, or as `from ~> always goal`. All its expressions are about one state. */
export interface Shape {
  /** No step changes their sets and values. */
  readonly scopes: readonly Scope[];
  /** The property is only about behaviours in which these are eventually always true. */
  readonly assumed: readonly Expr[];
  /** Undefined stands for `true`. */
  readonly from: Expr | undefined;
  /** True if `from` counts only in an initial state. */
  readonly isFromStart: boolean;
  readonly goal: Expr;
  /** True for `always goal`. */
  readonly isLasting: boolean;
}

type Prefix = Omit<Shape, "goal" | "isLasting">;

/** @throws NoArgument if the property has another form */
export function shapeOf(property: Expr, model: Model): Shape {
  const has = (level: Level, expr: Expr) => hasPart(expr, model.definitions, (part) => ownLevelOf(part) === level);
  const ofState = (expr: Expr): Expr => {
    if (has("temporal", expr)) throw otherForm(expr.span);
    if (has("step", expr)) throw aboutSteps(expr.span);
    return expr;
  };
  const rigid = (expr: Expr): Expr => {
    if (!isRigid(expr, model)) throw changingScope(expr.span);
    return expr;
  };
  const reaching = (goal: Expr, prefix: Prefix): Shape => {
    if (goal.kind === "eventually") return reaching(goal.operand, prefix);
    const isLasting = goal.kind === "always";
    return { ...prefix, isLasting, goal: ofState(isLasting ? goal.operand : goal) };
  };
  const atAnyTime = (prefix: Prefix): Prefix => {
    if (prefix.from !== undefined) throw changingScope(prefix.from.span);
    return { ...prefix, isFromStart: false };
  };

  const enter = (expr: Expr, prefix: Prefix): Shape => {
    const inside = (body: Expr, ...scopes: Scope[]) =>
      enter(body, { ...prefix, scopes: [...prefix.scopes, ...scopes] });
    switch (expr.kind) {
      case "eventually":
        return reaching(expr.operand, prefix);
      case "leadsTo":
        return reaching(expr.right, { ...atAnyTime(prefix), from: ofState(expr.left) });
      case "always":
        return enter(expr.operand, atAnyTime(prefix));
      case "implies": {
        const { left, right } = expr;
        if (left.kind === "eventually" && left.operand.kind === "always")
          return enter(right, { ...prefix, assumed: [...prefix.assumed, ofState(left.operand.operand)] });
        if (isRigid(ofState(left), model)) return inside(right, { given: left });
        return enter(right, { ...prefix, from: prefix.from ? and(prefix.from, left) : left });
      }
      case "quantifier":
        if (expr.quantifier !== "forall") throw otherForm(expr.span);
        return inside(expr.body, { binders: expr.binders.map((each) => ({ ...each, set: rigid(each.set) })) });
      case "let":
        return inside(expr.body, { pattern: expr.pattern, value: rigid(expr.value) });
      case "call": {
        const { parameters, body } = present(model.definitions[expr.definition]);
        const values = parameters.map(
          (binding, at): Scope => ({
            pattern: { kind: "binding", binding },
            value: rigid(present(expr.arguments[at])),
          }),
        );
        return inside(body, ...values);
      }
      default:
        throw otherForm(property.span);
    }
  };
  return enter(property, { scopes: [], assumed: [], from: undefined, isFromStart: true });
}
