import { describe, expect, test } from "vitest";
import type { EngineFactory } from "../../src/core/contracts/engine.js";
import { check, createStepper, simulate } from "../../src/index.js";
import { languageOf } from "../../src/speed/language.js";
import { checkWith } from "../support/check-with.js";
import { modelOf } from "../support/spec.js";

/* The interpreter alone needs about a minute for `kept`, so these tests would run out of time. */

const withPairs = (declarations: string, greatest = 99) =>
  modelOf(`spec Pairs
    type Pair = (2..${greatest}, 2..${greatest})
    var possible: set of Pair = {(x, y) for x in 2..${greatest}, y in x + 1..${greatest}}
    var n: 0..3 = 0
    def withSum(s: int) = {(x, y) in possible: x + y == s}
    def isAlone(w: Pair) = let (a, b) = w: size({(x, y) in possible: x * y == a * b}) == 1
    def kept = {(x, y) in possible: forall w in withSum(x + y): not isAlone(w)}
    ${declarations}`);

const KEEP = "action Keep(i in 1..2) { when n == 0 and i == 2  let left = size(kept)  n := 1 }\ninvariant I: n == 0";

describe("a costly step is replayed about as fast as it was found", () => {
  const step = { name: "Keep", arguments: [2], bindings: [{ name: "left", value: 145 }] };

  test("in a check, a simulation and the stepper", async () => {
    const model = withPairs(KEEP);
    for (const { claims } of [await check(model), await simulate(model, { seed: 1 })])
      expect(claims.at(-1)?.trace?.states[1]?.step).toMatchObject(step);
    const stepper = createStepper(model);
    expect(stepper.initialStates().flatMap((state) => stepper.steps(state))).toMatchObject([{ step }]);
  });

  test("up to an error in it", async () => {
    const { faults } = await check(
      withPairs("action A { when size({(x, _) in kept: 1 div (53 - x) > 0 or n div (x - 20) > 0}) > 0 }"),
    );
    expect(faults[0]?.fault.message).toContain("`x - 20` is -18");
  });
});

test.each([
  "action A { possible := kept  n := 1 }  step invariant I: size(kept) == size(kept')",
  "action A { pick p in kept { n := 1 } }  invariant I: n == 0",
  "action A { when size(kept) < 0 }  invariant I: n == 0",
  "action A { n := 1 }  invariant I: n == 0 or exists p in kept: p == (2, 2) and enabled A",
  "def fib(k: int): int = if k < 2 then k + n else fib(k - 1) + fib(k - 2)  action A { n := fib(21) mod 2 + 1 }  invariant I: n == 0",
])("the trace is that of the interpreter: %s", async (declarations) => {
  const model = withPairs(declarations, 20);
  const [{ claims, faults }, compiled] = [await check(model, { engine: "reference" }), await check(model)];
  expect(claims.some(({ trace }) => trace !== undefined)).toBe(true);
  expect(compiled).toMatchObject({ claims, faults });
});

test("the violated claims are known before any step is described", async () => {
  const model = modelOf("spec T var n: 0..1 = 0  action A { when n == 0  n := 1 }  invariant I: n == 0");
  const events: string[] = [];
  const make: EngineFactory<unknown> = (own, claims) => {
    const engine = languageOf(own).engine(own, claims);
    const { describeStep } = engine;
    return Object.assign(engine, {
      describeStep: (state: unknown, branch: number) => events.push("step") && describeStep.call(engine, state, branch),
    });
  };
  await checkWith(make, model, {
    continue: true,
    onDecided: (found) => events.push(...(found?.claims ?? []).map(({ name }) => name)),
  });
  expect([...new Set(events)]).toEqual(["deadlock", "I", "step"]);
});

test("the search for a witness has a bound", async () => {
  const model = modelOf(`spec T
    var n: 0..1 = 0
    invariant I: forall a, b, c in 1..101: a + b + c < 303 + n`);
  expect((await check(model)).claims.at(-1)).toMatchObject({ status: "fails", why: { bindings: [] } });
});

test("values that only explain are left out if they take too long", async () => {
  const endless = "(exists s in powerset(1..40): size(s) < n - 5)";
  const model = modelOf(`spec T
    var n: 0..2 = 0
    action A says "{${endless}}" { n := 1 }
    show found = ${endless}
    invariant I: (if n == 2 then ${endless} else n == 0) == true`);
  const { trace, why } = (await check(model)).claims.at(-1) ?? {};
  const reason = "its evaluation takes too long";
  expect(trace?.states[1]).toMatchObject({ step: { says: `(${reason})` }, shows: [{ value: { fault: reason } }] });
  expect(why?.parts.map(({ value }) => value)).toEqual([false, 1]);
});
