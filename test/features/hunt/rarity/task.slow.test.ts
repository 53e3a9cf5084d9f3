import { afterEach, expect, it, vi } from "vitest";
import type { InternalOptions } from "../../../../src/check/options.js";
import { check } from "../../../../src/features/assembly/check.js";
import { inputOf, listFailures, moduleOf } from "./support.js";
import { checkWithRarity, FINDER, findersIn, small } from "./task.js";

afterEach(() => vi.restoreAllMocks());

function until(states: number): InternalOptions {
  const interrupt = new AbortController();
  return {
    signal: interrupt.signal,
    onPause: ({ counts }) => counts.states > states && interrupt.abort(),
  };
}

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

it.each([
  ["Level.cfg", "holds", (text: string) => text.replace("% 20", "% 200").replace("1..19", "1..199")],
  ["Depth.cfg", "holds", (text: string) => text.replace("<= 5", "<= 150").replace("< 9", "< 200")],
  ["Register.cfg", "holds", (text: string) => text.replace("% 5", "% 200").replace("<= 8", "<= 300")],
  ["Dice.cfg", "fails", (text: string) => text.replace("< 30", "< 300").replace("< 60", "< 600")],
])("%s has effects, and so no search by rarity", async (name, status, edit) => {
  expect(await checkWithRarity(inputOf(name, edit))).toMatchObject({ hasRun: false, result: { status } });
});

it.each<InternalOptions>([{ maxDepth: 15 }, { claims: ["Natural"], ...until(500) }])("it obeys %o", async (options) => {
  const { result, finds, hasRun } = await checkWithRarity(small("Large_hidden.cfg", "INVARIANT Natural"), options);
  expect([hasRun, finds, result.status]).toEqual([true, [], "incomplete"]);
});
