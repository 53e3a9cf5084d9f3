import { expect, test } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { interpret } from "../../../src/core/interpreter/engine.js";
import { programOf } from "../../../src/core/interpreter/semantics/program.js";
import { compileInduction } from "../../../src/speed/compiler/induction.js";
import { CompiledInduction } from "../../../src/speed/search/induction/compiled-induction.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { modelOf } from "../../support/spec.js";
import { range } from "./search-oracle.js";
import { inlineThreads } from "./search-runs.js";

/* An inductive step visits each type-correct state once, in order, however it is paused and divided. */

useSmallBatches();

const STATES = range(30).map((code) => [Math.floor(code / 10), (code >> 1) % 5, code % 2]);
const satisfies = (code: number): boolean => code % 7 !== 3;

/** A step breaks the invariant from the state `first`, and from each eleventh one after it. */
function specOf(first: number): string {
  return `spec Codes
var a: 0..2 = 0
var b: 0..4 = 0
var c: 0..1 = 0
def code = 10 * a + 2 * b + c
action Break { when code >= ${first} and (code - ${first}) mod 11 == 0  a := 0  b := 1  c := 1 }
action Stay(n in 0..c) { skip }
inductive invariant I: code mod 7 != 3`;
}

test.each([0, 9, 15, 20, 29, 30])("the first counterexample is the state %i of 30", (first) => {
  const model = modelOf(specOf(first));
  const engine = interpret(model, []);
  const begin = () => engine.temporal().induction(0, {});
  const code = compileInduction(programOf(model), present(begin().choices));
  const passed = range(first).filter(satisfies);
  const failed = Number(first < STATES.length);
  const counts = [passed.length + failed, passed.reduce((sum, each) => sum + 1 + (each % 2), failed)];
  for (const [count, choices] of [
    [0, 1],
    [0, 99],
    [1, 2],
    [3, 1],
    [2, 5],
  ] as const) {
    const threads = inlineThreads();
    const interpreted = begin();
    const induction = new CompiledInduction(interpreted, code, count > 0 ? { threads, count } : undefined, 0);
    while (induction.advance(choices));
    induction.endThreads();
    const { satisfying, steps, found } = induction;
    expect([satisfying, steps, found && engine.values(found.before)]).toEqual([...counts, STATES[first]]);
    expect([threads.shared.size > 0, interpreted.satisfying > 0]).toEqual([count > 0, failed > 0]);
  }
});
