import { present } from "../../../core/base/present.js";
import type { Span } from "../../../core/base/source.js";
import type { Binding, Expr, Pattern } from "../../../core/model/ir.js";
import { all, and, eq, not, or, some, type Term, within } from "../terms/term.js";
import { equal } from "./compare.js";
import { refuseUnlisted } from "./errors.js";
import { forSome, given } from "./logic.js";
import { MAX_INT } from "./magnitudes.js";
import { tagOf } from "./products.js";
import { anyElement, hasElement } from "./sets.js";
import type { Spec } from "./spec.js";
import type { SymbolicFault, Unknown } from "./system.js";
import { asKind, asOption, type Member, NONE, type SymbolicSet, type SymbolicValue } from "./values.js";

/*
 * Evaluation continues after a fault, with an arbitrary value. So the first fault on a path has its exact condition,
 * and a later one can only be wrongly true if an earlier one is true. Their disjunction is exact. It has to be: a claim
 * is also assumed, and a stricter meaning there would exclude real states.
 */

interface Bindings {
  readonly number: number;
  readonly value: SymbolicValue;
  readonly outer: Bindings | undefined;
}

/** Unknowns that are defined by a condition, such as the maximum of a set. For finite sets it has a solution. */
export type Witness = Omit<Member, "value">;

/** The context of an evaluation. Only its two lists are changed in place. */
export interface Scope {
  readonly spec: Spec;
  readonly state: readonly SymbolicValue[];
  readonly next?: readonly SymbolicValue[] | undefined;
  readonly bindings?: Bindings | undefined;
  /** True if evaluation gets here from where `faults` was begun. */
  readonly guard: Term;
  /** True wherever `faults` count. It only simplifies them. */
  readonly known: Term;
  readonly faults: SymbolicFault[];
  /** Undefined where no formula could bind them. */
  readonly witnesses: Witness[] | undefined;
  /** The values of some parts of the muted expression. A call does not pass them on. */
  readonly hoisted?: ReadonlyMap<Expr, SymbolicValue> | undefined;
  /** The number of recursive calls in progress. */
  readonly depth: number;
  /** True inside `enabled` and `taken`, where a branch with a fault is merely no step. */
  readonly ignoresFaults?: boolean;
}

export function newScope(spec: Spec, state: readonly SymbolicValue[] = []): Scope {
  return { spec, state, guard: true, known: true, faults: [], witnesses: undefined, depth: 0 };
}

export function under<S extends Scope>(scope: S, condition: Term): S {
  return condition === true ? scope : { ...scope, guard: and(scope.guard, condition) };
}

/** Returns a scope in which to evaluate an expression again, whose faults are already recorded for all elements. */
export function muted(scope: Scope): Scope {
  return { ...scope, guard: true, known: false, faults: [], witnesses: undefined };
}

/** Records a fault for the case that the condition is false. */
export function demand(condition: Term, kind: SymbolicFault["kind"], span: Span, scope: Scope): void {
  if (condition === true || scope.known === false) return;
  const rest = given(scope.known, given(scope.guard, condition));
  report([{ kind, span, source: scope.spec.model.source, condition: not(rest) }], scope);
}

/** Returns the result of an operation. Records its overflow as a fault, if its operands are bounded. */
export function demandSafeInteger(result: Term, span: Span, scope: Scope): Term {
  if (scope.spec.universe.overflows.has(span))
    demand(within(result, { low: -MAX_INT, high: MAX_INT }), "overflow", span, scope);
  return result;
}

export function report(faults: readonly SymbolicFault[], scope: Scope, change = (condition: Term) => condition): void {
  for (const fault of faults) {
    const condition = and(scope.guard, change(fault.condition));
    if (condition !== false) scope.faults.push({ ...fault, condition });
  }
}

export function isFaultless(faults: readonly SymbolicFault[]): Term {
  return all(faults.map(({ condition }) => not(condition)));
}

/** Joins the faults of the same kind and place, and leaves out those with the condition of an earlier one. */
export function joinedFaults(faults: readonly SymbolicFault[], change = (condition: Term) => condition) {
  const groups = new Map<string, SymbolicFault[]>();
  const seen = new Set<Term>();
  for (const fault of faults) {
    if (seen.has(fault.condition)) continue;
    seen.add(fault.condition);
    groups.getOrInsert(`${fault.kind} ${fault.span.start} ${fault.span.end}`, []).push(fault);
  }
  return [...groups.values()].map((group): SymbolicFault => {
    return { ...present(group[0]), condition: change(some(group.map(({ condition }) => condition))) };
  });
}

