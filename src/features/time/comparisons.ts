import { present } from "../../core/base/present.js";
import { resultOrFault } from "../../core/contracts/transition-system.js";
import { forEachChoice } from "../../core/interpreter/semantics/binders.js";
import { bindLet, holds } from "../../core/interpreter/semantics/expressions.js";
import { Frame, type State, UnboundName } from "../../core/interpreter/semantics/frame.js";
import { programOf } from "../../core/interpreter/semantics/program.js";
import { bindArguments } from "../../core/interpreter/semantics/sets.js";
import type { Model } from "../../core/language/model.js";
import type { Binder, Expr } from "../../core/model/ir.js";
import { eachChild, hasPart, ownExpressions, statementsIn } from "../../core/model/visit.js";

/**
 * Evaluates the comparisons of all claims and steps, whether or not a guard precedes them. Unlike `Turns.ages`, this
 * sees the value of a duration that is no constant. It skips a comparison that fails, or needs a message or a choice.
 * Returns undefined if one of the latter has such a duration, so that any tick may change it.
 */
export function evaluateComparisons({ values }: State, model: Model): readonly boolean[] | undefined {
  const { original, turns, holds: waiting } = present(model.time);
  const frame = new Frame(programOf(model), values, undefined, values);
  const results: boolean[] = [];
  let isUnknown = false;
  const isVarying = (expr: Expr) => isComparison(expr) && turns.varying.has(expr.span.start);
  const attempt = (evaluate: () => unknown, dependent?: Expr): undefined => {
    try {
      resultOrFault(evaluate);
    } catch (error) {
      if (!(error instanceof UnboundName)) throw error;
      isUnknown ||= dependent !== undefined && hasPart(dependent, model.definitions, isVarying);
    }
  };
  const forAll = (binders: readonly Binder[], run: () => void, dependent?: Expr): void =>
    attempt(() => forEachChoice(binders, frame, () => attempt(run) ?? true), dependent);
  // The lowering adds the counters of `within` to the variables, and compares them in the premise of a property.
  const isCounter = (expr: Expr) => expr.kind === "variable" && expr.slot >= original.variables.length;
  const visit = (expr: Expr): void => {
    if (isComparison(expr) && !hasPart(expr, model.definitions, isCounter))
      attempt(() => results.push(holds(expr, frame)), expr);
    if (expr.kind === "let") attempt(() => bindLet(expr, frame));
    if (expr.kind === "quantifier") forAll(expr.binders, () => visit(expr.body), expr);
    else eachChild(expr, visit);
    if (expr.kind !== "call") return;
    const { body, result } = present(model.definitions[expr.definition]);
    if (result === undefined) attempt(() => bindArguments(expr, frame) && visit(body), body);
  };
  for (const { predicate } of model.claims) if (predicate) visit(predicate);
  for (const { binders, steps } of new Set(waiting?.map(({ actor }) => actor)))
    forAll(binders, () => {
      for (const statement of steps.flatMap(({ body }) => statementsIn(body))) {
        ownExpressions(statement).forEach(visit);
        if (statement.kind === "let") attempt(() => bindLet(statement, frame));
      }
    });
  return isUnknown ? undefined : results;
}

function isComparison({ kind }: Expr): boolean {
  return kind === "compare" || kind === "equal";
}
