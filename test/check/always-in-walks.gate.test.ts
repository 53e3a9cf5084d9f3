import { describe, expect, it } from "vitest";
import { simulate } from "../../src/check/simulation/simulate.js";
import { check } from "../../src/features/assembly/check.js";
import { modelOf } from "../support/spec.js";

const specWith = (formula: string) =>
  modelOf(`spec Count
    var n: 0..9 = 0
    fair action Up { when n < 5  n += 1 }
    done when true
    def Below(k: int) = always n < k
    property P: ${formula}`);

const NAMED = { claims: ["P"], runs: 2 };

describe("a simulation of a named property", () => {
  it.each([
    "always n < 4",
    "not eventually n == 4",
    "(always n >= 0) and (always n < 4)",
    "(eventually n == 5) and (always n < 4)",
    "forall k in 4..6: Below(k)",
    "1 < 2 => always n < 4",
    "always enabled Up",
    "always 4 div (4 - n) < 9",
    "always n < 6",
    "always n < 4\nconstraint Near: n < 4",
  ])("has the failures of a check for %s", async (formula) => {
    const model = specWith(formula);
    const [walked, searched] = [await simulate(model, NAMED), await check(model, { engine: "reference" })];
    const failing = searched.claims.filter(({ status }) => status === "fails");
    expect(walked).toMatchObject({
      checked: [{ kind: "property", name: "P" }],
      claims: failing.map(({ kind, name }) => ({ kind, name })),
      faults: searched.faults.map(({ during }) => ({ during })),
    });
  });

  it.each([
    "n == 0",
    "n == 1 => always n == 0",
    "forall k in 1..n: always n == 0",
    "Below(9 - n)",
    "exists k in 0..5: always n == k",
    "(always n == 0) or (eventually n == 5)",
    "(always n < 6) and (eventually n == 7)",
    "always n' > n",
  ])("leaves %s to a check", async (formula) => {
    const expected = { status: "no violation found", checked: [], unchecked: [{ name: "P" }] };
    expect(await simulate(specWith(formula), NAMED)).toMatchObject(expected);
  });
});
