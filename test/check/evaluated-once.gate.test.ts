import { describe, expect, onTestFinished, test, vi } from "vitest";
import { interpretedWork } from "../../src/core/interpreter/semantics/work.js";
import { type CheckResult, check } from "../../src/index.js";
import { FunctionContext } from "../../src/speed/compiler/context/function-context.js";
import { byGroup } from "../support/remarks.js";
import { modelOf } from "../support/spec.js";

/* What depends on no variable is evaluated once. The tests count the rounds of a fold over `limit` numbers. */

const [limit, states] = [10_000, 100];
const NODES_PER_ROUND = 5;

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

/** Makes compiled code trap if a fold takes more than `limit` rounds in all. Each round binds `s`. */
function limitCompiledRounds(): void {
  const { bind } = FunctionContext.prototype;
  const spy = vi.spyOn(FunctionContext.prototype, "bind").mockImplementation(function (
    this: FunctionContext,
    ...given
  ) {
    if (given[0].name === "s") {
      const [{ code }, rounds] = [this, this.context.module.global("i32")];
      code.getGlobal(rounds).i32(1).op("i32.add").setGlobal(rounds);
      code.getGlobal(rounds).i32(limit).op("i32.gt_u");
      code.if("none", () => code.op("unreachable"));
    }
    return bind.apply(this, given);
  });
  onTestFinished(() => spy.mockRestore());
}

/** Fails if either engine repeats the fold. */
async function searchedWithOneFold(text: string, engine: "reference" | "generated"): Promise<CheckResult> {
  limitCompiledRounds();
  const before = interpretedWork();
  const result = await searched(text, engine);
  expect(interpretedWork() - before, "evaluated nodes").toBeLessThan(2 * limit * NODES_PER_ROUND);
  return result;
}

describe.each(["reference", "generated"] as const)("%s", (engine) => {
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
    const { status, counts } = await searchedWithOneFold(counter(states, declarations, guard), engine);
    expect([status, counts.states]).toEqual(["holds", states]);
  });

  test("a fold that reads a variable exceeds the count", async () => {
    const text = counter(states, `invariant I: (${long.replace("s = 0", "s = n")}) < 7`);
    await expect(searchedWithOneFold(text, engine)).rejects.toThrow(engine === "reference" ? "nodes" : "unreachable");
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
    const { findings } = byGroup(await searched(text, engine));
    expect(findings.map(({ code }) => code)).toContain("always over an empty set");
  });
});
