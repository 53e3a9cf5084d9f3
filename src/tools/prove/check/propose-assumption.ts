/* Guesses an `assume` from samples of the constants. No verdict depends on it. */

import { present } from "../../../core/base/present.js";
import { expressionText } from "../../../core/contracts/datum-text.js";
import type { NamedValue } from "../../../core/contracts/result.js";
import type { Problem, Size } from "../problem.js";

export interface Sample {
  readonly size: Size;
  readonly sets: readonly NamedValue[];
  /** True if these values have an initial state. */
  readonly hasState: boolean;
}

/** An expression about the constants. */
interface Formula<Result> {
  readonly text: string;
  at(sample: Sample): Result;
}

const MAX_CONJUNCTS = 3;
const FACTORS = [1, 2, 3, 4];
const DIVISORS = [2, 3, 4, 5, 6, 7, 8];

/**
 * Returns a condition that excludes the samples without an initial state, and keeps as many others as it can. Returns
 * undefined if it finds none that keeps any.
 */
export function proposeAssumption(samples: readonly Sample[], problem: Problem): string | undefined {
  const kept = samples.filter(({ hasState }) => hasState);
  const unwanted = samples.filter(({ hasState }) => !hasState);
  for (let count = kept.length; count > 0; count >>= 1) {
    const conjunction = conjunctionFor(kept.slice(0, count), unwanted, problem);
    if (conjunction !== undefined) return conjunction;
  }
  return undefined;
}

function conjunctionFor(kept: readonly Sample[], unwanted: readonly Sample[], problem: Problem): string | undefined {
  const conditions = conditionsFor(kept, unwanted, problem).filter(({ at }) => kept.every(at));
  const conjuncts: string[] = [];
  let left = unwanted;
  while (left.length > 0) {
    const [best] = conditions.toSorted((one, other) => left.filter(one.at).length - left.filter(other.at).length);
    if (best === undefined || conjuncts.length === MAX_CONJUNCTS) return undefined;
    conjuncts.push(best.text);
    left = left.filter(best.at);
  }
  return conjuncts.join(" and ");
}

/** The simplest come first. */
function conditionsFor(kept: readonly Sample[], unwanted: readonly Sample[], problem: Problem): Formula<boolean>[] {
  const first = present(kept[0]);
  const integers = Object.keys(first.size).map((name) => formula(name, ({ size }) => present(size[name])));
  const sets = first.sets.map(({ name }, at) => formula(name, (sample) => elementsOf(present(sample.sets[at]))));
  const counts = sets.map((set) => formula(`size(${set.text})`, (each) => set.at(each).length));
  const numbers = [...integers, ...counts];
  const nominal = problem.input.vocabulary?.nominalSets ?? [];
  const named = sets.filter(({ text }) => !nominal.includes(text));
  return [
    ...sets.flatMap(emptinessOf),
    ...counts.map((count) => belowAll(count, unwanted)),
    ...numbers.flatMap((number) => boundsOf(number, kept)),
    ...pairsOf(sets).flatMap(([one, other]) => relationsOf(one, other)),
    ...FACTORS.flatMap((factor) => pairsOf(numbers).flatMap(([one, other]) => comparisonsOf(factor, one, other, kept))),
    ...named.flatMap((set) => membershipsOf(set, integers, [first, present(unwanted[0])])),
    ...numbers.flatMap((number) => exceptionsOf(number, unwanted)),
    ...numbers.flatMap((number) => remaindersOf(number, first, present(unwanted[0]))),
    ...pairsOf(integers).flatMap(([one, other]) => arithmeticOf(one, other, kept)),
  ];
}

function formula<Result>(text: string, at: (sample: Sample) => Result): Formula<Result> {
  return { text, at };
}

function pairsOf<Item>(items: readonly Item[]): (readonly [Item, Item])[] {
  return items.flatMap((one) => items.flatMap((other) => (one === other ? [] : [[one, other] as const])));
}

function elementsOf({ value }: NamedValue): readonly string[] {
  const isSet = typeof value === "object" && value !== null && "set" in value;
  return isSet ? value.set.map((each) => expressionText(each)) : [];
}

