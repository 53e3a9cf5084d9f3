import { and, chain, collection, comprehension, ifElse, infix, not, TRUE } from "./code.js";
import type { Code, Quantifier } from "./node.js";
import { evaluationOfAll, isPlainTest, listingOf, mapWays, member, quantify, subset, waysOf } from "./relations.js";
import { soleOf } from "./types.js";
import type { Head, Value, Way } from "./value.js";
import { areSafe, asSet, boolean, codeOf, evaluationOf } from "./values.js";

/*
 * A shortcut may choose how a result is computed, but not whether an operand is evaluated. A skipped error would hide
 * a failed `Assert`. It would also lose values, because a type has none for a case that is an error.
 */

/** A quantifier up to this length is written twice, so that the search for lemmas can quote it. */
const MAX_REPEATED = 600;

/** Makes the value of a comparison. If the kinds of its operands do not fit, its code has an `ERROR`. */
export function relation(operands: readonly Value[], code: Code): Value {
  return boolean(code, areSafe(operands) && !code.hasError);
}

/** `value \in set` */
export function membership(value: Value, set: Value): Value {
  const operands = [value, asSet(set)];
  const evaluation = isPlainTest(value.type, set) ? TRUE : evaluationOf(operands);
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
export function quantifyStrictly(quantifier: Quantifier, ways: readonly Way[], isMerged = false): Code {
  const code = quantify(quantifier, ways, codeOf, isMerged);
  if (code.length <= MAX_REPEATED || ways.some(({ isCut }) => isCut)) return and([evaluationOfAll(ways), code]);
  const isAll = quantifier === "forall";
  const witnesses = ways.map(({ heads, guard, value }) => {
    const decides = and([guard, isAll ? not(codeOf(value)) : codeOf(value)]);
    if (heads.length > 0) return comprehension("image", TRUE, heads, decides);
    return ifElse(decides, collection("set", [TRUE]), collection("set", []));
  });
  const hasWitness = infix("in", TRUE, chain("union", witnesses));
  return isAll ? not(hasWitness) : hasWitness;
}

/** True if a loop takes its elements in TLC's order, and so meets the same errors before its first witness. */
export function isInOrder([head, second]: readonly Head[]): boolean {
  const part = head?.binds && !second ? soleOf(head.binds.type) : undefined;
  // The elements of a set that varies can be numbered in that order, unless a constant is the first.
  return part?.kind === "integer" || (part?.kind === "element" && !!part.sort.size && !part.sort.first);
}
