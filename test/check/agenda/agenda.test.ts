import { describe, expect, it } from "vitest";
import { Agenda } from "../../../src/check/agenda/agenda.js";
import { FirstSearch } from "../../../src/check/agenda/first-search.js";
import type { Facts, Row, Task } from "../../../src/check/agenda/task.js";
import { SHORT, TURN } from "../../../src/check/agenda/work.js";
import { checkClaims } from "../../../src/check/check-claims.js";
import { type InternalOptions, splitOptions } from "../../../src/check/options.js";
import type { PausedSearch, Searching } from "../../../src/check/running/pauses.js";
import { undecidedResult } from "../../../src/check/undecided-result.js";
import { plain } from "../../../src/core/report/style.js";
import { formatCheck } from "../../support/reports.js";
import { modelOf } from "../../support/spec.js";

const model = modelOf("spec Counter  var n: int = 0  action Up { n += 1 }  invariant Low: n < 9");
const OPEN = undecidedResult(model, undefined, { kind: "interrupted" }, 0);
const OPTIONS = {
  style: plain,
  source: model.source,
  hasWitnesses: false,
  expectedToFail: new Set<string>(),
  isSelectedByName: false,
};
const STATES = 20_000_000;
const WORK = 5 * STATES;

interface Scene {
  readonly facts?: Partial<Facts>;
  readonly options?: InternalOptions;
  readonly stride?: number;
}