function boundsOf({ text, at }: Formula<number>, kept: readonly Sample[]): Formula<boolean>[] {
  const [least, most] = [Math.min(...kept.map(at)), Math.max(...kept.map(at))];
  return [
    formula(`${text} >= ${least}`, (each) => at(each) >= least),
    formula(`${text} <= ${most}`, (each) => at(each) <= most),
  ];
}

/** The sampled sets are small, so those with an initial state say little about an upper bound. */
function belowAll({ text, at }: Formula<number>, unwanted: readonly Sample[]): Formula<boolean> {
  const most = Math.min(...unwanted.map(at)) - 1;
  return formula(`${text} <= ${most}`, (each) => at(each) <= most);
}

/** `2 * K <= N + 1`, or with the factor on the right. */
function comparisonsOf(factor: number, one: Formula<number>, other: Formula<number>, kept: readonly Sample[]) {
  const scaled = ({ text, at }: Formula<number>) =>
    formula(factor === 1 ? text : `${factor} * ${text}`, (each) => factor * at(each));
  return [atMost(scaled(one), other, kept), atMost(one, scaled(other), kept)];
}

function atMost(left: Formula<number>, right: Formula<number>, kept: readonly Sample[]): Formula<boolean> {
  const excess = (sample: Sample) => left.at(sample) - right.at(sample);
  const most = Math.max(...kept.map(excess));
  const offset = most === 0 ? "" : ` ${most > 0 ? "+" : "-"} ${Math.abs(most)}`;
  const text = most === -1 ? `${left.text} < ${right.text}` : `${left.text} <= ${right.text}${offset}`;
  return formula(text, (each) => excess(each) <= most);
}

function exceptionsOf({ text, at }: Formula<number>, unwanted: readonly Sample[]): Formula<boolean>[] {
  return [...new Set(unwanted.map(at))].map((value) => formula(`${text} != ${value}`, (each) => at(each) !== value));
}

function remaindersOf({ text, at }: Formula<number>, kept: Sample, unwanted: Sample): Formula<boolean>[] {
  return DIVISORS.flatMap((divisor) => {
    const remainder = (sample: Sample) => ((at(sample) % divisor) + divisor) % divisor;
    return [
      formula(`${text} mod ${divisor} == ${remainder(kept)}`, (each) => remainder(each) === remainder(kept)),
      formula(`${text} mod ${divisor} != ${remainder(unwanted)}`, (each) => remainder(each) !== remainder(unwanted)),
    ];
  });
}

function arithmeticOf(one: Formula<number>, other: Formula<number>, kept: readonly Sample[]): Formula<boolean>[] {
  const total = formula(`${one.text} + ${other.text}`, (each) => one.at(each) + other.at(each));
  return [
    formula(`${one.text} != ${other.text}`, (each) => one.at(each) !== other.at(each)),
    formula(`${one.text} mod ${other.text} == 0`, (each) => one.at(each) % other.at(each) === 0),
    ...boundsOf(total, kept),
  ];
}

/** A set, as the texts of its elements. */
type SetFormula = Formula<readonly string[]>;

function emptinessOf({ text, at }: SetFormula): Formula<boolean>[] {
  return [
    formula(`${text} == {}`, (each) => at(each).length === 0),
    formula(`${text} != {}`, (each) => at(each).length > 0),
  ];
}

function relationsOf(one: SetFormula, other: SetFormula): Formula<boolean>[] {
  const shared = (sample: Sample) => one.at(sample).filter((element) => other.at(sample).includes(element)).length;
  const common = `${one.text} intersect ${other.text}`;
  return [
    formula(`${common} == {}`, (each) => shared(each) === 0),
    formula(`${common} != {}`, (each) => shared(each) > 0),
    formula(`${common} == ${one.text}`, (each) => shared(each) === one.at(each).length),
    formula(`${common} != ${one.text}`, (each) => shared(each) < one.at(each).length),
  ];
}

function membershipsOf(set: SetFormula, integers: readonly Formula<number>[], samples: readonly Sample[]) {
  // A symmetric value has no literal.
  const literals = samples.flatMap(set.at).filter((text) => !text.includes("#"));
  return [...literals.map((text) => formula(text, () => text)), ...integers].flatMap(({ text, at }) => {
    const isMember = (sample: Sample) => set.at(sample).includes(`${at(sample)}`);
    return [
      formula(`${text} in ${set.text}`, isMember),
      formula(`${text} not in ${set.text}`, (each) => !isMember(each)),
    ];
  });
}
