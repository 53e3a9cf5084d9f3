import { expect, onTestFinished, test, vi } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { GraphBuilder } from "../../../src/speed/search/graph/build-graph.js";
import { StepPredicateTable } from "../../../src/speed/search/graph/step-predicates.js";
import { GraphMemory } from "../../../src/speed/search/storage/graph-memory.js";
import { requireShortcuts } from "../../support/shortcuts.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { layered, MEDIUM, SMALL, withAllEvents, withoutPredicates, withView } from "./search-graphs.js";
import { type Graph, isInside, type OracleSearch, range, type Truth } from "./search-oracle.js";
import { expectSame, PackedRun, type RunOptions, teamOf } from "./search-runs.js";
import { compiledOf, statePredicatesOf, stepPredicatesOf } from "./search-tables.js";

/* The state graph of a packed search has exactly the steps, actors and truths that the oracle has. */

useSmallBatches();

interface Case {
  readonly graph: Graph;
  readonly words: number;
  /** Up to four are evaluated together with the steps. */
  readonly atoms: number;
  /** The actors are the transitions times this. They may exceed a byte. */
  readonly stride: number;
  readonly hasSparseActors?: boolean;
  readonly hasLoops?: boolean;
}

const atomOf = (at: number) => (node: number) => (node % 17 === at ? 9 : node % (at + 2) === 0);
const byteOf = (truth: Truth): number => (typeof truth === "number" ? 2 : Number(truth));
const stepsOf = (graph: Graph, node: number) => present(graph.branches[node]).filter((branch) => "to" in branch);

function expectedLists({ graph, stride, hasLoops }: Case, oracle: OracleSearch) {
  const lists = { offsets: [0], targets: [] as number[], actors: [] as number[], sources: [] as number[] };
  let left = oracle.outcome.counts.expanded;
  for (const [state, node] of oracle.nodes.entries()) {
    const known = new Set<number>();
    for (const { to, by } of isInside(graph, node) && left-- > 0 ? stepsOf(graph, node) : []) {
      const target = present(oracle.numberOf(to));
      const step = target * graph.transitions + by;
      if (known.has(step) || (target === state && !(hasLoops && by > 0))) continue;
      known.add(step);
      lists.sources.push(state);
      lists.targets.push(target);
      lists.actors.push(by * stride);
    }
    lists.offsets.push(lists.targets.length);
  }
  return lists;
}

/** Builds the graph at each pause of the search, and at its end. */
function expectRightGraph(given: Case, pauses: readonly number[] = [], options: RunOptions = {}): void {
  const { graph, words, stride, hasSparseActors = false, hasLoops } = given;
  const atoms = range(given.atoms).map(atomOf);
  const run = new PackedRun(graph, compiledOf(graph, words), { ...options, retainStates: true });
  const model = { ...statePredicatesOf(graph, words, atoms, hasSparseActors), hasLoops };
  const actorsOf = (state: number) => stepsOf(graph, Number(run.search.valuesOf(state))).map(({ by }) => by * stride);
  const retainedAt = (position = Infinity) => present(run.advanceTo(position).search.retained);
  let retained = retainedAt(pauses[0]);
  const builder = new GraphBuilder(retained, model, actorsOf);
  const table = new StepPredicateTable(retained, stepPredicatesOf(graph, words, atomOf(0)), 2, builder);
  for (let at = 1; ; at++) {
    while (builder.advance(1));
    while (table.advance(1));
    if (at > pauses.length) break;
    builder.truths(0);
    retained = retainedAt(pauses[at]);
    builder.grow(retained);
    table.grow(retained);
  }
  const oracle = run.expectRight();
  const { nodes, levels, outcome } = oracle;
  const { offsets, targets, actors, sources } = expectedLists(given, oracle);
  const states = range(nodes.length);
  const truthsIn = (some: readonly number[], at = 0) => some.map((state) => byteOf(atomOf(at)(present(nodes[state]))));
  const outside = nodes.map((node) => !isInside(graph, node));
  expect([retained.initial, retained.isComplete]).toEqual([levels.lastIndexOf(1) + 1, outcome.end === "exhausted"]);
  expectSame([[...builder.offsets], [...builder.targets], [...builder.actors]], [offsets, targets, actors]);
  expectSame(
    states.map((state) => builder.isOutside(state)),
    outside,
  );
  for (const at of atoms.keys()) expectSame([...builder.truths(at)], truthsIn(states, at));
  const truths = [...table.stateTruths, ...table.stepTruths].map((list) => [...list]);
  expectSame(
    truths,
    [states, states, sources, targets].map((some) => truthsIn(some)),
  );
}

const CASES: readonly Case[] = [
  { graph: withAllEvents(MEDIUM), words: 1, atoms: 4, stride: 128 },
  { graph: withoutPredicates(MEDIUM), words: 2, atoms: 5, stride: 85, hasLoops: true },
  { graph: MEDIUM, words: 3, atoms: 1, stride: 1000, hasSparseActors: true },
  { graph: withView(MEDIUM), words: 5, atoms: 2, stride: 1, hasLoops: true },
];

test.each(CASES)("a graph of states of $words words grows with the search", (given) => {
  expectRightGraph(given, [1, 100, 300]);
});

test.each(CASES)("without room for an index, states of $words words are joined", (given) => {
  const room = vi.spyOn(GraphMemory.prototype, "room", "get").mockReturnValue(0);
  onTestFinished(() => room.mockRestore());
  requireShortcuts(["joined states"]);
  expectRightGraph(given, [200]);
});

test.each([{ maxStates: 170 }, { maxDepth: 4 }])("the states beyond %o have no steps", (limits) => {
  expectRightGraph({ graph: MEDIUM, words: 1, atoms: 1, stride: 1 }, [], limits);
});

test.each([15, 16, 17])("an index of %i states", (states) => {
  const branches = range(states).map((node) =>
    [node + 1, node + 1, states - 1].map((to, by) => ({ to: to % states, by })),
  );
  const graph = { ...withoutPredicates(SMALL), initial: [{ to: 0, by: 0 }], branches };
  expectRightGraph({ graph, words: 1, atoms: 1, stride: 1 });
});

test("three workers build a graph, and the second one meets an unknown actor", () => {
  requireShortcuts(["graph workers"]);
  const graph = layered([30, 500, 4000, 900, 3100]);
  const branches = graph.branches.map((own, node) => (node >> 3 === 600 ? [{ to: 0, by: 4 }, ...own] : own));
  const options = { ...teamOf(3), sizes: { wave: 1024, records: 1 << 14, wide: 4 } };
  expectRightGraph({ graph: { ...graph, branches }, words: 3, atoms: 2, stride: 64 }, [], options);
});
