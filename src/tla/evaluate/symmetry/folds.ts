import { present } from "../../../core/base/present.js";
import type { Span } from "../../../core/base/source.js";
import type { Expr } from "../../core.js";
import type { Native, Operator } from "../../library/index.js";
import {
  apply,
  domainOf,
  elementsOf,
  explicit,
  force,
  type Heap,
  isStorable,
  sizeOf,
  toInteger,
  UNSET,
  type Value,
} from "../../values/index.js";
import { type AsymmetryWatch, countEvent, mayHaveModelValues } from "../asymmetry.js";
import { Cell, type Context } from "../context.js";
import { type Binding, is, part, type Term, type TermOf } from "../scope.js";
import { bindingOf, resolve } from "../unfold.js";
import { inOtherOrders, repeated } from "./repeats.js";

/*
 * Native operators that visit the elements of a set in order. In an image of the state, they visit the images of these
 * elements, in another order. If the operator argument has no event, that gives the image of what this state gives in
 * the other order. So a fold is no event if each such order has the same result, and no error.
 */

type Step = (result: Value, element: Value) => Value;

/** Takes the arguments besides the base, of a call that had no error. Returns the set, and a step of the fold. */
type Fold = (h: Heap, op: Operator, third: Value, fourth: Value) => readonly [Value, Step];

const FOLDS: Readonly<Record<string, Fold>> = {
  FoldSet: (h, op, set) => [set, (result, element) => force(h, op(element, result))],
  ApaFoldSet: (h, op, set) => [set, (result, element) => force(h, op(result, element))],
  FoldFunctionOnSet: (h, op, f, keys) => [keys, (result, key) => force(h, op(apply(h, f, key), result))],
  FoldBag: (h, op, bag) => [
    domainOf(h, bag),
    (before, element) => {
      let result = before;
      for (let left = toInteger(h, apply(h, bag, element)); left > 0; left--) result = force(h, op(result, element));
      return result;
    },
  ],
};

/** The folds whose operator takes the result so far first. */
const FROM_LEFT = new Set(["ApaFoldSet", "FoldBag"]);

/** Returns the operator with a test of the other orders, if it is one of this kind. */
export function watchedFold(term: TermOf<"native">, found: Native, context: Context): Native["run"] | undefined {
  const { name } = term.expr;
  const { heap, analysis } = context.run;
  const watch = present(context.run.watch);
  const mayRepeat = !analysis.hasEffect(term);
  const verify = (given: Value, agrees: (set: Value) => boolean): void => {
    if (!mayHaveModelValues(heap, given)) return;
    const set = explicit(heap, given);
    if (sizeOf(heap, set) < 2) return;
    if (!(mayRepeat && isStorable(heap, set) && agrees(set))) countEvent(watch, causeOf(term));
  };
  if (name === "SetToSeq") {
    return (natives, given) => {
      const result = found.run(natives, given);
      verify(given as Value, (set) => inOtherOrders(watch, set, () => false));
      return result;
    };
  }
  if (name === "MapThenFoldSet") {
    // Any other `choose` fixes the order itself, or has its own events.
    if (!takesFirst(part(term, present(term.expr.args[3])), context)) return found.run;
    return (_, op, base, map, _choose, given) => {
      const step: Step = (result, element) => force(heap, (op as Operator)((map as Operator)(element), result));
      const inOrder = (order: readonly Value[]): Value => order.reduceRight(step, base as Value);
      const result = inOrder(elementsOf(heap, explicit(heap, given as Value)));
      verify(
        given as Value,
        (set) =>
          commutes(heap, watch, set, step, base as Value) ||
          inOtherOrders(watch, set, (order) => inOrder(order) === result),
      );
      return result;
    };
  }
  const fold = FOLDS[name];
  if (fold === undefined) return undefined;
  const total = FROM_LEFT.has(name) ? 0 : 1;
  const isSum = accumulates(part(term, present(term.expr.args[0])), total, context, summandsOf);
  return (natives, ...args) => {
    const [op, base, third, fourth] = args as [Operator, Value, Value, Value];
    // No partial sum of any order exceeds this.
    let bound = isSum ? distance(base, 1) : Infinity;
    const measured: Operator = (first, second) => {
      const sum = op(first, second);
      bound += distance(sum, total === 0 ? first : second);
      return sum;
    };
    const result = found.run(natives, isSum ? measured : op, base, third, fourth);
    if (bound < 2 ** 31) return result;
    const [given, step] = fold(heap, op, third, fourth);
    verify(
      given,
      (set) =>
        commutes(heap, watch, set, step, base) ||
        inOtherOrders(watch, set, (order) => order.reduce(step, base) === result),
    );
    return result;
  };
}

