import { expect, it } from "vitest";
import { createStepper } from "../../../../src/index.js";
import { findStep } from "../../../../src/tools/stepping/stepper.js";
import { modelOf } from "../../../support/spec.js";

/** Returns the steps that follow a step which fills all locals. */
function afterFilling(code: string, rest = "") {
  const stepper = createStepper(
    modelOf(`spec T
type Job = 1..2
var cost: Job -> int = [j in Job: 10 * j]
var cache: Job? = none
process P(p in {7}) {
  var job: Job? = none
  var n: 0..2 = 0
  var batch: set of Job = {}
  fill: job := 2  n := 1  batch := {1}
  ${code}
}
${rest}`),
  );
  const [start = expect.unreachable()] = stepper.initialStates();
  const state = stepper.steps(start)[0]?.state ?? expect.unreachable();
  return { stepper, state, steps: stepper.steps(state) };
}

it.each([
  ['a says "{job} {cost[job]} {n} {batch}": cost[job] := 5  job := none  n := 0  batch := {}', ["2 5 1 {1}"]],
  ['a says "{cost[n]}": n := 0', ["10"]],
  ['a says "{job} {n}": job := 1  n := 2  job := none', ["1 2"]],
  ['a: either b says "{job}" { job := none } or c says "{job}" { job := 1 }', ["2", "1"]],
  ['a says "{job}": job := 1  on crash says "loses {job}" { job := none  goto fill }', ["1", "loses 2"]],
  ['a says "{job}": job := cache', ["none"]],
  ['a says "{job}": if cache != none { job := cache  goto fill }  job := none', ["none"]],
  ['a says "idle at {n}" if job == none else "has {job}": job := none  n := 0', ["idle at 0"]],
])("the sentences of `%s` are %j", (code, sentences) => {
  expect(afterFilling(code).steps.map(({ step }) => step.says)).toEqual(sentences);
});

it("gives a cleared local to `marks` and `by`", () => {
  const { steps } = afterFilling("a: job := none", 'narration { P.a marks "dear" if cost[job] > 10  by "job {job}" }');
  expect(steps[0]?.step).toMatchObject({ mark: "dear", actor: "job 2" });
});

it("finds a recorded step whose sentence has the cleared value, among steps to the same state", () => {
  const { stepper, state, steps } = afterFilling('a says "{job}": pick k in Job { job := none }');
  const { step, state: next = expect.unreachable() } = steps[1] ?? expect.unreachable();
  expect(findStep(stepper, state, { ...next, step: { ...step, says: "none" } })?.step).toEqual(step);
});
