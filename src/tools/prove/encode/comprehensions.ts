import { present } from "../../../core/base/present.js";
import type { Binder, Binding, Expr, ExprNode } from "../../../core/model/ir.js";
import { isLazy } from "../../../core/model/values/evaluation-rules.js";
import { kindOf } from "../../../core/model/values/infer-bounds.js";
import { hasFunction } from "../../../core/model/values/maps.js";
import { eachChild, hasPart, namesBoundBy } from "../../../core/model/visit.js";
import { all, and, eq, not, type Term } from "../terms/term.js";
import { equal } from "./compare.js";
import { refuse } from "./errors.js";
import { evaluate, evaluateSet, evaluateSome, evaluateTerm } from "./expressions.js";
import { functionOn, heldKeys, valueOrNone, withValue } from "./functions.js";
import { requireBoundedKeys } from "./layout.js";
import { nestLoops } from "./quantifiers.js";
import {
  bindPattern,
  close,
  demand,
  isolate,
  isolateCondition,
  muted,
  report,
  type Scope,
  under,
  type Witness,
  witnessIn,
} from "./scope.js";
import {
  everyElement,
  filter,
  hasAtLeast,
  hasElement,
  isSubset,
  setOf,
  setOfValues,
  sizeOfSet,
  union,
  unlistedSet,
} from "./sets.js";
import { unlessRefused } from "./system.js";
import { isFiniteType, type TypeOf } from "./types.js";
import type { Guarded, Member, SymbolicFunction, SymbolicSet, SymbolicValue } from "./values.js";
import { asKind, asOption, firstOf, identityOf, isConstant, itemsOf, merge, NONE, variant } from "./values.js";

/*
 * Over a set that is not listed, a body is evaluated once for an arbitrary element, which records its faults for all
 * elements. The result evaluates the body again, muted, for each element or key at which it is read.
 */

type Body = (element: SymbolicValue, scope: Scope) => readonly Member[];

/** Runs the body for all elements, and joins the members that it returns. */
export function collect(set: SymbolicSet, scope: Scope, body: Body): readonly Member[] {
  return set.members().flatMap((member) => {
    if (member.unknowns.length === 0) return within(member, body(member.value, under(scope, member.guard)));
    const { result, witness, faults } = isolate(scope, member.guard, (inner) => body(member.value, inner));
    report(faults, scope, (condition) => close(member, condition));
    return within(member, within(witness, result));
  });
}

function within(outer: Witness, members: readonly Member[]): readonly Member[] {
  return members.map(({ unknowns, guard, value }) => {
    return { unknowns: [...outer.unknowns, ...unknowns], guard: and(outer.guard, guard), value };
  });
}

function only(value: SymbolicValue, guard: Term = true): readonly Member[] {
  return [{ unknowns: [], guard, value }];
}

function areListed(members: readonly Member[]): boolean {
  return members.every(({ unknowns }) => unknowns.length === 0);
}

/** Makes the function that has the value of the body for each key. */
export function tabulate(keys: SymbolicSet, scope: Scope, body: (key: SymbolicValue, scope: Scope) => SymbolicValue) {
  if (isConstant(keys)) return functionOn(keys, (key) => body(key, scope));
  collect(keys, scope, (key, inner) => only(body(key, inner)));
  return functionOn(keys, (key) => body(key, muted(scope)));
}

export function evaluateFilter(binder: Binder, predicate: Expr, scope: Scope): SymbolicSet {
  const set = evaluateSet(binder.set, scope);
  const test = (element: SymbolicValue, inner: Scope): Term =>
    evaluateTerm(predicate, bindPattern(present(binder.patterns[0]), element, inner));
  const faults = scope.faults.length;
  const members = collect(set, scope, (element, inner) => only(element, test(element, inner)));
  // The interpreter takes the branches for the elements before the fault. Here the fault ends all of them.
  if (scope.ignoresFaults && scope.faults.length > faults && isLazy(binder.set, scope.spec.model))
    refuse("a filter of sets or functions that may end in an error, inside `enabled` or `taken`");
  if (set.isListed) return setOf(members);
  const kept = filter(set, (element) => isolateCondition(muted(scope), true, (inner) => test(element, inner)).result);
  // The predicate may tell an element from an equal function with other keys.
  return hasFunction(binder.set.type) ? unlistedSet(kept.members) : kept;
}

export function evaluateThe({ binder, body, span }: ExprNode<"the">, scope: Scope): SymbolicValue {
  const set = evaluateFilter(binder, body, scope);
  demand(set.isListed ? eq(sizeOfSet(set), 1) : and(hasElement(set), not(hasAtLeast(set, 2))), "the", span, scope);
  return set.isListed ? (firstOf(set.members()) ?? NONE) : witnessIn(set, () => true, "the", scope);
}

export function evaluateMap({ binders, element }: ExprNode<"map">, scope: Scope): SymbolicSet {
  const membersIn = (outer: Scope) =>
    nestLoops(binders, outer, evaluateSet, collect, (inner) => only(evaluate(element, inner)));
  const members = membersIn(scope);
  if (areListed(members)) return setOf(members);
  return unlistedSet(() => {
    const { witness, result } = isolate(muted(scope), true, membersIn);
    return within(witness, result);
  });
}

function functionTypeOf({ type }: Expr): TypeOf<"function"> {
  const whole = kindOf(type, "function");
  if (whole.value.kind !== "option" && !isFiniteType(whole.key)) refuse("a total function on an infinite type");
  requireBoundedKeys(whole);
  return whole;
}

