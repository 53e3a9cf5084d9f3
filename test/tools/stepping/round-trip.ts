import { expect } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { createCompiler } from "../../../src/features/assembly/steps/compile.js";
import { createStepper, type StepperStep } from "../../../src/index.js";
import { formatRun } from "../../../src/tools/stepping/run-text.js";
import { compileSpec, readerFor, textOf } from "../../support/models.js";
import { oneOf, seeded } from "../../support/mutations.js";

/** Prints a random walk of a model, pastes it into the spec, and expects that it fits and takes the same way. */
export async function expectRoundTrip(file: string, model: string | undefined, seed: number, length: number) {
  const random = seeded(seed);
  const stepper = createStepper(present(compileSpec(file, model).model));
  const start = oneOf(random, stepper.initialStates());
  const steps: StepperStep[] = [];
  while (steps.length < length) {
    const enabled = stepper.steps(steps.at(-1)?.state ?? start);
    // No line can choose a branch beside one that ends in an error.
    if (enabled.length === 0 || enabled.some(({ fault }) => fault !== undefined)) break;
    steps.push(oneOf(random, enabled));
  }
  const run = formatRun(stepper, { name: "pasted_walk", start, steps });
  const pasted = createCompiler(`${textOf(file)}\n${run}`, { name: file, read: readerFor(file) })({ model });
  expect(pasted.model ? [] : pasted.diagnostics.map(({ message }) => message), run).toEqual([]);
  const followed = await createStepper(present(pasted.model)).follow("pasted_walk");
  const problem = followed.kind === "invalid" ? followed.diagnostics[0]?.message : followed.kind;
  expect(followed.kind === "fails" ? `${followed.line.text}: ${followed.message}` : problem, run).toBe("fits");
  if (followed.kind !== "fits") return;
  expect(followed.steps.length, run).toBe(steps.length);
  // Under `memory`, states can differ in what no expression reads.
  if (followed.states > 1) expect(pasted.model?.memory, run).toBeDefined();
  else
    expect((followed.steps.at(-1)?.state ?? followed.start).values, run).toEqual((steps.at(-1)?.state ?? start).values);
}
