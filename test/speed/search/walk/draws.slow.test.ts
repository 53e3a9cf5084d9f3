import { describe, expect, test } from "vitest";
import { formatBlocked } from "../../../../src/check/report/blocked-steps.js";
import { simulate } from "../../../../src/check/simulation/simulate.js";
import type { Outline } from "../../../../src/core/contracts/outline.js";
import type { SimulationResult } from "../../../../src/core/contracts/simulation-result.js";
import { modelOf } from "../../../support/spec.js";
import { modelOf as tlaModelOf } from "../../../tla/packed/modules.js";

/* No test could list a range up to `HUGE`. */
const HUGE = 1_000_000_000;

async function simulateBoth(model: Outline, options: Parameters<typeof simulate>[1] = {}) {
  const settings = { runs: 6, steps: 8, ...options };
  const result = await simulate(model, { ...settings, engine: "generated" });
  expect(result).toEqual(await simulate(model, { ...settings, engine: "reference" }));
  return result;
}

const lastOf = (result: SimulationResult) => (result.shortened ?? result).claims[0]?.trace?.states.at(-1);

describe("a wide range in .steps", () => {
  const run = (text: string, options = {}) =>
    simulateBoth(modelOf(`spec T\ntype Wide = 0..${HUGE}\nvar x: Wide = 0\n${text}`), options);

  test.each([
    "action A(n in Wide) { x := n }",
    `action A(m in 1..2, n in x..${HUGE}) { x := n }`,
    "action A(m, n in Wide) { when m < n  x := n }",
    `def All = 1..${HUGE}\naction A { pick n in All { x := n } }`,
    "action A { for i in 1..3 { pick n in Wide { when n mod 2 == 0  x := n } } }",
    "var y: Wide = any\nvar z: Wide = any\naction A { x := max(y, z) }",
  ])("is drawn: %s", async (text) => {
    expect(lastOf(await run(`${text}\ninvariant I: x < ${HUGE / 2}`))?.values[0]).toBeGreaterThanOrEqual(HUGE / 2);
  });

  test("a shortened trace has the values that were drawn", async () => {
    const result = await run(`action A(n in Wide) { x := n }\ninvariant I: x mod 50 != 33`, { steps: 100 });
    expect(result.shortened?.claims[0]?.trace?.states).toHaveLength(2);
    expect(lastOf(result)?.step?.arguments).toEqual(lastOf(result)?.values);
  });

  test.each([
    "action A(n in 0..2000) { when n == 2000 - x  x := x + 1 }",
    "action A(m, n in 0..299) { when m == 200 and n == 100 + x  x := x + 1 }",
    "action A(n in 0..2000, b in bool) { when b and n == 1777  x := x + 1 }",
    "var y: 0..2000 = any\ninit { when y == 1777 }\naction A { x := y }",
  ])("one enabled value is no deadlock: %s", async (text) => {
    expect(await run(text, { runs: 1, steps: 2 })).toMatchObject({ status: "no violation found", steps: 2 });
  });

  test.each([
    "action A(n in 0..2000) { when n + x < 2  x := x + 1 }",
    "action A(m, n in Wide) { when x < 2 and n > 0  x := x + 1 }",
  ])("a deadlock is found: %s", async (text) => {
    expect(await run(text)).toMatchObject({ steps: 12, claims: [{ kind: "deadlock", waits: [{ name: "A" }] }] });
  });

  test.each([
    ["0..2000", "1,998 more branches of A, line 4"],
    ["0..25000", "more branches of A, line 4"],
  ])("the blocked branches of %s have their real number, or none", async (range, line) => {
    const { claims } = await run(`action A(n in ${range}) { when n < x }`, { runs: 1 });
    expect(formatBlocked(claims[0]?.waits ?? []).at(-1)).toBe(line);
  });

  test("`enabled` and `exists` see all values", async () => {
    const text = `action A(n in 0..3000) { when n == 2777 }
      action B { assert exists n in 0..3000: n == 2777 }
      invariant I: enabled A(_)`;
    expect((await run(text, { runs: 1 })).status).toBe("no violation found");
  });

  test("an error at an end is found, with its step", async () => {
    const { faults } = await run("action A(n in Wide) { x := 7 div n }", { steps: 200 });
    expect(faults).toMatchObject([{ during: "A(0)" }]);
  });

  test("a long simulation takes a sequence of steps that single values enable", async () => {
    const model = modelOf(`spec T\nvar x: int = 0\naction Idle { x := x }
      action A(n in 0..2000) { when n == 1500 + x  x := x + 1 }\ninvariant I: x < 6`);
    const options = { runs: 1000, steps: 15, isEndedByViolation: true, described: "report" } as const;
    expect(await simulate(model, options)).toMatchObject({ status: "fails", sample: undefined });
  });
});

function runTla(next: string, invariant: string, options = {}, config = "", init = "x = 0") {
  const body = `VARIABLE x\nWide == 0..${HUGE}\nSet(n) == x' = n\nSmall == x < 3\nWrong == 1 \\div 0
Init == ${init}\nNext == ${next}\nI == ${invariant}`;
  return simulateBoth(tlaModelOf(body, `INVARIANT I ${config}`), options);
}

