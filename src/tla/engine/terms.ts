import { DiagnosticError } from "../../core/base/diagnostic-error.js";
import { unlessThrown } from "../../core/base/unless-thrown.js";
import { catchFault, EvaluationFault } from "../../core/contracts/transition-system.js";
import type { Definition, Expr, ExprNode } from "../core.js";
import { type Case, type Evaluator, Level, part, type Term } from "../evaluate/index.js";

export type Binding = Case["bindings"][number];

/** A part of a formula, with the values of the quantified names around it. */
export interface Conjunct extends Case {
  /** The outermost call around the term that gives its names another meaning, like `I!Fairness` or `Fair(Send)`. */
  readonly call?: Expr | undefined;
}

/** Thrown if a model has a form that cannot be checked. */
export class Refusal extends DiagnosticError {}

/** Formulas are taken apart down to this depth, which only a recursive definition reaches. */
export const MAX_DEPTH = 200;

/** Returns the definition that a term calls, unless that is native. */
export function calledDefinition({ expr }: Term): Definition | undefined {
  if (expr.kind !== "call" || expr.target.kind !== "definition") return undefined;
  return expr.target.body.kind === "native" ? undefined : expr.target;
}

/** Returns the first term that is no call, `LET` or instance. */
export function unfolded(evaluator: Evaluator, term: Term): Term {
  let found = term;
  for (let depth = 0; depth < MAX_DEPTH; depth++) {
    const inner = evaluator.unfold(found);
    if (inner === undefined) break;
    found = inner;
  }
  return found;
}

export function isConstant(evaluator: Evaluator, term: Term): boolean {
  return evaluator.level(term) === Level.constant && !evaluator.hasEffect(term);
}

/** Returns the cases of a quantifier; undefined if a set depends on the state, or cannot be enumerated. */
export function constantCases(evaluator: Evaluator, term: Term, most?: number): readonly Conjunct[] | undefined {
  const { binders } = term.expr as ExprNode<"forall" | "exists">;
  if (!binders.every(({ set }) => set !== undefined && isConstant(evaluator, part(term, set)))) return undefined;
  return unlessThrown([EvaluationFault], () => evaluator.cases(term, most));
}

/**
 * Splits a temporal formula into its conjuncts, through definitions, instances, `\A` over constant sets, and conditions
 * that are constant. A conjunct of a lower level stays whole.
 */
export function conjunctsOf(evaluator: Evaluator, whole: Conjunct, depth = 0): readonly Conjunct[] {
  const { term, bindings } = whole;
  if (depth > MAX_DEPTH || evaluator.level(term) < Level.temporal) return [whole];
  const call = whole.call ?? (isRenaming(evaluator, term) ? term.expr : undefined);
  const split = (inner: Term, more: readonly Binding[] = []): readonly Conjunct[] =>
    conjunctsOf(evaluator, { term: inner, bindings: [...bindings, ...more], call }, depth + 1);
  const { expr } = term;
  if (expr.kind === "and") return expr.items.flatMap((item) => split(part(term, item)));
  if (expr.kind === "forall")
    return constantCases(evaluator, term)?.flatMap((each) => split(each.term, each.bindings)) ?? [whole];
  if (expr.kind === "if") {
    const truth = constantTruth(evaluator, part(term, expr.condition));
    return truth === undefined ? [whole] : split(part(term, truth ? expr.then : expr.else));
  }
  if (expr.kind === "binary" && expr.operator === "implies") {
    const truth = constantTruth(evaluator, part(term, expr.left));
    if (truth === undefined) return [whole];
    return truth ? split(part(term, expr.right)) : [];
  }
  const inner = evaluator.unfold(term);
  return inner === undefined ? [whole] : split(inner);
}

/** True for a call into a named instance, or with an argument that is no constant value. */
function isRenaming(evaluator: Evaluator, term: Term): boolean {
  const { expr } = term;
  if (expr.kind !== "call") return false;
  const isValue = (argument: Expr): boolean =>
    argument.kind !== "lambda" && isConstant(evaluator, part(term, argument));
  return expr.target.name.includes("!") || !expr.args.every(isValue);
}

export function constantTruth(evaluator: Evaluator, term: Term): boolean | undefined {
  return isConstant(evaluator, term) ? catchFault(evaluator.truth(term), () => undefined) : undefined;
}

/** Returns `F` of `[]F`. */
export function alwaysOperand(term: Term): Term | undefined {
  const { expr } = term;
  return expr.kind === "unary" && expr.operator === "always" ? part(term, expr.operand) : undefined;
}