export function evaluateFunction(expr: ExprNode<"function">, scope: Scope): SymbolicFunction {
  const type = functionTypeOf(expr);
  const keys = scope.spec.universe.domainOf(type.key);
  const isTotal = type.value.kind !== "option";
  const pairs = nestLoops(expr.binders, scope, evaluateSet, collect, (inner, chosen) => {
    const key = chosen.length === 1 ? present(chosen[0]) : variant(0, chosen);
    demand(keys.has(key), "key", expr.span, inner);
    return only(variant(0, [scope.spec.universe.conform(key, type.key), evaluate(expr.body, inner)]));
  });
  const listed = areListed(pairs) ? listedEntries(pairs) : undefined;
  if (listed === undefined && hasFunction(type.key)) refuse("a function whose keys are too many functions");
  const forEntries = listed ? scope : mutedFor(expr, scope);
  const entryAt = listed?.entryAt ?? ((key: SymbolicValue) => computedEntry(expr, key, forEntries));
  if (isTotal) {
    const isCovered = everyElement(keys, (key) => entryAt(key).guard);
    demand(isCovered, "function", expr.span, scope);
  }
  const at = (key: SymbolicValue): SymbolicValue => {
    const { guard, value } = entryAt(key);
    return isTotal ? value : merge(guard, value, NONE);
  };
  return functionOn(keys, at, listed?.keys);
}

/** An entry can have no witness of its own. So each `the`, `min` and `max` that all entries share is evaluated here. */
function mutedFor(whole: Expr, scope: Scope): Scope {
  const hoisted = new Map(scope.hoisted);
  const visit = (expr: Expr, inner: readonly Binding[]): void => {
    const isInner = (part: Expr) =>
      part.kind === "binding" && inner.some(({ number }) => number === part.binding.number);
    const hasWitness = expr.kind === "the" || (expr.kind === "builtin" && ["min", "max"].includes(expr.name));
    const hasOtherStates = expr.kind === "prime" || (expr.kind === "enabled" && expr.outcome !== undefined);
    const hoist = () => evaluate(expr, { ...muted(scope), witnesses: scope.witnesses });
    const value = hasWitness && !hasPart(expr, [], isInner) ? unlessRefused(hoist) : undefined;
    if (value !== undefined) hoisted.set(expr, value);
    else if (!hasOtherStates) eachChild(expr, (child) => visit(child, [...inner, ...namesBoundBy(expr)]));
  };
  if (scope.witnesses !== undefined) visit(whole, []);
  return { ...muted(scope), hoisted };
}

function listedEntries(pairs: readonly Guarded[]) {
  const entries = pairs.map(({ guard, value }) => {
    return { guard, key: present(itemsOf(value)[0]), value: present(itemsOf(value)[1]) };
  });
  const keys = setOf(entries.map(({ guard, key }) => ({ guard, value: key })));
  const byKey = Map.groupBy(entries, (entry) => identityOf(entry.key));
  const areConstant = entries.every(({ key }) => isConstant(key));
  const entryAt = (wanted: SymbolicValue): Guarded => {
    const candidates = areConstant && isConstant(wanted) ? (byKey.get(identityOf(wanted)) ?? []) : entries;
    const cases = candidates.map(({ guard, key, value }) => ({ guard: and(guard, equal(key, wanted)), value }));
    return { guard: keys.has(wanted), value: firstOf(cases) ?? NONE };
  };
  return { keys, entryAt };
}

/** Evaluates the body for one key. The guard is true if the binders reach that key. */
function computedEntry({ binders, body }: ExprNode<"function">, key: SymbolicValue, scope: Scope): Guarded {
  const missing: Guarded = { guard: false, value: NONE };
  const isSingle = binders.flatMap(({ patterns }) => patterns).length === 1;
  const { isSome, content } = asOption(isSingle ? variant(0, [key]) : key);
  if (content === undefined) return missing;
  return nestLoops<SymbolicSet, Scope, Guarded>(
    binders,
    scope,
    evaluateSet,
    (set, outer, rest, position) => {
      const element = present(itemsOf(content)[position]);
      const isMember = set.has(element);
      const { guard, value } = isMember === false ? missing : rest(element, outer);
      return { guard: and(isMember, guard), value };
    },
    (inner) => ({ guard: isSome, value: evaluate(body, inner) }),
  );
}

export function evaluateEntries(expr: ExprNode<"entries">, scope: Scope): SymbolicFunction {
  const { universe } = scope.spec;
  const type = functionTypeOf(expr);
  const keys = universe.domainOf(type.key);
  const base = asKind(expr.base ? evaluateSome(expr.base, scope) : universe.blank(type), "function");
  demand(base.keys === keys || isSubset(heldKeys(base), keys), "key", expr.span, scope);
  let map = base.keys === keys ? base : functionOn(keys, (key) => valueOrNone(base, key), heldKeys(base));
  const listed = expr.entries.map((entry) => {
    const key = evaluate(entry.key, scope);
    demand(keys.has(key), "key", entry.key.span, scope);
    map = withValue(map, universe.conform(key, type.key), evaluate(entry.value, scope));
    return key;
  });
  const areDistinct = all(listed.flatMap((key, at) => listed.slice(0, at).map((other) => not(equal(key, other)))));
  demand(areDistinct, "function", expr.span, scope);
  if (type.value.kind !== "option" && base.keys !== keys)
    demand(isSubset(keys, union(base.keys, setOfValues(listed))), "function", expr.span, scope);
  return map;
}
