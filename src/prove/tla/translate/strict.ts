import {
  evaluationOfAll,
  isPlainTest,
  listingOf,
  mapWays,
  member,
  printHeads,
  type Quantifier,
  quantify,
  subset,
  waysOf,
} from "./relations.js";
import { and, ERROR, ifElse, not } from "./text.js";
import { soleOf } from "./types.js";
import type { Head, Value, Way } from "./value.js";
import { areSafe, asSet, boolean, evaluationOf, textOf } from "./values.js";

/*
 * A shortcut may choose how a result is computed, but not whether an operand is evaluated. A skipped error would hide
 * a failed `Assert`. It would also lose values, because a type has none for a case that is an error.
 */

/** A quantifier up to this length is written twice, so that the search for lemmas can quote it. */
const MAX_REPEATED = 600;

/** Makes the value of a comparison. If the kinds of its operands do not fit, its text has an `ERROR`. */
export function relation(operands: readonly Value[], text: string): Value {
  return boolean(text, areSafe(operands) && !text.includes(ERROR));
}

/** `value \in set` */
export function membership(value: Value, set: Value): Value {
  const operands = [value, asSet(set)];
  const evaluation = isPlainTest(value.type, set) ? "true" : evaluationOf(operands);
  return relation(operands, and([evaluation, member(value, set)]));
}

/** `a \subseteq b` */
export function inclusion(a: Value, b: Value): Value {
  const operands = [a, b].map(asSet);
  const mayTestFail = operands.some(({ isUnbuilt, isSafe }) => isUnbuilt && !isSafe);
  const tests = mayTestFail ? mapWays(waysOf(a), (each) => boolean(member(each, b))) : [];
  return relation(operands, and([evaluationOf(operands), evaluationOfAll(tests), subset(a, b)]));
}

/** Returns the sets whose errors even a complete loop can miss. A sole set without `ways` is the head of its loop. */
export function skippedByLoop(sets: readonly Value[]): readonly Value[] {
  const [first, second] = sets;
  if (!second && (!first?.ways || first.failsInWays)) return [];
  // TLC starts to list a set before it finds that a later one is empty.
  const listed = (set: Value): Value => (set.isUnbuilt ? { ...set, evaluate: () => listingOf(set) } : set);
  return sets.map(asSet).map((set, i) => (i < sets.length - 1 ? listed(set) : set));
}

/** Like `quantify`, but evaluates the body for all elements. */
export function quantifyStrictly(quantifier: Quantifier, ways: readonly Way[], isMerged = false): string {
  const text = quantify(quantifier, ways, textOf, isMerged);
  if (text.length <= MAX_REPEATED || ways.some(({ isCut }) => isCut)) return and([evaluationOfAll(ways), text]);
  const isAll = quantifier === "forall";
  const witnesses = ways.map(({ heads, guard, value }) => {
    const decides = and([guard, isAll ? not(textOf(value)) : textOf(value)]);
    return heads.length === 0 ? ifElse(decides, "{true}", "{}") : `{true for ${printHeads(heads)} when ${decides}}`;
  });
  const hasWitness = `(true in (${witnesses.join(" union ")}))`;
  return isAll ? not(hasWitness) : hasWitness;
}

/** True if a loop takes its elements in TLC's order, and so meets the same errors before its first witness. */
export function isInOrder([head, second]: readonly Head[]): boolean {
  const part = head?.binds && !second ? soleOf(head.binds.type) : undefined;
  // The elements of a set that varies can be numbered in that order, unless a constant is the first.
  return part?.kind === "integer" || (part?.kind === "element" && !!part.sort.size && !part.sort.first);
}
