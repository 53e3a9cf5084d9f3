import { expect, it } from "vitest";
import { present } from "../../../../src/core/base/present.js";
import { compile, createStepper, type StepperStep } from "../../../../src/index.js";
import { layOut, type Story } from "../../../../src/tools/pictures/space-time/layout.js";
import { storyOf } from "../../../../src/tools/pictures/space-time/space-time-svg.js";
import { executedText } from "../../../../src/tools/stepping/executed-text.js";
import { findFlaws } from "./inspect-layout.js";

/** Takes the first step of each named process or action. */
function walk(level: string, names: readonly string[]) {
  const text = `spec Publish
    var data: 0..2 = 0
    var ready: bool = false
    process A { put: data := 1  ready := true }
    process B { var got: 0..2 = 0  get: if ready { got := data } }
    model machine { memory ${level} }`;
  const model = present(compile(text).model);
  const stepper = createStepper(model);
  const start = present(stepper.initialStates(1)[0]);
  const steps: StepperStep[] = [];
  const stateAt = (at: number) => steps[at - 1]?.state ?? start;
  for (const name of names)
    steps.push(present(stepper.steps(stateAt(steps.length)).find(({ step }) => step.name === name)));
  const storyFrom = (at: number) => storyOf({ ...stepper.trace(stateAt(at), steps.slice(at)), omitted: at }, model, {});
  return { model, steps, stateAt, storyFrom };
}

function arrowsIn({ causality: { columns, arrows } }: Story): string[] {
  return arrows.map(
    ({ from = "-", to = "-", fromColumn, toColumn, text, label = text }) =>
      `${columns[fromColumn]} ${from} → ${columns[toColumn]} ${to}: ${label}`,
  );
}

it("draws each write from its step to its arrival, and a read from there", () => {
  const story = walk("tso", ["A", "A", "flush A", "flush A", "B"]).storyFrom(0);
  expect(story.causality.columns).toEqual(["A", "memory", "B"]);
  expect(story.causality.events.map(({ column }) => column)).toEqual([0, 0, 1, 1, 2]);
  expect(arrowsIn(story)).toEqual([
    "A 0 → memory 2: data := 1",
    "A 1 → memory 3: ready := true",
    "memory 3 → B 4: B reads ready = true",
  ]);
});

it("draws a read that overtakes a write as a race with memory", () => {
  const story = walk("tso", ["A", "A", "B", "flush A", "flush A"]).storyFrom(0);
  expect(arrowsIn(story)).toContain("B 2 → memory 4: reads ready = false");
});

it("lets a write from before a part of a trace arrive first", () => {
  const story = walk("tso", ["A", "A", "flush A"]).storyFrom(1);
  expect(arrowsIn(story)).toEqual(["A - → memory 1: data := 1", "A 0 → memory -: ready := true"]);
});

it.each(["wide", "narrow"] as const)("does not end a write at a flicker, in the %s form", (form) => {
  const story = walk("safe", ["A", "flicker A", "flush A", "A", "B"]).storyFrom(0);
  const layout = layOut(story, { width: 1000 }, form);
  expect(layout).toMatchObject({ form, arrows: [{ style: "write", from: 0, to: 2 }, { style: "waiting write" }] });
  expect(findFlaws(story, layout)).toEqual([]);
});

it("has no lane for sequential memory", () => {
  expect(walk("sequential", ["A", "B"]).storyFrom(0).causality.columns).toEqual(["A", "B"]);
});

it.each([
  ["sequential", []],
  ["tso", ["flush A", "flush A"]],
])("marks only the new effects of a split step under memory %s", (level, flushes) => {
  const { model, steps, stateAt } = walk(level, ["A", "A", ...flushes, "B", "B"]);
  const marked = steps.map((step, at) =>
    executedText(model, stateAt(at), step).map((span) => model.source.slice(span)),
  );
  expect(marked.flat()).toEqual(["put:", "data := 1", "put:", "ready := true", "get:", "get:", "got := data"]);
});
