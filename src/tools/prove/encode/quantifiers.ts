import { present } from "../../../core/base/present.js";
import type { Binder, Expr, ExprNode, Pattern } from "../../../core/model/ir.js";
import { isLazy } from "../../../core/model/values/evaluation-rules.js";
import { conjunctsIn } from "../order/model-graph.js";
import { and, eq, implies, not, some, type Term } from "../terms/term.js";
import { less } from "./compare.js";
import { locate } from "./errors.js";
import { bindLet, enterCall, evaluateSet, evaluateTerm } from "./expressions.js";
import { compareByTags } from "./products.js";
import { bindPattern, close, isFaultless, isolateCondition, muted, report, type Scope, under } from "./scope.js";
import { everyElement, hasConstantElements, orderedElements } from "./sets.js";
import type { Guarded, SymbolicSet, SymbolicValue } from "./values.js";

/**
 * Nests one loop for each pattern of the binders. `open` evaluates a set, once for all its patterns. `loop` calls
 * `body` for its elements, and `leaf` receives the elements of all loops.
 */
export function nestLoops<Elements, S extends Scope, R>(
  binders: readonly Binder[],
  start: S,
  open: (set: Expr, scope: S) => Elements,
  loop: (elements: Elements, scope: S, body: (element: SymbolicValue, scope: S) => R, position: number) => R,
  leaf: (scope: S, chosen: readonly SymbolicValue[]) => R,
): R {
  const fromBinder = (at: number, outer: S, before: readonly SymbolicValue[]): R => {
    const binder = binders[at];
    if (binder === undefined) return leaf(outer, before);
    const elements = open(binder.set, outer);
    const fromPattern = ([pattern, ...rest]: readonly Pattern[], scope: S, chosen: readonly SymbolicValue[]): R => {
      if (pattern === undefined) return fromBinder(at + 1, scope, chosen);
      const body = (element: SymbolicValue, inner: S): R =>
        fromPattern(rest, bindPattern(pattern, element, inner), [...chosen, element]);
      return loop(elements, scope, body, chosen.length);
    };
    return fromPattern(binder.patterns, outer, before);
  };
  return fromBinder(0, start, []);
}

type Test = (element: SymbolicValue, scope: Scope) => Term;

function both(first: Test, second: Test): Test {
  return (element, scope) => {
    const isFirst = first(element, scope);
    return isFirst !== false && and(isFirst, second(element, under(scope, isFirst)));
  };
}

/** Separates the filters that the interpreter evaluates along with the use of each element. */
function openLazily(expr: Expr, scope: Scope): readonly [SymbolicSet, Test] {
  if (expr.kind === "call" && isLazy(expr, scope.spec.model)) return openLazily(...enterCall(expr, scope));
  if (expr.kind !== "filter" || !isLazy(expr, scope.spec.model)) return [evaluateSet(expr, scope), () => true];
  const [set, isSelected] = openLazily(expr.binder.set, scope);
  const pattern = present(expr.binder.patterns[0]);
  const test: Test = (element, inner) =>
    evaluateTerm(expr.predicate, bindPattern(pattern, element, { ...inner, bindings: scope.bindings }));
  return [set, both(isSelected, test)];
}

export function evaluateQuantifier({ quantifier, binders, body }: ExprNode<"quantifier">, scope: Scope): Term {
  const isExists = quantifier === "exists";
  const isDecided = nestLoops(
    binders,
    scope,
    openLazily,
    ([set, isSelected], outer, decides: Test) => search(set, outer, both(isSelected, decides)),
    (inner) => eq(evaluateTerm(body, inner), isExists),
  );
  return eq(isDecided, isExists);
}

/** True if an element passes the test. A fault counts only if no lesser element passes. */
function search(set: SymbolicSet, scope: Scope, test: Test): Term {
  if (hasConstantElements(set)) return searchInOrder(set, scope, test);
  const testAll = (outer: Scope) =>
    set.members().map((member) => {
      return { member, ...isolateCondition(outer, member.guard, (inner) => test(member.value, inner)) };
    });
  const tested = testAll(scope);
  const faulty = tested.filter(({ faults }) => faults.length > 0);
  const others = set.isListed || faulty.length === 0 ? tested : testAll(muted(scope));
  for (const { member, faults } of faulty) {
    const earlier = others.map((other) =>
      close(other.member, and(less(other.member.value, member.value), other.result)),
    );
    report(faults, scope, (condition) => close(member, and(condition, not(some(earlier)))));
  }
  return some(tested.map(({ member, result }) => close(member, result)));
}

