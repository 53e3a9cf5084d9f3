import { describe, expect, it } from "vitest";
import { Agenda } from "../../../src/check/agenda/agenda.js";
import type { Facts, Row, Task } from "../../../src/check/agenda/task.js";
import { SHORT, TURN } from "../../../src/check/agenda/work.js";
import type { InternalOptions, PausedSearch } from "../../../src/check/options.js";
import { undecidedResult } from "../../../src/check/undecided-result.js";
import type { CheckResult } from "../../../src/engine/result.js";
import { modelOf } from "../../support/spec.js";

const model = modelOf("spec Counter  var n: int = 0  action Up { n += 1 }");
const OPEN = undecidedResult(model, undefined, { kind: "interrupted" }, 0);
const SHARES = { short: 0, long: 1 / 50, growing: 2, deciding: 1 / 2, failed: 0 };
const STATES = 20_000_000;

interface Scene {
  readonly facts?: Partial<Facts>;
  readonly options?: InternalOptions;
  /** The queue of the first search when it has so many states. */
  readonly queue?: (states: number) => number;
  readonly stride?: number;
}

/** Pauses an imagined search with four steps for each state. Returns its states at the end. */
async function schedule(rows: readonly Row[], { facts, options, queue = (at) => at / 2, stride = 50_000 }: Scene = {}) {
  const agenda = new Agenda(model, options ?? {});
  Object.assign(agenda.facts, facts);
  const pause = agenda.schedule(rows);
  let [states, result]: [number, CheckResult | undefined] = [0, undefined];
  while (states < STATES && result === undefined) {
    states += stride;
    const counts = { states, steps: 4 * states, depth: 20, unexplored: queue(states) };
    result = await pause({ counts, engine: OPEN.engine, hasGraph: false, save() {} } as PausedSearch);
  }
  await agenda.close();
  return { states, result };
}

/** A task that never ends by itself. */
function busy(turns: string[] = [], name = "busy"): Task & { work: number; isClosed: boolean } {
  const task = {
    work: 0,
    isClosed: false,
    run: (async (turn) => {
      for (; !turn.signal.aborted; task.work += TURN) {
        turns.push(name);
        await turn.spend(TURN);
      }
      task.isClosed = true;
      return undefined;
    }) as Task["run"],
  };
  return task;
}

describe("a task", () => {
  it.each<[string, Scene, number]>([
    ["a long search", {}, 0.018],
    ["one that keeps growing", { facts: { keepsGrowing: true } }, 2],
    ["an endless one", { facts: { isEndless: true } }, 2],
    ["one with four workers", { facts: { isEndless: true }, options: { workers: 4 } }, 0.5],
    ["one beside a variant that is ending", { facts: { isEndless: true, isDeciding: true } }, 0.5],
    ["one that grows, but is visibly ending", { facts: { keepsGrowing: true }, queue: (at) => 1e10 / at }, 0.018],
    ["one that has a violation", { facts: { isEndless: true, hasFailure: true } }, 0],
    ["the same with `continue`", { facts: { isEndless: true, hasFailure: true }, options: { continue: true } }, 2],
  ])("gets its share of %s", async (_, scene, share) => {
    const task = busy();
    await schedule([{ name: "busy", task, shares: SHARES }], scene);
    expect(Math.abs(task.work / (5 * STATES) - share)).toBeLessThanOrEqual(share / 5);
    expect(task.isClosed).toBe(share > 0);
  });

  it("begins after a short check, once it has saved up for its start", async () => {
    const begun: number[] = [];
    const task: Task = { run: async ({ work }) => void begun.push(work) };
    await schedule([{ name: "once", task, shares: SHARES }], { facts: { isEndless: true }, stride: 10_000 });
    expect(begun).toEqual([SHORT + 100_000]);
  });

  it("takes turns with one that has a much larger share", async () => {
    const turns: string[] = [];
    const rows = [
      { name: "large", task: busy(turns, "large"), shares: { ...SHARES, growing: 20 } },
      { name: "small", task: busy(turns, "small"), shares: SHARES },
    ];
    await schedule(rows, { facts: { isEndless: true }, stride: 1_000_000 });
    expect(turns.slice(0, 4)).toEqual(["large", "small", "large", "small"]);
  });

  it("saves up no share while it waits", async () => {
    const inner = busy();
    const task: Task = {
      run: (turn) => turn.until(() => turn.first.counts.states >= STATES / 2).then(() => inner.run(turn)),
    };
    await schedule([{ name: "late", task, shares: SHARES }], { facts: { isEndless: true } });
    expect(inner.work / (5 * STATES)).toBeCloseTo(1, 1);
  });

  it("ends the first search with its result, and so all other tasks", async () => {
    const [other, ending] = [busy(), { ...OPEN, status: "fails" } as const];
    const task: Task = { run: (turn) => turn.until(() => turn.first.counts.states >= 1_000_000).then(() => ending) };
    const rows = [other, task].map((each) => ({ name: "task", task: each, shares: SHARES }));
    expect(await schedule(rows, { facts: { isEndless: true } })).toEqual({ states: 1_000_000, result: ending });
    expect(other.isClosed).toBe(true);
  });
});