interface Isolated<T> {
  readonly result: T;
  readonly witness: Witness;
  /** They count if the guard of the outer scope and the assumed condition are true. The caller reports them. */
  readonly faults: readonly SymbolicFault[];
}

export function isolate<T>(scope: Scope, assumed: Term, compute: (inner: Scope) => T): Isolated<T> {
  const witnesses: Witness[] = [];
  const inner: Scope = { ...scope, guard: true, known: and(scope.known, scope.guard, assumed), faults: [], witnesses };
  const result = compute(inner);
  const witness = joinedWitnesses(witnesses);
  return { result, witness, faults: joinedFaults(inner.faults, (condition) => close(witness, condition)) };
}

/** Like `isolate`, but the result does not depend on the witness. */
export function isolateCondition(scope: Scope, assumed: Term, compute: (inner: Scope) => Term): Isolated<Term> {
  const isolated = isolate(scope, assumed, compute);
  return { ...isolated, result: close(isolated.witness, isolated.result) };
}

export function joinedWitnesses(witnesses: readonly Witness[]): Witness {
  return { unknowns: witnesses.flatMap(({ unknowns }) => unknowns), guard: all(witnesses.map(({ guard }) => guard)) };
}

export function close({ unknowns, guard }: Witness, condition: Term): Term {
  return forSome(unknowns, and(guard, condition));
}

/** Returns the element that passes a test. Unless the set is empty or there is a fault, exactly one has to pass. */
export function witnessIn(set: SymbolicSet, test: (element: SymbolicValue) => Term, name: string, scope: Scope) {
  if (scope.witnesses === undefined)
    refuseUnlisted({ text: `\`${name}\` in this place, of`, cause: "choice from unlisted set" });
  const { unknowns, guard, value } = anyElement(set, name);
  // With free unknowns for an empty set, `{max(f(x)) for x in s}` would be infinite, and have no maximum itself.
  const isBlank = and(not(hasElement(set)), all(unknowns.map(hasFixedValue)));
  scope.witnesses.push({ unknowns, guard: or(isBlank, and(guard, test(value))) });
  return value;
}

/** Leaves an integer one value. A boolean has only two, and no quantifier binds a function. */
function hasFixedValue(unknown: Unknown): Term {
  if (!("operator" in unknown) || unknown.sort === "Bool") return true;
  return eq(unknown, Math.max(unknown.low, Math.min(unknown.high, 0)));
}

export function bind<S extends Scope>(scope: S, { number }: Pick<Binding, "number">, value: SymbolicValue): S {
  return { ...scope, bindings: { number, value, outer: scope.bindings } };
}

export function lookUp({ number, name }: Binding, scope: Scope): SymbolicValue {
  for (let each = scope.bindings; each !== undefined; each = each.outer) if (each.number === number) return each.value;
  throw new Error(`internal error: ${name} is not bound`);
}

/** Returns the condition that the value matches, and a scope that binds all names of the pattern. */
export function match<S extends Scope>(pattern: Pattern, value: SymbolicValue, scope: S): readonly [Term, S] {
  if (pattern.kind === "wildcard") return [true, scope];
  if (pattern.kind === "binding") return [true, bind(scope, pattern.binding, value)];
  if (pattern.kind === "literal") return [equal(pattern.value ?? NONE, value), scope];
  const { isSome, content } = asOption(value);
  const product = content === undefined ? undefined : asKind(content, "product");
  const tag = pattern.kind === "variant" ? tagOf(pattern.variant, product?.order) : 0;
  const items = product?.items.get(tag);
  const parts =
    pattern.kind === "record"
      ? pattern.fields
      : (pattern.kind === "tuple" ? pattern.items : pattern.arguments).map((part, field) => ({ pattern: part, field }));
  const rankOf = (field: number): number => product?.order?.[tag]?.fields.indexOf(field) ?? 0;
  const ordered = parts.toSorted((one, other) => rankOf(one.field) - rankOf(other.field));
  return ordered.reduce<readonly [Term, S]>(
    ([isMatch, outer], part) => {
      const [isPartMatch, inner] = match(part.pattern, items?.[part.field] ?? NONE, outer);
      return [items !== undefined && and(isMatch, isPartMatch), inner];
    },
    [product !== undefined && and(isSome, eq(product.tag, tag)), scope],
  );
}

/** Binds the names of a pattern that always matches. */
export function bindPattern<S extends Scope>(pattern: Pattern, value: SymbolicValue, scope: S): S {
  return match(pattern, value, scope)[1];
}