function searchInOrder(set: SymbolicSet, scope: Scope, test: Test): Term {
  const elements = orderedElements(set, "a quantifier over");
  const outcomes = new Map<Guarded, ReturnType<typeof isolateCondition>>();
  const outcomeOf = (element: Guarded) =>
    outcomes.getOrInsertComputed(element, ({ guard, value }) =>
      isolateCondition(scope, guard, (inner) => test(value, inner)),
    );
  // The order of the language matters only if the search can end early.
  const mayEnd = (element: Guarded): boolean =>
    outcomeOf(element).faults.length > 0 || and(element.guard, outcomeOf(element).result) === true;
  const sorted = elements.toSorted((one, other) => compareByTags(one.value, other.value));
  const byTags = scope.spec.universe.reordered(elements, sorted);
  let found: Term[] = [];
  for (const element of byTags.some(mayEnd) ? elements : byTags) {
    const { guard } = element;
    const { result, faults } = outcomeOf(element);
    if (faults.length > 0) found = [some(found)];
    report(faults, scope, (condition) => and(guard, not(some(found)), condition));
    found.push(and(guard, result));
    if (found.at(-1) === true) break;
  }
  return some(found);
}

/**
 * True if the expression is true, without a fault. A `forall` that is true has evaluated its body for all
 * elements, so the order does not matter here. That saves an alternation of quantifiers.
 */
export function holds(expr: Expr, scope: Scope): Term {
  return withoutFault(scope, true, (inner) => hasValue(expr, true, inner));
}

function withoutFault(scope: Scope, assumed: Term, compute: (inner: Scope) => Term): Term {
  return isolateCondition(scope, assumed, (inner) => and(compute(inner), isFaultless(inner.faults.splice(0)))).result;
}

/** The result is true, and no fault is recorded, exactly if the expression has the wanted value without a fault. */
function hasValue(expr: Expr, wanted: boolean, scope: Scope): Term {
  switch (expr.kind) {
    case "not":
      return hasValue(expr.operand, !wanted, scope);
    case "call":
    case "let": {
      const [body, inner] = expr.kind === "call" ? enterCall(expr, scope) : [expr.body, bindLet(expr, scope)];
      return hasValue(body, wanted, inner);
    }
    case "and":
    case "or":
    case "implies": {
      if (expr.kind === "and" && wanted) return holdsEach(conjunctsIn(expr), scope);
      const [needsBoth, continues] = [wanted === (expr.kind === "and"), expr.kind !== "or"];
      const left = needsBoth ? hasValue(expr.left, continues, scope) : eq(evaluateTerm(expr.left, scope), continues);
      const right = left !== false && withoutFault(scope, left, (inner) => hasValue(expr.right, wanted, inner));
      return needsBoth ? and(left, right) : implies(left, right);
    }
    case "quantifier":
      if (wanted !== (expr.quantifier === "forall")) break;
      return locate(expr.span, scope.spec.model.source, () =>
        nestLoops(expr.binders, scope, evaluateSet, holdsForAll, (inner) => hasValue(expr.body, wanted, inner)),
      );
  }
  return eq(evaluateTerm(expr, scope), wanted);
}

/** Each conjunct has to be true without a fault, in any order. */
function holdsEach(conjuncts: readonly Expr[], scope: Scope): Term {
  const addConjunct = (earlier: Term, conjunct: Expr): Term =>
    earlier !== false &&
    and(
      earlier,
      withoutFault(scope, earlier, (inner) => hasValue(conjunct, true, inner)),
    );
  const { universe } = scope.spec;
  return universe.reordered(conjuncts, universe.order.sorted(conjuncts)).reduce(addConjunct, true);
}

function holdsForAll(set: SymbolicSet, scope: Scope, test: Test): Term {
  return everyElement(set, (element, guard) => withoutFault(scope, guard, (inner) => test(element, inner)));
}
