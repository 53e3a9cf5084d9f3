import { isSwitchedOff } from "../../core/base/shortcuts.js";
import { catchFault } from "../../core/contracts/transition-system.js";
import type { Expr } from "../core.js";
import { isSymmetricNative } from "../evaluate/asymmetry.js";
import { type AsymmetryWatch, type Evaluator, is, part, type Term, type TermOf } from "../evaluate/index.js";
import { isSumOrUnion } from "../evaluate/symmetry/folds.js";
import { FALSE, modelValue, TRUE, type Value } from "../values/index.js";
import type { Orbits } from "./orbits.js";
import { RecentRows } from "./recent-rows.js";

/* Finds the events (evaluate/asymmetry.ts) of a part of a view: first in its text, and then in each state. */

/** Native operators whose result is a number that no order of a set changes. */
const ON_NUMBERS = new Set(["Max", "Min"]);

/** False if the text shows that the term commutes with the permutations in every state. */
export function mayHaveEvents(evaluator: Evaluator, orbits: Orbits, root: Term): boolean {
  const context = evaluator.plainContext();
  const meaningOf = (term: Term): Expr => evaluator.resolve(term).expr;
  const areClosedUnderGroup = (items: readonly Expr[]): boolean => {
    const values = items.flatMap((item) => (item.kind === "modelValue" ? [modelValue(evaluator.heap, item.name)] : []));
    const members = new Set(values);
    const staysInside = (value: Value): boolean => orbits.group.every((each) => members.has(each.imageOf(value)));
    return values.length === items.length && values.every(staysInside);
  };
  const isSuspect = (term: Term): boolean => {
    const { expr } = term;
    if (is(term, "choose")) return !isChoiceOfNumber(term, meaningOf);
    if (expr.kind === "modelValue") return !areClosedUnderGroup([expr]);
    if (is(term, "native") && isSumOrUnion(term, context)) return false;
    if (expr.kind === "native") {
      const readsStatistic = expr.name === "TLCGet" && expr.args[0]?.kind === "string";
      return !readsStatistic && !ON_NUMBERS.has(expr.name) && !isSymmetricNative(expr.module, expr.name);
    }
    const isDefined = expr.kind === "call" && expr.target.kind !== "variable" && expr.target.kind !== "parameter";
    return isDefined && evaluator.unfold(term) === undefined;
  };
  let isFound = false;
  evaluator.traverse(root, (term, mayEnter) => {
    if (is(term, "set") && areClosedUnderGroup(term.expr.items.map((item) => meaningOf(part(term, item)))))
      return false;
    isFound ||= !mayEnter || isSuspect(term);
    return !isFound;
  });
  return isFound;
}

/** True for `CHOOSE x \in S : \A y \in S : x <= y` and the other comparisons, which only numbers pass. */
function isChoiceOfNumber(term: TermOf<"choose">, meaningOf: (term: Term) => Expr): boolean {
  const { binder, body } = term.expr;
  const nameOf = (expr: Expr | undefined) =>
    expr?.kind === "call" && expr.args.length === 0 ? expr.target : undefined;
  const set = nameOf(binder.set);
  if (set === undefined || binder.names.length > 1 || body.kind !== "forall") return false;
  const comparison = body.body;
  const isOnChoice = comparison.kind === "call" && comparison.args.some((each) => nameOf(each) === binder.names[0]);
  if (!isOnChoice || body.binders.some((each) => nameOf(each.set) !== set)) return false;
  const meaning = meaningOf(part(term, comparison));
  return meaning.kind === "native" && meaning.module === "Naturals" && meaning.args === comparison.args;
}

/**
 * Returns a test of whether the term has an event or an error in a state.
 *
 * @param evaluator counts its events in `watch`, and has no effects
 */
export function compileEventTest(
  evaluator: Evaluator,
  watch: AsymmetryWatch,
  term: Term,
): (state: Int32Array) => boolean {
  const code = evaluator.value(term);
  const used = evaluator.uses(term);
  const places = evaluator.spec.variables.flatMap((variable, at) => (used.has(variable) ? [at] : []));
  const inputs = new Int32Array(places.length);
  const recent = new RecentRows(places.length + 1, isSwitchedOff("view-lists") ? 0 : evaluator.heap.cacheBytes);
  const evaluate = (state: Int32Array): Value => {
    evaluator.now.set(state);
    watch.events = 0;
    catchFault(code, () => ++watch.events);
    return watch.events > 0 ? TRUE : FALSE;
  };
  return (state) => {
    for (let at = 0; at < inputs.length; at++) inputs[at] = state[places[at] as number] as Value;
    const entry = recent.find(inputs, 0, inputs.length);
    recent.words[entry] ||= evaluate(state);
    return recent.words[entry] === TRUE;
  };
}
