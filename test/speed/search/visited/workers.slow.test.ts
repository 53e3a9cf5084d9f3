import { closeSync, openSync } from "node:fs";
import { expect, onTestFinished, test } from "vitest";
import { CompiledSearch } from "../../../../src/check/compiled-search.js";
import type { CheckOptions } from "../../../../src/check/options.js";
import { toListedCheck } from "../../../../src/check/report/remarks/remarks.js";
import { interpret } from "../../../../src/core/interpreter/engine.js";
import { programOf } from "../../../../src/core/interpreter/semantics/program.js";
import type { Model } from "../../../../src/core/language/model.js";
import { SpillFiles } from "../../../../src/node/spill-files.js";
import { compileModel } from "../../../../src/speed/compiler/compile.js";
import type { PackedOptions } from "../../../../src/speed/search/packed/options.js";
import type { PackedSearch } from "../../../../src/speed/search/packed/search.js";
import { barrierCell } from "../../../../src/speed/search/runtime/barrier.js";
import type { Threads } from "../../../../src/speed/search/runtime/team.js";
import type { ThreadSetup } from "../../../../src/speed/search/serve-thread.js";
import type { Disk } from "../../../../src/speed/search/storage/disk.js";
import { checkWith } from "../../../support/check-with.js";
import { counters, searched } from "../../../support/packed.js";
import { Shelf } from "../../../support/shelf.js";
import { modelOf } from "../../../support/spec.js";
import { ReadyThreads } from "../../../support/threads.js";

/* Several workers with runs on disk report what one worker reports in memory. */

class WatchedThreads extends ReadyThreads {
  readonly errands = new Set<unknown>();
  cells: Int32Array = new Int32Array(0);

  override start(setup: ThreadSetup): void {
    this.cells = new Int32Array(setup.memory.buffer);
    super.start(setup);
  }

  override post(index: number, message: object): void {
    if ("kind" in message) this.errands.add(message.kind);
    super.post(index, message);
  }
}

function onDisk(period: number) {
  const [threads, disk] = [new WatchedThreads(), new SpillFiles()];
  onTestFinished(() => {
    threads.end();
    disk.close();
  });
  let calls = 0;
  return { workers: 3, threads, disk, spillNow: () => calls++ % period >= period - 2 };
}

const grid = modelOf(
  `spec T
   var x: 0..30 = 0
   var y: 0..30 = 0
   action Jump(a in 0..299) { when x == 12 and y == 9; y := if a == 299 then 20 else a mod 9 }
   action Right { when x < 30; x := x + 1 }
   action Up { when y < 30; y := y + 1 }
   action Back { x := x div 2 }
   invariant Near: x != 19 or y != 24
   reachable Far: x == 20 and y == 6
   constraint Half: x <= y + 15`,
);

async function checked(options: CheckOptions, packed: Omit<PackedOptions, "from"> = {}) {
  const result = await checkWith(interpret, grid, options, (engine, limits, claims, isReduced) => {
    const compiled = compileModel(programOf(engine.model as Model), claims, { isReduced });
    const sizes = { wave: 12, records: 8000, wide: 4 };
    const search = new CompiledSearch(engine, compiled, { ...limits, ...packed, sizes });
    return { search, engine: { name: "generated", refused: undefined } };
  });
  return JSON.stringify(
    toListedCheck(result),
    (key, value) => (key === "seconds" || key === "spilled" ? undefined : value),
    1,
  );
}

test.each([{}, { continue: true }, { maxStates: 333 }])("counts and traces stay the same: %o", async (options) => {
  const packed = onDisk(23);
  expect(await checked(options, packed)).toBe(await checked(options));
  expect(packed.threads.errands).toContain("runs");
});

test("threads without mail, and a disk without handles, leave the runs to the first worker", async () => {
  const expected = await checked({});
  const { threads, ...others } = onDisk(23);
  const plain: Threads = {
    start: (setup: ThreadSetup) => threads.start(setup),
    end: () => threads.end(),
    failure: undefined,
  };
  expect(await checked({}, { ...others, threads: plain })).toBe(expected);
  expect(await checked({}, { ...onDisk(23), disk: new Shelf() })).toBe(expected);
});

test.each([4, 32])("large batches keep their order, with %i bits a counter", (bits) => {
  const summaryOf = (search: PackedSearch) => ({
    ...search.counters,
    paths: Array.from({ length: 1000 }, (_, at) => search.path(1001 * at).join()),
  });
  const model = counters(6, bits);
  const packed = { ...onDisk(135), shards: 5 };
  expect(summaryOf(searched(model, packed))).toEqual(summaryOf(searched(model)));
  expect(packed.threads.errands).toEqual(new Set(["runs", "copy"]));
});

test("a disk that fails only in another thread ends the search", () => {
  const { threads, disk: files } = onDisk(1);
  const readOnly = openSync(new URL(import.meta.url), "r");
  onTestFinished(() => closeSync(readOnly));
  const waitForFailure = (): void => {
    for (let tries = 0; tries < 1000; tries++) Atomics.wait(threads.cells, barrierCell.failed / 4, 0, 10);
  };
  const disk: Disk = {
    isShared: true,
    written: 0,
    create: (name) => ({
      handle: { ...files.create(name).handle, descriptor: readOnly },
      write: waitForFailure,
      read: () => {},
      remove: () => {},
    }),
  };
  const search = searched(counters(5, 4), { workers: 2, threads, disk, spillNow: () => threads.started > 0 });
  expect(search.counters.end).toBe("disk");
  expect(search.path(search.found - 1).length).toBeGreaterThan(10);
});