describe.each([false, true])("a wide set in TLA+, with the action first: %s", (picksActionFirst) => {
  test.each([
    "x' \\in Wide",
    `\\E m \\in 1..2, n \\in x..${HUGE} : Set(n)`,
    "\\E m, n \\in Wide : m < n /\\ Set(n)",
    "\\E f \\in [1..5 -> Wide] : Set(f[4])",
    "\\E r \\in [a : BOOLEAN, b : Wide] : r.a /\\ Set(r.b)",
    "\\E <<a, b>> \\in Wide \\X Wide : Set(b)",
    "\\E s \\in SUBSET (1..40) : Set(Cardinality(s) * 25000000)",
    "\\E n \\in 1..300 : Set(n * 3000000)",
  ])("is drawn: %s", async (next) => {
    const last = lastOf(await runTla(next, `x < ${HUGE / 2}`, { picksActionFirst }));
    expect(last?.values[0]).toBeGreaterThanOrEqual(HUGE / 2);
    if (next.endsWith(": Set(n)")) expect(last?.step).toMatchObject({ name: "Set", arguments: last?.values });
  });

  test.each([
    "x >= 0 /\\ \\E n \\in 0..2000 : n = 2000 - x /\\ Set(x + 1)",
    "\\E n \\in 0..300 : n = 300 - x /\\ Set(x + 1)",
    "\\E m, n \\in 0..299 : n = 200 /\\ m = 100 + x /\\ Set(x + 1)",
    "\\E m, n \\in 0..299 : m = 299 /\\ Set(x + 1)",
    "x >= 0 /\\ \\E n \\in 0..2000 : LET k == n + 1 IN k = 1800 /\\ Set(x + 1)",
    "\\E s \\in SUBSET (1..13) : s = {2, 12, 13} /\\ Set(x + 1)",
    "\\E f \\in [1..4 -> 1..9] : f = <<9, 1, 8, 9>> /\\ Set(x + 1)",
    "x' \\in 0..2000 /\\ x' = 1777",
    "Assert(ENABLED (\\E n \\in 0..2000 : n = 1777 /\\ Set(n)), 0) /\\ Set(1)",
  ])("one enabled value is no deadlock: %s", async (next) => {
    const result = await runTla(next, "TRUE", { picksActionFirst, runs: 1, steps: 2 });
    expect(result).toMatchObject({ status: "no violation found", steps: 2 });
  });

  test("a deadlock is found", async () => {
    const result = await runTla("\\E m, n \\in Wide : x < 2 /\\ n > 0 /\\ Set(x + 1)", "TRUE", { picksActionFirst });
    expect(result).toMatchObject({ steps: 12, claims: [{ kind: "deadlock" }] });
  });

  test.each(["RandomElement(1..20) = 1", "TLCSet(1, TLCGet(1) + 1) /\\ TLCGet(1) > 5"])(
    "a guard with an effect is tried again, though it reads no drawn value: %s",
    async (guard) => {
      const body = `VARIABLE x\nInit == x = 0\nNext == TLCSet(1, x - x) /\\ \\E n \\in 0..999 : ${guard} /\\ x' = n`;
      const result = await simulate(tlaModelOf(body, ""), { picksActionFirst, runs: 1, steps: 5 });
      expect(result).toMatchObject({ status: "no violation found", steps: 5 });
    },
  );

  test("an error has its step", async () => {
    const next = "Set(1) \\/ \\E n \\in Wide : x' = 7 \\div (n % 5)";
    const { faults } = await runTla(next, "TRUE", { picksActionFirst }, "", "x \\in Wide");
    expect(Number(faults[0]?.step?.bindings[0]?.value) % 5).toBe(0);
  });

  test("no view is evaluated", async () => {
    expect((await runTla("Set(1)", "TRUE", { picksActionFirst }, "VIEW Wrong")).steps).toBe(48);
  });
});

describe("with the action first", () => {
  const options = { picksActionFirst: true, runs: 1 };

  test("each enabled action is as likely", async () => {
    const { sample } = await runTla("Set(0) \\/ (x < 0 /\\ Set(1)) \\/ x' \\in 1..20", "TRUE", {
      ...options,
      steps: 300,
    });
    expect((sample?.states.filter(({ values }) => values[0] === 0).length ?? 0) / 300).toBeCloseTo(0.5, 0.7);
  });

  test("all successors of the action are checked", async () => {
    const next = "x = 0 /\\ \\E m, n \\in 0..39 : Set(40 * m + n)";
    expect(lastOf(await runTla(next, "x # 1100", { ...options, steps: 1 }))?.values).toEqual([1100]);
  });

  test("a value of a wide set that leaves the constraints is drawn again", async () => {
    const next = "\\E n \\in Wide : Set(IF n % 20 = 7 THEN x - 1 ELSE 9)";
    const last = lastOf(await runTla(next, "x > -6", options, "CONSTRAINT Small"));
    expect(last?.values).toEqual([-6]);
    const outside = await runTla(`x' \\in 3..${HUGE}`, "TRUE", options, "CONSTRAINT Small");
    expect(outside).toMatchObject({ steps: 0, endings: { constraint: 1 } });
  });

  test("a walk stays inside the constraints while it can, and then has no deadlock", async () => {
    const result = await runTla("Set(9) \\/ x' \\in {x + 1, 8}", "TRUE", { ...options, runs: 9 }, "CONSTRAINT Small");
    expect(result).toMatchObject({ status: "no violation found", steps: 18, endings: { constraint: 9 } });
  });
});
