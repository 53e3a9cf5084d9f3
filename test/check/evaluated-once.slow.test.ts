import { describe, expect, test } from "vitest";
import { check } from "../../src/check/check.js";
import type { CheckResult } from "../../src/engine/result.js";
import { modelOf } from "../support/spec.js";

/*
 * What depends on no variable is evaluated once. If it were evaluated in every state, most of these searches would take
 * minutes: the test would run out of time.
 */

/** A counter up to `states - 1`, beside what the declarations say. */
const counter = (states: number, declarations: string, guard = "true"): string => `spec Counter
type K = 1..5
var n: 0..${states - 1} = 0
action Step { when n < ${states - 1} and ${guard}  n := n + 1 }
done when n == ${states - 1}
${declarations}`;

function searched(text: string, engine: "reference" | "generated"): Promise<CheckResult> {
  return check(modelOf(text), { engine });
}

/** The fold goes through this many numbers: compiled code is faster. */
describe.each([
  ["reference", 300_000, 3000],
  ["generated", 5_000_000, 6000],
] as const)("%s", (engine, limit, states) => {
  const long = `fold s = 0 for x in 1..${limit}: (s + x) mod 7`;

  test.each([
    ["a definition", `def rest = ${long}\ninvariant I: n >= 0`, "rest < 7"],
    ["a definition of definitions", `def one = ${long}\ndef rest = one + one\ninvariant I: rest >= 0`, "rest < 14"],
    [
      "a call with constant arguments",
      `def f(k) = fold s = 0 for x in 1..k: (s + x) mod 7\ninvariant I: n >= 0`,
      `f(${limit}) < 7`,
    ],
    ["an expression in a guard", "invariant I: n >= 0", `(${long}) < 7`],
    ["an expression in a claim", `invariant I: n > -1 - (${long})`, "true"],
    ["an expression in the body of a loop", `invariant I: forall k in K: k + n > -(${long})`, "true"],
    ["a value that is wide", `def t = [k in 1..40: k + (${long})]\ninvariant I: t[n mod 40 + 1] > 0`, "true"],
    [
      "a set",
      `def many = {k * 1000 for k in 1..(3 + (${long}))}\ninvariant I: n not in many or n mod 1000 == 0`,
      "true",
    ],
    ["a claim about behaviours", `property P: always n <= ${states} + (${long})`, "true"],
    ["what another name stands for", `const N = 3\ndef rest = (${long}) + N\ninvariant I: rest > 0`, "rest < 11"],
  ])("%s is evaluated once", async (_, declarations, guard) => {
    const { status, counts } = await searched(counter(states, declarations, guard), engine);
    expect([status, counts.states]).toEqual(["holds", states]);
  });

  test("what is never reached is not evaluated", async () => {
    const never = "(fold s = 0 for x in 1..1000000000000: s + x) == 1 or head([k in K: []][1]) == 1";
    const { status } = await searched(counter(9, `invariant I: n > 20 => (${never})`), engine);
    expect(status).toBe("holds");
  });

  test("an error is found where it is reached, each time", async () => {
    const wrong = "(fold s = 0 for x in K: s + x div (x - 3)) > 0";
    const text = counter(9, `invariant I: n < 4 or ${wrong}\ninvariant J: n < 6 or ${wrong}`);
    const { faults, claims } = await check(modelOf(text), { engine, continue: true });
    const first = text.indexOf("x div");
    const second = text.lastIndexOf("x div");
    expect(faults.map(({ fault }) => [fault.kind, fault.span.start])).toEqual([
      ["division", first],
      ["division", second],
    ]);
    expect(claims.map(({ status }) => status)).toEqual(["holds", "undecided", "undecided"]);
  });

  test("implications and quantifiers are counted", async () => {
    const text = counter(
      9,
      "def none_of = forall k in {x in K: x > 5}: k > 7\ninvariant I: none_of\ninvariant J: none_of or n > 5",
    );
    const { findings } = await searched(text, engine);
    expect(findings.map(({ kind }) => kind)).toContain("always over an empty set");
  });
});
