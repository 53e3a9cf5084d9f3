import { expect, it } from "vitest";
import { causality } from "../../../../src/index.js";
import { textOf } from "../../../support/models.js";
import { arrowsOf, walker } from "../diagram-lines.js";

it("shows the reads that let both processes of Peterson's swapped algorithm enter", () => {
  const walk = walker(textOf("examples/04-peterson.steps"), "swapped");
  const { arrows, causal } = walk(..."00111100".split("").map((process) => `P(${process})`));
  expect(arrows).toEqual([
    "write-write 1→3 P(0)→P(1): overwrites turn = 1",
    "read-write 5→6 P(1)→P(0): reads flag[0] = false before this write",
    "write-read 4→7 P(1)→P(0): reads flag[1] = true",
    "write-read 3→7 P(1)→P(0): reads turn = 0",
  ]);
  // The last two arrows follow from the others.
  expect(causal.events[7]?.after).toEqual([6]);
});

const walk = walker(`spec Shared
type Proc = 1..2
var x: 0..9 = 0
var f: Proc -> 0..9 = [p in Proc: 0]
action Add(p in Proc) { x := x + 1 }
action Look(p in Proc) { when x < 9 }
action Set(p in Proc) { f[p] := 5 }
action Clear(p in Proc) { f := [q in Proc: 1] }
action Peek(p in Proc) { when f[1] < 9 }
action Scan(p in Proc) { when size(range(f)) > 0 }`);

it("lists the assignments that change nothing, unlike a picture", () => {
  const reset = walker("spec Reset  var x: 0..1 = 0  var y: 0..1 = 0  action Set { x := 0  y := 1 }");
  expect(reset("Set").causal.events).toMatchObject([{ effects: ["x := 0", "y := 1"] }]);
});

it("calls an increment a read", () => {
  expect(walk("Add(1)", "Add(2)").arrows).toEqual(["write-read 0→1 1→2: reads x = 1"]);
});

it("draws the first read of a value, and the last one before it changes", () => {
  expect(walk("Add(1)", "Look(2)", "Look(2)", "Look(2)", "Add(1)").arrows).toEqual([
    "write-read 0→1 1→2: reads x = 1",
    "read-write 3→4 2→1: reads x = 1 before this write",
  ]);
});

it("takes a value from the last write, of the element or of the whole function", () => {
  expect(walk("Set(1)", "Clear(1)", "Peek(2)").arrows).toEqual(["write-read 1→2 1→2: reads f[1] = 1"]);
  expect(walk("Clear(1)", "Set(1)", "Peek(2)").arrows).toEqual(["write-read 1→2 1→2: reads f[1] = 5"]);
  expect(walk("Set(1)", "Scan(2)").arrows).toEqual(["write-read 0→1 1→2: reads f[1] = 5"]);
  expect(walk("Scan(2)", "Set(1)").arrows).toEqual(["read-write 0→1 2→1: reads f[1] = 0 before this write"]);
});

it("orders the step back to the start of a loop", () => {
  const { trace, model } = walk("Add(1)", "Look(2)");
  const loop = { start: 1, back: trace.states[2]?.step, fairness: [] };
  const causal = causality({ ...trace, states: trace.states.slice(0, 2), loop }, model);
  expect(arrowsOf(causal)).toEqual(["write-read 0→1 1→2: reads x = 1"]);
});

it("rejects a trace that the model does not have", () => {
  const { trace, model } = walk("Add(1)", "Add(2)", "Add(1)");
  expect(() => causality({ ...trace, states: trace.states.toSpliced(1, 1) }, model)).toThrow(RangeError);
});
