import { describe, expect, it } from "vitest";
import {
  type Causality,
  causalFuture,
  causality,
  causalPast,
  concurrentWith,
  createStepper,
  type Model,
  type Stepper,
  type StepperState,
  type StepperStep,
} from "../../../../src/index.js";
import { textOf } from "../../../support/models.js";
import { modelOf } from "../../../support/spec.js";
import { peterson } from "../peterson.js";

/** Takes the enabled steps with these beginnings, one after another. */
function walk(stepper: Stepper, beginnings: readonly string[]) {
  const [start] = stepper.initialStates();
  if (start === undefined) throw new Error("no initial state");
  const steps: StepperStep[] = [];
  let state: StepperState = start;
  for (const beginning of beginnings) {
    const step = stepper.steps(state).find(({ description }) => description.startsWith(beginning));
    if (step?.state === undefined) throw new Error(`no ${beginning}`);
    steps.push(step);
    state = step.state;
  }
  return stepper.trace(start, steps);
}

/** For each event, those before it, after it and concurrent with it. */
const relations = (causal: Causality) =>
  causal.events.map((_, at) =>
    [causalPast(causal, at), causalFuture(causal, at), concurrentWith(causal, at)].map((set) =>
      [...set].sort((left, right) => left - right).join(" "),
    ),
  );

const clocks = modelOf(textOf("specs/clocks.steps"), "two");

describe("causality by messages", () => {
  const stepper = createStepper(clocks);
  const trace = walk(stepper, ["Act(3)", "Send(1, 2)", "Receive(2)", "Send(2, 3)", "Receive(3)", "Act(1)"]);
  const causal = causality(trace, clocks);

  it("orders the steps of a process, and a sending before its receiving", () => {
    expect(causal.columns).toEqual(["1", "2", "3"]);
    expect(causal.events.map(({ text, column, after }) => [text.split(" ")[0], column, after])).toEqual([
      ["Act(3)", 2, []],
      ["Send(1,", 0, []],
      ["Receive(2)", 1, [1]],
      ["Send(2,", 1, [2]],
      ["Receive(3)", 2, [3, 0]],
      ["Act(1)", 0, [1]],
    ]);
    expect(relations(causal)).toEqual([
      ["", "4", "1 2 3 5"],
      ["", "2 3 4 5", "0"],
      ["1", "3 4", "0 5"],
      ["1 2", "4", "0 5"],
      ["0 1 2 3", "", "5"],
      ["1", "", "0 2 3 4"],
    ]);
    expect(causal.arrows.map(({ kind, from, to }) => [kind, from, to])).toEqual([
      ["received", 1, 2],
      ["received", 3, 4],
    ]);
  });

  it("agrees with the history that the spec keeps of the relation", () => {
    const before = trace.states.at(-1)?.values[trace.variables.findIndex(({ name }) => name === "before")];
    const own = causal.events.map(({ column }, at) => {
      const number = causal.events.slice(0, at + 1).filter((other) => other.column === column).length;
      return { tuple: [column + 1, number] };
    });
    const found = own.map((event, at) => [event, causalPast(causal, at).size]);
    const described = own.map((event) => {
      const entry = (before as { function: [unknown, { set: unknown[] }][] }).function.find(
        ([key]) => JSON.stringify(key) === JSON.stringify(event),
      );
      return [event, entry?.[1].set.length];
    });
    expect(found).toEqual(described);
  });
});

describe("causality by shared variables", () => {
  const stepper = peterson("right");

  it("orders a write before the step that reads it, and names the variable", () => {
    const trace = walk(stepper, [
      "P(0): ncs",
      "P(1): ncs",
      "P(0): ask",
      "P(1): ask",
      "P(0): give",
      "P(1): give",
      "P(0): wait",
    ]);
    const causal = causality(trace, stepper.model);
    expect(causal.order).toBe("variables");
    expect(causal.arrows.map(({ from, to, text }) => [from, to, text])).toEqual([
      [4, 5, "turn"],
      [5, 6, "turn"],
      [3, 6, "flag[1]"],
    ]);
    expect([...concurrentWith(causal, 2)]).toEqual([1, 3]);
  });

  /** Takes the steps in another order that respects causality, chosen by `next`. */
  function reordered(model: Model, causal: Causality, trace: ReturnType<typeof walk>, next: (max: number) => number) {
    const own = createStepper(model);
    const open = new Set(causal.events.keys());
    let state = own
      .initialStates()
      .find(({ values }) => JSON.stringify(values) === JSON.stringify(trace.states[0]?.values));
    while (open.size > 0 && state !== undefined) {
      const ready = [...open].filter((at) => [...causalPast(causal, at)].every((other) => !open.has(other)));
      const chosen = ready[next(ready.length)] ?? 0;
      open.delete(chosen);
      const wanted = JSON.stringify(trace.states[causal.events[chosen]?.state ?? 0]?.step);
      state = own.steps(state).find(({ step }) => JSON.stringify(step) === wanted)?.state;
    }
    return state?.values;
  }

  it.each([
    ["specs/bakery.steps", "two"],
    ["specs/dijkstra.steps", undefined],
    ["specs/treiber.steps", undefined],
    ["specs/philosophers.steps", undefined],
  ])("allows every order that respects it: %s", (file, name) => {
    let seed = 7;
    const random = (max: number): number => {
      seed = (seed * 48_271) % 2_147_483_647;
      return seed % max;
    };
    const model = modelOf(textOf(file), name);
    const own = createStepper(model);
    let concurrent = 0;
    for (let run = 0; run < 10; run++) {
      const starts = own.initialStates();
      const start = starts[random(starts.length)];
      if (start === undefined) throw new Error("no initial state");
      const steps: StepperStep[] = [];
      for (let state: StepperState | undefined = start; state !== undefined && steps.length < 25;) {
        const enabled: readonly StepperStep[] = own.steps(state).filter((step) => step.state !== undefined);
        const step: StepperStep | undefined = enabled[random(enabled.length || 1)];
        if (step !== undefined) steps.push(step);
        state = step?.state;
      }
      const trace = own.trace(start, steps);
      const causal = causality(trace, model, { order: "variables" });
      concurrent += causal.events.reduce((sum, _, at) => sum + concurrentWith(causal, at).size, 0);
      expect(reordered(model, causal, trace, random)).toEqual(trace.states.at(-1)?.values);
    }
    expect(concurrent).toBeGreaterThan(0);
  });
});
