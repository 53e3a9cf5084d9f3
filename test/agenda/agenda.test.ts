import { describe, expect, it } from "vitest";
import { Agenda } from "../../src/agenda/agenda.js";
import type { Facts, Row, Task } from "../../src/agenda/task.js";
import { OPEN as OPEN_SPEC, SHORT, TURN, WANING } from "../../src/agenda/work.js";
import type { InternalOptions, PausedSearch } from "../../src/check/options.js";
import { undecidedResult } from "../../src/check/undecided-result.js";
import type { CheckResult } from "../../src/engine/result.js";
import { modelOf } from "../support/spec.js";

const model = modelOf("spec Counter  var n: int = 0  action Up { n += 1 }");
const OPEN = undecidedResult(model, undefined, { kind: "interrupted" }, 0);
const SHARES = {
  failed: 0,
  shortening: 1 / 4,
  short: 0,
  deciding: 1 / 2,
  waning: 2,
  growing: 2,
  open: 1,
  long: 1 / 50,
};
const STATES = 20_000_000;

interface Scene {
  readonly spec?: typeof model;
  readonly facts?: Partial<Facts>;
  readonly options?: InternalOptions;
  /** The queue of the first search when it has so many states. */
  readonly queue?: (states: number) => number;
  readonly stride?: number;
}

/** Pauses an imagined search with four steps for each state. Returns its states at the end. */
async function schedule(
  rows: readonly Row[],
  { spec = model, facts, options, queue = (at) => at / 2, stride = 50_000 }: Scene = {},
) {
  const agenda = new Agenda(spec, options ?? {});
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
    ["one that grows, but is narrow", { facts: { keepsGrowing: true }, queue: (at) => at / 100 }, 0.018],
    ["one that has a violation", { facts: { isEndless: true, hasFailure: true } }, 1 / 4],
    ["one that has shortened its trace", { facts: { isEndless: true, hasFailure: true, isShortened: true } }, 0],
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
    await schedule([{ name: "once", task, shares: SHARES }], { facts: { keepsGrowing: true }, stride: 10_000 });
    expect(begun).toEqual([SHORT + 100_000]);
  });

  it("gets less once the searches for bugs have done much", async () => {
    const task = busy();
    await schedule([{ name: "busy", task, shares: { ...SHARES, growing: 4, waning: 0 } }], {
      facts: { isEndless: true },
    });
    expect(task.work / WANING).toBeCloseTo(1, 1);
  });

  it.each([
    ["without a limit", "channel wire of bool", 1],
    ["with only a constraint", "channel wire of bool  constraint Few: len(wire) < 9", 1],
    ["with finite types", "channel wire of bool max 9", 0],
  ])("gets one budget or none in a spec with channels %s", async (_, channel, budgets) => {
    const task = busy();
    const spec = modelOf(`spec S  ${channel}  action Send { send true to wire }`);
    await schedule([{ name: "busy", task, shares: { ...SHARES, long: 0 } }], { spec });
    expect(task.work / OPEN_SPEC.budget).toBeCloseTo(budgets, 0);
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
