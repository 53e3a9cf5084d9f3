import { expect, test } from "vitest";
import { InterpretedWalker } from "../../../../src/speed/search/walk/interpreted-walker.js";
import { Random, Walk } from "../../../../src/speed/search/walk/random-walk.js";
import { type Graph, graph } from "../../../support/graph.js";

function run(drawn: Graph, length: number, seed = 1) {
  const walker = new InterpretedWalker(graph(drawn), Infinity);
  const walk = new Walk(walker, { seed, length }, 0);
  walk.advance(Infinity);
  const [{ path, verdicts }, { ending }] = [walker, walk];
  return { nodes: path.map(({ state }) => state), branches: path.map(({ branch }) => branch), ending, verdicts };
}

test("a behaviour of the length asked for: so many steps", () => {
  expect(run({ initial: [1], branches: { 1: [2], 2: [1] } }, 4)).toMatchObject({
    nodes: [1, 2, 1, 2, 1],
    ending: "length",
  });
});

test("the same seed is the same behaviour, and the choice is spread over all branches", () => {
  const branches = { 0: [0, 1, 2], 1: [0, 1, 2], 2: [0, 1, 2] };
  const one = run({ initial: [0, 1, 2], branches }, 3000, 7);
  expect(run({ initial: [0, 1, 2], branches }, 3000, 7).nodes).toEqual(one.nodes);
  expect(run({ initial: [0, 1, 2], branches }, 3000, 8).nodes).not.toEqual(one.nodes);
  for (const node of [0, 1, 2]) expect(one.nodes.filter((at) => at === node).length).toBeGreaterThan(850);
});

test("it ends where no step is possible: wrong or all right", () => {
  const drawn: Graph = { initial: [1], branches: { 1: [2] } };
  const stuck = run(drawn, 9);
  expect(stuck).toMatchObject({ nodes: [1, 2], ending: "deadlock" });
  expect(stuck.verdicts).toMatchObject({ hasFailed: true, deadlock: "last" });
  expect(run({ ...drawn, mayTerminate: [2] }, 9)).toMatchObject({
    nodes: [1, 2],
    ending: "done",
    verdicts: { hasFailed: false },
  });
  expect(run({ ...drawn, mayTerminate: { faultAt: 2, of: "unclear" } }, 9).ending).toBe("violation");
  expect(run({ ...drawn, mayTerminate: [2] }, 1).ending).toBe("done");
});

test("it ends at a violation, which is checked before constraints", () => {
  const drawn: Graph = { initial: [1], branches: { 1: [2], 2: [3], 3: [1] } };
  const broken = run({ ...drawn, bad: [[], [3]], outside: [[3]] }, 9);
  expect(broken).toMatchObject({ nodes: [1, 2, 3], ending: "violation" });
  expect(broken.verdicts.violations).toEqual([undefined, "last"]);
  expect(run({ ...drawn, outside: [[3]] }, 9)).toMatchObject({ nodes: [1, 2, 3], ending: "constraint" });
});

test("it ends where any branch ends in an error, and branch indices count those", () => {
  const drawn: Graph = { initial: [{ fault: "early" }, 1], branches: { 1: [2], 2: [1] } };
  expect(run(drawn, 9)).toMatchObject({ nodes: [], ending: "violation" });
  const broken = run({ initial: [1], branches: { 1: [2], 2: [1, { fault: "broken" }] } }, 9);
  expect(broken).toMatchObject({ nodes: [1, 2], ending: "violation" });
  expect(broken.verdicts.faults).toMatchObject([{ during: { kind: "step", branch: 1 }, where: "last" }]);
});

test("no initial state: nothing happens", () => {
  expect(run({ initial: [], branches: {} }, 9)).toMatchObject({ nodes: [], ending: "done" });
});

test("random numbers can start at any position, and do not repeat after 2^32", () => {
  const draw = (position: number, count: number) => {
    const random = new Random(7, position);
    return Array.from({ length: count }, () => random.below(1000));
  };
  for (const start of [0, 2 ** 32 - 5, 2 ** 32 - 3, 2 ** 40])
    expect(draw(start + 5, 5)).toEqual(draw(start, 10).slice(5));
  expect(draw(2 ** 32, 5)).not.toEqual(draw(0, 5));
});
