import { afterEach, expect, it, vi } from "vitest";
import { Agenda } from "../../../src/agenda/agenda.js";
import { check } from "../../../src/agenda/check.js";
import { RaritySearch } from "../../../src/agenda/rarity/rarity-search.js";
import type { Task, Turn } from "../../../src/agenda/task.js";
import { SHORT, WEIGHTS } from "../../../src/agenda/work.js";
import { present } from "../../../src/base/present.js";
import type { InternalOptions } from "../../../src/check/options.js";
import type { Outline } from "../../../src/engine/outline.js";
import type { CheckResult } from "../../../src/engine/result.js";
import { Ground } from "../../../src/search/rarity/ground.js";
import { inputOf, listFailures, moduleOf } from "./support.js";

const FINDER = "a guided search";

afterEach(() => vi.restoreAllMocks());

/** Adds the work of 100,000 steps to the first turn. */
function withHeadStart(first: Task): Task {
  const extra = [100_000 * WEIGHTS.evaluated];
  return { run: (turn) => first.run({ spend: (work) => turn.spend(work + (extra.pop() ?? 0)) } as Turn) };
}

/** Makes the search by rarity the only search for bugs, and lets it finish in the first pause. */
async function checkWithRarity(model: Outline, options: InternalOptions = {}, isEndless = false) {
  const { schedule } = Agenda.prototype;
  vi.spyOn(Agenda.prototype, "isLasting", "get").mockReturnValue(true);
  const scheduled = vi.spyOn(Agenda.prototype, "schedule").mockImplementation(function (this: Agenda, rows) {
    this.work.first = 100 * SHORT;
    Object.assign(this.facts, { seemsEndless: true, isEndless });
    const kept = rows.filter(({ name, role }) => role === "first" || name === FINDER || name === "seeking an end");
    schedule.call(
      this,
      kept.map((row) => (row.role === "first" ? { ...row, task: withHeadStart(present(row.task)) } : row)),
    );
  });
  const advance = vi.spyOn(RaritySearch.prototype, "advance");
  const found = vi.spyOn(Agenda.prototype, "found");
  const result = await check(model, { seed: 0, ...options });
  const finds = found.mock.calls.flatMap(([find]) => listFailures(find));
  return { result, finds, hasRun: advance.mock.calls.length > 0, facts: (scheduled.mock.contexts[0] as Agenda).facts };
}

/** Has 1,296 states. */
const small = (name: string, added = "") =>
  inputOf(name, (text) =>
    text.replace("% 40", "% 6").replaceAll("200", "30").replace("NEXT Next", `NEXT Next ${added}`),
  );

function until(states: number): InternalOptions {
  const interrupt = new AbortController();
  return {
    signal: interrupt.signal,
    onPause: ({ counts }) => counts.states > states && interrupt.abort(),
  };
}

const findersIn = ({ claims, faults }: CheckResult) => [...claims, ...faults].flatMap(({ finder }) => finder ?? []);

it.each([
  ["Large_hidden.cfg", "Few"],
  ["Large_assert.cfg", "assert"],
])("the find under the view of %s counts, whether or not the first search is complete", async (name, failure) => {
  const { counts } = await check(small(name));
  expect(await checkWithRarity(small(name))).toMatchObject({ finds: [failure], result: { status: "fails", counts } });
  for (const options of [until(500), { maxStates: 500 }]) {
    vi.restoreAllMocks();
    const { result } = await checkWithRarity(small(name), options);
    expect([result.status, listFailures(result), findersIn(result)]).toEqual(["fails", [failure], [FINDER]]);
  }
});

const WIDE = `VARIABLES x, n\nInit == x = 0 /\\ n = 0
Next == (x < 999 /\\ x' \\in {(2 * x + 1) % 1000, (2 * x + 2) % 1000} /\\ n' = n + 1) \\/ (x = 999 /\\ UNCHANGED <<x, n>>)
Shown == x\nFew == n < 40\nEarly == x # 998\nPost == TRUE`;

it("a search that ends at its own violation keeps the find of another claim", async () => {
  const load = () =>
    moduleOf(
      WIDE.replace("x # 998", "~(x = 998 /\\ n = 9)").replace("n < 40", "n < 11"),
      "VIEW Shown INVARIANTS Few Early",
    );
  const expected = listFailures(await check(load()));
  const { result, finds } = await checkWithRarity(load());
  expect([finds, expected, listFailures(result)]).toEqual([["Few"], ["Early"], ["Few", "Early"]]);
});

it("a find counts beside a postcondition, and a finite search keeps its trace", async () => {
  const { result, finds, facts } = await checkWithRarity(moduleOf(WIDE, "INVARIANT Few POSTCONDITION Post"));
  expect([finds, facts.hasFailure, findersIn(result)]).toEqual([["Few"], true, []]);
  expect(result.claims.find(({ name }) => name === "Few")?.trace?.states).toHaveLength(41);
});

