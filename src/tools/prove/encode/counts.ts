/* The size of a set that cannot be listed, and sums over it. Its elements have to correspond to a range of integers. */

import { present } from "../../../core/base/present.js";
import { countOf, put } from "../terms/count.js";
import {
  all,
  and,
  eq,
  intVariable,
  isNode,
  ite,
  not,
  some,
  sortOf,
  sum,
  type Term,
  type Variable,
  variablesOf,
  within,
} from "../terms/term.js";
import { equal } from "./compare.js";
import { FOLD, refuse, refuseUnlisted } from "./errors.js";
import { asVariable, conjunctsOf, forSome, times } from "./logic.js";
import { asKind, isTerm, type Member, type SymbolicSet, type SymbolicValue } from "./values.js";

const MAX_CASES = 32;

const refuseSize = (): never =>
  refuse(
    "the size of this set",
    "count a set over one range, such as the senders `{p in Proc: Vote(p, term) in sent}`",
  );

export function countElements(set: SymbolicSet): Term {
  const members = set.members();
  if (members.some(({ value }) => numberOf(value) === undefined)) return countRecords(members, set.members());
  const x = intVariable("x");
  return countOf(x, hasNumber(members, x, refuseSize), refuseSize);
}

export function sumOver(set: SymbolicSet, summand: (element: SymbolicValue) => Term): Term {
  const refuseSum = (): never => refuseUnlisted(FOLD);
  const [members, x] = [set.members(), intVariable("x")];
  const condition = hasNumber(members, x, refuseSum);
  if (members[0] === undefined) return 0;
  return countOf(
    x,
    condition,
    refuseSum,
    summand(isTerm(members[0].value) ? x : { ...asKind(members[0].value, "product"), tag: x }),
  );
}

function hasNumber(members: readonly Member[], x: Variable, refuseOther: () => never): Term {
  return some(
    members.map(({ unknowns, guard, value }) =>
      solvedFor(unknowns, and(guard, eq(numberOf(value) ?? refuseOther(), x))),
    ),
  );
}

/** Returns the number that identifies an integer or a symmetric value. */
function numberOf(value: SymbolicValue): Term | undefined {
  if (isTerm(value)) return sortOf(value) === "Int" ? value : undefined;
  return value.kind === "product" && value.items.size === 0 ? value.tag : undefined;
}

/** Some of the choices of the unknowns of a member. */
interface Case {
  /** The unknowns that have no value yet. */
  readonly open: readonly Variable[];
  readonly guard: Term;
  /** Replaces the others by their values. */
  readonly fill: (term: Term) => Term;
}

function caseOf(unknowns: Member["unknowns"], guard: Term): Case {
  return { open: unknowns.map(asVariable), guard, fill: (term) => term };
}

/** Folding has used the bounds of the unknown, so the guard has to state them. */
function withValue({ open, guard, fill }: Case, unknown: Variable, value: Term): Case {
  return {
    open: open.filter((each) => each !== unknown),
    guard: and(within(value, unknown), put(guard, unknown, value)),
    fill: (term) => put(fill(term), unknown, value),
  };
}

function isFreeOf(open: readonly Variable[], term: Term): boolean {
  return !variablesOf([term]).some((each) => open.includes(each));
}

/** Gives each unknown the value that an equation of the guard demands. */
function solved(given: Case): Case {
  for (const part of conjunctsOf(given.guard)) {
    if (!isNode(part) || part.operator !== "=") continue;
    const unknown = given.open.find((each) => part.operands.includes(each));
    const value = part.operands.find((each) => isFreeOf(given.open, each));
    if (unknown !== undefined && value !== undefined) return solved(withValue(given, unknown, value));
  }
  return given;
}

/** Like `forSome`, but only the parts with unknowns that no equation fixes are under the quantifier. */
function solvedFor(unknowns: Member["unknowns"], body: Term): Term {
  const { open, guard } = solved(caseOf(unknowns, body));
  const parts = [...conjunctsOf(guard)];
  const free = parts.filter((part) => isFreeOf(open, part));
  return and(all(free), forSome(open, all(parts.filter((part) => !free.includes(part)))));
}

/** Tries each value of the unknowns that have few. */
function split(given: Case, room = MAX_CASES): readonly Case[] {
  const each = solved(given);
  if (each.guard === false) return [];
  const small = each.open.find(({ sort, low, high }) => (sort === "Bool" ? 1 : high - low) < room);
  if (small === undefined) return [each];
  const values = small.sort === "Bool" ? [false, true] : times(small.high - small.low + 1, (at) => small.low + at);
  return values.flatMap((value) => split(withValue(each, small, value), room / values.length));
}

/**
 * Counts messages that differ only in their sender, and in fields with few values. Each case counts those of its
 * elements that no earlier case has. `copies` has the same members with other unknowns.
 */
function countRecords(members: readonly Member[], copies: readonly Member[]): Term {
  const casesOf = (from: readonly Member[]) =>
    from.flatMap(({ unknowns, guard, value }) => split(caseOf(unknowns, guard)).map((each) => ({ ...each, value })));
  const [cases, others] = [casesOf(members), casesOf(copies)];
  if (cases.length !== others.length) refuseSize();
  const sizes = cases.map((own, at) => {
    const isSame = (other: typeof own): Term => other.fill(own.fill(equal(own.value, other.value)));
    const isEarlier = some(others.slice(0, at).map((other) => solvedFor(other.open, and(other.guard, isSame(other)))));
    const guard = and(own.guard, not(isEarlier));
    const [index, further] = own.open;
    if (index === undefined) return ite(guard, 1, 0);
    const twin = present(others[at]);
    const isInjective = twin.open.length === 1 && conjunctsOf(isSame(twin)).has(eq(index, present(twin.open[0])));
    if (further !== undefined || index.sort !== "Int" || !isInjective) refuseSize();
    const x = intVariable("x");
    return countOf(x, withValue({ ...own, guard }, index, x).guard, refuseSize);
  });
  return sum(sizes);
}
