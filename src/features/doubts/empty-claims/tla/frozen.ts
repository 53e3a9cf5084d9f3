import type { Declaration } from "../../../../tla/core.js";
import type { Machine } from "../../../../tla/engine/machine.js";
import { restrictionOf, writtenConjuncts } from "../../../../tla/engine/notes/conjuncts.js";
import { ConstantFlow } from "../../../../tla/engine/vacuity/constant-flow.js";
import { is, Level, part, type Term } from "../../../../tla/evaluate/index.js";
import { type Equation, KeptValues } from "../../../shared/doubts/tla/kept-values.js";

/** See `ClaimTexts.frozenReads`. */
export function frozenReads(machine: Machine): readonly (readonly string[])[] {
  const { claims, evaluator, spec } = machine;
  const frozen = frozenVariables(machine);
  if (frozen.size === 0 || frozen.size === spec.variables.length) return [];
  // A variable that `Init` chooses is a parameter of the model.
  const initial = (machine.behaviour?.initial ?? []).flatMap(({ expr }) => writtenConjuncts(expr));
  const choices = initial.flatMap(({ expr }) => restrictionOf(expr) ?? []);
  const isChosen = (variable: Declaration): boolean => {
    const own = choices.filter((each) => each.variable === variable);
    return own.length > 0 && own.every(({ operator }) => operator !== "equal");
  };
  return claims.map(({ name }) => {
    const parts = claims.filter((each) => each.name === name);
    const terms = parts.flatMap(({ conjuncts }) => conjuncts.map(({ term }) => term));
    if (parts.every((each) => each.part === "initial") || terms.some((term) => evaluator.hasEffect(term))) return [];
    const formulas = terms.map((term) => (is(term, "box") ? part(term, term.expr.action) : term));
    const read = [...new Set(formulas.flatMap((term) => [...evaluator.uses(term)]))];
    if (read.some(isChosen)) return [];
    return read.every((variable) => frozen.has(variable)) ? read.map((variable) => variable.name) : [];
  });
}

function frozenVariables({ spec, evaluator, behaviour }: Machine): ReadonlySet<Declaration> {
  if (behaviour === undefined) return new Set();
  const frozen = new Set(spec.variables);
  const flow = new ConstantFlow(evaluator);
  const kept = new KeptValues(evaluator);
  const initial = behaviour.initial.flatMap((term) => kept.equationsIn(term));

  const isIdle = (term: Term, guards: readonly Equation[]): boolean => {
    if (!is(term, "binary")) return is(term, "unary") && term.expr.operator === "unchanged";
    const target = part(term, term.expr.left);
    if (evaluator.uses(target).isDisjointFrom(frozen)) return false;
    return kept.valuesOf(term)?.every((value) => kept.isKept(target, value, { guards, initial })) === true;
  };
  const visit = (action: Term, guards: readonly Equation[], depth: number): void =>
    evaluator.traverse(action, (term, mayEnter) => {
      if (frozen.size === 0 || evaluator.level(term) < Level.action || isIdle(term, guards)) return false;
      const isPrime = is(term, "unary") && term.expr.operator === "prime";
      if (isPrime || !mayEnter || !flow.spend(depth) || evaluator.isRecursiveCall(term)) {
        for (const variable of evaluator.uses(term)) frozen.delete(variable);
        return false;
      }
      if (!is(term, "and")) return true;
      const inner = [...guards, ...kept.equationsIn(term)];
      for (const item of term.expr.items) visit(part(term, item), inner, depth + 1);
      return false;
    });
  visit(behaviour.next.term, [], 0);
  return frozen;
}
