import { describe, expect, test } from "vitest";
import type { TlaModel } from "../../../src/tla/engine/model.js";
import { CODES, checkForced } from "../../check/lowered/both.js";
import { byGroup } from "../../support/remarks.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { modelOf } from "../packed/modules.js";
import { compareLowered } from "../random/compare-lowered.js";

useSmallBatches();

const START = "VARIABLES x, y Init == x = 0 /\\ y = {}";
const GROW = "\\E n \\in 0..2 : x' = n /\\ y' = y \\cup {x}";

/* A lowered search compares the branches of its first states with those of the evaluator, in order. */
const MODES = CODES.flatMap((code) => [[code, false] as const, [code, true] as const]);
describe.each(MODES)("%s with countsWitnesses: %s", (code, countsWitnesses) => {
  const actions = [
    ["two binders", "\\E a \\in y, b \\in y \\cup {1} : x' = a /\\ y' = {b}"],
    ["subsets", "y' \\subseteq y /\\ x' \\in y'"],
    ["functions", "\\E f \\in [1..2 -> y] : x' = f[1] /\\ y' = {f[2]}"],
    ["a loop over subsets", "\\E s \\in SUBSET (y \\cup 3..4) : x' = Cardinality(s) % 3 /\\ y' = s \\ 3..4"],
    ["a loop over functions", "\\E f \\in [0..3 -> 0..2] : f[x] \\in y /\\ x' = f[3] /\\ y' = {f[0]}"],
    ["a loop over numbers", "\\E n \\in x..70 : n % 9 < 3 /\\ x' = n % 3 /\\ y' = y"],
    [
      "a loop with guards",
      "\\E s \\in SUBSET (0..4) : y \\subseteq s /\\ ~(x \\in s /\\ 4 \\in s) /\\ x' = 0 /\\ y' = s \\ 3..4",
    ],
    ["witnesses", "(\\E a \\in y : a >= x \\/ a = 1) /\\ x' \\in 0..1 /\\ y' = y"],
    ["witnesses under \\A", "(\\A a \\in y : a > 0 => (a >= x \\/ a < 3)) /\\ UNCHANGED <<x, y>>"],
    ["a test before the last assignment", "x' = 1 /\\ (x' > 0 \\/ x' > x) /\\ y' = y"],
    ["a test after the last assignment", "x' = 1 /\\ y' = y /\\ (x' > 0 \\/ x' > x)"],
    ["a second assignment", "x' \\in 0..2 /\\ x' \\in y /\\ UNCHANGED <<x, y>>"],
    ["an assignment under \\A", "(\\A a \\in y \\cup {0} : x' = a \\/ x' = 1) /\\ y' = y"],
    ["an implication", "(x > 0 => x' = 0) /\\ x' \\in 0..1 /\\ y' = y"],
    ["CASE", "y' = y /\\ CASE x = 0 -> x' \\in y [] x < 2 -> x' = 0 [] OTHER -> FALSE"],
    ["subscripts", "[x' \\in y]_x /\\ <<y' \\in {{}, {0}}>>_y"],
    ["ENABLED", "ENABLED (x' \\in y /\\ x' > x) /\\ ~ENABLED <<y' = y \\cup {0}>>_y /\\ x' = 0 /\\ y' = {}"],
    ["ENABLED of a free variable", "ENABLED <<x' = 1>>_x /\\ x' = 0 /\\ y' = {}"],
  ];
  const modelWith = (action: string) => modelOf(`${START} Next == (${GROW}) \\/ (${action})`, "", { countsWitnesses });

  test.each(actions)("%s", (_, action) => {
    const compared = compareLowered(modelWith(action) as TlaModel, code === "interning");
    expect(compared).toMatchObject({ failures: { error: 0, result: 0 } });
  });

  test.each(actions)("%s, in a search", async (_, action) => {
    const { engine, counts } = await checkForced(() => modelWith(action), {}, code);
    expect(engine.isLowered).toBe(true);
    expect(counts.states).toBeGreaterThan(12);
  });
});

test.each([
  ["ACTION_CONSTRAINT Up Near CONSTRAINT Small", "holds"],
  ["PROPERTY Grows Starts", "holds"],
  ["PROPERTY Rises", "fails"],
])("%s", async (config, status) => {
  const body = `${START} Next == ${GROW} Up == x' >= x Near == x' - x < 2 Small == Cardinality(y) < 3
    Grows == [][y \\subseteq y']_y Rises == [][Up]_x Starts == x = 0`;
  for (const code of CODES)
    expect(await checkForced(() => modelOf(body, config), {}, code)).toMatchObject({
      status,
      engine: { isLowered: true },
    });
});

test.each(CODES)("%s leaves an ENABLED that omits a variable of its subscript to the evaluator", async (code) => {
  const body = `${START} Next == ENABLED <<x' = x>>_<<x, y>> /\\ ${GROW}`;
  const { engine, counts, findings } = byGroup(await checkForced(() => modelOf(body, ""), {}, code));
  expect([engine.isLowered, counts.states]).toEqual([undefined, 13]);
  expect(findings).toMatchObject([{ details: { unassigned: ["y"] } }]);
});

test.each(CODES)("with %s, a value has one encoding, however it was made", async (code) => {
  const body = `VARIABLES x, kind Init == x = <<>> /\\ kind = "sequence"
    Next == \\/ kind = "sequence" /\\ UNCHANGED kind /\\ Len(x) < 2 /\\ \\E n \\in 1..2 : x' = Append(x, n)
            \\/ kind = "sequence" /\\ UNCHANGED kind /\\ x # <<>> /\\ x' = Tail(x)
            \\/ kind' = "sequence" /\\ \\E n \\in 0..2 : x' = [i \\in 1..n |-> i]
            \\/ kind' = "other" /\\ (x' = {1} \\/ x' = 5 \\/ x' = [a |-> 1])`;
  const { engine, counts } = await checkForced(() => modelOf(body, ""), {}, code);
  expect([engine.isLowered, counts.states]).toEqual([true, 10]);
});

test("the evaluator keeps a model whose claim about initial states is false", async () => {
  const { status, engine } = await checkForced(() => modelOf(`${START} Next == ${GROW} P == x = 1`, "PROPERTY P"));
  expect([status, engine.isLowered]).toEqual(["fails", undefined]);
});
