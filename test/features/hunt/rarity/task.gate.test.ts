import { afterEach, expect, it, vi } from "vitest";
import type { InternalOptions } from "../../../../src/check/options.js";
import { check } from "../../../../src/features/assembly/check.js";
import { Ground } from "../../../../src/speed/search/walk/likeness/ground.js";
import { inputOf, listFailures, moduleOf } from "./support.js";
import { checkWithRarity, findersIn, small } from "./task.js";

afterEach(() => vi.restoreAllMocks());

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

it("numbers beyond interned code are no failure", async () => {
  const model = inputOf("Large_large.cfg", (text) => text.replace("% 40", "% 6").replace("50000000", "400000000"));
  expect(await checkWithRarity(model)).toMatchObject({ hasRun: true, finds: [], result: { status: "holds" } });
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
