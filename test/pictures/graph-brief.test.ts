import { expect, it } from "vitest";
import { briefState, briefStep } from "../../src/pictures/graph-brief.js";

it("keeps the states of a graph distinct from afar", () => {
  const seen = "Add(1).seen, Add(2).seen = 0";
  expect(briefState(["counter = 0", "Add(1), Add(2) at read", seen, "initial"])).toEqual([
    "counter = 0",
    "read, read",
    "0, 0",
  ]);
  expect(briefState(["x = 0", "a, b = 1", "c = 2"])).not.toEqual(briefState(["x = 0", "a = 1", "b, c = 2"]));
});

it("names an arrow by its sentence", () => {
  expect(briefStep(["Add(1): read → write — clerk 1 reads 0"])).toEqual(["clerk 1", "reads 0"]);
  expect(briefStep(["Tick"])).toEqual(["Tick"]);
});
