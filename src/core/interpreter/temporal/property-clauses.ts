import type { Formula } from "../../contracts/ltl.js";
import type { Case, Clause } from "../../contracts/temporal.js";
import type { Binder, Expr, ExprNode } from "../../model/ir.js";
import { namesIn } from "../../model/values/evaluation-rules.js";
import type { Value } from "../../model/values/value.js";
import { namesOfBinders } from "../../model/visit.js";
import type { Frame } from "../semantics/frame.js";

/** Maximum number of cases that explain a false `exists`, nested ones multiplied. All of them are false. */
const MAX_CASES = 4;

/** Translates expressions to formulas, with the names that are bound in the frame. */
export interface ClauseSource {
  readonly frame: Frame;
  /** `isTrueOnStutter`: see `Formulas.withStutterValue`. */
  formula(expr: Expr, isTrueOnStutter: boolean): Formula;
  /** Makes the clause of an operand of a temporal operator. */
  inOperand(operand: Expr, clause: () => Clause): Clause;
  /** Returns the environments for all choices of the binders; undefined if a set depends on the state. */
  choicesOf(binders: readonly Binder[]): readonly (readonly Value[])[] | undefined;
  rebind(environment: readonly Value[]): void;
  /** Binds the parameters of a definition; undefined if an argument depends on the state. */
  bindCall(expr: ExprNode<"call">): BoundCall | undefined;
}

export interface BoundCall {
  readonly bindings: Case["bindings"];
  readonly body: Expr;
}

/** Divides an expression into the parts that explain a counterexample. `maxCases`: cases of each `exists`. */
export function clauseOf(expr: Expr, isTrueOnStutter: boolean, source: ClauseSource, maxCases = MAX_CASES): Clause {
  const { frame } = source;
  const about = { text: frame.text(expr.span), formula: source.formula(expr, isTrueOnStutter) };
  if (!frame.summaryOf(expr).isTemporal) {
    const names = frame.boundOf(namesIn(expr));
    return { kind: "predicate", isOfStep: frame.summaryOf(expr).isStep, part: { expr, names }, ...about };
  }
  const part = (operand: Expr, isOperandTrue = isTrueOnStutter): Clause =>
    clauseOf(operand, isOperandTrue, source, maxCases);
  const below = (operand: Expr, isTrue: boolean): Clause => source.inOperand(operand, () => part(operand, isTrue));
  switch (expr.kind) {
    case "not":
      return { kind: "not", ...about, operand: part(expr.operand, !isTrueOnStutter) };
    case "always":
    case "eventually":
      return { kind: expr.kind, ...about, operand: below(expr.operand, expr.kind === "always") };
    case "until":
      return { kind: "until", ...about, left: below(expr.left, true), right: below(expr.right, false) };
    case "leadsTo":
      return { kind: "leadsTo", ...about, left: below(expr.left, false), right: below(expr.right, false) };
    case "implies":
      return { kind: "implies", ...about, left: part(expr.left, !isTrueOnStutter), right: part(expr.right) };
    case "and":
    case "or":
      return { kind: expr.kind, ...about, left: part(expr.left), right: part(expr.right) };
    case "if":
      if (frame.summaryOf(expr.condition).isTemporal || frame.summaryOf(expr.condition).isStep)
        return { kind: "other", ...about };
      return { kind: "if", ...about, condition: part(expr.condition), then: part(expr.then), else: part(expr.else) };
    case "quantifier": {
      const cases = casesOf(expr, isTrueOnStutter, source, maxCases);
      return cases === undefined ? { kind: "other", ...about } : { kind: expr.quantifier, ...about, ...cases };
    }
    case "call": {
      const called = source.bindCall(expr);
      if (called === undefined) return { kind: "other", ...about };
      const { bindings, body } = called;
      return { kind: "forall", ...about, cases: [{ bindings, clause: part(body) }], omitted: 0 };
    }
    default:
      return { kind: "other", ...about };
  }
}

function casesOf(
  { quantifier, binders, body }: ExprNode<"quantifier">,
  isTrueOnStutter: boolean,
  source: ClauseSource,
  maxCases: number,
): { readonly cases: readonly Case[]; readonly omitted: number } | undefined {
  const { frame } = source;
  const around = frame.environment.slice();
  const all = source.choicesOf(binders);
  const shown = quantifier === "exists" ? all?.slice(0, maxCases) : all;
  const inside = quantifier === "exists" ? Math.max(1, Math.floor(maxCases / (shown?.length ?? 1))) : maxCases;
  const cases = shown?.map((environment): Case => {
    source.rebind(environment);
    const bindings = frame.describeNames(namesOfBinders(binders));
    return { bindings, clause: clauseOf(body, isTrueOnStutter, source, inside) };
  });
  source.rebind(around);
  return cases && { cases, omitted: (all?.length ?? 0) - cases.length };
}
