import { afterEach, expect, test, vi } from "vitest";
import { check } from "../../../../src/index.js";
import * as masks from "../../../../src/speed/compiler/steps/footprint-masks.js";
import { replaceableIn } from "../../../support/replaceable.js";
import { sameResults } from "../../../support/same-results.js";
import { useSmallBatches } from "../../../support/small-batches.js";
import { modelOf } from "../../../support/spec.js";

useSmallBatches();

const { cacheableMembers, predicateMask } = replaceableIn(masks);
const spies: { mockRestore(): void }[] = [];
afterEach(() => {
  for (const spy of spies.splice(0)) spy.mockRestore();
});

/** The step `a` has between none and seven branches. `top` decides how many words a state has. */
const spec = (top: number, rest = "", last = "own[i] := 0"): string => `spec S
var own: 1..2 -> 0..${top} = [i in 1..2: 0]
var turn: 0..7 = any
fair process P(i in 1..2) {
  a: pick n in 1..turn { own[i] := n mod 3 }
  b: when own[3 - i] != 2 or i == 1
  c: ${last}
     if turn != 5 { goto a }
}
action Turn { turn := (turn + 1) mod 8 }
invariant Small: own[1] < 3
${rest}`;

test.each([
  ["one word", spec(2)],
  ["two words", spec(2 ** 20)],
  ["three words", spec(2 ** 31 - 1)],
  ["four words", spec(2 ** 31 - 1, "var x: int = 0\naction X { x := 1 - x }")],
  ["an error in a step", spec(2, "", "own[i] := own[i] + 1")],
  ["a constraint", spec(2, "constraint C: own[1] + own[2] < 4")],
  ["claims about states", spec(2, "invariant I: own[1] + own[2] < 4\nreachable R: P(1) at c and P(2) at c")],
  ["properties", spec(2, "property Yes: P(1) at b ~> P(1) at c\nproperty No: P(2) at b ~> P(2) at c")],
])("cached steps and predicates give the results of the interpreter: %s", async (_, text) => {
  const spy = vi.spyOn(replaceableIn(masks), "cacheableMembers");
  spies.push(spy);
  await sameResults(modelOf(text), { continue: true });
  expect(spy.mock.results.at(-1)?.value.length).toBeGreaterThan(2);
});

test("steps come from the cache: with too small a footprint, the counts are wrong", async () => {
  const model = modelOf(spec(2));
  const right = await check(model, { continue: true });
  const tooSmall: typeof cacheableMembers = (...given) =>
    cacheableMembers(...given)?.map((member) => ({
      ...member,
      labels: member.labels.map((label) => (member.label.width === 0 ? { ...label, mask: 0n } : label)),
    }));
  spies.push(vi.spyOn(replaceableIn(masks), "cacheableMembers").mockImplementation(tooSmall));
  expect((await check(model, { continue: true })).counts).not.toEqual(right.counts);
});

test("truths come from the cache: with too small a footprint, a violation is missed", async () => {
  const model = modelOf(spec(2, "invariant I: own[1] + own[2] < 4"));
  expect((await check(model)).status).toBe("fails");
  spies.push(
    vi.spyOn(replaceableIn(masks), "predicateMask").mockImplementation((...given) => predicateMask(...given) && 0n),
  );
  expect((await check(model)).status).toBe("holds");
});

test("a search goes on if the cache rests, because it misses too often", async () => {
  const text =
    "spec S\nvar x: 0..49999 = 0\nvar y: bool = false\naction X { x := (x + 1) mod 50000 }\naction Y { y := not y }\ninvariant I: x >= 0";
  expect((await check(modelOf(text))).counts).toMatchObject({ states: 100_000, steps: 200_000, depth: 50_001 });
});
