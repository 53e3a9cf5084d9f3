import { expect, it } from "vitest";
import { check } from "../../../../src/features/assembly/check.js";
import { lossyCache } from "../../../../src/speed/abi/value-tree.js";
import { inputOf, listFailures, moduleOf, searchByRarity } from "./support.js";

const WORK = 20_000_000;

it.each<[string, ...string[]]>([
  ["Fence_far.cfg"],
  ["Gate.cfg"],
  ["fence.steps"],
  ["buffer.steps few"],
  ["ends.steps"],
  ["Errors_large.cfg"],
  ["NoStart.cfg"],
  ["Fence_edge.cfg", "Edge"],
  ["Fence_action.cfg", "NoJump"],
  ["Fence_property.cfg", "NeverJumps"],
  ["buffer.steps many", "Seen"],
  ["Shadow.cfg", "Safe"],
  ["Loop_step.cfg", "Rises"],
  ["Loop_always.cfg", "Bounded"],
  ["steps.steps", "Rises"],
  ["sampled.steps", "Safe"],
  ["Errors_assert.cfg", "assert"],
])("%s ends with the failures of the complete search", async (name, ...failures) => {
  expect(await searchByRarity(inputOf(name), WORK)).toMatchObject({ failures, isOver: true });
  expect(listFailures(await check(inputOf(name)))).toEqual(failures);
});

it.each(["Errors_tail.cfg", "Errors_mixed.cfg", "range.steps", "ends.steps", "Loop_always.cfg"])(
  "%s has the wording of the complete search",
  async (name) => {
    const load = () => inputOf(name, (text) => text.replace("const Bad = false", "const Bad = true"));
    const [{ finds }, { claims, faults }] = [await searchByRarity(load(), WORK), await check(load())];
    const failed = claims.filter(({ status }) => status === "fails").map(({ name, kind }) => ({ name, kind }));
    expect(finds.flatMap((find) => find.claims)).toMatchObject(failed);
    expect(finds.flatMap((find) => find.faults)).toMatchObject(faults.map(({ fault, during }) => ({ fault, during })));
  },
);

it("ignores a view", async () => {
  expect((await searchByRarity(inputOf("Hidden.cfg"), WORK)).failures).toEqual(["Few"]);
});

it("searches a spec that prints, without output", async () => {
  const lines: string[] = [];
  const model = inputOf(
    "Talks.cfg",
    (text) => text.replace("x < 9", "x < 3"),
    (line) => lines.push(line),
  );
  expect((await searchByRarity(model, WORK)).failures).toEqual(["Safe"]);
  expect(lines).toEqual([]);
});

const COUNTER = "VARIABLE x\nInit == x = 0\nNext == x < 9 /\\ x' = x + 1\nLow == x < 3\nHigh == x < 6";

it.each([
  [{}, ["Low"]],
  [{ claims: ["High"] }, ["High"]],
  [{ continue: true }, ["Low", "High", "deadlock"]],
])("obeys the options %o", async (options, failures) => {
  const model = moduleOf(COUNTER, "INVARIANTS Low High");
  expect(await searchByRarity(model, WORK, options)).toMatchObject({ failures, isOver: true });
});

it("reads a value whose parts are shared in a time that follows its nodes", async () => {
  const body =
    "VARIABLES x, n\nInit == x = <<1>> /\\ n = 0\nNext == n' = (n + 1) % 60 /\\ x' = IF n = 59 THEN <<1>> ELSE <<x, x>>";
  expect(await searchByRarity(moduleOf(body, ""), WORK)).toMatchObject({ failures: [], isOver: true });
});

it("the cache of values keeps few large ones", () => {
  const cache = lossyCache<number>(15, (value) => value % 2 === 1);
  const keys = Array.from({ length: 2000 }, (_, key) => key);
  for (const key of keys) cache(key, () => key);
  const kept = keys.filter((key) => cache(key, () => -2) === key);
  expect(kept.filter((key) => key % 2 === 0)).toHaveLength(1000);
  expect(kept.filter((key) => key % 2 === 1)).toHaveLength(256);
});
