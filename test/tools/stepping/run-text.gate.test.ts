import { describe, expect, it } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { createStepper, type StepperStep } from "../../../src/index.js";
import { formatRun } from "../../../src/tools/stepping/run-text.js";
import { modelOf } from "../../support/spec.js";
import { expectRoundTrip } from "./round-trip.js";

/** Prints a walk, given by the positions of its initial state and its steps. */
function printed(text: string, initial: number, ...positions: readonly number[]): string[] {
  const stepper = createStepper(modelOf(text));
  const start = present(stepper.initialStates()[initial]);
  const steps: StepperStep[] = [];
  for (const position of positions) steps.push(present(stepper.steps(steps.at(-1)?.state ?? start)[position]));
  const run = formatRun(stepper, { name: "walk", start, steps });
  return run
    .split("\n")
    .map((line) => line.trim())
    .slice(0, -2);
}

describe("the steps of a walk as a run", () => {
  it("pins the initial state, a choice and a branch, and only if there is a rival", () => {
    const text = `spec S
var on: 1..2 -> bool = any
var x: 0..9 = 0
action Pick { pick n in 1..2 { let twice = 2 * n  x := twice } }
action Turn { either { x := 5 } or { x := 6 } or again { x := 7 } }
action Reset { pick n in 1..2 { x := 0 } }
invariant Low: x != 6
model small { fails Low }`;
    expect(printed(text, 1, 1, 3, 3, 4, 5)).toEqual([
      "run walk in model small {",
      "until on[2] and not on[1]",
      "Pick with n = 2",
      "Turn",
      "until x == 6",
      "fails Low",
      "Turn",
      "until x == 6",
      "Turn (again)",
      "Reset",
    ]);
  });

  it("names labels, losses, crashes and a deadlock", () => {
    const text = `spec S
type Msg = Ask(term: 1..2, urgent: bool)
channel road: 1..2 of Msg, lossy
process P(i in 1..1) {
  ask: send Ask(2, true) to road[2]
  wait: receive _ from road[1]
  on crash { goto wait }
}`;
    expect(printed(text, 0, 0, 0, 1).slice(1)).toEqual([
      "P(1): ask -> wait",
      "P(1): wait -> wait (crash)",
      "lose road[2]: Ask(2, true)",
      "fails deadlock",
    ]);
  });
});

it.each([
  ["specs/bakery_memory.steps", "x86"],
  ["specs/bakery_crash.steps", "two"],
  ["specs/alternating_bit.steps", "no_bit"],
  ["specs/paxos.steps", undefined],
  ["examples/byzantine.steps", undefined],
])("a random walk of %s fits when it is pasted", (file, model) => expectRoundTrip(file, model, 7, 20));
