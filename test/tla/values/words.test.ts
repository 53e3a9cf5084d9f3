import { expect, test } from "vitest";
import {
  compare,
  fromInteger,
  fromString,
  Heap,
  joinStrings,
  joinTuples,
  modelValue,
  sliceTuple,
  strings,
  textLength,
  tupleOf,
} from "../../../src/tla/values/index.js";
import { oneOf, seeded } from "../../support/mutations.js";

/* The operations that work on the words of nodes agree with those on texts and arrays. */

const TOKENS = ["ba", "b", "aab", "", "\u00e1a", "a".repeat(34)];
const UNITS = ["a", "a", "a", "b", "\0", "\u00e1", "\u8000", "\uffff"];

test("joined strings have the ids, lengths and order of their texts", () => {
  const [h, random] = [Heap.create(TOKENS), seeded(1)];
  const any = () => Array.from({ length: random(5) }, () => oneOf(random, UNITS)).join("");
  const text = () => (random(8) === 0 ? "a".repeat(17) : any());
  const rankOf = (each: string) => (TOKENS.includes(each) ? TOKENS.indexOf(each) : TOKENS.length);
  const joined = new Set<string>();
  for (let round = 0; round < 5000; round++) {
    const [one, two, other] = [text(), text(), text()];
    const whole = one + two;
    const value = joinStrings(h, fromString(h, one), fromString(h, two));
    const order = rankOf(whole) - rankOf(other) || Number(whole > other) - Number(whole < other);
    const found = [value, textLength(h, value), Math.sign(compare(h, value, fromString(h, other)))];
    expect(found, whole).toEqual([fromString(h, whole), whole.length, Math.sign(order)]);
    joined.add(whole);
  }
  expect(TOKENS.filter((token) => !joined.has(token))).toEqual([]);
});

test("slices and joins of tuples have the ids of their items' tuples", () => {
  const [h, random] = [Heap.create([]), seeded(2)];
  const pool = [fromInteger(h, 1), fromInteger(h, 2 ** 30), fromString(h, "s"), modelValue(h, "P_1"), strings(h)];
  const items = () => Array.from({ length: random(5) }, () => oneOf(random, pool));
  for (let round = 0; round < 2000; round++) {
    const [one, other] = [items(), items()];
    const from = random(one.length + 1);
    const count = random(one.length - from + 1);
    expect(joinTuples(h, tupleOf(h, one), tupleOf(h, other))).toBe(tupleOf(h, [...one, ...other]));
    expect(sliceTuple(h, tupleOf(h, one), from, count)).toBe(tupleOf(h, one.slice(from, from + count)));
  }
});
