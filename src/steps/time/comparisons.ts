import { present } from "../../base/present.js";
import { unlessThrown } from "../../base/unless-thrown.js";
import { resultOrFault } from "../../engine/transition-system.js";
import { forEachChoice } from "../../typed/interpreter/semantics/binders.js";
import { bindLet, holds } from "../../typed/interpreter/semantics/expressions.js";
import { Frame, type State, UnboundName } from "../../typed/interpreter/semantics/frame.js";
import { programOf } from "../../typed/interpreter/semantics/program.js";
import { bindArguments } from "../../typed/interpreter/semantics/sets.js";
import type { Binder, Expr } from "../../typed/ir/ir.js";
import { eachChild, hasPart, ownExpressions, statementsIn } from "../../typed/ir/visit.js";
import type { Model } from "../model.js";

/**
 * Evaluates the comparisons of all claims and steps, whether or not a guard precedes them. Unlike `Floors.turns`, this
 * sees the value of a duration that is no constant. It skips a comparison that fails, or needs a message or a choice.
 */
export function evaluateComparisons({ values }: State, model: Model): readonly boolean[] {
  const frame = new Frame(programOf(model), values, undefined, values);
  const results: boolean[] = [];
  const forAll = (binders: readonly Binder[], run: () => void): void =>
    attempt(() => forEachChoice(binders, frame, () => attempt(run) ?? true));
  // The lowering adds the counters of `within` to the variables, and compares them in the premise of a property.
  const isCounter = (expr: Expr) =>
    expr.kind === "variable" && expr.slot >= present(model.time).original.variables.length;
  const visit = (expr: Expr): void => {
    const isComparison = expr.kind === "compare" || expr.kind === "equal";
    if (isComparison && !hasPart(expr, model.definitions, isCounter)) attempt(() => results.push(holds(expr, frame)));
    if (expr.kind === "let") attempt(() => bindLet(expr, frame));
    if (expr.kind === "quantifier") forAll(expr.binders, () => visit(expr.body));
    else eachChild(expr, visit);
    if (expr.kind !== "call") return;
    const { body, result } = present(model.definitions[expr.definition]);
    if (result === undefined) attempt(() => bindArguments(expr, frame) && visit(body));
  };
  for (const { predicate } of model.claims) if (predicate) visit(predicate);
  for (const { binders, steps } of new Set(model.time?.holds?.map(({ actor }) => actor)))
    forAll(binders, () => {
      for (const statement of steps.flatMap(({ body }) => statementsIn(body))) {
        ownExpressions(statement).forEach(visit);
        if (statement.kind === "let") attempt(() => bindLet(statement, frame));
      }
    });
  return results;
}

function attempt(evaluate: () => unknown): undefined {
  unlessThrown([UnboundName], () => resultOrFault(evaluate));
}
