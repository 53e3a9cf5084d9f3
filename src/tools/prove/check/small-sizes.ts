import { present } from "../../../core/base/present.js";
import { programOf } from "../../../core/interpreter/semantics/program.js";
import { keyRangesOf, sizeOf } from "../../../core/model/sizes.js";
import { asInteger } from "../../../core/model/values/value.js";
import type { Deadline } from "../deadline.js";
import { type Problem, type Size, sizeFrom } from "../problem.js";
import type { Session } from "../solver/session.js";
import { all, eq, ge, le, type Term } from "../terms/term.js";
import { leastSize, leastSolution, orderedConstants } from "./small-values.js";

/* Chooses the fixed sizes of a proof for every N. They serve guards and searches: any allowed size would be right. */

export interface SmallSizes {
  /** In ascending order. Each constant has its least values in them, with the others as small as that value allows. */
  readonly least: readonly Size[];
  /** Those for the search for lemmas. If possible, all constants are positive and no set has to be empty. */
  readonly growing: readonly Size[];
  /** Those at which each proof is repeated without a symbolic constant: two, if the range has two. */
  readonly confirming: readonly Size[];
}

export interface SizeSearch {
  readonly problem: Problem;
  readonly constants: ReadonlyMap<string, Term>;
  /** Has the assumptions, and a lower bound for each constant. */
  readonly session: Session;
  /** For each set of `--every`, the condition that it has an element. */
  readonly inhabited: readonly Term[];
  readonly deadline: Deadline;
}

/** How many values are listed of the main constant, and of each other one. */
const [MAIN_VALUES, OTHER_VALUES] = [8, 4];

/** Lemmas about fewer processes are full of coincidences. */
const FIRST_FOR_LEMMAS = 3;
/** The same for a constant that only bounds values. */
const BOUND_FOR_LEMMAS = 4;

/** The main constant is the largest one that adds keys, like processes. Returns undefined if it finds no size. */
export function smallSizesOf(search: SizeSearch): (SmallSizes & { readonly main: string }) | undefined {
  const { problem, constants, inhabited } = search;
  const isValid = (size: Size): boolean => problem.at(size).compilation.model !== undefined;
  const isSingle = constants.size === 1;
  const base = baseOf(search);
  if (base === undefined) return undefined;
  const ordered = orderedConstants(constants);
  const [own, names] = [ownSize(problem, [...constants.keys()]), ordered.map(([name]) => name)];
  const by = (size: Size, one: string, other: string): number => present(size[other]) - present(size[one]);
  const addsKeys = (name: string): boolean => {
    const larger = { ...base, [name]: present(base[name]) + 1 };
    return isSingle || !isValid(base) || !isValid(larger) || gainsOfKeys(base, larger, problem).length > 0;
  };
  const counting = names.some(addsKeys) ? names.filter(addsKeys) : names;
  const main = present(counting.toSorted((one, other) => by(base, one, other) || by(own, one, other))[0]);
  const likeBase = ordered.map(([name, term]) => ge(term, present(base[name])));
  const along = (name: string, count: number, given: Term): Size[] => {
    const term = present(constants.get(name));
    return leastValues(term, count, given, search).flatMap<Size>((value) =>
      isSingle ? sizeFrom([[name, value]]) : (nearest([eq(term, value), given, ...likeBase], search) ?? []),
    );
  };
  const listed = names.flatMap((name) => along(name, name === main ? MAIN_VALUES : OTHER_VALUES, true));
  const isPlain = isSingle && inhabited.length === 0;
  const telling = isPlain
    ? []
    : along(main, 5, all([...likeBase, ...possibleAmong(inhabited, search)])).filter(isValid);
  // A wrong threshold may show only with two traitors, and one process more than they need.
  const raised = ordered.flatMap(([name, term]) =>
    name === main ? [] : along(main, 2, all([...likeBase, ge(term, present(base[name]) + 1)])),
  );
  const least = [...new Set([...listed, ...telling, ...raised])].filter(isValid).sort(compareSizes);
  const chain = telling.length > 0 ? telling : least;
  const isScaled = growsFaster(chain, main, problem);
  const reaches = (value: number) => (size: Size) => present(size[main]) >= (isScaled ? 1 : value);
  const withRoom = (size: Size): Size => {
    const raise = (name: string) =>
      Math.max(present(size[name]), counting.includes(name) ? -Infinity : BOUND_FOR_LEMMAS);
    const roomy =
      counting.length === names.length ? size : sizeFrom(Object.keys(size).map((name) => [name, raise(name)]));
    return roomy === size || (inhabited.length === 0 && isValid(roomy)) ? roomy : size;
  };
  const growing = chain.slice(chain.findIndex(reaches(FIRST_FOR_LEMMAS))).map(withRoom);
  const large = chain.filter(reaches(2));
  const confirming = large.length >= 2 ? large.slice(0, 2) : [...new Set([...telling, ...least.slice(-2)])].slice(0, 2);
  return least.length === 0 ? undefined : { main, least, growing, confirming };
}

