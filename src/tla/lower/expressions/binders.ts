import type { Binder } from "../../core.js";
import { part, type Scope, type Term, type TermOf } from "../../evaluate/index.js";
import type { Value } from "../../values/index.js";
import { ambiguityOf } from "../symmetry/events.js";
import { all, equals, type Guarded, literal, type Node, not } from "../terms/index.js";
import { contentsOf, elementsIn, itemsOf, listOf } from "../values/access.js";
import { combinations, earliest } from "../values/cases.js";
import { chooseItem, inAnyOrder, passAll } from "../values/items.js";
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

/** Returns the values that a bound name takes. */
type Lister = typeof contentsOf;

/** Returns the scopes of a body, the first binder fastest. Making one can fail. */
export function scopesOf(
  binders: readonly Binder[],
  term: Term,
  frame: Frame,
  list: Lister = elementsIn,
): Guarded<() => Scope>[] {
  const sets = binders.map((binder) => rangeOf(binder, term, frame));
  return scopesIn(sets, binders, term, frame.run, list);
}

function scopesIn(
  sets: readonly Symbolic[],
  binders: readonly Binder[],
  term: Term,
  run: Run,
  list: Lister,
): Guarded<() => Scope>[] {
  const ranges = binders.map((binder, at) => {
    const elements = list(run, sets[at] as Symbolic);
    // An outer loop splits its tuples even if an inner one has no elements.
    if (at > 0 && binder.isTuple) run.map(elements, (element) => split(run, element, binder.names.length));
    return elements;
  });
  return combinations(run, ranges.reverse()).map(({ guard, value }) => {
    const values = value.reverse();
    return { guard, value: () => bindAll(run, term.scope, binders, values) };
  });
}

/** Evaluates `\A`, or the negation of `\E`. */
export function forAll(binders: readonly Binder[], term: Term, frame: Frame, body: (scope: Scope) => Node): Node {
  const { run } = frame;
  const sets = binders.map((binder) => rangeOf(binder, term, frame));
  const holds = (scope: () => Scope): Node => body(scope());
  const testItems = (): Node => passAll(run, scopesIn(sets, binders, term, run, contentsOf), holds);
  const byItems = sets.some(listOf) ? inAnyOrder(run, sets, testItems) : undefined;
  if (byItems !== undefined) return byItems;
  const scopes = scopesIn(sets, binders, term, run, elementsIn);
  return sets.some((each) => mayBePermuted(each, frame)) ? passAll(run, scopes, holds) : run.every(scopes, holds);
}

/** True if an image of the state may have the elements in another order. Then none may hide the failure of another. */
export function mayBePermuted(set: Symbolic, { run, context }: Frame): boolean {
  const { watch } = context.run;
  return watch !== undefined && elementsIn(run, set).some(({ value }) => watch.isMoved(value.value));
}

/** @param field the name of the only field of the result that is used */
export function choose(term: TermOf<"choose">, frame: Frame, field?: Value): Symbolic {
  const { run } = frame;
  const { binder, body } = term.expr;
  const { watch } = frame.context.run;
  const whole = rangeOf(binder, term, frame);
  const test = (value: Symbolic): Node => frame.truth({ expr: body, scope: bind(run, term.scope, binder, value) });
  const item = watch === undefined ? chooseItem(run, whole, test) : undefined;
  if (item !== undefined) return item;
  const candidates: Guarded<Constant>[] = [];
  const elements = elementsIn(run, whole);
  const isRejected = ({ guard, value }: Guarded<Constant>): Node => {
    const fits = run.andThen(guard, () => test(value));
    candidates.push({ guard: fits, value });
    return not(fits);
  };
  if (watch !== undefined && elements.some(({ value }) => watch.isMoved(value.value))) {
    // An image of the state has the elements in another order, so all are tested.
    run.fail(all(elements.map(isRejected)));
    run.fail(ambiguityOf(run.heap, watch, candidates, field));
  } else run.fail(run.inTurn(elements, isRejected));
  return earliest(run, candidates);
}
