import { present } from "../../../core/base/present.js";
import { typeName } from "../../../core/model/ir.js";
import { type Atom, atomOf, difference, linearAtom } from "./atom.js";
import { Sort } from "./flow.js";
import type { Survey } from "./survey.js";
import {
  asOperand,
  type Bound,
  conditionOf,
  INT,
  isNumber,
  isScalar,
  NATURAL,
  pairsOf,
  type Term,
  termOf,
} from "./term.js";

const MAX_CONSTANTS = 5;
/** If a scope has no more numbers than this, unrelated ones are compared too. */
const FEW_NUMBERS = 7;

export function constantTerm(text: string): Term {
  return { ...termOf(text, INT, new Sort()), role: "constant" };
}

/** Returns the remainders that the spec takes of such numbers, and the counters plus a distance in a ring. */
export function arithmeticTerms(places: readonly Term[]): Term[] {
  const numbers = places.filter((term) => isNumber(term) && term.cost === 0 && term.role !== "cell");
  const counters = numbers.filter(isCounter);
  const remainders = counters.flatMap((term) => {
    const moduli = term.sort.constants.has("2") ? ["2", ...term.sort.moduli] : [...term.sort.moduli];
    return moduli.map((modulus) => {
      const small = numbers.find((other) => !isCounter(other) && other.sort.moduli.has(modulus));
      const type = modulus === "2" ? ({ kind: "range", low: 0, high: 1 } as const) : NATURAL;
      return termOf(`${term.text} mod ${asOperand(modulus)}`, type, small?.sort ?? new Sort(), [term], 0.15);
    });
  });
  const distance = numbers.find(({ index, sort }) => index !== undefined && sort.moduli.size > 0);
  if (distance?.type.kind !== "range") return remainders.map(asDerived);
  const shift = distance.type.low === 0 ? "" : ` - ${distance.type.low}`;
  const shifted = counters
    .filter(({ binders }) => binders.length === 0)
    .map((term) => termOf(`(${term.text} + ${distance.text}${shift})`, INT, term.sort, [term, distance], 0.1));
  return [...remainders, ...shifted].map(asDerived);
}

/** Returns the condition that three distinct members of an ordered index follow each other around a ring. */
export function cyclicOrder(places: readonly Term[], survey: Survey): Term[] {
  const names = places.filter((term) => term.index !== undefined && isNumber(term) && !survey.isNominal(term.sort));
  if (names.length !== 3 || names.some(({ index }) => index !== names[0]?.index)) return [];
  const [a, b, c] = names.map(({ text }) => text) as [string, string, string];
  const between = (from: string, to: string): string =>
    `(if ${from} < ${to} then ${from} < ${b} and ${b} < ${to} else ${from} < ${b} or ${b} < ${to})`;
  return [conditionOf(between(a, c), between(c, a), names, -0.1)];
}

/** Compares the fields of two messages of one kind. They are cheap, because "one vote in a term" needs three. */
export function fieldEquations([first, second]: readonly Bound[]): Atom[] {
  const kindOf = ({ name, set }: Bound): string => `${name.split("(")[0]} in ${set}`;
  if (first === undefined || second === undefined || kindOf(first) !== kindOf(second)) return [];
  return first.terms.flatMap((term, at) =>
    isScalar(term) ? linearAtom(difference(term, present(second.terms[at])), 0, "==", 0.5) : [],
  );
}

function asDerived(term: Term): Term {
  return { ...term, role: "derived" };
}

function isCounter({ type }: Term): boolean {
  return type.kind === "int" || (type.kind === "range" && type.high - type.low > 32);
}

/** True for a number that is more than the name of a process or a key. */
export function isQuantity(term: Term, survey: Survey): boolean {
  if (!isNumber(term) || term.role === "constant" || term.role === "slack" || survey.isOnlyName(term.sort))
    return false;
  return !survey.isIndex(term.sort) || term.sort.moduli.size > 0 || (isCounter(term) && term.cost === 0);
}

/** Returns the atoms that follow from the types and sorts of the terms. */
export function comparisonsOf(all: readonly Term[], survey: Survey): Atom[] {
  const terms = all.filter(({ role }) => role !== "total" && role !== "constant" && role !== "slack");
  const quantities = terms.filter((term) => isQuantity(term, survey) && term.cost === 0 && term.role !== "cell");
  const few =
    quantities.length <= FEW_NUMBERS ? quantities : quantities.filter((term) => term.index || !isCounter(term));
  const pairs = pairsOf(terms.filter(({ type }) => type.kind !== "bool")).flatMap(([one, other]) => {
    const cost = 1.1 + one.cost + other.cost;
    if (one.role === "cell" && other.role === "cell" && one.cost + other.cost > 0) return [];
    if ([one, other].every(({ role, type }) => role === "derived" && type.kind === "int")) return [];
    if (one.sort.is(other.sort) && survey.isNominal(one.sort))
      return compare(one, other, cost).filter(({ test }) => test.relation === "==");
    if (one.sort.is(other.sort)) return cost < 1.8 ? compare(one, other, cost) : [];
    return few.length <= FEW_NUMBERS && few.includes(one) && few.includes(other) ? compare(one, other, cost + 0.4) : [];
  });
  return [
    ...terms.filter(({ type }) => type.kind === "bool").map(truthOf),
    ...terms
      .filter((term) => isNumber(term) && !survey.isOnlyName(term.sort))
      .flatMap(boundsOf)
      .filter(({ text }) => !survey.readsCut(text)),
    ...pairs,
  ];
}

function truthOf(term: Term): Atom {
  const { text, negated = `not ${text}`, cost, guards, group } = term;
  const atom = atomOf(text, negated, 1 + cost, { sum: [[1, term]], constant: 0, relation: ">" });
  return guards.length === 0 ? { ...atom, group } : atom;
}

function compare(one: Term, other: Term, cost: number): Atom[] {
  const equal = linearAtom(difference(one, other), 0, "==", cost);
  const areDistinct = one.index !== undefined && one.index === other.index;
  if (!isNumber(one) || !isNumber(other))
    return !areDistinct && one.type.kind !== "function" && typeName(one.type) === typeName(other.type) ? [equal] : [];
  // The order of the cells in a ring gives many true lemmas, which are hard to prove and rarely needed.
  const ofOrder = one.role === "cell" || other.role === "cell" ? cost + 1.5 : cost;
  const greater = linearAtom(difference(one, other), 0, ">", ofOrder);
  return areDistinct ? [greater] : [greater, linearAtom(difference(other, one), 0, ">", ofOrder), equal];
}

/** Compares a number with the constants that it meets in the spec. */
function boundsOf(term: Term): Atom[] {
  const { low, high } = term.type.kind === "range" ? term.type : { low: -Infinity, high: Infinity };
  const texts =
    term.cost > 0.3 ? ["0"] : new Set(["0", ...(term.role === "count" ? ["1"] : []), ...term.sort.constants]);
  const base = term.cost + (term.index === undefined ? 1 : 1.5);
  return [...texts].slice(0, MAX_CONSTANTS).flatMap((text) => {
    const value = Number(text);
    if (Number.isNaN(value)) return term.index ? [] : compare(term, constantTerm(text), base + 0.3);
    const cost = base + (value === 0 || value === low ? 0 : 0.35);
    return [
      ...(low <= value && value < high ? [linearAtom([[1, term]], -value, ">", cost)] : []),
      ...(low < value && value <= high && value !== 1 ? [linearAtom([[-1, term]], value, ">", cost)] : []),
      ...(low < value && value < high ? [linearAtom([[1, term]], -value, "==", cost + 0.05)] : []),
    ];
  });
}
