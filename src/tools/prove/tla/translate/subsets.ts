import type { Declaration, Expr, Name } from "../../../../tla/core.js";
import { reachedFrom } from "../../../../tla/evaluate/index.js";
import { numberIn } from "./bounds.js";
import { isFalse } from "./code.js";
import { translateValue } from "./expressions.js";
import { elementTypeOf, member, writeSet } from "./relations.js";
import { attempt, open, reaches, type Scope, type Term } from "./scope.js";
import { setType } from "./sets.js";
import { refuse, Untranslatable } from "./translation.js";
import { isBounded, soleOf, type Type } from "./types.js";
import { numeral } from "./values.js";

/* A constant of `--every` can be any subset of a finite set, or any family of such. Only `ASSUME`s restrict it. */

/** An assumption by which a constant, or each of its members, is a subset of `set`. */
export interface Inclusion {
  readonly assumption: Term;
  readonly set: Term;
  readonly isFamily: boolean;
}

const isName = (expr: Expr, name: Name): boolean => expr.kind === "call" && expr.target === name;

/** Returns S for `x \subseteq S` and `x \in SUBSET S`. */
function supersetIn(expr: Expr, isSubject: (left: Expr) => boolean): Expr | undefined {
  if (expr.kind !== "binary" || !isSubject(expr.left)) return undefined;
  const { operator, right } = expr;
  if (operator === "subsetEq") return right;
  return operator === "in" && right.kind === "unary" && right.operator === "subsets" ? right.operand : undefined;
}

export function inclusionsOf(constant: Declaration, assumption: Term): readonly Inclusion[] {
  const { expr, scope } = assumption;
  const isConstant = (each?: Expr): boolean => each !== undefined && isName(open(each, scope).expr, constant);
  const found = (set: Expr | undefined, isFamily: boolean) =>
    set ? [{ assumption, set: { expr: set, scope }, isFamily }] : [];
  if (expr.kind !== "forall") return found(supersetIn(expr, isConstant), false);
  // A binder over another set, which may be empty, would say nothing.
  if (!expr.binders.every(({ set, isTuple }) => !isTuple && isConstant(set))) return [];
  const isMember = (each: Expr) => expr.binders.some(({ names }) => names.some((name) => isName(each, name)));
  return (expr.body.kind === "and" ? expr.body.items : [expr.body])
    .flatMap((part) => found(supersetIn(part, isMember), true))
    .filter(({ set }) => ![...reachedFrom([set.expr])].some(isMember));
}

/** Returns a type that has all elements of the constant. */
export function elementsWithin({ set: { expr, scope }, isFamily }: Inclusion): Type {
  const set = translateValue(expr, scope);
  // An infinite set has no code. Its type would cover only a cut.
  const [code, type] = [writeSet(set), elementTypeOf(set)];
  if (code.dependsOnCut || code.hasError || type.length === 0 || !isBounded(type))
    refuse("every subset of this set", expr.span);
  return isFamily ? setType(type) : type;
}

/** A constant of `--every` whose value is a set of integers, and that no `ASSUME` puts in a finite set. */
export interface NumberSet {
  /** The first elements in the configuration, in ascending order. */
  readonly sample: readonly number[];
  /** The proof covers the finite, nonempty sets of the integers from this one on. It may be `-Infinity`. */
  readonly least: number;
}

const MAX_SAMPLE = 10_000;

/** Its elements start where the assumptions do. If they give no start, that is 1, or a smaller configured element. */
export function numberSetOf(constant: Declaration, assumptions: readonly Term[], root: Scope): NumberSet | undefined {
  const supersets = assumptions.flatMap((each) => inclusionsOf(constant, each)).map(({ set }) => set);
  const sample = constant.definition && supersets.every(isInfinite) ? numbersIn(constant.definition.body, root) : [];
  const [first] = sample;
  if (first === undefined) return undefined;
  const start = supersets.length === 0 ? Math.min(1, first) : Math.max(...supersets.map(startOf));
  const excludesStart = ({ expr }: Term): boolean =>
    expr.kind === "binary" &&
    expr.operator === "notIn" &&
    isName(expr.right, constant) &&
    expr.left.kind === "integer" &&
    expr.left.value === start;
  return { sample, least: assumptions.some(excludesStart) ? start + 1 : start };
}

function isInfinite(set: Term): boolean {
  const isNumbers = (expr: Expr) => expr.kind === "call" && ["Nat", "Int"].includes(expr.target.name);
  return (
    reaches(set, isNumbers) && attempt(() => writeSet(translateValue(set.expr, set.scope))) instanceof Untranslatable
  );
}

/** Returns a lower bound of an infinite set, like `Nat \ {0}`. */
function startOf({ expr, scope }: Term): number {
  const set = translateValue(expr, scope);
  const part = soleOf(elementTypeOf(set));
  const least = numberIn(part?.kind === "integer" ? part.lo : undefined);
  if (least === undefined) return -Infinity;
  return isFalse(member(numeral(least), set)) ? least + 1 : least;
}

function numbersIn(expr: Expr, scope: Scope): readonly number[] {
  const set = attempt(() => translateValue(expr, scope));
  if (set instanceof Untranslatable) return [];
  const part = soleOf(elementTypeOf(set));
  if (part?.kind !== "integer") return [];
  const [lo = 1, hi = 0] = [numberIn(part.lo), numberIn(part.hi)];
  if (set.isExact) return Array.from({ length: Math.min(MAX_SAMPLE, hi - lo + 1) }, (_, i) => lo + i);
  const members = set.members ?? scope.globals.folded({ expr, scope })?.members ?? [];
  const numbers = new Set(members.flatMap(({ bound }) => numberIn(bound) ?? []));
  return [...numbers].sort((a, b) => a - b).slice(0, MAX_SAMPLE);
}
