import { present } from "../../../core/base/present.js";
import type { Expr, ExprNode } from "../../../core/model/ir.js";
import { hasPart } from "../../../core/model/visit.js";
import { add, sub, type Term, within } from "../terms/term.js";
import { tabulate } from "./comprehensions.js";
import { sumOver } from "./counts.js";
import { FOLD, refuseUnlisted } from "./errors.js";
import { evaluate, evaluateSet } from "./expressions.js";
import { bind, bindPattern, type Scope, under } from "./scope.js";
import { cellAt, concat, list, sequenceOf } from "./sequences.js";
import { listedIfPossible, orderedElements, sizeOfSet } from "./sets.js";
import { asSequence, asTerm, isSequence, isTerm, merge, type SymbolicValue } from "./values.js";

/** A sum of 2^32 such numbers is a safe integer. */
const SMALL = { low: -(2 ** 20), high: 2 ** 20 };

/** Over a set that is not listed, each round has to add a number or append an element, whatever the others do. */
export function evaluateFold(expr: ExprNode<"fold">, scope: Scope): SymbolicValue {
  const { accumulator, initial, binder, body } = expr;
  const first = evaluate(initial, scope);
  const set = listedIfPossible(evaluateSet(binder.set, scope));
  const round = (before: SymbolicValue, element: SymbolicValue, inner: Scope): SymbolicValue =>
    evaluate(body, bindPattern(present(binder.patterns[0]), element, bind(inner, accumulator, before)));
  const step = set.isListed ? undefined : independentStepOf(expr);
  const roundsFrom = (neutral: SymbolicValue) => tabulate(set, scope, (each, inner) => round(neutral, each, inner));
  if (step?.kind === "arithmetic" && isTerm(first)) {
    if (step === body && first === 0 && step.left.kind === "literal" && step.left.value === 1) return sizeOfSet(set);
    // The partial sums have no terms, so their overflow cannot be an obligation.
    const safe = (term: Term): Term =>
      scope.spec.universe.overflows.has(step.span) && within(term, SMALL) !== true
        ? refuseUnlisted({ text: "a sum of large numbers over", cause: "fold of unlisted set" })
        : term;
    const rounds = roundsFrom(0);
    return add(
      safe(first),
      sumOver(set, (element) => safe(asTerm(rounds.at(element)))),
    );
  }
  if (step?.kind === "builtin" && isSequence(first) && set.interval) {
    const [rounds, offset] = [roundsFrom(sequenceOf([])), sub(set.interval[0], 1)];
    return concat(
      first,
      list(sizeOfSet(set), (at) => cellAt(asSequence(rounds.at(add(at, offset))), 1)),
    );
  }
  return orderedElements(set, FOLD).reduce(
    (before, { guard, value }) => merge(guard, round(before, value, under(scope, guard)), before),
    first,
  );
}

/** Returns the `e + a`, `a + e` or `append(a, e)` in which the body ends, if nothing else reads the accumulator a. */
function independentStepOf({ accumulator, body }: ExprNode<"fold">): Expr | undefined {
  const isAccumulator = (expr: Expr) => expr.kind === "binding" && expr.binding.number === accumulator.number;
  const reads = (expr: Expr): boolean => hasPart(expr, [], isAccumulator);
  const extendsBy = (old: Expr, more: Expr): boolean => isAccumulator(old) && !reads(more);
  let step = body;
  while (step.kind === "let" && !reads(step.value)) step = step.body;
  if (step.kind === "arithmetic" && step.operator === "+")
    return extendsBy(step.left, step.right) || extendsBy(step.right, step.left) ? step : undefined;
  if (step.kind !== "builtin" || step.name !== "append") return undefined;
  return extendsBy(present(step.arguments[0]), present(step.arguments[1])) ? step : undefined;
}
