import { indexIn, isStorable, UNSET, type Value } from "../../values/index.js";
import type { Moment } from "../../values/regions.js";
import { type AsymmetryWatch, countEvent } from "../asymmetry.js";
import type { Context, Step } from "../context.js";
import type { Procedure } from "../recursion.js";
import type { Term } from "../scope.js";
import { inOtherOrders, succeeds } from "./repeats.js";

/*
 * A fold by `RECURSIVE` and `CHOOSE`. If the candidates of its choices all lie in one set, an image of the state only
 * prefers them in another order. So the outermost call runs again in each such order, and is no event if all have the
 * same result. This covers the choices in the body of the procedure itself that use a bound name. No result that
 * depends on one of these is kept beyond the outermost call: `Heap.unrepeatable` tells the caches.
 */

/** The choices of one outermost call. */
export interface Choices {
  readonly since: Moment;
  /** The set of the first `CHOOSE` with several candidates, or `UNSET`. */
  set: Value;
  /** The elements of that set, while the call runs again. */
  order: readonly Value[] | undefined;
}

/** True for a term in the body of a procedure that is evaluated anew in each of its calls. */
export function isInBody(term: Term, procedure: Procedure, context: Context): boolean {
  const isOwn = context.frame === procedure.frame && context.procedures.at(-1) === procedure;
  return isOwn && context.run.analysis.facts(term).hasCells;
}

/** Wraps a call of a procedure from outside its body. */
export function watchedCall<T>(term: Term, procedure: Procedure, context: Context, call: (given: T) => Value) {
  const { watch, heap, analysis } = context.run;
  if (watch === undefined) return call;
  const mayRepeat = !context.procedures.includes(procedure) && !analysis.hasEffect(term);
  return (given: T): Value => {
    const outer = procedure.choices;
    const choices: Choices = { since: heap.now, set: UNSET, order: undefined };
    const { events } = watch;
    let isHarmless = false;
    procedure.choices = mayRepeat ? choices : undefined;
    try {
      const result = call(given);
      if (choices.set === UNSET || !isStorable(heap, result)) return result;
      isHarmless = inOtherOrders(watch, choices.set, (order) => {
        choices.order = order;
        return watch.events === events && call(given) === result;
      });
      return result;
    } finally {
      procedure.choices = outer;
      if (choices.set !== UNSET && !isHarmless) countEvent(watch, term.expr.span);
    }
  };
}

/**
 * Returns a function for a `CHOOSE` that may depend on the order. It takes the set and the first candidate, and
 * returns the candidate that the call in progress prefers. Otherwise it counts an event.
 *
 * @param search visits each candidate
 */
export function ambiguousChoice(
  term: Term,
  context: Context,
  watch: AsymmetryWatch,
  search: (visit: (found: Value) => boolean) => Step,
): (set: Value, first: Value) => Value {
  const { heap } = context.run;
  const last = context.procedures.at(-1);
  const procedure = last !== undefined && isInBody(term, last, context) ? last : undefined;
  return (set, first) => {
    const choices = procedure?.choices;
    const candidates: Value[] = [];
    const since = heap.now;
    const add = (found: Value): boolean => candidates.push(heap.held(found, since)) > 0;
    if (choices !== undefined && isStorable(heap, set) && succeeds(search(add))) {
      choices.set ||= heap.held(set, choices.since);
      heap.unrepeatable += 1;
      if (candidates.every((each) => indexIn(heap, choices.set, each) >= 0))
        return choices.order?.find((each) => candidates.includes(each)) ?? first;
    }
    countEvent(watch, term.expr.span);
    return first;
  };
}
