import { expect, test } from "vitest";
import { present } from "../../src/base/present.js";
import { simulate } from "../../src/check/simulate.js";
import { compileTla } from "../../src/languages/tla/index.js";
import { compile } from "../../src/steps/compile.js";

async function stepsOf(...lines: string[]) {
  const noise = [
    "var heat: 0..4 = 0",
    "var noise: int = 0",
    "action Hum(i in 1..6) { when heat < 4  noise := noise + i }",
  ];
  const { model } = compile(["spec Oven", ...noise, ...lines].join("\n"));
  const { shortened, steps } = await simulate(present(model), { runs: 1, steps: 1000, engine: "reference" });
  expect(steps).toBeGreaterThan(10);
  const { claims, faults } = present(shortened);
  return [...claims, ...faults].map(({ trace }) => trace?.states.flatMap(({ step }) => step?.name ?? []).join(" "));
}

const WARM = "action Warm { when heat < 4  heat := heat + 1 }";

test.each([
  ["an invariant", [WARM, "invariant Cool: heat < 4"]],
  ["a step invariant", [WARM, "step invariant Cool: heat' < 4"]],
  ["a deadlock", [WARM]],
  ["an error", ["action Warm { heat := heat + 1 }"]],
])("the trace of %s loses the steps that do not matter", async (_, lines) => {
  expect(await stepsOf(...lines)).toEqual(["Warm Warm Warm Warm"]);
});

test.each([
  ["another violation", "invariant Loud: heat < 3 or noise > 0"],
  ["leaving a constraint", "constraint Loud: heat < 3 or noise > 0"],
])("a step stays if it prevents %s", async (_, line) => {
  const traces = await stepsOf(WARM, "invariant Cool: heat < 4", line);
  expect(traces.map((trace) => trace?.split(" ").sort().join(" "))).toEqual(["Hum Warm Warm Warm Warm"]);
});

test("a process makes another choice if that saves steps", async () => {
  const { model } = compile(`spec Detour
    var left: int = 0
    var isHome: bool = false
    process P {
      plan: pick distance in 0..4 { left := distance }
      go: while left > 0 { left := left - 1 }
      arrive: isHome := true
    }
    invariant Away: not isHome`);
  const { shortened } = await simulate(present(model), { runs: 1, seed: 2 });
  expect(shortened?.claims[0]?.trace?.states.flatMap(({ step }) => step?.from ?? [])).toEqual(["plan", "go", "arrive"]);
});

test("an error in a step invariant keeps the value that was drawn", async () => {
  const { model } = compile(`spec Wide
    var x: int = 0
    var noise: int = 0
    action Hum(i in 1..20) { noise := noise + i }
    action Draw { pick v in 1..100000 { x := v } }
    step invariant Divides: x' < 500 or 1 div (x' - x') == 0`);
  const { faults, shortened } = await simulate(present(model), { runs: 1, steps: 1000 });
  const drawn = faults[0]?.trace.states.at(-1)?.values[0];
  expect(shortened?.faults[0]?.trace.states.map(({ values }) => values[0])).toEqual([0, drawn]);
});

test("a trace of TLA+ is shortened too", async () => {
  const text = String.raw`---- MODULE Oven ----
EXTENDS Naturals
VARIABLES heat, noise
Init == heat = 0 /\ noise = 0
Warm == heat' = heat + 1 /\ UNCHANGED noise
Next == Warm \/ \E i \in 1..6 : noise' = noise + i /\ UNCHANGED heat
Cool == heat < 4
====`;
  const config = { name: "Oven.cfg", text: "INIT Init NEXT Next INVARIANT Cool" };
  const { claims, shortened, steps } = await simulate(present(compileTla(text, { name: "Oven.tla", config }).model), {
    runs: 1,
  });
  expect(steps).toBeGreaterThan(10);
  expect(claims[0]?.trace?.states).toHaveLength(steps + 1);
  expect(shortened?.claims[0]?.trace?.states.map(({ values }) => values.join())).toEqual([
    "0,0",
    "1,0",
    "2,0",
    "3,0",
    "4,0",
  ]);
});
