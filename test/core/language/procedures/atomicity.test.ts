import { expect, it } from "vitest";
import { compile } from "../../../../src/index.js";

it.each([
  ["copy(x, mine)  copy(mine, y)", []],
  ["copy(x, x)", ["move"]],
  ["copy(x, mine)  copy(x, y)  copy(y, x)", ["move"]],
  ["y := 1  copy(x, mine)", []],
  ["copy(mine, mine)  both: x := y", ["both"]],
])("a step of a procedure is as atomic as its worst call: %s", (calls, labels) => {
  const text = `spec S
var x: 0..1 = 0
var y: 0..1 = 0
procedure copy(var a, var b) { move: a := b }
process P { var mine: 0..1 = 0  start: ${calls} }
action Other { x := 0  y := 0 }
invariant I: x + y + P.mine < 4`;
  const { diagnostics } = compile(text, { atomicity: true });
  expect(diagnostics.map(({ span }) => text.slice(span?.start, span?.end))).toEqual(labels);
});
