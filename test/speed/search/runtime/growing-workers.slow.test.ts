import { beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { loweringBudget } from "../../../../src/check/lowered/budget.js";
import { present } from "../../../../src/core/base/present.js";
import { check } from "../../../../src/features/assembly/check.js";
import { compile } from "../../../../src/features/assembly/steps/compile.js";
import { barrierCell } from "../../../../src/speed/search/runtime/barrier.js";
import type { Threads } from "../../../../src/speed/search/runtime/team.js";
import { threadPrices } from "../../../../src/speed/search/runtime/team-growth.js";
import type { ThreadSetup } from "../../../../src/speed/search/serve-thread.js";
import { ReadyThreads } from "../../../support/threads.js";
import { comparable, modelOf, TRUSTED_VIEW } from "../../../tla/packed/modules.js";
import { checkArchived, POST, POST_CONFIG, WORDS } from "../archive/archived.js";

const MIB = 2 ** 20;
const NEVER = Number.POSITIVE_INFINITY;
const CHEAP = { steps: 1, time: NEVER };

beforeEach(() => {
  const [prices, budget] = [{ ...threadPrices }, { ...loweringBudget }];
  Object.assign(threadPrices, { free: 1, compiled: CHEAP, hosted: CHEAP });
  return () => {
    Object.assign(threadPrices, prices);
    Object.assign(loweringBudget, budget);
  };
});

/** Threads that never get ready. */
class CountedThreads implements Threads {
  readonly failure = undefined;
  started = 0;

  start(): void {
    this.started += 1;
  }

  end(): void {}

  fork(): Threads {
    return this;
  }
}

/** Threads that get ready one at a time, when the test says so. */
class LateThreads extends ReadyThreads {
  readonly #setups: ThreadSetup[] = [];

  override start(setup: ThreadSetup): void {
    this.#setups.push(setup);
  }

  releaseOne(): void {
    const setup = this.#setups[this.started];
    if (setup !== undefined) super.start(setup);
  }

  /** The number of workers in the last shared phase. */
  get workers(): number | undefined {
    return this.#setups[0] && new Int32Array(this.#setups[0].memory.buffer)[barrierCell.workers / 4];
  }
}

const rows = (width: number, levels: number) =>
  present(
    compile(`spec Rows
var x: 1..${width} = any
var y: 0..${levels} = 0
action Up { y := (y + 1) mod ${levels} }`).model,
  );

test.each([
  [{ steps: NEVER, time: NEVER }, 1],
  [{ steps: 25_000, time: NEVER }, 3],
  [{ steps: NEVER, time: 1e-9 }, 7],
  [CHEAP, 7],
])("if a thread costs %o, eight workers start %d for 84,000 steps", async (price, started) => {
  threadPrices.compiled = price;
  const threads = new CountedThreads();
  await check(rows(4200, 20), { workers: 8, threads });
  expect(threads.started).toBe(started);
});

test.each([
  ["one thread starts while lowering is pending", { wait: NEVER }, 1],
  ["all threads start if lowering is given up", { wait: 0, memory: NEVER }, 7],
])("%s", async (_, budget, started) => {
  Object.assign(loweringBudget, budget);
  vi.stubEnv("EVERYSTEP_OFF", "interned-start");
  onTestFinished(() => void vi.unstubAllEnvs());
  const body = String.raw`VARIABLES x, y
    Init == x \in 1..600 /\ y = 0
    Next == y' = (y + 1) % 20 /\ x' = x`;
  const threads = new CountedThreads();
  await check(modelOf(body, ""), { workers: 8, threads, memory: 1024 * MIB });
  expect(threads.started).toBe(started);
});

test("a narrow search keeps no memory for all its workers", async () => {
  const threads = new CountedThreads();
  // Thirteen threads would take 312 MiB.
  const bounds = { memory: 1000 * MIB, resident: () => 680 * MIB };
  const create = (): never => expect.unreachable("the search has spilled");
  const { counts } = await check(rows(1000, 500), { workers: 14, threads, ...bounds, disk: { create, written: 0 } });
  expect([counts.states, threads.started]).toEqual([500_000, 0]);
});

test.each([
  ["TLA+", () => modelOf(POST, `${POST_CONFIG} VIEW Seen`, TRUSTED_VIEW)],
  [".steps", () => present(compile(WORDS, { name: "words.steps" }).model)],
])("threads join one by one, although values are dropped while they wait: %s", async (_, model) => {
  const threads = new LateThreads();
  const teams = new Set<number | undefined>();
  let batches = 0;
  const archiveNow = (): boolean => {
    teams.add(threads.workers);
    if (++batches % 4 !== 0 || threads.started === 3) return false;
    threads.releaseOne();
    return true;
  };
  const packed = { workers: 4, threads, archiveNow, sizes: { wave: 32, records: 4096, wide: 8 } };
  const result = await checkArchived(model(), [1, 1], packed, { continue: true }).finally(() => threads.end());
  expect([...teams].slice(-3)).toEqual([2, 3, 4]);
  expect(comparable(result)).toEqual(comparable(await check(model(), { continue: true })));
});
