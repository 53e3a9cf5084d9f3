import { expect, test } from "vitest";
import { CompiledSearch } from "../../../../src/check/compiled-search.js";
import { monitoredModel } from "../../../../src/check/monitor/monitored.js";
import type { CheckOptions } from "../../../../src/check/options.js";
import { simulate } from "../../../../src/check/simulation/simulate.js";
import { present } from "../../../../src/core/base/present.js";
import type { CheckResult } from "../../../../src/core/contracts/result.js";
import { interpret } from "../../../../src/core/interpreter/engine.js";
import { programOf } from "../../../../src/core/interpreter/semantics/program.js";
import type { Model } from "../../../../src/core/language/model.js";
import { compileModel } from "../../../../src/speed/compiler/compile.js";
import type { Sizes } from "../../../../src/speed/search/packed/worker/memory-map.js";
import type { ThreadSetup } from "../../../../src/speed/search/serve-thread.js";
import { checkWith } from "../../../support/check-with.js";
import { projectFiles } from "../../../support/files.js";
import { compileSpec } from "../../../support/models.js";
import { counters, searched } from "../../../support/packed.js";
import { checkLocally, expectSameOnCluster } from "../../../support/same-on-cluster.js";
import { modelOf } from "../../../support/spec.js";
import { DyingThreads, ReadyThreads, ReusedThreads } from "../../../support/threads.js";

/*
 * One, two and four workers report the same for every model: counts, verdicts, behaviours, findings and errors, also if
 * the search stops early. Small batches and early sharing of levels make a few hundred states enough work.
 */

const SMALL: Sizes = { wave: 40, records: 4000, wide: 12 };

async function found(model: Model, options: CheckOptions, workers: number): Promise<CheckResult & { threads: number }> {
  const threads = new ReusedThreads();
  const result = await checkWith(interpret, model, options, (engine, limits, claims, reduces) => {
    const generated = compileModel(programOf(engine.model as Model), claims, { isReduced: reduces });
    const search = new CompiledSearch(engine, generated, {
      ...limits,
      workers,
      threads,
      sizes: SMALL,
      memory: 2 ** 28,
    });
    return { search, engine: { name: "generated", refused: undefined } };
  });
  threads.end();
  return { ...result, standstill: undefined, seconds: 0, threads: threads.started };
}

async function same(model: Model, options: CheckOptions, among: readonly number[]): Promise<number> {
  const { threads: none, ...alone } = await found(model, options, 1);
  expect(none).toBe(0);
  let started = 0;
  for (const workers of among) {
    const { threads, ...together } = await found(model, options, workers);
    expect(together).toEqual(alone);
    started += threads;
  }
  return started;
}

const files = projectFiles().filter((path) => /^(specs|examples|test\/specs)\/.*\.steps$/.test(path));
const models = files.flatMap((file) => {
  const compiled = compileSpec(file);
  return compiled.model === undefined ? [] : [{ file, model: monitoredModel(compiled.model, undefined) as Model }];
});

test("the models of the specs, with any number of workers", async () => {
  let shared = 0;
  for (const [at, { model }] of models.entries()) {
    const options = { continue: at % 2 === 0, maxStates: 700 };
    if ((await same(model, options, [at % 3 === 0 ? 4 : 2])) > 0) shared += 1;
  }
  expect(shared).toBeGreaterThan(20);
});

test("`memory tso` has the same race with workers, on a cluster and in walks", async () => {
  const model = modelOf(
    `spec T
     var up: 0..2 -> bool = [_: false]
     process P(i in 0..2) { ask: up[i] := true  wait: when not up[(i + 1) mod 3]  cs: up[i] := false }
     invariant NotAll: exists i in 0..2: not P(i) at cs
     model x86 { memory tso }`,
  );
  expect(await same(model, { continue: true }, [2])).toBeGreaterThan(0);
  const { claims } = await expectSameOnCluster(present(await checkLocally(() => model)), { partitions: 3 });
  expect(claims.find(({ name }) => name === "NotAll")?.status).toBe("fails");
  const options = { seed: 1, runs: 200, steps: 8 };
  const walks = await simulate(model, { ...options, engine: "generated" });
  expect(walks).toEqual(await simulate(model, { ...options, engine: "reference" }));
  expect(walks.endings.violation).toBeGreaterThan(0);
});

test("a behaviour that fails in the middle of a batch", async () => {
  const model = modelOf(
    `spec T
     var x: 0..40 = 0
     var y: 0..40 = 0
     action Right { when x < 40; x := x + 1 }
     action Up { when y < 40; y := y + 1 }
     action Wrong { when x == 17 and y == 5; x := 40 div (y - 5) }
     invariant Near: x + y < 60 or x == 31
     reachable Far: x == 30 and y == 11
     constraint Half: x <= y + 25`,
  );
  for (const goOn of [true, false]) {
    for (const maxStates of [undefined, 900]) await same(model, { continue: goOn, maxStates }, [2, 3, 4]);
  }
});

test("a graph of 100,000 states, as it comes", () => {
  const threads = new ReadyThreads();
  const search = searched(counters(5, 4), { workers: 3, threads });
  const { found: all, path } = search;
  const { states, steps, depth } = search.counters;
  threads.end();
  expect({ states, steps, depth, all, threads: threads.started }).toEqual({
    ...{ states: 100_000, steps: 500_000, depth: 46, all: 100_000 },
    threads: 2,
  });
  expect(path).toBeTypeOf("function");
});

test("states with more branches than a byte counts are reached as with one worker", () => {
  const model = modelOf(
    `spec T
     var x: 0..300 = 0
     var n: 0..3 = 0
     action Pick(a in 0..300) { when n < 3; x := a; n := n + 1 }
     reachable Last: n == 3 and x == 300`,
  );
  const pathsOf = (workers: number): readonly (readonly number[])[] => {
    const threads = new ReadyThreads();
    const generated = compileModel(programOf(model), [0]);
    const search = searched(generated, { workers, threads, sizes: { wave: 16, records: 8000, wide: 1 } });
    threads.end();
    return Array.from({ length: search.found }, (_, state) => search.path(state));
  };
  const alone = pathsOf(1);
  expect([alone.length, alone.at(-1)]).toEqual([904, [0, 0, 0, 300]]);
  expect(pathsOf(2)).toEqual(alone);
});

class Broken extends ReadyThreads {
  protected override changed(setup: ThreadSetup): ThreadSetup {
    return setup.kind === "search" ? { ...setup, shards: [] } : setup;
  }
}

test("a worker that fails is an error", () => {
  const threads = new Broken();
  expect(() => searched(counters(5, 4), { workers: 2, threads })).toThrow(
    "a worker failed: Error: internal error: a missing part",
  );
  threads.end();
});

test("a worker that is gone is an error", () => {
  const threads = new DyingThreads();
  expect(() => searched(counters(5, 4), { workers: 2, threads })).toThrow("a worker is gone: its thread has ended");
  threads.end();
});
