import { expect, it } from "vitest";
import { check, compile } from "../../../../src/index.js";

/* `step refines` checks initial states and steps. Fairness does not count, so a constraint leaves nothing open. */

const whole = "spec Whole  var n: int = 0  fair action Up { n := n + 1 }  invariant I: n >= 0";

async function statuses(claims: string, options = {}): Promise<readonly string[]> {
  const text = `spec Halves  var half: int = 0  action Up { half := half + 1 }  constraint Few: half < 9\n${claims}`;
  const { model, diagnostics } = compile(text, { read: () => whole });
  expect(diagnostics.filter(({ severity }) => severity === "error")).toEqual([]);
  if (model === undefined) throw new Error("no model");
  const result = await check(model, { continue: true, ...options });
  return result.claims.slice(1).map(({ kind, status }) => `${kind}: ${status}`);
}

const halves = (kind: string, value: string): string => `${kind} A from "whole.steps" with { n = ${value} }`;

it.each([{}, { engine: "reference" }])("is decided where fairness is not: %j", async (options) => {
  expect(await statuses(halves("step refines", "half div 2"), options)).toEqual(["step refines: holds within"]);
  expect(await statuses(halves("refines", "half div 2"), options)).toEqual(["refines: fails"]);
  expect(await statuses(halves("step refines", "half * 2"), options)).toEqual(["step refines: fails"]);
  expect(await statuses(halves("step refines", "half + 1"), options)).toEqual(["step refines: fails"]);
});

it("finds a wrong step before a limit", async () => {
  const limited = { maxStates: 4 };
  expect(await statuses(halves("step refines", "half * 2"), limited)).toEqual(["step refines: fails"]);
  expect(await statuses(halves("step refines", "half"), limited)).toEqual(["step refines: undecided"]);
});
