import { expect, test } from "vitest";
import type { Graph } from "../../src/liveness/state-graph.js";
import { IN, trim } from "../../src/liveness/trim.js";
import { Arena, Bytes, Numbers } from "../../src/search/storage/paged-list.js";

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
  const work = trim(graphOf(steps), part, new Arena());
  for (;;) {
    const { done, value } = work.next();
    if (done === true) return Array.from({ length: value.length }, (_, at) => value.at(at));
  }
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
