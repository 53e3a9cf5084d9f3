import * as fc from "fast-check";
import { expect, onTestFinished, test } from "vitest";
import { GroupBits } from "../../../src/check/liveness/fairness.js";
import { isPersistent } from "../../../src/check/liveness/persistence.js";
import { ReachablePart } from "../../../src/check/liveness/reachable-part.js";
import type { Graph } from "../../../src/check/liveness/state-graph.js";
import { sweepSizes } from "../../../src/check/liveness/sweep-window.js";
import { IN, trim } from "../../../src/check/liveness/trim.js";
import { Formulas } from "../../../src/core/contracts/ltl.js";
import { Arena, Bytes, Numbers } from "../../../src/speed/search/storage/paged-list.js";
import { fairTo, resultOf, truthsOf } from "./graphs.js";

/** `steps`: by state, the targets of its steps. */
function graphOf(steps: readonly (readonly number[])[]): Graph {
  const offsets = Numbers.from([0]);
  for (const each of steps) offsets.push(offsets.at(offsets.length - 1) + each.length);
  const targets = Numbers.from(steps.flat());
  const actors = new Bytes();
  return { states: steps.length, initial: [0], offsets, targets, actors, arena: new Arena(), isOpen: () => false };
}

function left(steps: readonly (readonly number[])[], region: readonly number[]): readonly number[] {
  const part = new Bytes();
  for (const state of region) part.set(state, IN);
  return trimmed(graphOf(steps), part);
}

function trimmed(graph: Graph, marks: Bytes): readonly number[] {
  const kept = resultOf(trim(graph, marks, new Arena()));
  return Array.from({ length: kept.length }, (_, at) => kept.at(at));
}

const around = [[1], [2], [1, 3], [4], []];

test("what leads to a cycle stays, what comes after one goes", () => {
  expect(left(around, [0, 1, 2, 3, 4])).toEqual([0, 1, 2]);
});

test("a cycle that leaves the part is none of it", () => {
  expect(left(around, [0, 1, 3, 4])).toEqual([]);
});

test("where steps lead to smaller numbers all are looked at more than once", () => {
  expect(left([[], [0], [1], [2], [3]], [0, 1, 2, 3, 4])).toEqual([]);
});

test("more than a word of states", () => {
  const chain = Array.from({ length: 100 }, (_, at) => (at === 99 ? [98] : [at + 1]));
  const all = Array.from({ length: 100 }, (_, at) => at);
  expect(left(chain, all)).toEqual(all);
  expect(left(chain, all.slice(0, 99))).toEqual([]);
});

/** Extends a part by the first `finished` states. Returns those that may be on a cycle. */
function extend(
  part: ReachablePart,
  steps: number[][],
  finished: number,
  kinds: number[],
  mayBeginAnywhere = true,
): readonly number[] {
  const growth = { finished, arena: new Arena(), parts: new Map() };
  const graph = { ...graphOf(steps), initial: [...kinds.keys()], growth, isOpen: (state: number) => state >= finished };
  const bits = new GroupBits(graph, { groups: [], groupsOf: () => [] });
  const predicates = { mayBegin: (at: number) => kinds[at] === 1, mayStay: (at: number) => kinds[at] !== 0 };
  expect(resultOf(part.extend(graph, { ...predicates, mayBeginAnywhere, isAccepting: () => false, bits }))).toBe(true);
  return part.mayHaveCycle ? trimmed(graph, part.marks) : [];
}

test("ranks and trimming keep each cycle of a growing graph, also outside their window", async () => {
  const usual = { ...sweepSizes };
  onTestFinished(() => void Object.assign(sweepSizes, usual));
  Object.assign(sweepSizes, { block: 4, window: 8 });
  const node = fc.tuple(fc.array(fc.nat(29), { maxLength: 3 }), fc.nat(4));
  const seen = { proved: 0, cyclic: 0 };
  const property = fc.property(
    fc.array(node, { minLength: 30, maxLength: 30 }),
    fc.boolean(),
    (nodes, mayBeginAnywhere) => {
      const steps = nodes.map(([targets], at) => targets.filter((target) => target !== at));
      const kinds = nodes.map(([, kind]) => kind);
      const part = new ReachablePart(new Arena());
      for (const finished of [7, 17, 23, 30]) {
        const isInside = (state: number): boolean => state < finished && kinds[state] !== 0;
        const reach = (from: number[] = []): Set<number> => {
          const found = new Set(from.filter(isInside));
          for (const state of found) for (const next of steps[state] ?? []) if (isInside(next)) found.add(next);
          return found;
        };
        const reached = [...reach([...kinds.keys()].filter((state) => kinds[state] === 1))];
        const cyclic = reached.filter((state) => reach(steps[state]).has(state));
        const kept = extend(part, steps, finished, kinds, mayBeginAnywhere);
        expect(kept).toEqual(expect.arrayContaining(cyclic));
        expect(reached).toEqual(expect.arrayContaining([...kept]));
        if (cyclic.length > 0) seen.cyclic += 1;
        if (reached.length > 5 && !part.mayHaveCycle) seen.proved += 1;
      }
    },
  );
  await fc.assert(property, { seed: 1, numRuns: 500 });
  expect(Math.min(seen.proved, seen.cyclic)).toBeGreaterThan(100);
});

test("a cycle with more steps back than there are ranks is kept", () => {
  const steps = Array.from({ length: 200 }, (_, at) => [(at + 199) % 200]);
  expect(extend(new ReachablePart(new Arena()), steps, 200, [1])).toHaveLength(200);
});

test("an initial state keeps the rank that it got before the graph had its steps", () => {
  const [part, steps] = [new ReachablePart(new Arena()), [[2], [0], [0]]];
  expect(extend(part, steps, 2, [1, 1, 1], false)).toEqual([]);
  expect(extend(part, steps, 3, [1, 1, 1], false)).toEqual([0, 1, 2]);
});

test.each([
  ["goes through the first new state", [[1], [2], [1]]],
  ["has only old states, behind an avoided step of a new one", [[3], [2], [1], [1]]],
])("a grown graph has a fair cycle that %s", (_, steps) => {
  const formulas = new Formulas();
  const persistence = {
    mayBeginAnywhere: false,
    from: [],
    within: [],
    often: [],
    isAvoided: (step: number) => step === 3,
  };
  const kept = { arena: new Arena(), parts: new Map() };
  const found = [steps.length - 1, steps.length].map((finished) => {
    const isOpen = (state: number): boolean => state >= finished;
    const graph = { ...graphOf(steps), growth: { ...kept, finished }, isOpen };
    const bits = new GroupBits(graph, { ...fairTo("weak"), groupsOf: () => [0] });
    return resultOf(isPersistent(persistence, formulas, graph, bits, truthsOf(), "key"));
  });
  expect(found).toEqual([false, true]);
});
