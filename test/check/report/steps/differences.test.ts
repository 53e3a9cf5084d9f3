import { expect, it } from "vitest";
import type { Datum } from "../../../../src/core/contracts/datum.js";
import { formatDifference } from "../../../../src/core/report/differences.js";
import { findChanges } from "../../../../src/core/report/state-changes.js";
import { inLanguage } from "../../../../src/core/report/values.js";

const upTo = (last: number, first = 1): number[] => Array.from({ length: last - first + 1 }, (_, at) => first + at);
const record = (fields: Record<string, Datum>): Datum => ({ record: Object.entries(fields) });
const zeros = (keys: readonly number[]): Datum => ({ function: keys.map((key) => [key, 0]) });
const job = (id: number, status: string): Datum => record({ id, owner: 7, status: { string: status } });

function describeChange(before: Datum, after: Datum): string {
  const format = () => findChanges("x", before, after).map((each) => `${each.path}: ${formatDifference(each, 60)}`);
  return inLanguage("tla", format).join("; ");
}

it.each<[string, Datum, Datum]>([
  ["x[2]: 0 → (absent); x[10]: (absent) → 0", zeros(upTo(9, 2)), zeros(upTo(10, 3))],
  ["x[30]: (absent) → 0", { seq: upTo(9).fill(0) }, zeros([...upTo(9), 30])],
  ["x: <<>> → (2 :> 0)", { seq: [] }, zeros([2])],
  ["x: + 31, − 1", { set: upTo(30) }, { set: upTo(31, 2) }],
  [
    'x: in [id |-> 2, owner |-> 7, …], .status: "new" → "done"',
    { set: [job(1, "new"), job(2, "new")] },
    { set: [job(1, "new"), job(2, "done")] },
  ],
  ["x: <<0>> \\o …", { seq: upTo(30) }, { seq: upTo(30, 0) }],
  ["x: <<5>> removed from position 5", { seq: upTo(30) }, { seq: upTo(30).toSpliced(4, 1) }],
  ["x: <<29, 30>> → <<0>> at position 29", { seq: upTo(30) }, { seq: [...upTo(28), 0] }],
  ["x: <<1>> removed from the front, … \\o <<31>>", { seq: upTo(30) }, { seq: upTo(31, 2) }],
  ["x[20]: 20 → 0; x[30]: 30 → 0", { seq: upTo(30) }, { seq: upTo(30).with(19, 0).with(29, 0) }],
])("shows the part of a value that changed: %s", (text, before, after) => {
  expect(describeChange(before, after)).toBe(text);
});

it("cuts a long field, and keeps the later ones", () => {
  const text = describeChange(0, record({ entries: { seq: upTo(99) }, term: 4 }));
  expect(text).toMatch(/^x: 0 → \[entries \|-> <<1, .{0,60} more>>, term \|-> 4\]$/);
});

it("never cuts two values so that they look the same", () => {
  const endingIn = (last: number): Datum => ({ set: [{ seq: [...upTo(40), last] }] });
  expect(describeChange(endingIn(77), endingIn(88))).toMatch(/^x: \+ .*88>>, − .*77>>$/);
});
