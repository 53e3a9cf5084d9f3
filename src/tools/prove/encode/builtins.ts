import { present } from "../../../core/base/present.js";
import { type ExprNode, type Type, unwrapped } from "../../../core/model/ir.js";
import { hasCollections } from "../../../core/model/values/domain.js";
import { kindOf } from "../../../core/model/values/infer-bounds.js";
import { all, and, implies, ite, le, max, min, not, or, sum } from "../terms/term.js";
import { messagesIn } from "./bags.js";
import { less } from "./compare.js";
import { refuseUnlisted } from "./errors.js";
import { evaluate, evaluateSome, evaluateTerm } from "./expressions.js";
import { heldKeys } from "./functions.js";
import { setLayout } from "./layout.js";
import { times } from "./logic.js";
import { isOrderable } from "./operators.js";
import { demand, demandSafeInteger, type Scope, witnessIn } from "./scope.js";
import { cellAt, concat, positionsOf, sequenceOf, slice, without } from "./sequences.js";
import {
  distinctElements,
  everyElement,
  hasElement,
  image,
  isSomeAnd,
  isSubset,
  lazySet,
  listedIfPossible,
  setOfValues,
  sizeOfSet,
  unlistedSet,
} from "./sets.js";
import type { Unknown } from "./system.js";
import type { Universe } from "./types.js";
import type { AnySequence, Guarded, SymbolicSet, SymbolicValue } from "./values.js";
import { asKind, asOption, asSequence, asTerm, isBag, isSequence, merge, NONE } from "./values.js";

export function evaluateBuiltin(expr: ExprNode<"builtin">, scope: Scope): SymbolicValue {
  const argument = (at: number) => present(expr.arguments[at]);
  const first = evaluateSome(argument(0), scope);
  const elementType = (): Type => kindOf(unwrapped(argument(0).type), "set").of;
  const nonEmpty = (): AnySequence => {
    demand(le(1, asSequence(first).length), "empty", expr.span, scope);
    return asSequence(first);
  };
  const orderable = (): SymbolicSet => {
    const hasNoNone = everyElement(asKind(first, "set"), (element) => isOrderable(element, elementType()));
    demand(hasNoNone, "none", argument(0).span, scope);
    return asKind(first, "set");
  };
  switch (expr.name) {
    case "size":
      return sizeOfSet(asKind(first, "set"));
    case "len":
      return asSequence(first).length;
    case "min":
    case "max":
      return extremeOf(listedIfPossible(orderable()), expr, scope);
    case "least":
      return min(asTerm(first), evaluateTerm(argument(1), scope));
    case "greatest":
      return max(asTerm(first), evaluateTerm(argument(1), scope));
    case "sum": {
      const elements = distinctElements(orderable(), { text: "the sum of", cause: "fold of unlisted set" });
      const total = sum(elements.map(({ guard, value }) => ite(guard, asTerm(asOption(value).content ?? 0), 0)));
      return demandSafeInteger(total, expr.span, scope);
    }
    case "head":
      return cellAt(nonEmpty(), 1) ?? NONE;
    case "last":
      return cellAt(nonEmpty(), asSequence(first).length) ?? NONE;
    case "tail":
      return without(nonEmpty(), 1);
    case "append":
      return concat(asSequence(first), sequenceOf([evaluate(argument(1), scope)]));
    case "slice": {
      const whole = asSequence(first);
      const [low, high] = [evaluateTerm(argument(1), scope), evaluateTerm(argument(2), scope)];
      demand(implies(le(low, high), and(le(1, low), le(high, whole.length))), "key", expr.span, scope);
      return slice(whole, low, high);
    }
    case "range":
      return rangeOf(first);
    case "domain":
      return isSequence(first) ? positionsOf(first) : heldKeys(asKind(first, "function"));
    case "powerset":
      return powerset(asKind(first, "set"), elementType(), scope.spec.universe);
  }
}

function rangeOf(whole: SymbolicValue): SymbolicSet {
  if (isSequence(whole) || isBag(whole)) return messagesIn(whole);
  const map = asKind(whole, "function");
  return image(heldKeys(map), (key) => asOption(map.at(key)).content ?? NONE);
}

function extremeOf(set: SymbolicSet, { name, span }: ExprNode<"builtin">, scope: Scope): SymbolicValue {
  demand(hasElement(set), "empty", span, scope);
  if (set.interval) return set.interval[name === "min" ? 0 : 1];
  const beats = (one: SymbolicValue, other: SymbolicValue) => (name === "min" ? less(one, other) : less(other, one));
  if (!set.isListed) return witnessIn(set, (best) => everyElement(set, (each) => not(beats(each, best))), name, scope);
  const [first, ...others] = set.members();
  const better = (best: Guarded, { guard, value }: Guarded): Guarded => ({
    guard: or(best.guard, guard),
    value: merge(and(guard, implies(best.guard, beats(value, best.value))), value, best.value),
  });
  return first === undefined ? NONE : others.reduce(better, first).value;
}

/** The subsets of a set with more members are not listed. */
const MAX_POWERSET = 8;

function powerset(set: SymbolicSet, type: Type, universe: Universe): SymbolicSet {
  const has = (value: SymbolicValue) => isSomeAnd(value, (subset) => isSubset(asKind(subset, "set"), set));
  if (set.isListed && set.members().length <= MAX_POWERSET) {
    const subsetOf = (bits: number): Guarded => {
      const chosen = set.members().filter((_, at) => (bits >> at) & 1);
      return { guard: all(chosen.map(({ guard }) => guard)), value: setOfValues(chosen.map(({ value }) => value)) };
    };
    return lazySet(() => times(2 ** set.members().length, subsetOf), has);
  }
  return unlistedSet(() => {
    // The layout would depend on the bounds of an inferred type.
    if (!set.isListed && hasCollections(type))
      refuseUnlisted({ text: "the subsets of", cause: "subsets of unlisted set" });
    const unknowns: Unknown[] = [];
    const value = setLayout(set, type, { name: "subset", parameters: [], unknowns, universe }).read([]);
    return [{ unknowns, guard: true, value }];
  }, has);
}
