import { expect, test } from "vitest";
import { CompiledWalker } from "../../../src/speed/search/walk/compiled-walker.js";
import { InterpretedWalker } from "../../../src/speed/search/walk/interpreted-walker.js";
import { Simulation, type SimulationSettings } from "../../../src/speed/search/walk/simulation.js";
import { walkCode } from "../../../src/speed/search/walk/walk-code.js";
import { EVENTS, layered, withoutPredicates } from "./search-graphs.js";
import { type Graph, range } from "./search-oracle.js";
import { inlineThreads, systemOf } from "./search-runs.js";
import { compiledOf } from "./search-tables.js";
import { walksOf } from "./search-walks-oracle.js";

/* Both walkers take the walks of the oracle, and end each for the same reason. */

const compiledWalker = (graph: Graph, words: number) => new CompiledWalker(walkCode(compiledOf(graph, words)));

function expectRight(graph: Graph, compiled: CompiledWalker | undefined, settings: SimulationSettings): Simulation {
  const simulation = new Simulation(new InterpretedWalker(systemOf(graph)), compiled, settings);
  while (simulation.advance(101));
  const { runs, steps, endings } = simulation;
  const failing = simulation.failing.map(({ start, draws }) => [start, draws]);
  expect({ runs, steps, endings, failing }).toEqual(walksOf(graph, settings));
  return simulation;
}

const SHALLOW = layered([3, 4, 4]);

const GRAPHS: readonly (readonly [string, Graph])[] = [
  ...Object.entries(EVENTS).map(([event, add]) => [event, add(SHALLOW, 1)] as const),
  ["crashes", { ...SHALLOW, hasCrashes: true, mayTerminate: (node) => node !== 5 }],
];

// A walk evaluates no reachable, and an error among the initial states leaves it no state.
test.each(GRAPHS.filter(([event]) => !/reachable|error [13]/.test(event)))("walks with %s", (_, graph) => {
  for (const compiled of [undefined, compiledWalker(graph, 3)])
    expect(expectRight(graph, compiled, { seed: 1, length: 3, runs: 100 }).failing).toHaveLength(1);
});

test("a state has more successors than are stored at once", () => {
  const fan = range(1026).map((at) => ({ to: Math.max(1, at - 1021), by: 0 }));
  const graph = { ...withoutPredicates(SHALLOW), initial: fan, branches: range(5).map(() => []) };
  const walker = compiledWalker({ ...graph, invariants: range(5).map((at) => (node) => node !== at) }, 2);
  for (const branch of [0, 1022, 1023, 1024, 1025]) {
    walker.restart();
    expect(walker.expand()).toBe(fan.length);
    walker.check(branch);
    walker.check(0);
    expect(walker.violations).toEqual([`claim 0 ${fan[branch]?.to} 0`, "claim 0 1 0"]);
  }
});

test("three workers find rare failures in the same walks", () => {
  const ring = range(3000).map((node) => [1, 2, 3].map((by) => ({ to: (7 * node + by) % 3000, by })));
  const invariants = [(node: number) => node % 5 > 0 || node < 300 || node];
  const graph = { ...withoutPredicates(SHALLOW), branches: ring, invariants };
  const settings = { seed: 2, length: 8, runs: 7000, helpers: { threads: inlineThreads(), count: 2 } };
  const { skipped, failing } = expectRight(graph, compiledWalker(graph, 1), settings);
  expect(skipped).toBeGreaterThan(100);
  expect(failing.filter(({ start }) => start > 2 ** 15).length).toBeGreaterThan(9);
});