/** True if all ranges of keys that grow do so faster than the main constant, as `1..3 * T + 1` does. */
function growsFaster([first, second]: readonly Size[], main: string, problem: Problem): boolean {
  if (first === undefined || second === undefined) return false;
  const gains = gainsOfKeys(first, second, problem);
  return gains.length > 0 && Math.min(...gains) > present(second[main]) - present(first[main]);
}

/** Returns by how much the ranges of keys and of elements grow from one size to another, for those that do. */
function gainsOfKeys(first: Size, second: Size, problem: Problem): number[] {
  const countsAt = (size: Size) => keyRangesOf(problem.at(size).model.variables).map(sizeOf);
  const before = countsAt(first);
  return countsAt(second)
    .map((count, at) => count - (before[at] ?? count))
    .filter((gain) => gain > 0);
}

export function compareSizes(one: Size, other: Size): number {
  const total = (size: Size): number => Object.values(size).reduce((sum, value) => sum + value, 0);
  return total(one) - total(other);
}

/** Returns the values that the model of the problem gives the constants. */
export function ownSize({ model }: Problem, names: readonly string[]): Size {
  const indexOf = (name: string): number => model.constants.findIndex((each) => each.name === name);
  return sizeFrom(names.map((name) => [name, asInteger(present(programOf(model).constants[indexOf(name)]))]));
}

/** Returns the least size with a traitor, and with two ballots or values if that needs no more processes. */
function baseOf(search: SizeSearch): Size | undefined {
  const terms = orderedConstants(search.constants).map(([, term]) => term);
  const wishes = [...search.inhabited, ...terms.map((term) => ge(term, 1))];
  const first = nearest(wishes, search);
  if (first === undefined || terms.length === 1) return first;
  const limit = Math.max(2, ...Object.values(first));
  return nearest([...wishes, all(terms.map((term) => le(term, limit))), ...terms.map((term) => ge(term, 2))], search);
}

/** Returns the least size that satisfies each wish that the earlier ones leave possible. */
function nearest(wishes: readonly Term[], search: SizeSearch): Size | undefined {
  const { session, constants, deadline } = search;
  const leastWith = (formulas: readonly Term[]): Size | undefined => {
    const answer = session.check(formulas, { ...deadline.limits, confirm: false });
    return answer.kind === "sat" ? leastSize(session, formulas, constants, answer.solution, deadline) : undefined;
  };
  return leastWith(wishes) ?? leastWith(possibleAmong(wishes, search));
}

function possibleAmong(wishes: readonly Term[], { session, deadline }: SizeSearch): readonly Term[] {
  const granted: Term[] = [];
  for (const wish of wishes)
    if (session.check([...granted, wish], { ...deadline.limits, confirm: false }).kind === "sat") granted.push(wish);
  return granted;
}

function leastValues(constant: Term, count: number, given: Term, { session, deadline }: SizeSearch): number[] {
  const values: number[] = [];
  while (values.length < count) {
    const last = values.at(-1);
    if (last !== undefined && !Number.isSafeInteger(last + 1)) break;
    const formulas = [given, last === undefined || ge(constant, last + 1)];
    const answer = session.check(formulas, deadline.limits);
    if (answer.kind !== "sat") break;
    values.push(Number(leastSolution(session, formulas, constant, answer.solution, deadline).value(constant)));
  }
  return values;
}
