import { describe, expect, test } from "vitest";
import { check } from "../../../../src/features/assembly/check.js";
import { simulateWithHangs } from "../../../../src/features/assembly/simulate-hangs.js";
import { formatReport } from "../../../../src/index.js";
import { modelOf } from "../../../support/spec.js";
import { moduleOf, RETRY, RETRY_STEPS, seekHangs } from "./seek.js";

/* The search for hangs inside a hunt and a simulation, and the length and the words of its traces. */

const RETRIES = [
  { language: "TLA+", make: () => moduleOf(RETRY), assumed: "strong fairness of Grant, and weak fairness of Next" },
  { language: ".steps", make: () => modelOf(RETRY_STEPS), assumed: "strong fairness of Grant, and weak fairness of" },
];

test.each(RETRIES)("a hunt in $language has the shortest hang, and explains it", async ({ make, assumed }) => {
  const model = make();
  const result = await check(model, { hunt: true });
  const { finder, trace } = result.claims.find(({ name }) => name === "Done") ?? {};
  expect([finder, trace?.states.length, trace?.loop?.start]).toEqual(["the search for hangs", 35, 33]);
  const report = formatReport(result, { model });
  expect(report).toContain(`Fair: the spec assumes ${assumed}`);
  expect(report).toContain("Refuse and Again take steps in the loop");
  expect(report).toMatch(/Grant.*load\[1\] (#|!=) load\[2\] — .*load\[1\] is 4, load\[2\] is 4/);
});

test("a hang is shortened from any of many initial states", async () => {
  const model = moduleOf(String.raw`
    VARIABLES id, x, noise
    Up == x < 6 /\ x' = x + 1 /\ UNCHANGED <<id, noise>>
    Noise == x < 6 /\ noise' \in {noise + 1, noise + 2, noise + 3} /\ UNCHANGED <<id, x>>
    Spec == id \in 1..3000 /\ x = 0 /\ noise = 0 /\ [][Up \/ Noise]_<<id, x, noise>> /\ WF_<<id, x, noise>>(Up \/ Noise)
    Done == <>(id < 1500)`);
  const { claims } = await seekHangs(model, Infinity);
  expect(claims.map(({ trace }) => trace?.states.length)).toEqual([7]);
});

describe("a simulation", () => {
  const counter = (claims: string) =>
    modelOf(`spec S  var n: 0..9 = 0  fair action Up { when n < 5  n += 1 }  done when true  ${claims}`);
  const namesOf = (claims: readonly { name: string }[]) => claims.map(({ name }) => name);

  test.each([{}, { seconds: 3600 }])("ends at a hang with %o", async (options) => {
    const result = await simulateWithHangs(modelOf(RETRY_STEPS), options);
    expect(result).toMatchObject({ status: "fails", claims: [{ name: "Done" }], unchecked: [], sample: undefined });
    expect(result.stopped).toBeUndefined();
  });

  test.each([{}, { seconds: 3600 }])("ends at a violated invariant with %o", async (options) => {
    const result = await simulateWithHangs(counter("invariant I: n < 4  property P: eventually n == 5"), options);
    expect(namesOf(result.claims)).toEqual(["I"]);
  });

  test("checks `always p` that is not named", async () => {
    expect(namesOf((await simulateWithHangs(counter("property P: always n < 4"))).claims)).toEqual(["P"]);
  });

  test("lists a property that it has not refuted as checked", async () => {
    const result = await simulateWithHangs(counter("property P: eventually n == 5  always possible Q: n == 5"));
    expect([result.status, namesOf(result.checked), namesOf(result.unchecked)]).toEqual([
      "no violation found",
      ["P"],
      ["Q"],
    ]);
  });

  test("keeps a hang within its steps", async () => {
    const statusWith = async (steps: number) =>
      (await simulateWithHangs(counter("property P: eventually n == 6"), { steps })).status;
    expect([await statusWith(4), await statusWith(5)]).toEqual(["no violation found", "fails"]);
  });
});
