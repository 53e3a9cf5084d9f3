import type { Formula, Formulas } from "../../core/contracts/ltl.js";
import type { Clause } from "../../core/contracts/temporal.js";
import type { Machine } from "../engine/machine.js";
import { alwaysOperand, constantCases, MAX_DEPTH, unfolded } from "../engine/terms.js";
import { Level, part, type Term } from "../evaluate/index.js";
import { livenessOf } from "./liveness.js";
import { Translator } from "./translate.js";

/* The exit statuses of TLC that depend on the form of temporal formulas. */

/** TLC's exit status for a model that is refused with one of these codes. */
export const TLC_STATUS_OF_REFUSALS: Readonly<Record<string, number>> = { E1101: 255, E1102: 255, E1103: 255 };

/** Returns TLC's exit status if a `liveness` claim fails: 12 in a search for a safety property without fairness. */
export function tlcStatusOfViolation(machine: Machine, claim: number): 12 | 13 {
  if (machine.options.mode === "simulate") return 13;
  const { formulas, properties, assumed } = livenessOf(machine);
  const isSafety = (formula: Formula): boolean => {
    const node = formulas.node(formula);
    if (node.kind === "until" || (node.kind === "literal" && node.about === "step")) return false;
    return !("left" in node) || (isSafety(node.left) && isSafety(node.right));
  };
  return assumed.length === 0 && properties.get(claim)?.conjuncts.every(({ formula }) => isSafety(formula)) ? 12 : 13;
}

/**
 * True if TLC refuses the properties as a tautology, with exit status 77. It does if a conjunct of a property is a `\A`
 * over the empty set, or if constants outside all temporal operators leave no behaviour to search for.
 */
export function isTautologyForTlc(machine: Machine): boolean {
  const { evaluator, spec, behaviour } = machine;
  const liveness: Term[] = [];
  let hasEmptySet = false;
  const split = (given: Term, depth: number): void => {
    const term = unfolded(evaluator, given);
    const { expr } = term;
    const cases = expr.kind === "forall" ? constantCases(evaluator, term)?.map((each) => each.term) : undefined;
    const parts = expr.kind === "and" ? expr.items.map((item) => part(term, item)) : cases;
    const operand = alwaysOperand(term);
    const isSafety = operand !== undefined && evaluator.level(operand) < Level.temporal;
    hasEmptySet ||= cases?.length === 0;
    if (parts !== undefined && depth < MAX_DEPTH) for (const part of parts) split(part, depth + 1);
    else if (evaluator.level(term) === Level.temporal && !isSafety) liveness.push(term);
  };
  if (behaviour === undefined) return false;
  for (const { expr } of spec.properties) split(evaluator.term(expr), 0);
  if (hasEmptySet || liveness.length === 0) return hasEmptySet;
  const translator = new Translator(machine);
  const valueOfTerm = (term: Term) => constantValue(translator.translate(term), translator.formulas);
  return (
    liveness.every((term) => valueOfTerm(term) === true) ||
    behaviour.temporal.some(({ term }) => valueOfTerm(term) === false)
  );
}

/** Returns the value that constants give a formula through its Boolean operators, if they do. */
function constantValue(clause: Clause, formulas: Formulas): boolean | undefined {
  const of = (part: Clause) => constantValue(part, formulas);
  const not = (value: boolean | undefined) => (value === undefined ? undefined : !value);
  const join = (decisive: boolean, values: readonly (boolean | undefined)[]) =>
    values.includes(decisive) ? decisive : values.includes(undefined) ? undefined : !decisive;
  switch (clause.kind) {
    case "predicate":
      return clause.formula === formulas.true || (clause.formula === formulas.false ? false : undefined);
    case "not":
      return not(of(clause.operand));
    case "and":
    case "or":
      return join(clause.kind === "or", [of(clause.left), of(clause.right)]);
    case "implies":
      return join(true, [not(of(clause.left)), of(clause.right)]);
    case "forall":
    case "exists": {
      const omitted = clause.omitted > 0 ? [undefined] : [];
      return join(clause.kind === "exists", [...clause.cases.map((each) => of(each.clause)), ...omitted]);
    }
    default:
      return undefined;
  }
}
