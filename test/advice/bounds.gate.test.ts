import { describe, expect, it } from "vitest";
import { adviseOnSize, suggestOnSize } from "../../src/check/report/advice/large-search.js";
import { applyRepair } from "../../src/check/report/advice/suggestion.js";
import { describeGrowth } from "../../src/check/report/remarks/coverage.js";
import { parseBounds } from "../../src/cli/option-values.js";
import { present } from "../../src/core/base/present.js";
import { check } from "../../src/features/assembly/check.js";
import { compile } from "../../src/features/assembly/steps/compile.js";
import { isAccepted } from "../../src/tools/prove/acceptance.js";
import { modelOf } from "../support/spec.js";
import { interruptAt } from "./next-step.js";

/* The line that accepts bounds is offered only if their runs lack nothing. Each bug here hides in what they lack. */

const ROUNDS = `spec Rounds  channel wire of int  var round: int = 0  var heard: int = 0
  action Try { round += 1  send round to wire }
  fair action Hear { receive r from wire  heard := max(heard, r) }
  invariant Behind: heard <= round
`;

async function nextAfter(text: string, bounds: string): Promise<string> {
  const model = modelOf(text);
  return present(adviseOnSize(await check(model, { bounded: parseBounds(bounds) }), model).at(-1));
}

describe("no line is offered for bounds that lack", () => {
  it.each([
    ["a step", "action Slip { when round == 4  heard := 9 }", "messages=2,numbers=3", "lack Slip."],
    ["a `reachable`", "reachable Far: heard == 4", "messages=2,numbers=3", "lack Far."],
    ["a late message", "invariant Alone: len(wire) <= 2", "messages=1,numbers=3", "lack a late message."],
    ["a failure", "invariant Low: heard < 5  model m { fails Low }", "messages=2,numbers=3", "the expected failure"],
    ["an inductive step", "inductive invariant Low: heard != 9", "messages=2,numbers=3", "--claim Behind`"],
    ["deadlock", "", "events=3,late=1", "covers no deadlock"],
  ])("%s", async (_, more, bounds, lack) => {
    const next = await nextAfter(ROUNDS + more, bounds);
    expect(next).toContain(lack);
    expect(next).not.toContain("To accept");
  });

  it("the test of a property, whose bug less fairness then shows", async () => {
    const text = (fairness: string) => `${ROUNDS}${fairness}  property Heard: round == 1 ~> heard * heard == 2`;
    expect(await nextAfter(text("fairness weak: Try"), "messages=2,numbers=3")).toMatch(/do not test Heard.*fairness/);
    expect((await check(modelOf(text("")), { bounded: parseBounds("messages=2,numbers=3") })).status).toBe("fails");
  });
});

it("a step that a constant switches off is no lack", async () => {
  const text = `${ROUNDS}const Buggy = false  action Slip { when Buggy  heard := 9 }
    process P { a: if Buggy { b: heard := 9 } }`;
  expect(await nextAfter(text, "messages=2,numbers=3")).toContain("To accept these bounds");
});

it("the offered model builds on the chosen one, has a new name, and gets the status *holds*", async () => {
  const text = `${ROUNDS}var id: int = 0  action Count { id += 1 }  model ci { holds Behind } // The usual one.`;
  const model = modelOf(text);
  const result = await check(model, { bounded: parseBounds("messages=2,numbers=1,numbers.round=3") });
  const repair = present(suggestOnSize(result, model, "page").at(-1)?.repair);
  expect(repair.text.trim()).toBe("model ci2 like ci { bounded messages 2, numbers 1, numbers.round 3 }");
  const accepted = await check(present(compile(applyRepair(text, repair), { model: repair.model }).model));
  expect([accepted.status, accepted.counts]).toEqual(["holds", result.counts]);
});

it("the offered model builds on none if only `--const` has chosen the constants", async () => {
  const model = present(compile(`${ROUNDS}const Lead = 1`, { constants: { Lead: "2" } }).model);
  const next = adviseOnSize(await check(model, { bounded: { messages: 2, numbers: 3 } }), model).at(-1);
  expect(next).toMatch(/`model ci \{ bounded messages 2, numbers 3 \}`.* --model ci --const Lead=2`/);
});

it("all lines that prevent renumbering are listed at once", async () => {
  const model = modelOf(`spec S  var n: int = 0  var isOdd: bool = false
    action Up { n += 1 }
    action Look { isOdd := n mod 2 == 1 }
    action Guess { when n * n == 4  isOdd := false }
    invariant Sane: n + n >= 0`);
  const lines = describeGrowth(await check(model, { maxStates: 1000 }));
  expect(lines.slice(1).map((line) => /line (\d)/i.exec(line)?.[1])).toEqual(["3", "4", "5"]);
});

it("a line that mixes a counter with a wide range is named", async () => {
  const model = modelOf(`spec S  var count: int = 0  var word: 0..500 = 0  var seen: int = 0
    action Bump { count += 1 }  action Set { word := 24 }
    action Count { seen := count }
    action Read { seen := word }`);
  const lines = describeGrowth(await check(model, { seed: 0, ...interruptAt(3000) }));
  expect(lines.at(-1)).toMatch(/^Line 4 delays renumbering: .* up to 500/);
});

it("`--reduce` is not advised to a check that has it", async () => {
  const model = modelOf(`spec S  var x: 0..999 = 0
    process P { var t: 0..999 = 0  read: pick v in 0..999 { t := v }  write: x := t  goto read }`);
  const { reduction: _, ...result } = await check(model, { reduce: true, ...interruptAt(50) });
  expect(adviseOnSize(result, model).join()).toContain("--reduce");
  expect(adviseOnSize(result, model, { options: { "--reduce": true } }).join()).not.toContain("--reduce");
});

it.each([
  ["takes", "action Up { n += 1 }  invariant Safe: n >= 0", true],
  [
    "refuses a step of",
    "action Up { n += size({k for k in seen when k > 1}) + len([k for k in seen])  seen += {n} }  invariant Safe: n >= 0",
    false,
  ],
  ["has no invariant in", "action Up { n += 1 }  property Safe: eventually n > 0", false],
])("the prover %s a spec", (_, rest, isTaken) => {
  const text = `spec S  var n: int = 0  var seen: set of int = {}  ${rest}`;
  expect(modelOf(text).claims).toHaveLength(1);
  expect(isAccepted({ text }, ["Safe"])).toBe(isTaken);
});
