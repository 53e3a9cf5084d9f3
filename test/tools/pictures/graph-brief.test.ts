import { expect, it } from "vitest";
import { briefState, briefStep } from "../../../src/tools/pictures/graph-brief.js";

it("names each value of a state from afar, in the order of the members", () => {
  const seen = ["Add(1).seen, Add(10).seen = 0", "Add(2).seen = 1"];
  expect(briefState(["counter = 0", "Add(1), Add(10) at read", "Add(2) at write", ...seen, "initial"])).toEqual([
    "counter = 0",
    "1 at read",
    "2 at write",
    "10 at read",
    "seen = 0, 1, 0",
  ]);
});

it.each([
  ["no process", ["x = 0", "a, b = 1", "c = 2"]],
  ["the value of a call", ["Len(queue) = 2"]],
  ["two processes", ["Put(1) at a", "Get(1) at b"]],
  ["a local that one member lacks", ["P(1), P(2) at a", "P(2).t = 1"]],
  ["a value on two lines", ["P(1) at a", "P(1).t = [1,", "  2]"]],
])("keeps the lines of a state with %s", (_, lines) => {
  expect(briefState([...lines, "end"])).toEqual(lines);
});

it("names an arrow by its sentence", () => {
  expect(briefStep(["Add(1): read → write — clerk 1 reads 0"])).toEqual(["clerk 1", "reads 0"]);
  expect(briefStep(["Tick"])).toEqual(["Tick"]);
});
