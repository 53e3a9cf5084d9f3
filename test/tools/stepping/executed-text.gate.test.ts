import { expect, it } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { createStepper } from "../../../src/index.js";
import { executedText } from "../../../src/tools/stepping/executed-text.js";
import { modelOf } from "../../support/spec.js";

/** Takes the steps with these indices, and returns the text that ran in the last one. */
function ranIn(declarations: string, choices: readonly number[]): string {
  const text = `spec S\nconst On = false\ntype M = Ask | Tell\nvar x: 0..9 = 0\nvar m: M = Tell\n${declarations}`;
  const stepper = createStepper(modelOf(text));
  let state = present(stepper.initialStates()[0]);
  let ran: readonly string[] = [];
  for (const choice of choices) {
    const step = present(stepper.steps(state)[choice]);
    ran = executedText(stepper.model, state, step).map(({ start, end }) => text.slice(start, end));
    state = present(step.state);
  }
  return ran.join(" · ");
}

const loop = "process P { a: while x < 1 { x := x + 1  b: skip }  skip  c: x := 5 }";
const nested = "process P { a: if x == 0 { b: x := 1 } else { x := 2 }  skip  c: skip }";

it.each([
  ["process P { a: if On { x := 1 } else { x := 2 }  b: x := 3 }", [0], "a: · if On · x := 2"],
  [
    "action A { if x == 1 { skip } else if (x == 0) { x := 2 } else { skip } }",
    [0],
    "action A · if x == 1 · (x == 0) · x := 2",
  ],
  ["action A { if x == 0 { skip } else if x == 1 { x := 2 } }", [0], "action A · if x == 0 · skip"],
  ["action A { if x == 1 { x := 2 } else { skip } }", [0], "action A · if x == 1 · skip"],
  ["action A { either { skip } or { x := 1 }  x := x + 2 }", [0], "action A · either · skip · x := x + 2"],
  ["action A { either { skip } or { x := 1 } }", [1], "action A · either · x := 1"],
  ["action A { match m { Ask: { x := 1 }, Tell: { x := 2 } } }", [0], "action A · match m · x := 2"],
  [
    "action A { pick v in 1..2 { if v == 1 { x := 1 } else { x := 2 } } }",
    [1],
    "action A · pick v in 1..2 · if v == 1 · x := 2",
  ],
  ["action A { for v in 1..x { skip }  x := 1 }", [0], "action A · for v in 1..x · x := 1"],
  [
    "action A { for v in 1..2 { if v == 1 { x := 1 } else { skip } } }",
    [0],
    "action A · for v in 1..2 · if v == 1 · x := 1 · skip",
  ],
  [
    "def Up { x := x + 1 }\ndef Down { x := 0 }\naction A { if On { Down } else { Up } }",
    [0],
    "action A · if On · Up · x := x + 1",
  ],
  ["process P { a: if x == 0 { goto a }  skip  b: skip }", [0], "a: · if x == 0 · goto a"],
  [
    "def Set(v) { if v == 1 { x := 1 } else { x := 2 } }\naction A { Set(1) }\naction B { Set(2) }",
    [1],
    "action B · Set(2) · if v == 1 · x := 2",
  ],
  ["process P(i in 1..2) { a: if i == 1 { x := 1 } else { x := 2 } }", [1], "a: · if i == 1 · x := 2"],
  [loop, [0], "a: · while x < 1 · x := x + 1"],
  [loop, [0, 0], "b: · skip"],
  [loop, [0, 0, 0], "a: · while x < 1 · skip"],
  [nested, [0], "a: · if x == 0"],
  [nested, [0, 0], "b: · x := 1 · skip"],
  ["channel c of M, lossy\naction A { when x == 0  x := 1  send Ask to c }", [0, 0], ""],
])("%s, steps %j", (declarations, choices, expected) => {
  expect(ranIn(declarations, choices)).toBe(expected);
});
