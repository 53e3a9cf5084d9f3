import { expect, onTestFinished, test } from "vitest";
import type { InternalOptions } from "../../../src/check/options.js";
import { check } from "../../../src/features/assembly/check.js";
import { setDefaultSizes } from "../../../src/speed/search/packed/worker/memory-map.js";
import { Deadline } from "../../../src/tools/prove/deadline.js";
import { Problem } from "../../../src/tools/prove/problem.js";
import { LassoSearch } from "../../../src/tools/prove/progress/search/lasso-search.js";
import { prove } from "../../../src/tools/prove/prove.js";
import { requireShortcuts } from "../../support/shortcuts.js";
import { modelOf } from "../../support/spec.js";
import { checkWithBoth, statusesOf } from "../../support/statuses.js";
import { ReadyThreads } from "../../support/threads.js";
import { AMPLE_SECONDS, testSolver } from "../../tools/prove/support.js";
import { expectFairLoss } from "./fair-loss-compare.js";
import { LOOK, PUT_BACK, requeue } from "./requeue.js";

const WORKERS = [
  [PUT_BACK, "fails"],
  [LOOK, "holds"],
];

async function served(text: string, options: InternalOptions = {}): Promise<string | undefined> {
  const result = await check(modelOf(text), options);
  expectFairLoss(result);
  return result.claims.find(({ name }) => name === "Served")?.status;
}

test.each(WORKERS)("a graph that several workers build and that grows: `%s` %s", async (early, status) => {
  requireShortcuts(["graph workers"]);
  setDefaultSizes({ wave: 1 << 11, records: 1 << 14, wide: 64 });
  onTestFinished(() => setDefaultSizes(undefined));
  // Workers share the actors of receptions only through a heap, which the sequence needs.
  const counters = `var log: seq of int = []  action Note { when len(log) * len(log) < a - 98  log := log ++ [1] }
    var a: 0..99 = 0  var b: 0..199 = 0
    fair action A { when a < 99  a += 1 }
    fair action B { when b < 199  b += 1 }`;
  const text = requeue(`when a + b >= 150  ${early}`, "max 1", counters);
  expect(await served(text, { engine: "generated", workers: 2, threads: new ReadyThreads() })).toBe(status);
});

test.each(WORKERS)("a process with a dead local, with and without `reduce`: `%s` %s", async (early, status) => {
  const text = `spec Requeue
    channel jobs of 1..2 max 1, fair lossy
    var ready: bool = false
    var served: bool = false
    fair action Submit { when not served  send 1 to jobs }
    fair action Toggle { ready := not ready }
    strongly fair process Worker {
      var last: 0..2 = 0
      start: last := 2
      next: when last == 2
      work: if ready { receive _ from jobs  served := true } else { ${early}  goto work }
    }
    property Served: eventually served`;
  for (const reduce of [false, true]) expect(statusesOf(await checkWithBoth(text, "", { reduce })).Served).toBe(status);
});

test.each(WORKERS)("a variant with renumbered stamps: `%s` %s", async (early, status) => {
  const clock = "var now: int = 0  var seen: int = 0  action Tick { now += 1 }  action See { seen := now }";
  expect(await served(requeue(early, "max 1", clock), { seconds: 60 })).toBe(status);
});

test("a mailbox with repeats, and a rung", async () => {
  const text = requeue(PUT_BACK, "").replace("1..2 ,", "1..2,");
  expect(await served(text, { seconds: 60 })).toBe("fails");
  expect(await served(text, { bounded: { messages: 2 } })).toBe("fails");
});

test("one stuttering step receives two messages, and sends them in another order", async () => {
  const swap = "receive == 1 from jobs  receive == 2 from jobs  send 2 to jobs  send 1 to jobs";
  const text = requeue(swap, "max 2").replace("send 1 to jobs }", "when jobs == []  send 1 to jobs  send 2 to jobs }");
  expect(await served(text)).toBe("fails");
  expect(await served(text.replace(swap, LOOK))).toBe("holds");
});

test.each(["at", "walk"] as const)("the prover's search `%s` finds the loop", async (method) => {
  const { problem } = Problem.forEvery({ text: requeue(PUT_BACK) }, undefined);
  const found = await new LassoSearch({ problem, sizes: undefined }, "Served")[method](undefined, new Deadline(1));
  expect(found?.status).toBe("fails");
  expectFairLoss({ claims: found ? [found] : [] });
});

test.each([
  [PUT_BACK, "fails"],
  [LOOK, "proved"],
])("`prove`: `%s` %s", async (early, status) => {
  const result = await prove({ text: requeue(early) }, await testSolver(), {
    claims: ["Served"],
    seconds: AMPLE_SECONDS,
  });
  expect(result.claims[0]?.status).toBe(status);
});