it("a find counts under an accepted view, beyond the budget of the search without it", async () => {
  const load = () =>
    moduleOf(
      `VARIABLES a, b, n\nInit == a \\in 0..319 /\\ b \\in 0..319 /\\ n = 0
Next == n' = n + 1 /\\ UNCHANGED <<a, b>>\nShown == <<a, b>>\nFew == n < 6`,
      "VIEW Shown INVARIANT Few\n\\* @everystep holds Few within Shown",
    );
  expect(await check(load())).toMatchObject({ status: "holds", counts: { states: 102_400 } });
  const { result } = await checkWithRarity(load());
  expect([result.status, result.exact, findersIn(result)]).toEqual(["fails", true, [FINDER]]);
});

it("a find never ends a finite search, which keeps its counts and its trace", async () => {
  const load = () =>
    inputOf("stack.steps", (text) => text.replace("Threads = 5", "Threads = 3").replace("Tags = 4", "Tags = 2"));
  const { counts, claims } = await check(load());
  expect(await checkWithRarity(load())).toMatchObject({
    finds: ["OneOwner"],
    result: { status: "fails", counts, claims },
  });
});

it("a spec that breaks its symmetry keeps its status", async () => {
  const load = () => inputOf("Chosen.cfg", (text) => text.replaceAll("< 5", "< 2000"));
  const { status, counts } = await check(load());
  expect(await checkWithRarity(load())).toMatchObject({ hasRun: true, result: { status, counts } });
});

it("numbers beyond interned code are no failure", async () => {
  const model = inputOf("Large_large.cfg", (text) => text.replace("% 40", "% 6").replace("50000000", "400000000"));
  expect(await checkWithRarity(model)).toMatchObject({ hasRun: true, finds: [], result: { status: "holds" } });
});

it.each([
  ["Level.cfg", "holds", (text: string) => text.replace("% 20", "% 200").replace("1..19", "1..199")],
  ["Depth.cfg", "holds", (text: string) => text.replace("<= 5", "<= 150").replace("< 9", "< 200")],
  ["Register.cfg", "holds", (text: string) => text.replace("% 5", "% 200").replace("<= 8", "<= 300")],
  ["Dice.cfg", "fails", (text: string) => text.replace("< 30", "< 300").replace("< 60", "< 600")],
])("%s has effects, and so no search by rarity", async (name, status, edit) => {
  expect(await checkWithRarity(inputOf(name, edit))).toMatchObject({ hasRun: false, result: { status } });
});

it("a random constant has one value", async () => {
  const body = "VARIABLE x\nLast == RandomElement(200..900)\nInit == x = 0\nNext == x' = (x + 1) % Last";
  expect(await checkWithRarity(moduleOf(body, ""))).toMatchObject({ hasRun: false, result: { status: "holds" } });
});

it("each line is printed once, also that of a constant", async () => {
  const edit = (text: string) =>
    text
      .replace("Next == x < 3", 'Late == PrintT("late")\nNext == x < 200 /\\ (x = 150 => Late)')
      .replace("x < 9", "x < 190");
  const [alone, beside]: [string[], string[]] = [[], []];
  await check(inputOf("Talks.cfg", edit, (line) => alone.push(line)));
  const { finds } = await checkWithRarity(inputOf("Talks.cfg", edit, (line) => beside.push(line)));
  expect([finds, beside]).toEqual([["Safe"], alone]);
  expect(alone).toHaveLength(191);
});

it.each<[string, InternalOptions]>([
  ["without a seed, as in `everystep tlc`", { seed: undefined }],
  ["without spare memory", { memory: 1e12, resident: () => 6e11 }],
  ["before a limit on states is reached", { maxStates: 5000 }],
])("it does not run %s", async (_, options) => {
  const { hasRun, result } = await checkWithRarity(small("Large_hidden.cfg"), options);
  expect([hasRun, result.exact, findersIn(result)]).toEqual([false, true, []]);
});

it.each<InternalOptions>([{ maxDepth: 15 }, { claims: ["Natural"], ...until(500) }])("it obeys %o", async (options) => {
  const { result, finds, hasRun } = await checkWithRarity(small("Large_hidden.cfg", "INVARIANT Natural"), options);
  expect([hasRun, finds, result.status]).toEqual([true, [], "incomplete"]);
});

it("it ends silently if memory or the stack runs out", async () => {
  vi.spyOn(Ground.prototype, "clear").mockImplementation(() => {
    throw new RangeError("Array buffer allocation failed");
  });
  expect(await checkWithRarity(small("Large_hidden.cfg"))).toMatchObject({
    hasRun: true,
    finds: [],
    result: { exact: true },
  });
});
