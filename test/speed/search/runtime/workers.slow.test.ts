import { pathToFileURL } from "node:url";
import { afterEach, describe, expect, onTestFinished, test, vi } from "vitest";
import type { CheckOptions } from "../../../../src/check/options.js";
import { present } from "../../../../src/core/base/present.js";
import type { Outline } from "../../../../src/core/contracts/outline.js";
import { check } from "../../../../src/features/assembly/check.js";
import { compile } from "../../../../src/features/assembly/steps/compile.js";
import { NodeThreads } from "../../../../src/node/search-threads.js";
import { SpillFiles } from "../../../../src/node/spill-files.js";
import { barrierCell } from "../../../../src/speed/search/runtime/barrier.js";
import type { Threads } from "../../../../src/speed/search/runtime/team.js";
import type { ThreadSetup } from "../../../../src/speed/search/serve-thread.js";
import { builtCommand } from "../../../support/command.js";
import { comparable, modelOf } from "../../../tla/packed/modules.js";

const MIB = 2 ** 20;
const BASE = 90 * MIB;

/** `width` states on each of 20 levels. */
function steps(width: number, claim = ""): Outline {
  const text = `spec Rows
var x: 1..${width} = any
var y: 0..19 = 0
action Up { y := (y + 1) mod 20 }
invariant Early: y < 19
${claim}`;
  return present(compile(text).model);
}

function tla(width: number, claim = ""): Outline {
  const body = String.raw`VARIABLES x, y
    Init == x \in 1..${width} /\ y = <<0>>
    Next == y' = <<(y[1] + 1) % 20>> /\ x' = x
    Early == y[1] < 19
    Returns == []<>(y = <<0>>)`;
  return modelOf(body, `INVARIANT Early ${claim}`);
}

afterEach(() => void vi.unstubAllEnvs());

test.each([
  [".steps", () => steps(4200), 20],
  ["TLA+", () => tla(300), 70],
])("the threads of 1 to 64 workers take at most a third of the limit for %s", async (_, make, mebibytes) => {
  vi.stubEnv("EVERYSTEP_FORCE", "threads");
  const model = make();
  for (let workers = 1; workers <= 64; workers++) {
    const memory = present([250, 400, 1024][workers % 3]) * MIB;
    let taken = 0;
    // These threads only take memory, and never get ready.
    const start = (): void => {
      taken += mebibytes * MIB;
    };
    const threads: Threads = { start, end: () => {}, failure: undefined };
    const { cut } = await check(model, { workers, threads, memory, resident: () => BASE + taken, maxDepth: 3 });
    expect([cut?.kind, taken > 0]).toEqual(["max-depth", workers > 1]);
    expect(taken).toBeLessThanOrEqual(memory / 3);
  }
});

/** Real threads, with their forks. Each is ready before the search goes on. */
class WatchedThreads extends NodeThreads {
  readonly #forks: WatchedThreads[] = [];
  #cells: Int32Array | undefined;

  constructor() {
    super(pathToFileURL(builtCommand().replace(/main\.js$/, "search-thread.js")));
  }

  /** True if threads run, and have taken part in several batches. */
  get isBusy(): boolean {
    const phases = this.#cells?.[barrierCell.generation / 4] ?? 0;
    return (this.workers.length > 0 && phases > 9) || this.#forks.some(({ isBusy }) => isBusy);
  }

  override start(setup: ThreadSetup): void {
    super.start(setup);
    this.#cells = new Int32Array(setup.memory.buffer);
    Atomics.wait(this.#cells, barrierCell.ready / 4, setup.index - 1, 60_000);
  }

  override fork(): Threads {
    this.#forks.push(new WatchedThreads());
    return present(this.#forks.at(-1));
  }

  override end(): void {
    for (const fork of this.#forks) fork.end();
    super.end();
  }
}

describe.each([true, false])("with a disk: %s", (hasDisk) => {
  test.each([
    ["safety of .steps", () => steps(4200), ""],
    ["a graph of .steps", () => steps(4200, "always possible Back: y == 0"), ""],
    ["an archive of TLA+", () => tla(300), "archive"],
    ["liveness of TLA+", () => tla(300, "PROPERTY Returns"), ""],
    ["lowered TLA+", () => tla(4200), "lowering"],
    ["interned TLA+", () => tla(4200), "interning"],
  ])("threads that fill the memory are dismissed, and the result stays: %s", async (_, make, forced) => {
    const isLowered = forced === "lowering" || forced === "interning";
    vi.stubEnv("EVERYSTEP_FORCE", forced).stubEnv("EVERYSTEP_OFF", isLowered ? "" : "lowering");
    // The budget measures the memory at intervals.
    let time = 0;
    const clock = vi.spyOn(performance, "now").mockImplementation(() => (time += 2));
    const threads = new WatchedThreads();
    const disk = hasDisk ? new SpillFiles(undefined) : undefined;
    onTestFinished(() => {
      clock.mockRestore();
      threads.end();
      disk?.close();
    });
    const memory = 1024 * MIB;
    const resident = vi.fn(() => (threads.isBusy ? 2 * memory : BASE));
    const options: CheckOptions = { continue: true };
    const result = await check(make(), { ...options, workers: 2, threads, memory, resident, disk });
    expect(resident).toHaveReturnedWith(2 * memory);
    expect(result.engine.isLowered === true).toBe(isLowered);
    expect(comparable(result)).toEqual(comparable(await check(make(), options)));
  });
});
