import { expect, it } from "vitest";
import type { CheckOptions } from "../../../src/check/options.js";
import { formatClaimLines, isOnlyFailure } from "../../../src/check/report/claims.js";
import { plain } from "../../../src/core/report/style.js";
import { check } from "../../../src/features/assembly/check.js";
import { formatVerdictLines } from "../../support/reports.js";
import { modelOf } from "../packed/modules.js";

const BODY = `VARIABLE x
Init == x = 0
Next == x' = (x + 1) % 5
Zero == x = 0
Four == x = 4
Nine == x = 9
Wraps == x' < x
Low == x < 2`;

async function reportOn(config: string, options: CheckOptions = {}) {
  const result = await check(modelOf(BODY, `CHECK_DEADLOCK FALSE ${config}`), options);
  const selection = { expectedToFail: new Set<string>(), isSelectedByName: false };
  const lines = formatClaimLines(result, selection, plain).slice(1);
  return { result, lines: lines.map((line) => line.trim().replace(/ +/g, " ")) };
}

it.each<[string, CheckOptions, string, string[]]>([
  ["_POSSIBLE Four Wraps", {}, "holds", ["✓ Four reached", "✓ Wraps reached"]],
  ["_POSSIBLE Zero Nine", {}, "fails", ["✓ Zero reached", "✗ Nine fails: no reachable state satisfies it"]],
  ["_POSSIBLE Four CONSTRAINT Low", {}, "fails", ["✗ Four fails: no reachable state within Low satisfies it"]],
  ["_POSSIBLE Zero Four", { maxStates: 2 }, "incomplete", ["✓ Zero reached", "? Four undecided: not reached so far"]],
  ["_POSSIBLE Four INVARIANT Low", {}, "fails", ["✗ Low fails after 2 steps", "? Four undecided: not reached so far"]],
  ["_POSSIBLE Low INVARIANT Low", {}, "fails", ["✗ Low fails after 2 steps", "✓ Low reached"]],
])("%s has its lines among the claims: %j", async (config, options, status, expected) => {
  const { result, lines } = await reportOn(config, options);
  expect([result.status, lines, isOnlyFailure(result)]).toEqual([status, expected, false]);
  expect(formatVerdictLines(result, plain).join("\n")).not.toMatch(/no other claim|No invariant or property/);
});

it("a result has `_POSSIBLE` in a member of its own, and a failure among the faults", async () => {
  const { claims, faults, possible } = (await reportOn("_POSSIBLE Zero Nine")).result;
  expect(claims.map(({ kind }) => kind)).toEqual(["deadlock"]);
  expect(faults.map(({ during }) => during)).toEqual(["postcondition Nine"]);
  expect(possible).toEqual([
    { name: "Zero", status: "holds" },
    { name: "Nine", status: "fails" },
  ]);
  expect((await reportOn("")).result).not.toHaveProperty("possible");
});
