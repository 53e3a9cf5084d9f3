import { expect, test } from "vitest";
import { interpret } from "../../../../src/core/interpreter/engine.js";
import { programOf } from "../../../../src/core/interpreter/semantics/program.js";
import { compileModel } from "../../../../src/speed/compiler/compile.js";
import type { MoreThreads } from "../../../../src/speed/search/runtime/team.js";
import { CompiledWalker } from "../../../../src/speed/search/walk/compiled-walker.js";
import { InterpretedWalker } from "../../../../src/speed/search/walk/interpreted-walker.js";
import { Simulation } from "../../../../src/speed/search/walk/simulation.js";
import { walkCode } from "../../../../src/speed/search/walk/walk-code.js";
import { modelOf } from "../../../support/spec.js";
import { DyingThreads, ReadyThreads } from "../../../support/threads.js";

function simulated(claims: string, runs: number, length: number, helpers?: MoreThreads, maxWork = Infinity) {
  const model = modelOf(`spec T
    var log: seq of 0..9 = []
    action Add(v in 0..9) { log := append(if len(log) < 5 then log else tail(log), v) }
    invariant Short: len(log) <= 5
    ${claims}`);
  const all = [...model.claims.keys()];
  const compiled = new CompiledWalker(walkCode(compileModel(programOf(model), all)));
  const interpreted = new InterpretedWalker(interpret(model, all).system);
  const simulation = new Simulation(interpreted, compiled, {
    seed: 5,
    isMixed: maxWork < Infinity,
    runs,
    maxWork,
    length,
    helpers,
  });
  try {
    while (simulation.advance(3000));
  } finally {
    simulation.endThreads();
  }
  const { steps, endings, failing, last, skipped } = simulation;
  return { skipped, result: { steps, endings, failing: failing.map(({ start }) => start), last: last?.start } };
}

const rare = [1, 2, 3, 4, 5, 6].map((n) => `step invariant S${n}: log' != [${n}, 2, 3, 4, 5]`).join("\n");

test.each([
  ["of one length", "", 10_000, 20],
  ["that take several phases", "", 20, 10_000],
  ["of different lengths, with rare violations", `${rare}\ninvariant I: len(log) < 5 or log[5] != 0`, 30_000, 30],
])("runs %s are shared, and give the result of one worker", (_, claims, runs, length) => {
  const alone = simulated(claims, runs, length);
  for (const count of [1, 3]) {
    const { result, skipped } = simulated(claims, runs, length, { threads: new ReadyThreads(), count });
    expect(result).toEqual(alone.result);
    expect(skipped).toBeGreaterThan(runs / 4);
  }
});

test("mixed runs within a budget of work give the result of one worker", () => {
  const within = (helpers?: MoreThreads) => simulated(rare, Infinity, 20, helpers, 1_000_000);
  const { result, skipped } = within({ threads: new ReadyThreads(), count: 2 });
  expect(result).toEqual(within().result);
  expect(skipped).toBeGreaterThan(500);
});

test("a worker that is gone is an error", () => {
  expect(() => simulated("", 1e9, 20, { threads: new DyingThreads(), count: 1 })).toThrow("a worker is gone");
});
