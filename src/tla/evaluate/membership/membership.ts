import { catchFault } from "../../../core/contracts/transition-system.js";
import type { Expr } from "../../core.js";
import { reachedFrom } from "../../expressions.js";
import { contains, forEachBriefly, isExplicit, isSubset, UNSET, type Value } from "../../values/index.js";
import { countEvent, mayHaveModelValues } from "../asymmetry.js";
import { patternOf } from "../binders.js";
import { demandingName } from "../calls/arguments.js";
import { lazy, truth, value } from "../compile.js";
import { type Cell, type Code, type Context, located, type Test } from "../context.js";
import { reportingLookUps } from "../environment.js";
import { atEachUse } from "../names.js";
import { is, part, type Term, type TermOf } from "../scope.js";
import { isLazy } from "../sets.js";
import { Trait } from "../summary.js";
import { tryForErrors } from "../symmetry/eager-loops.js";
import { placeOf, resolve } from "../unfold.js";
import { mayHideError, sievedBy } from "./hidden-errors.js";

/*
 * `\in` and `\subseteq`. A union, difference or filter on the right side is tested part by part, and not built. As in
 * TLC, all its operands are evaluated first, so an error in one of them never depends on the element.
 */

type Member = (element: Value) => boolean;

/** A set among the parts, and the cell that holds its value during a test. */
interface Operand {
  readonly code: Code;
  readonly cell: Cell;
}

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
  return isWhole || (is(term, "filter") && mayHideError(term, context)) ? undefined : term;
}

/** @param operands receives the sets that have to be evaluated before a test */
function byParts(given: Term, outer: Context, isNamed: boolean, operands: Operand[]): Member | undefined {
  const term = withParts(given, outer, isNamed);
  if (term === undefined) {
    const demand = demandingName(given, outer);
    if (demand !== undefined) operands.push({ code: demand, cell: outer.frame.add() });
    return demand;
  }
  const context = term === given ? outer : atEachUse(given, outer);
  const of = (each: Expr): Member => memberOf(part(term, each), context, isNamed || term !== given, operands);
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
  const sieved = sievedBy(term, context);
  if (sieved !== undefined) operands.push(testOfAll(part(term, sieved.list), of(sieved.sieve), context));
  const [left, right] = [of(term.expr.left), of(term.expr.right)];
  if (operator === "union") return (element) => left(element) || right(element);
  const isInRight = operator === "intersection";
  return (element) => left(element) && right(element) === isInRight;
}

/** Tests each element of a list, only for the errors of the test. */
function testOfAll(list: Term, test: Member, context: Context): Operand {
  const elements = lazy(list, context);
  const visit = (element: Value): boolean => {
    test(element);
    return true;
  };
  const code = (): Value => {
    const set = elements();
    forEachBriefly(context.run.heap, set, visit);
    return set;
  };
  return { code, cell: context.frame.add() };
}

function memberOf(set: Term, context: Context, isNamed: boolean, operands: Operand[]): Member {
  const parts = byParts(set, context, isNamed, operands);
  if (parts !== undefined) return parts;
  // A variable is no error, and a kept result serves more states if it reads fewer variables.
  if (placeOf(resolve(set, context), context) !== undefined) return byValue(set, context);
  const { heap } = context.run;
  const cell = context.frame.add();
  operands.push({ code: lazy(set, context), cell });
  return (element) => contains(heap, cell.value, element);
}

function byValue(set: Term, context: Context): Member {
  const code = lazy(set, context);
  const { heap } = context.run;
  return (element) => contains(heap, code(), element);
}

function afterOperands(operands: readonly Operand[], test: Member): Member {
  return operands.reduceRight(
    (rest: Member, { code, cell }) =>
      (element) => {
        cell.value = code();
        return rest(element);
      },
    test,
  );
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
  const operands: Operand[] = [];
  const parts = byParts(right, context, false, operands);
  const test = parts ? afterOperands(operands, parts) : byValue(right, context);
  const element = reportingLookUps(value(left, context), right, context);
  const { watch, heap } = context.run;
  if (watch === undefined || !hasFilteredRange(right)) return tested(left, element, test, whole, context);
  // The first entry outside its range may hide an error of the filter in another entry. The images show that.
  const inAnyOrder: Member = (item) => {
    const isMember = test(item);
    if (!isMember && mayHaveModelValues(heap, item)) countEvent(watch, whole.expr.span);
    return isMember;
  };
  return tested(left, element, inAnyOrder, whole, context);
}

/** True for a set like `[S -> {k \in Nat : 100 \div k > 1}]`. */
function hasFilteredRange({ expr }: Term): boolean {
  const ranges = [...reachedFrom([expr])].flatMap((each) =>
    each.kind === "binary" && each.operator === "functionSet" ? each.right : [],
  );
  return [...reachedFrom(ranges)].some(({ kind }) => kind === "filter");
}

export function inclusion(left: Term, right: Term, whole: Term, context: Context): Test {
  const { heap, watch } = context.run;
  const operands: Operand[] = [];
  const parts = byParts(right, context, true, operands);
  const set = lazy(right, context);
  /** Returns false. Under `SYMMETRY`, the first element that is no member must not hide an error in another. */
  const refuse = (items: Value, isMember: Member): boolean => {
    if (watch === undefined || !isExplicit(heap, items) || !mayHaveModelValues(heap, items)) return false;
    tryForErrors(() => forEachBriefly(heap, items, (each) => isMember(each) || true), whole, context);
    return false;
  };
  const isIn = (items: Value, all: Value): boolean =>
    isSubset(heap, items, all) || (!isExplicit(heap, all) && refuse(items, (each) => contains(heap, all, each)));
  const test: Member = parts
    ? afterOperands(operands, (items) => forEachBriefly(heap, items, parts) || refuse(items, parts))
    : (items) => isIn(items, set());
  return tested(left, lazy(left, context), test, whole, context);
}
