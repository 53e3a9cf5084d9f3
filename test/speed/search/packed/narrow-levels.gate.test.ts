import { expect, onTestFinished, test, vi } from "vitest";
import { SearchCounters } from "../../../../src/core/contracts/search-counters.js";
import { check } from "../../../../src/index.js";
import { sameResults } from "../../../support/same-results.js";
import { modelOf } from "../../../support/spec.js";

const DEEP = `spec S
var level: 0..150 = 0
var column: 0..299 = 0
action Down { when level < 150  level := level + 1  column := column mod 3 }
action Turn { when level < 150  column := (column + 1) mod 3 }
invariant Small: level + column < 400
`;
const DONE = "done when level == 150\n";

test.each([
  ["nothing to report", DONE, {}],
  ["a deadlock", "", {}],
  ["a violation", `${DONE}invariant I: level + column < 100`, {}],
  ["a constraint", `${DONE}constraint C: column < 2 or level mod 7 > 0\nreachable R: level == 100`, {}],
  ["an error", `${DONE}action Fail { when level == 90  column := column - 1 }`, { continue: true }],
  ["a step invariant", `${DONE}step invariant T: level' + column < 80`, {}],
  ["steps back", `${DONE}action Back { level := level div 2 }`, {}],
  [
    "a wide level",
    `${DONE}action Fan(n in 0..299) { when level == 70 and column == 0  column := n }
    reachable R: column == 280 and level == 70`,
    {},
  ],
  [
    "a large branch index",
    `${DONE}action Far(n in 0..299) { when level == 70  column := 9 * (n div 299) }
    var seen: bool = false\naction See { when column == 9  seen := true }\ninvariant I: not seen`,
    {},
  ],
  ["a limit on states", DONE, { maxStates: 301 }],
  ["a limit on depth", DONE, { maxDepth: 77 }],
])("narrow levels give the result of the interpreter: %s", async (_, rest, options) => {
  expect((await sameResults(modelOf(DEEP + rest), options)).counts.depth).toBeGreaterThan(70);
});

test("a limit of time ends the search soon after narrow levels become slow", async () => {
  const { addFound } = SearchCounters.prototype;
  let now = 0;
  const clock = vi.spyOn(performance, "now").mockImplementation(() => now);
  const found = vi.spyOn(SearchCounters.prototype, "addFound");
  onTestFinished(() => void [clock, found].map((spy) => spy.mockRestore()));
  found.mockImplementation(function (this: SearchCounters, ...counts) {
    if (this.level > 100) now += 200;
    addFound.apply(this, counts);
  });
  expect((await check(modelOf(DEEP + DONE), { seconds: 1 })).counts.depth).toBe(106);
});
