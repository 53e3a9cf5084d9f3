import { describe, expect, it } from "vitest";
import { listUnmet } from "../../../../src/check/expectations.js";
import { strictStatusOfCheck } from "../../../../src/check/report/strict.js";
import { isOpenByGaps } from "../../../../src/check/test-answer.js";
import { present } from "../../../../src/core/base/present.js";
import type { CheckResult } from "../../../../src/core/contracts/result.js";
import { plain } from "../../../../src/core/report/style.js";
import { check } from "../../../../src/features/assembly/check.js";
import { formatVerdictLines } from "../../../support/reports.js";
import { modelOf } from "../../../support/spec.js";

/* A model with `bounded` holds within its bounds, but only for the claims that their runs have tested. */

const ROUNDS = `spec Rounds  channel wire of int  var round: int = 0  var heard: int = 0
  action Try { round += 1  send round to wire }
  fair action Hear { receive r from wire  heard := max(heard, r) }
`;
const BEHIND = `${ROUNDS}invariant Behind: heard <= round\n`;
const BOUNDS = "bounded messages 2, numbers 3";

const statusesOf = ({ status, claims }: CheckResult) => [status, ...claims.map((claim) => claim.status)];

it("all claims hold within the bounds, in a check and in a test, but not under `--strict`", async () => {
  const claims = "property Heard: round == 1 ~> heard >= 1  reachable Far: heard == 3";
  const model = modelOf(`${BEHIND}${claims}  model m { ${BOUNDS} }`);
  const result = await check(model);
  expect(statusesOf(result)).toEqual(["holds", "holds within", "holds within", "holds within", "holds"]);
  expect(result.claims[1]?.within).toEqual(["the bounds of the model"]);
  expect(listUnmet(result, present(model.chosen))).toEqual([]);
  expect(strictStatusOfCheck(result, [])).toBe("incomplete");
  expect(formatVerdictLines(result, plain).slice(0, 6)).toEqual([
    "Holds within the bounds of the model.",
    "No violation of Behind and no deadlock in any run",
    "  with at most 2 messages in flight and `round` at most 3.",
    "  These runs take each step, reach Far, and test Heard.",
    "  No fair run that stays within these bounds for ever breaks Heard.",
    "Other runs may have a bug.",
  ]);
});

describe("the check stays incomplete", () => {
  it.each([
    ["a property whose premise lies beyond the bounds", "property P: round == 9 ~> heard < 0"],
    ["a property without a fair run inside", "fairness weak: Try  property P: round == 1 ~> heard * heard == 2"],
    ["a `reachable` beyond the bounds", "reachable P: heard == 9"],
    ["an inductive invariant", "inductive invariant P: heard != 9"],
    ["an `always possible`", "always possible P: heard <= 9"],
  ])("for %s", async (_, claim) => {
    const model = modelOf(`${BEHIND}${claim}  model m { ${BOUNDS} }`);
    const result = await check(model);
    expect(statusesOf(result)).toEqual(["incomplete", "holds within", "holds within", "undecided"]);
    expect(listUnmet(result, present(model.chosen))).toHaveLength(1);
    expect(isOpenByGaps(result, present(model.chosen))).toBe(true);
  });

  it("for deadlock under `bounded events`", async () => {
    const result = await check(modelOf(`${BEHIND}model m { bounded events 3, late 1 }`));
    expect(statusesOf(result)).toEqual(["incomplete", "undecided", "holds within"]);
  });

  it("with the option `bounded`, even if it has the bounds of the model", async () => {
    const result = await check(modelOf(`${BEHIND}model m { ${BOUNDS} }`), { bounded: { messages: 2, numbers: 3 } });
    expect(statusesOf(result)).toEqual(["incomplete", "undecided", "undecided"]);
  });

  it("if the bounds leave only the initial state", async () => {
    const result = await check(modelOf(`${BEHIND}model m { bounded messages 0, numbers 0 }`));
    expect(statusesOf(result)).toEqual(["incomplete", "undecided", "undecided"]);
  });

  it("for a bug between ticks", async () => {
    const text = `spec S  var n: int = 0  var start: time = now  var isBetween: bool = false
      action Look { n += 1  if now > start and now < start + 1 { isBetween := true } }
      invariant Never: not isBetween  model m { bounded numbers 2 }`;
    const { status, claims } = await check(modelOf(text));
    expect([status, claims[1]?.status]).toEqual(["incomplete", "undecided"]);
  });
});

it.each([
  [
    "a bug between ticks",
    `spec S  var n: int = 0  var start: time = now  var isBetween: bool = false
      action Look { n += 1  if now > start and now < start + 1 { isBetween := true } }
      invariant P: not isBetween  model m { bounded numbers 2 }`,
  ],
  ["an idle prime", `${BEHIND}step invariant P: let c = heard: c' >= c  model m { bounded events 3, late 1 }`],
  ["a swallowed line", `${BEHIND}property P: round == 1 ~> heard >= 1  model m { ${BOUNDS} }  // a\vb`],
])("the statement does not cover a claim with %s", async (_, text) => {
  const report = formatVerdictLines(await check(modelOf(text)), plain).join("\n");
  expect(report).not.toMatch(/No violation of .*\bP\b/);
  expect(report).not.toContain("never tested");
  expect(report).toMatch(/\bP (is|are) not covered\./);
});

it("a starvation that needs endless work fails", async () => {
  const text = `spec S  var id: int = 0  var isUrgent: bool = false  var isServed: bool = false
    action Request { when not isUrgent  isUrgent := true  id += 1 }
    fair action Handle { when isUrgent  isUrgent := false }
    fair action Job { when not isUrgent and not isServed  isServed := true }
    property Served: eventually isServed  model m { bounded numbers 3 }`;
  expect((await check(modelOf(text))).status).toBe("fails");
});

describe("a counter in the line", () => {
  const text = (bounds: string) => `spec S  var a: int = 0  action Up { a += 1 }
    process P { var b: int = 0  count: b += 1  goto count }
    invariant Low: P.b < 5  model m { bounded ${bounds} }`;

  it("has its own bound", async () => {
    expect((await check(modelOf(text("numbers 2, numbers.a 9")))).status).toBe("holds");
    expect((await check(modelOf(text("numbers 2, numbers.P.b 9")))).status).toBe("fails");
  });

  it("has to exist", async () => {
    await expect(check(modelOf(text("numbers 2, numbers.c 9")))).rejects.toThrow("the spec has no counter `c`");
  });
});