/** A built-in definition such as `FoldFunction` only passes its operator on. The text of that operator says more. */
function causeOf(term: TermOf<"native">): Span {
  let { span } = term.expr;
  for (let given = part(term, present(term.expr.args[0])); is(given, "lambda"); span = given.expr.span) {
    const { body, parameters } = given.expr;
    const target = body.kind === "call" ? body.target : undefined;
    const isPassedOn = target?.kind === "parameter" && target.arity === parameters.length;
    const binding: Binding | undefined = isPassedOn ? given.scope.find(target) : undefined;
    if (binding?.kind !== "term") break;
    given = binding.term;
  }
  return span;
}

/** Returns the distance between two small integers, whose ids are odd. */
function distance(one: Value, other: Value): number {
  return one & other & 1 ? Math.abs(one - other) / 2 : Infinity;
}

/** True if all orders have the same result. False if trying those of the images is cheaper. */
function commutes(heap: Heap, watch: AsymmetryWatch, set: Value, step: Step, base: Value): boolean {
  const times = 2 ** (sizeOf(heap, set) - 1);
  return times <= watch.permutations && repeated(watch, times, () => subsetsAgree(elementsOf(heap, set), step, base));
}

/** True if each subset has one result, whichever element comes last. */
function subsetsAgree(elements: readonly Value[], step: Step, base: Value): boolean {
  const results = [base];
  for (let subset = 1; subset < 1 << elements.length; subset++) {
    let known = UNSET;
    for (let at = 0; at < elements.length; at++) {
      if ((subset & (1 << at)) === 0) continue;
      const result = step(results[subset ^ (1 << at)] as Value, elements[at] as Value);
      if (known !== UNSET && result !== known) return false;
      known = result;
    }
    results.push(known);
  }
  return true;
}

/** Returns the body of an operator argument with a new cell for each parameter, and a test for the use of one. */
function opened(operator: Term, parameter: number, context: Context) {
  const { parameters, body } = (operator as TermOf<"lambda">).expr;
  const scope = operator.scope.with(parameters.map((name) => [name, { kind: "cell", cell: new Cell() }]));
  const own = scope.get(present(parameters[parameter]));
  const isParameter = (term: Term): boolean => {
    const meaning = resolve(term, context);
    return is(meaning, "call") && bindingOf(meaning) === own;
  };
  return { body: { expr: body, scope }, own, isParameter };
}

/** True for `LAMBDA S : CHOOSE x \in S : TRUE`. */
function takesFirst(operator: Term, context: Context): boolean {
  const { body, isParameter } = opened(operator, 0, context);
  const choice = resolve(body, context);
  if (!is(choice, "choose")) return false;
  const { binder, body: condition } = choice.expr;
  if (binder.set === undefined || binder.isTuple) return false;
  return condition.kind === "boolean" && condition.value && isParameter(part(choice, binder.set));
}

/** Returns the operands if the expression applies a certain operation, which is commutative and associative. */
type OperandsOf = (expr: Expr) => readonly Expr[] | undefined;

const summandsOf: OperandsOf = (expr) =>
  expr.kind === "native" && expr.module === "Naturals" && expr.name === "+" ? expr.args : undefined;

const unitedSetsOf: OperandsOf = (expr) =>
  expr.kind === "binary" && expr.operator === "union" ? [expr.left, expr.right] : undefined;

/** True for a fold whose text shows a sum or a union. All orders that have no error then give the same result. */
export function isSumOrUnion(term: TermOf<"native">, context: Context): boolean {
  const { name, args } = term.expr;
  if (FOLDS[name] === undefined) return false;
  const operator = part(term, present(args[0]));
  const total = FROM_LEFT.has(name) ? 0 : 1;
  return [summandsOf, unitedSetsOf].some((operandsOf) => accumulates(operator, total, context, operandsOf));
}

/** True if an operator returns one of its parameters, combined with a value that does not depend on that parameter. */
function accumulates(operator: Term, parameter: number, context: Context, operandsOf: OperandsOf): boolean {
  const { body, own, isParameter } = opened(operator, parameter, context);
  const mayUse = ({ expr, scope }: Term, seen = new Set<Binding | undefined>()): boolean =>
    scope.module !== operator.scope.module ||
    [...context.run.analysis.of(expr).free.keys()].some((name) => {
      const binding = name.kind === "parameter" ? scope.find(name) : undefined;
      return (
        binding === own || (binding?.kind === "term" && !seen.has(binding) && mayUse(binding.term, seen.add(binding)))
      );
    });
  const isSum = (given: Term): boolean => {
    const term = resolve(given, context);
    const inner = (expr: Expr): Term => part(term, expr);
    if (is(term, "if"))
      return !mayUse(inner(term.expr.condition)) && isSum(inner(term.expr.then)) && isSum(inner(term.expr.else));
    const operands = operandsOf(term.expr);
    if (operands === undefined) return isParameter(term);
    const [left, right] = operands.map(inner) as [Term, Term];
    return (isParameter(left) && !mayUse(right)) || (isParameter(right) && !mayUse(left));
  };
  return isSum(body);
}
