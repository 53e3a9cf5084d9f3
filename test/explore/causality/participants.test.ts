import { expect, it } from "vitest";
import { present } from "../../../src/base/present.js";
import { causality, concurrentWith, createStepper, type StepperStep } from "../../../src/index.js";
import { textOf } from "../../support/models.js";
import { modelOf } from "../../support/spec.js";

const post = textOf("examples/05-post.steps");

function diagramOf(text: string) {
  const stepper = createStepper(modelOf(text, "forgetful"));
  const start = present(stepper.initialStates()[0]);
  const steps: StepperStep[] = [];
  for (const name of ["Order", "Again", "Work", "Work", "Read"])
    steps.push(present(stepper.steps(steps.at(-1)?.state ?? start).find(({ actor }) => actor === name)));
  return causality(stepper.trace(start, steps), stepper.model);
}

it("separates actions without parameters that interact only by messages", () => {
  const diagram = diagramOf(post);
  expect(diagram.columns).toEqual(["Again, Order, Read", "Work"]);
  expect(diagram.events[0]?.text).toBe("Order");
  expect([...concurrentWith(diagram, 1)]).toEqual([2]);
  expect(diagram.arrows.at(-1)).toMatchObject({ kind: "in transit", fromColumn: 1, toColumn: 0 });
});

it("keeps actions that share a variable in one column", () => {
  expect(diagramOf(post.replace("max(doneUpTo, n)", "ordered")).columns).toEqual(["system"]);
});
