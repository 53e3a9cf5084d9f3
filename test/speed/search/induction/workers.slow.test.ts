import { expect, test } from "vitest";
import { present } from "../../../../src/core/base/present.js";
import type { Induction } from "../../../../src/core/contracts/temporal.js";
import { interpret } from "../../../../src/core/interpreter/engine.js";
import type { State } from "../../../../src/core/interpreter/semantics/frame.js";
import { programOf } from "../../../../src/core/interpreter/semantics/program.js";
import { valuesOf } from "../../../../src/core/model/values/domain.js";
import { same } from "../../../../src/core/model/values/value.js";
import { compileInduction } from "../../../../src/speed/compiler/induction.js";
import { CompiledInduction } from "../../../../src/speed/search/induction/compiled-induction.js";
import { modelOf } from "../../../support/spec.js";
import { ReadyThreads } from "../../../support/threads.js";

const spec = (invariant: string, more = ""): string => `spec S
var a: 0..4 = 0
var f: 1..3 -> 0..3 = [i in 1..3: 0]
action Lower(i in 1..3) { when f[i] > 0  f[i] := f[i] - 1 }
${more}
inductive invariant I: ${invariant}`;

const over = (declarations: string, invariant: string): string => `spec S
${declarations}
var on: bool = false
action Switch { on := true }
inductive invariant I: not (on and ${invariant})`;

function finish(induction: Induction<State>, choices: number) {
  while (induction.advance(choices));
  induction.endThreads?.();
  const { satisfying, steps, found, fault } = induction;
  return JSON.parse(JSON.stringify({ satisfying, steps, found, fault }));
}

test.each([
  ["holds", spec("forall i in 1..3: f[i] <= a"), undefined],
  ["is broken in several ranges", spec("a < 2 or f[1] != 2"), "found"],
  ["is broken in the last state", spec("a + f[1] + f[2] + f[3] != 12 or a < 4"), "found"],
  ["has a step with an error", spec("true", "action Raise { when a == 3  f[2] := f[2] + 1 }"), "found"],
  ["has an error", spec("a == 0 or f[a] >= 0"), "fault"],
  ["guards an error by a later cell", spec("f[3] < a and 4 div a > 0"), undefined],
  ["interns values", spec("size({f[i] * 100000 for i in 1..3}) <= 3"), undefined],
  ["reads whether a step is enabled", spec("a == 0 or not enabled Lower(2)"), undefined],
  ["reads sets at keys", over("var s: bool -> set of 2..5 = [b in bool: {}]", "s[true] == {3, 5}"), "found"],
  ["reads a wide function", over("var w: 1..70 -> bool = [i in 1..70: false]", "w[67]"), "found"],
  ["reads processes with gaps", over("process P(i in {2, 5}) { go: skip }", "P(5) at done"), "found"],
])("any number of workers agrees with the interpreter on an invariant that %s", (_, text, failure) => {
  const model = modelOf(text);
  const begin = () => interpret(model, []).temporal().induction(0, {});
  const expected = finish(begin(), 100);
  expect(["found", "fault"].find((each) => each in expected)).toBe(failure);
  for (const count of [0, 2]) {
    const interpreted = begin();
    const threads = new ReadyThreads();
    const code = compileInduction(programOf(model), present(interpreted.choices));
    const compiled = new CompiledInduction(interpreted, code, count > 0 ? { threads, count } : undefined, 0);
    expect(finish(compiled, 3)).toEqual(expected);
    expect(threads.started).toBe(count);
    if (failure === undefined) expect(interpreted.satisfying).toBe(0);
  }
});

test("the sets of a cell are in canonical order", () => {
  const model = modelOf(over("var s: set of (bool, 1..3) = {}", "s == {}"));
  const cell = present(interpret(model, []).temporal().induction(0, {}).choices?.cells[0]);
  const sets = valuesOf(present(model.variables[0]).type);
  expect(sets.filter((set, index) => same(set, cell.valueAt(index)))).toHaveLength(64);
});
