import { expect, test } from "vitest";
import { startSearch } from "../../../src/check/choose-engine.js";
import { splitOptions } from "../../../src/check/options.js";
import { checkTemporalClaims } from "../../../src/check/temporal/check-temporal.js";
import { inTimeSlices } from "../../../src/core/contracts/time-slices.js";
import { interpret } from "../../../src/core/interpreter/engine.js";
import { check, compile } from "../../../src/index.js";
import { readerFor, textOf } from "../../support/models.js";

const FILE = "specs/bakery_distributed.steps";

/** Changes of the spec that break its refinement, with the number of states of the shortest counterexample. */
const FAULTS = [
  ["a number is read before it arrives", "when sub[i, j] == L2 and not localCh[i, j]", "when sub[i, j] == L2", 702, 13],
  ["a test is repeated", "sub[i, j] := ch\n}", "sub[i, j] := test\n}", 384, 11],
] as const;

test.each(FAULTS)(
  "the search ends at the first step that refines nothing: %s",
  async (_, right, wrong, states, length) => {
    const text = textOf(FILE);
    expect(text).toContain(right);
    const { model } = compile(text.replace(right, wrong), { name: FILE, model: "three", read: readerFor(FILE) });
    if (model === undefined) throw new Error("it does not compile");
    const { claims, counts } = await check(model, { claims: ["BakeryDeconstructed"] });
    const claim = claims.find(({ name }) => name === "BakeryDeconstructed");
    expect([claim?.status, claim?.trace?.states.length, counts.states]).toEqual(["fails", length, states]);
  },
);

test("a refinement of 448,726 steps holds", async () => {
  const { model } = compile(textOf(FILE), { name: FILE, model: "three", read: readerFor(FILE) });
  if (model === undefined) throw new Error("it does not compile");
  const { status, counts } = await check(model, { claims: ["BakeryDeconstructed"] });
  expect([status, counts.states, counts.steps]).toEqual(["holds", 112_558, 448_726]);
});

test("a check that is stopped among the initial states leaves the refinement undecided", async () => {
  const whole = "spec Whole var s: 0..9 = any action Go { s := (s + 1) mod 10 }";
  const text = `spec Many
var s: 0..9 = any
var a: 1..500 = any
action Go { s := (s + 1) mod 10 }
refines Whole from "whole.steps"`;
  const { model } = compile(text, { read: () => whole });
  if (model === undefined) throw new Error("it does not compile");
  const engine = interpret(model, []);
  const limits = { continueAfterViolation: false, selected: [0] };
  const { search } = startSearch(splitOptions({}), engine, limits, [], false);
  await inTimeSlices(search, () => {});
  const options = { stop: () => true, early: undefined, progress: () => {} };
  const stopped = await checkTemporalClaims(engine, search, [0], options);
  expect([stopped.cut, stopped.outcomes.get(0)?.status]).toEqual(["stopped", "undecided"]);
});

test("compiled code checks a mapping whose type is wider than that of the abstract variable", async () => {
  const read = (name: string): string => `spec ${name === "one.steps" ? "One" : "Two"}
var s: 0..9 = 0
action Go { when s < 5  s := s + 1 }`;
  // The type of n + 0 * n is wider than that of s.
  const text = `spec Both
var n: 0..9 = 0
var m: 1..9000 = 1
action Go { when n < 9  n := n + 1 }
action Count { when m < 9000  m := m + 1 }
refines One from "one.steps" with { s = n }
refines Two from "two.steps" with { s = n + 0 * n }`;
  const { model } = compile(text, { read });
  if (model === undefined) throw new Error("it does not compile");
  const { claims, counts } = await check(model);
  expect(claims.find(({ name }) => name === "One")).toMatchObject({ status: "fails" });
  expect(counts.states).toBeLessThan(100);
  const whole = await check(model, { continue: true });
  expect(whole.engine.name).toBe("generated");
  expect(whole.claims.map(({ name, status }) => [name, status])).toEqual([
    ["deadlock", "fails"],
    ["One", "fails"],
    ["Two", "fails"],
  ]);
});

test.each([0, 5])("a variable of the same name leaves the abstract type, from %i on", async (first) => {
  const read = (): string => "spec Narrow var s: 0..3 = any action Go { s := (s + 1) mod 4 }";
  const text = `spec Wide var s: 0..7 = ${first} action Go { s := (s + 1) mod 8 } refines Narrow from "narrow.steps"`;
  const { model } = compile(text, { read });
  if (model === undefined) throw new Error("it does not compile");
  const [compiled, reference] = [await check(model), await check(model, { engine: "reference" })];
  expect([compiled.engine.name, compiled.claims[1]?.trace?.states.length]).toEqual(["generated", first === 0 ? 5 : 1]);
  expect([compiled.claims, compiled.counts]).toEqual([reference.claims, reference.counts]);
});
