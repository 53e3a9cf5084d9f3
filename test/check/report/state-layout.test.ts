import { expect, test } from "vitest";
import { formatLayout } from "../../../src/check/report/state-layout.js";
import { plain } from "../../../src/core/report/style.js";
import { stateLayout } from "../../../src/speed/describe-layout.js";
import { modelOf } from "../../support/spec.js";

const layoutOf = (declarations: string): string =>
  formatLayout(stateLayout(modelOf(`spec Small\n${declarations}\ninvariant I: 0 < 1\n`)), plain);

test("shows where each variable stands, in the order of places, and how many states there might be", () => {
  expect(layoutOf("type Proc = 1..3\nvar asks: Proc -> bool = any\nvar turn: Proc? = none\nvar n: 0..1000 = 0")).toBe(
    `Small

  where          bits  variable  type
  word 0 bit 0     10  n         0..1000
  word 0 bit 10     3  asks      1..3 -> bool
  word 0 bit 13     3  turn      1..3?

1 word of 32 bits per state, with 16 bits in use. The types allow 32,032 states.
`,
  );
});

test("shows the order of magnitude of a huge number of states", () => {
  expect(layoutOf("var s: set of 1..60 = {}")).toContain("The types allow about 10^18 states");
});

test("shows what is interned, and that there is no end of states", () => {
  expect(
    layoutOf("type Proc = 1..3\nvar log: Proc -> seq of bool = [p in Proc: []]\nchannel c of 0..9\nvar n: 0..9 = 0"),
  ).toBe(
    `Small

  where         bits  variable  type
  word 0 bit 0    96  log       1..3 -> seq of bool, interned
  word 3 bit 0    32  c         seq of 0..9, interned
  word 4 bit 0     4  n         0..9

5 words of 32 bits per state, with 132 bits in use. The types allow infinitely many states.
Interned: a 32-bit index into a table of distinct values, for types without a small bound.
The search stores 3 words per state, because it also interns groups of words.
`,
  );
});

test("counts what a double cannot hold", () => {
  expect(layoutOf("var f: 1..2000 -> 0..9 = [i in 1..2000: 0]\nvar s: seq of 0..9 max 3 = []")).toContain(
    "about 10^2003 states",
  );
});
