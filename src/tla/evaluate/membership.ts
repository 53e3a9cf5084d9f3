import { catchFault } from "../../engine/transition-system.js";
import type { Expr } from "../core.js";
import { contains, forEach, isSubset, UNSET, type Value } from "../values/index.js";
import { patternOf } from "./binders.js";
import { lazy, truth, value } from "./compile.js";
import { type Context, located, type Test } from "./context.js";
import { reportingLookUps } from "./environment.js";
import { is, part, type Term, type TermOf } from "./scope.js";
import { isLazy } from "./sets.js";
import { Trait } from "./summary.js";
import { resolve } from "./unfold.js";

/* `\in` and `\subseteq`. A union, difference or filter on the right side is tested part by part, and not built. */

type Member = (element: Value) => boolean;

/** Entries of the table in which a test against a constant set keeps its true results. */
const KEPT_BITS = 12;

/** False if a constant set cannot be built. A test can succeed all the same. */
function hasValue(set: Term, context: Context): boolean {
  return catchFault(
    () => lazy(set, context)() !== UNSET,
    () => false,
  );
}

/** Returns the filter or operation that a set names. Undefined if the set is best tested by its value. */
export function withParts(
  given: Term,
  context: Context,
  isNamed: boolean,
): TermOf<"filter"> | TermOf<"binary"> | undefined {
  const term = resolve(given, context);
  if (!is(term, "filter") && !is(term, "binary")) return undefined;
  // The name has one value, but its parts would draw again.
  if (term !== given && (context.run.analysis.facts(term).traits & Trait.anew) !== 0) return undefined;
  // A name keeps its value, which is cheaper unless the set is huge.
  const base = is(term, "filter") ? part(term, term.expr.binder.set ?? term.expr) : term;
  const isWhole = context.run.analysis.isFixed(given)
    ? hasValue(given, context)
    : (isNamed || term !== given) && !isLazy(base, context);
  return isWhole ? undefined : term;
}

function byParts(given: Term, context: Context, isNamed: boolean): Member | undefined {
  const term = withParts(given, context, isNamed);
  if (term === undefined) return undefined;
  const of = (each: Expr): Member => memberOf(part(term, each), context, isNamed || term !== given);
  if (is(term, "filter") && term.expr.binder.set !== undefined) {
    const isInBase = of(term.expr.binder.set);
    const { cell, split, scope } = patternOf(term.expr.binder, term, context);
    const test = truth({ expr: term.expr.body, scope }, context);
    return (element) => {
      if (!isInBase(element)) return false;
      cell.value = element;
      split?.();
      return test();
    };
  }
  if (is(term, "filter")) return undefined;
  const { operator } = term.expr;
  if (operator !== "union" && operator !== "intersection" && operator !== "difference") return undefined;
  const [left, right] = [of(term.expr.left), of(term.expr.right)];
  if (operator === "union") return (element) => left(element) || right(element);
  const isInRight = operator === "intersection";
  return (element) => left(element) && right(element) === isInRight;
}

function memberOf(set: Term, context: Context, isNamed: boolean): Member {
  const parts = byParts(set, context, isNamed);
  if (parts !== undefined) return parts;
  const code = lazy(set, context);
  const { heap } = context.run;
  return (element) => contains(heap, code(), element);
}

/**
 * Keeps the ids for which a test against a constant set was true. An id stands for one value for ever. A test with an
 * event of `Runtime.watch` is not kept, because each use has to repeat the event. Nor is one with a choice that
 * a recursion repeats in other orders.
 */
function kept(test: Member, set: Term, context: Context): Member {
  if (!context.run.analysis.isFixed(set)) return test;
  const { watch, heap } = context.run;
  let known: Int32Array | undefined;
  return (element) => {
    if ((element & 1) === 1) return test(element);
    const at = Math.imul(element, 0x9e37_79b1) >>> (32 - KEPT_BITS);
    if (known?.[at] === element) return true;
    const events = watch?.events;
    const { unrepeatable } = heap;
    if (!test(element)) return false;
    if (watch?.events !== events || heap.unrepeatable !== unrepeatable) return true;
    known ??= new Int32Array(1 << KEPT_BITS);
    known[at] = element;
    return true;
  };
}

function tested(left: Term, code: () => Value, test: Member, whole: Term, { run }: Context): Test {
  return () => {
    const element = code();
    try {
      return test(element);
    } catch (error) {
      throw located(error, run, whole.expr.span, [left.expr], [element]);
    }
  };
}

export function membership(left: Term, right: Term, whole: Term, context: Context): Test {
  const test = memberOf(right, context, false);
  const isCostly = context.run.analysis.isFixed(right) && isLazy(right, context);
  const element = reportingLookUps(value(left, context), right, context);
  return tested(left, element, isCostly ? kept(test, right, context) : test, whole, context);
}

export function inclusion(left: Term, right: Term, whole: Term, context: Context): Test {
  const { heap } = context.run;
  const parts = byParts(right, context, true);
  const set = lazy(right, context);
  const test: Member = parts ? (items) => forEach(heap, items, parts) : (items) => isSubset(heap, items, set());
  return tested(left, lazy(left, context), kept(test, right, context), whole, context);
}
