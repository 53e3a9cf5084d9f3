import { expect, test } from "vitest";
import { present } from "../../src/base/present.js";
import { simulate } from "../../src/check/simulate.js";
import { compile } from "../../src/steps/compile.js";
import { compileTla } from "../../src/tla/compile.js";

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
