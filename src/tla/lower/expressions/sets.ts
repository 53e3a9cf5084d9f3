import { present } from "../../../core/base/present.js";
import { Unsupported } from "../../../core/contracts/language/unsupported.js";
import type { Expr } from "../../core.js";
import { is, part, type Term, type TermOf } from "../../evaluate/index.js";
import { sievedBy } from "../../evaluate/membership/hidden-errors.js";
import { withParts } from "../../evaluate/membership/membership.js";
import { BINARY, unionOf } from "../../evaluate/sets.js";
import { recordSet, subsets as subsetsOfValue, unionAll, type Value } from "../../values/index.js";
import { ALWAYS, type Guarded, type Node, not } from "../terms/index.js";
import { contentsOf, elementsIn, isListable, listOf, membersOf, only } from "../values/access.js";
import { contains, functions, isSubset, subsets } from "../values/described.js";
import { areAll, passAll, wideListOf } from "../values/items.js";
import { difference, filter, filterItems, intersection, union } from "../values/sets.js";
import { type Members, type Symbolic, unguarded } from "../values/symbolic.js";
import { bind, mayBePermuted, rangeOf, scopesOf } from "./binders.js";
import type { Frame } from "./frame.js";
import { entriesOf } from "./functions.js";

/** Lets the evaluator compute an operation if all its operands are constants. */
export function folded(
  operands: readonly Symbolic[],
  { run }: Frame,
  compute: (...values: Value[]) => Value,
): Symbolic | undefined {
  if (!operands.every((operand) => operand.form === "constant")) return undefined;
  return run.computed(() => compute(...operands.map(({ value }) => value)));
}

function certain<T>(values: readonly T[]): Guarded<T>[] {
  return values.map((value) => ({ guard: ALWAYS, value }));
}

/** Lists a set in a place where the evaluator also takes an infinite one. */
export function finiteMembers(set: Symbolic, { run }: Frame): Members {
  if (!isListable(run, set)) throw new Unsupported("an infinite set or function that depends on the state", undefined);
  return membersOf(run, set);
}

/** Returns a set of records or tuples. */
export function product(keys: Value, sets: readonly Symbolic[], frame: Frame): Symbolic {
  const { run } = frame;
  return (
    folded(sets, frame, (...values) => recordSet(run.heap, keys, values)) ??
    functions(run, entriesOf(keys, sets, frame))
  );
}

export function powerSet(operand: Term, frame: Frame): Symbolic {
  const base = frame.lazy(operand);
  return folded([base], frame, (value) => subsetsOfValue(frame.run.heap, value)) ?? subsets(frame.run, base);
}

export function setOperation(term: TermOf<"binary">, frame: Frame): Symbolic {
  const { run } = frame;
  const { operator, left, right } = term.expr;
  const [a, b] = [frame.lazy(part(term, left)), frame.lazy(part(term, right))];
  const constant = folded([a, b], frame, (one, other) => present(BINARY[operator])(run.heap, one, other));
  if (constant !== undefined) return constant;
  if (operator === "union") return union(run, certain([a, b]));
  if (operator !== "functionSet") return (operator === "difference" ? difference : intersection)(run, a, b);
  only(run, b, "set");
  return functions(run, new Map(Array.from(finiteMembers(a, frame), ([key, guard]) => [key, { guard, value: b }])));
}

type Member = (element: Symbolic) => Node;

function conditionOf({ expr: { binder, body }, scope }: TermOf<"filter">, frame: Frame): Member {
  return (element) => frame.truth({ expr: body, scope: bind(frame.run, scope, binder, element) });
}

export function filtered(term: TermOf<"filter">, frame: Frame): Symbolic {
  const whole = rangeOf(term.expr.binder, term, frame);
  const [items, test] = [listOf(whole), conditionOf(term, frame)];
  return items ? filterItems(frame.run, items, test) : filter(frame.run, finiteMembers(whole, frame), test);
}

/** Evaluates the items of `{a, b}` or `{e : x \in S}`. */
export function listed(
  term: TermOf<"set"> | TermOf<"image">,
  frame: Frame,
  evaluate: (item: Term) => Symbolic,
): Guarded<Symbolic>[] {
  const { expr } = term;
  if (expr.kind === "set") return certain(expr.items.map((item) => evaluate(part(term, item))));
  const scopes = scopesOf(expr.binders, term, frame, contentsOf);
  return frame.run.map(scopes, (scope) => evaluate({ expr: expr.body, scope: scope() }));
}

/** `UNION operand` */
export function bigUnion(operand: Term, frame: Frame): Symbolic {
  const { run } = frame;
  if (!is(operand, "image") && !is(operand, "set")) {
    const sets = frame.lazy(operand);
    return folded([sets], frame, (value) => unionAll(run.heap, value)) ?? union(run, elementsIn(run, sets));
  }
  const parts = listed(operand, frame, (item) => frame.lazy(item));
  if (parts.some(({ guard }) => guard !== ALWAYS)) return union(run, parts);
  return folded(unguarded(parts), frame, (...sets) => unionOf(run.heap, sets)) ?? union(run, parts);
}

function byParts(given: Term, frame: Frame, isNamed: boolean): Member | undefined {
  const { run } = frame;
  const term = withParts(given, frame.context, isNamed);
  if (term === undefined) return undefined;
  const of = (each: Expr): Member => memberOf(part(term, each), frame, isNamed || term !== given);
  const both =
    (first: Member, second: Member): Member =>
    (element) =>
      run.andThen(first(element), () => second(element));
  const outside =
    (test: Member): Member =>
    (element) =>
      not(test(element));
  if (is(term, "filter")) return term.expr.binder.set && both(of(term.expr.binder.set), conditionOf(term, frame));
  const { operator, left, right } = term.expr;
  const sieved = sievedBy(term, frame.context);
  if (sieved !== undefined) run.map(elementsIn(run, frame.lazy(part(term, sieved.list))), of(sieved.sieve));
  if (operator === "union") return outside(both(outside(of(left)), outside(of(right))));
  if (operator === "difference") return both(of(left), outside(of(right)));
  return operator === "intersection" ? both(of(left), of(right)) : undefined;
}

/** Evaluates all operands of the set at once, so that they fail even where no test needs them. */
export function memberOf(set: Term, frame: Frame, isNamed = false): Member {
  const parts = byParts(set, frame, isNamed);
  if (parts !== undefined) return parts;
  const whole = frame.lazy(set);
  return (element) => contains(frame.run, whole, element);
}

/** `left \subseteq right` */
export function inclusion(left: Term, right: Term, frame: Frame): Node {
  const { run } = frame;
  const subset = frame.lazy(left);
  const parts = byParts(right, frame, true);
  const isEager = () => subset.form !== "described" && !wideListOf(subset) && mayBePermuted(subset, frame);
  if (parts) return isEager() ? passAll(run, elementsIn(run, subset), parts) : areAll(run, subset, parts);
  const whole = frame.lazy(right);
  if (whole.form !== "described" || !isEager()) return isSubset(run, subset, whole);
  return passAll(run, elementsIn(run, subset), (element) => contains(run, whole, element));
}
