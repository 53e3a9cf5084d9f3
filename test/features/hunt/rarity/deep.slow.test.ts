import { expect, it } from "vitest";
import { splitOptions } from "../../../../src/check/options.js";
import { check } from "../../../../src/features/assembly/check.js";
import { RaritySearch } from "../../../../src/features/hunt/rarity/rarity-search.js";
import { inputOf, listFailures, moduleOf, searchByRarity } from "./support.js";

const WORK = 60_000_000;

/** The last column is the most steps of the shortened trace. */
it.each([
  ["stuck.steps", "deadlock", 24],
  ["wide.steps", "Safe", 6],
  ["Starts.cfg", "Safe", 12],
  ["stack.steps", "OneOwner", 36],
  ["filter.steps short", "Mutex", 111],
  ["Ring_values.cfg", "OneWriter", 23],
  ["Ring_strings.cfg", "OneWriter", 23],
  ["Ring_integers.cfg", "OneWriter", 23],
  ["Bounded.cfg", "Complete", 45],
])(
  "%s violates %s",
  async (name, claim, steps) => {
    const { finds, failures } = await searchByRarity(inputOf(name), WORK);
    expect(failures).toEqual([claim]);
    expect(finds[0]?.claims[0]?.trace?.states.length).toBeLessThanOrEqual(steps + 1);
  },
  60_000,
);

it("a `linearizable` claim gets a history, and its trace has no variable of the monitor", async () => {
  const model = inputOf("counter.steps");
  const { finds } = await searchByRarity(model, WORK);
  expect(finds).toMatchObject([{ claims: [{ name: "Atomic", history: expect.anything() }] }]);
}, 60_000);

it("strings as names need about the work of model values", async () => {
  const workOf = async (name: string): Promise<number> => {
    let sum = 0;
    for (const seed of [1, 2, 3]) {
      const { failures, work } = await searchByRarity(inputOf(name), WORK, { seed });
      expect(failures).toEqual(["Complete"]);
      sum += work;
    }
    return sum;
  };
  expect(await workOf("Leaders_strings.cfg")).toBeLessThan(3 * (await workOf("Leaders_values.cfg")));
}, 120_000);

it.each(["Leaders_right.cfg", "Bounded.cfg"])(
  "%s has no violation within 10 states",
  async (name) => {
    const search = new RaritySearch(inputOf(name), splitOptions({ maxDepth: 10 }));
    while (!search.isOver && search.work < 4_000_000) expect(await search.advance()).toBeUndefined();
  },
  60_000,
);

it("takes no run that is too long to shorten", async () => {
  const model = moduleOf("VARIABLE x\nInit == x = 0\nNext == x' = x + 1\nSafe == x < 20000");
  expect(await searchByRarity(model, WORK)).toMatchObject({ failures: [], isOver: true });
});

it("gives up a replay that needs too much work", async () => {
  const costly = "x * 1000000000 > 0 /\\ \\A i, j, k \\in 1..2000 : i + j + k > x - 2";
  const model = moduleOf(`VARIABLE x\nInit == x = 0\nNext == (x < 2 \\/ (x = 2 /\\ ${costly})) /\\ x' = x + 1`, "");
  expect(await searchByRarity(model, WORK)).toMatchObject({ failures: [], isOver: true });
});

it.each(["Fence_edge.cfg", "steps.steps", "range.steps", "Errors_assert.cfg", "Loop_step.cfg"])(
  "%s fails at the same limit on depth as in the complete search",
  async (name) => {
    const [whole] = (await searchByRarity(inputOf(name), WORK)).finds.flatMap(({ claims, faults }) => [
      ...claims,
      ...faults,
    ]);
    const length = whole?.trace?.states.length ?? 0;
    const both = [];
    for (const maxDepth of [length - 1, length, length + 1]) {
      const { failures } = await searchByRarity(inputOf(name), WORK, { maxDepth });
      expect(failures, `depth ${maxDepth}`).toEqual(listFailures(await check(inputOf(name), { maxDepth })));
      both.push(failures.length);
    }
    expect([both[0], both[2]]).toEqual([0, 1]);
  },
);