/** Runs the rows beside an imagined first search with four steps for each state. Returns its states at the end. */
async function schedule(rows: readonly Row[], { facts, options, stride = 50_000 }: Scene = {}) {
  const agenda = new Agenda(model, splitOptions(options ?? {}));
  Object.assign(agenda.facts, facts);
  let [states, isSaved, isLeft] = [0, false, false];
  async function* search(): Searching {
    try {
      while (states < STATES) {
        states += stride;
        const counts = { states, steps: 4 * states, depth: 20, unexplored: states / 2 };
        const save = (): void => {
          isSaved = true;
        };
        yield { counts, engine: OPEN.engine, hasGraph: false, save } as PausedSearch;
      }
      return OPEN;
    } finally {
      isLeft = true;
    }
  }
  const first = new FirstSearch(agenda, search());
  const result = await agenda.run([{ name: "first", task: first, role: "first" }, ...rows]).catch((error) => error);
  return { states, result, agenda, isSaved, isLeft, hasOwnResult: first.hasOwnResult };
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

function finding(task: Task): Row {
  return { name: "finding", task, role: "finding" };
}

describe("the searches for bugs", () => {
  // A search is long after a tenth of these states. The first 100,000,000 units of a guess take a sixteenth.
  it.each<[string, Scene, number]>([
    ["a long search", {}, 0.9 / 25],
    ["a search that is not long", { facts: { longAt: Infinity } }, 0],
    ["one that seems endless", { facts: { seemsEndless: true } }, 1 + 15 / 16],
    ["an endless one", { facts: { isEndless: true } }, 16],
    ["one with four workers", { facts: { isEndless: true }, options: { workers: 4 } }, 4],
    ["one that has a violation", { facts: { isEndless: true, hasFailure: true } }, 1],
    ["one that has shortened its trace", { facts: { isEndless: true, hasFailure: true, isShortened: true } }, 0],
    ["the same with `continue`", { facts: { isEndless: true, hasFailure: true }, options: { continue: true } }, 16],
  ])("divide their share of %s equally", async (_, scene, share) => {
    const tasks = [busy(), busy()];
    await schedule(tasks.map(finding), scene);
    for (const { work, isClosed } of tasks) {
      expect(Math.abs(work / WORK - share / 2)).toBeLessThanOrEqual(share / 20);
      expect(isClosed).toBe(share > 0);
    }
  });

  it("get the share of one that has ended", async () => {
    const task = busy();
    await schedule([task, { run: async () => undefined }].map(finding), { facts: { isEndless: true } });
    expect(task.work / WORK).toBeCloseTo(16, 0);
  });

  it("get the share of one that waits", async () => {
    const task = busy();
    const waiting: Task = { run: async (turn) => void (await turn.until(() => false)) };
    await schedule([task, waiting].map(finding), { facts: { isEndless: true } });
    expect(task.work / WORK).toBeCloseTo(16, 0);
  });

  it("begin after a short check", async () => {
    const begun: number[] = [];
    const task: Task = { run: async ({ work }) => void begun.push(work) };
    await schedule([finding(task)], { facts: { seemsEndless: true }, stride: 10_000 });
    expect(begun).toEqual([SHORT]);
  });
});

describe("renumbering", () => {
  it.each<[string, Partial<Facts>, number]>([
    ["without a proof", { seemsEndless: true }, 20],
    ["while it is deciding", { isEndless: true, isDeciding: true }, 20],
    ["beside two searches for bugs", { isEndless: true }, 8],
  ])("gets its share %s", async (_, facts, share) => {
    const task = busy();
    await schedule([finding(busy()), finding(busy()), { name: "proving", task, role: "proving" }], { facts });
    expect(task.work / WORK).toBeCloseTo(share, 0);
  });
});

describe("a task", () => {
  it("takes turns with one that has a much larger share", async () => {
    const turns: string[] = [];
    const rows = [
      { name: "large", task: busy(turns, "large"), role: "proving" } as const,
      finding(busy(turns, "small")),
    ];
    await schedule(rows, { facts: { longAt: 0 }, stride: 4_000_000 });
    expect(turns.slice(0, 4)).toEqual(["large", "small", "large", "small"]);
  });

  it("saves up no share while it waits", async () => {
    const inner = busy();
    const task: Task = {
      run: (turn) => turn.until(() => turn.first.counts.states >= STATES / 2).then(() => inner.run(turn)),
    };
    await schedule([finding(task)], { facts: { isEndless: true } });
    expect(inner.work / WORK).toBeCloseTo(8, 0);
  });

  it("ends the first search with its result, and so all other tasks", async () => {
    const [other, ending] = [busy(), { ...OPEN, status: "fails" } as const];
    const task: Task = { run: (turn) => turn.until(() => turn.first.counts.states >= 1_000_000).then(() => ending) };
    const scheduled = await schedule([other, task].map(finding), { facts: { isEndless: true } });
    expect(scheduled).toMatchObject({
      states: 1_000_000,
      result: ending,
      isSaved: true,
      isLeft: true,
      hasOwnResult: false,
    });
    expect(other.isClosed).toBe(true);
  });

  it("ends all other tasks with its error", async () => {
    const [other, error] = [busy(), new Error("broken")];
    const task: Task = { run: () => Promise.reject(error) };
    const scheduled = await schedule([other, task].map(finding), { facts: { isEndless: true } });
    expect(scheduled).toMatchObject({ result: error, isSaved: false, isLeft: true });
    expect(other.isClosed).toBe(true);
  });

  it("is named as the finder of the shortest trace, which gets its caveat", async () => {
    const finder = async (start: number, name: string): Promise<Task> => {
      const other = modelOf(`spec Counter  var n: int = ${start}  action Up { n += 1 }  invariant Low: n < 9`);
      const failed = await checkClaims(other, {});
      return { run: async (turn) => void turn.found(failed, name) };
    };
    const tasks = [await finder(0, "a long way"), await finder(5, "a new search"), await finder(2, "a detour")];
    const { agenda } = await schedule(tasks.map(finding), { facts: { isEndless: true } });
    const result = agenda.conclude(OPEN);
    expect(result.claims[1]).toMatchObject({
      status: "fails",
      finder: "a new search",
      trace: { states: { length: 5 } },
    });
    expect(formatCheck(result, OPTIONS)).toContain("The trace is from a new search, and may not be the shortest.");
  });
});
