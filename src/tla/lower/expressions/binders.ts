import type { Binder } from "../../core.js";
import { part, type Scope, type Term, type TermOf } from "../../evaluate/index.js";
import type { Value } from "../../values/index.js";
import { ambiguityOf } from "../symmetry/events.js";
import { all, equals, type Guarded, implies, literal, NEVER, type Node, not } from "../terms/index.js";
import { elementsIn, itemsOf } from "../values/access.js";
import { combinations, earliest } from "../values/cases.js";
import type { Run } from "../values/run.js";
import { type Constant, NOTHING, type Symbolic } from "../values/symbolic.js";
import type { Frame } from "./frame.js";
import { withValues } from "./keys.js";

/** Returns the components of a tuple of a given size. */
export function split(run: Run, tuple: Symbolic, size: number): Symbolic[] {
  const { length, items } = itemsOf(run, tuple);
  run.fail(not(equals(length, literal(size))));
  return Array.from({ length: size }, (_, at) => items[at] ?? NOTHING);
}

export function bind(run: Run, scope: Scope, { names, isTuple }: Binder, value: Symbolic): Scope {
  return withValues(scope, names, isTuple ? split(run, value, names.length) : [value]);
}

export function bindAll(run: Run, scope: Scope, binders: readonly Binder[], values: readonly Symbolic[]): Scope {
  return binders.reduce((inner, binder, at) => bind(run, inner, binder, values[at] as Symbolic), scope);
}

export function rangeOf({ set }: Binder, term: Term, frame: Frame): Symbolic {
  return set === undefined ? frame.run.failed() : frame.unforced(part(term, set));
}

export function scopesOf(binders: readonly Binder[], term: Term, frame: Frame): Guarded<() => Scope>[] {
  const sets = binders.map((binder) => rangeOf(binder, term, frame));
  return scopesIn(sets, binders, term, frame.run);
}

function scopesIn(sets: readonly Symbolic[], binders: readonly Binder[], term: Term, run: Run): Guarded<() => Scope>[] {
  const ranges = binders.map((binder, at) => {
    const elements = elementsIn(run, sets[at] as Symbolic);
    // An outer loop splits its tuples even if an inner one has no elements.
    if (at > 0 && binder.isTuple) run.map(elements, (element) => split(run, element, binder.names.length));
    return elements;
  });
  return combinations(run, ranges.reverse()).map(({ guard, value }) => {
    const values = value.reverse();
    return { guard, value: () => bindAll(run, term.scope, binders, values) };
  });
}

/** @param field the name of the only field of the result that is used */
/**
 * Evaluates `\A`, or the negation of `\E`. A set that was made of few values is tested by these. Their order is not
 * that of the evaluator, so this is done only if the body cannot fail.
 */
export function forAll(binders: readonly Binder[], term: Term, frame: Frame, body: (scope: Scope) => Node): Node {
  const { run } = frame;
  const sets = binders.map((binder) => rangeOf(binder, term, frame));
  const [set] = sets;
  if (sets.length === 1 && set?.form === "set" && set.items !== undefined) {
    const { items } = set;
    const holds = (item: Symbolic): Node => body(bindAll(run, term.scope, binders, [item]));
    const { value: truths, failure } = run.attempt(() => run.map(items, holds));
    if (failure === NEVER) return all(truths.map(({ guard, value }) => implies(guard, value)));
  }
  return run.every(scopesIn(sets, binders, term, run), (scope) => body(scope()));
}

export function choose(term: TermOf<"choose">, frame: Frame, field?: Value): Symbolic {
  const { run } = frame;
  const { binder, body } = term.expr;
  const candidates: Guarded<Constant>[] = [];
  const elements = elementsIn(run, rangeOf(binder, term, frame));
  const isRejected = ({ guard, value }: Guarded<Constant>): Node => {
    const fits = run.andThen(guard, () => frame.truth({ expr: body, scope: bind(run, term.scope, binder, value) }));
    candidates.push({ guard: fits, value });
    return not(fits);
  };
  const { watch } = frame.context.run;
  if (watch !== undefined && elements.some(({ value }) => watch.isMoved(value.value))) {
    // An image of the state has the elements in another order, so all are tested.
    run.fail(all(elements.map(isRejected)));
    run.fail(ambiguityOf(run.heap, watch, candidates, field));
  } else run.fail(run.inTurn(elements, isRejected));
  return earliest(run, candidates);
}
