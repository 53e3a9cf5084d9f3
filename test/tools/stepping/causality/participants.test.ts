import { expect, it } from "vitest";
import { present } from "../../../../src/core/base/present.js";
import { causality, concurrentWith, createStepper, type StepperStep } from "../../../../src/index.js";
import { textOf } from "../../../support/models.js";
import { modelOf } from "../../../support/spec.js";

const post = textOf("examples/05-post.steps");

function diagramOf(text: string) {
  const stepper = createStepper(modelOf(text, "forgetful"));
  const start = present(stepper.initialStates()[0]);
  const steps: StepperStep[] = [];
  for (const name of ["Order", "Again", "Work", "Work", "Read"])
    steps.push(present(stepper.steps(steps.at(-1)?.state ?? start).find(({ actor }) => actor === name)));
  return causality(stepper.trace(start, steps), stepper.model);
}

it("joins the actions that have the same `by`", () => {
  const diagram = diagramOf(post);
  expect(diagram.columns).toEqual(["Harald", "the smith"]);
  expect(diagram.events[0]?.text).toBe("Order");
  expect([...concurrentWith(diagram, 1)]).toEqual([2]);
  expect(diagram.arrows.at(-1)).toMatchObject({ kind: "in transit", fromColumn: 1, toColumn: 0 });
});

it("gives other actions without parameters one column if they share a variable", () => {
  expect(diagramOf(post.replace(/narration \{[^}]*\}/, "")).columns).toEqual(["Order/Again/Read", "Work"]);
});
