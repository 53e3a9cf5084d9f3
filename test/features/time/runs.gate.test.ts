import { describe, expect, it } from "vitest";
import { createStepper } from "../../../src/tools/stepping/stepper.js";
import { modelOf } from "../../support/spec.js";

const LATE = `spec T
var t: time = now
var n: 0..2 = 0
action Go { when now >= t + 2 and n == 0  n := 1 }`;
/** Its runs have too many states, unless each `receive` keeps its copy. */
const COPIES = `${LATE}
channel c of 1..6 max 6, duplicating
action Send { when c == []  for i in 1..6 { send i to c } }
action Hear { receive _ from c }`;

async function outcomeOf(spec: string, lines: string): Promise<string> {
  const followed = await createStepper(modelOf(spec)).follow({ lines });
  return followed.kind === "fails" ? followed.reason : followed.kind;
}

describe("a tick that changes nothing", () => {
  it.each([
    [LATE, "Tick; Tick; Tick; Tick; Go", "fits"],
    [LATE, "Tick; Tick; refused Tick", "refused"],
    [LATE, "Tick; Tick; Go; Tick; fails deadlock", "fits"],
    [`${LATE}\naction End within 1 { when n == 1  n := 2 }`, "Tick; Tick; Tick; Go; Tick; refused Tick", "fits"],
    [`${LATE}\nstep invariant S: n == 1 => n' == 2`, "Tick; Tick; Tick; Tick; Go; Tick", "claim"],
    [`${LATE}\nstep invariant S: n' >= n`, "Tick; Tick; Go; Tick; fails deadlock", "fits"],
    [`${LATE}\nproperty P: eventually taken Go`, "Tick; Tick; Tick; Tick; fails P", "fits"],
    [`${LATE}\nproperty P: eventually n == 1`, "Tick; Tick; Tick; Tick; fails P", "fits"],
    [`${LATE}\nfairness weak: Go\nproperty P: eventually n == 1`, "Tick; Tick; Tick; Tick; fails P", "fails"],
    [`${LATE}\nproperty P: always (taken Go => n == 1)`, "Tick; Tick; Go; fails P", "fits"],
    [COPIES, "Send; Hear; Hear; Hear; Tick; Tick; Tick; Go", "fits"],
    [COPIES, "Send; Hear; Hear; Hear; Tick; Tick; refused Tick", "refused"],
  ])("is a step of a run: case %#", async (spec, lines, outcome) => {
    expect(await outcomeOf(spec, lines)).toBe(outcome);
  });

  it.each([
    [LATE, "Tick; Tick; Tick; Tick; Go", "Tick Tick Go"],
    [`${LATE}\nstep invariant S: n == 1 => n' == 2`, "Tick; Tick; Tick; Go; Tick; fails S", "Tick Tick Tick Go"],
  ])("is left out of the trace, which has only steps of the spec: case %#", async (spec, lines, names) => {
    const followed = await createStepper(modelOf(spec)).follow({ lines });
    expect(followed.kind === "fits" && followed.steps.map(({ step }) => step.name).join(" ")).toBe(names);
  });
});

it.each([
  ["Tick; Beat; Tick; Beat; Tick; Beat; Tick; Beat", "fits"],
  ["Tick; Beat", "fails"],
])("a run breaks a property by a loop in which time passes: %s", async (lines, outcome) => {
  const spec = `${LATE}\naction Beat within 1 { when n == 0 }\nproperty P: eventually n == 1`;
  expect(await outcomeOf(spec, `${lines}; fails P`)).toBe(outcome);
});

describe.each([
  ["", ""],
  ["a step invariant", "step invariant S: n' >= n"],
  ["`taken` in a step invariant", "step invariant S: taken Poll => n == 0"],
  ["`taken` in a property", "property S: always (taken Poll => n == 0)"],
])("the hidden flags of a tick close no loop and open none: %s", (_, claim) => {
  const spec = `spec T  var t: time = now  var n: 0..1 = 0  var on: bool = false
    action Poll { when now >= t + 1  t := now }
    action Flip { on := not on }
    property P: eventually n == 1
    ${claim}`;

  it.each([
    ["Tick; Poll", "fits"],
    ["Tick; Poll; Tick; Poll; Tick; Poll", "fits"],
    ["Tick; Tick; Tick; Poll", "fits"],
    ["Flip; Flip", "fails"],
  ])("%s", async (lines, outcome) => {
    expect(await outcomeOf(spec, `${lines}; fails P`)).toBe(outcome);
  });
});
