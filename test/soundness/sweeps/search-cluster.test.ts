import { expect, test } from "vitest";
import { expectRightOnCluster, nameOf, searchOnCluster } from "./search-cluster-runs.js";
import { EVENTS, layered, MEDIUM, SMALL, withAllEvents } from "./search-graphs.js";
import { OracleSearch, range } from "./search-oracle.js";
import { compiledOf } from "./search-tables.js";

/* A cluster has the counts and events of the oracle, each with a shortest path. */

const EVENTFUL = withAllEvents(MEDIUM);

test.each([
  { words: 1, partitions: 1 },
  { words: 3, partitions: 3, workBytes: 4096 },
  { words: 6, partitions: 2, runners: 3 },
])("all events with %o", async (options) => {
  const { totals } = await expectRightOnCluster(EVENTFUL, compiledOf(EVENTFUL, options.words), options);
  expect(totals.reloads > 0).toBe("runners" in options);
});

test("large levels pause for their files, and move to disk", async () => {
  const graph = layered([1500, 5000, 4000, 50]);
  const options = { partitions: 1, runners: 2, visitedBytes: 0, workBytes: 1 << 17 };
  const late = { ...graph, invariants: [(node: number) => node !== 10_520, (node: number) => node !== 1499] };
  expect((await expectRightOnCluster(late, compiledOf(late, 4), options)).totals.spilled).toBeGreaterThan(0);
});

test("long paths share their beginnings, and crashes do not prevent a deadlock", async () => {
  const graph = {
    ...layered(Array(20).fill(2)),
    invariants: [31, 33, 38, 39].map((at) => (node: number) => node !== at),
    hasCrashes: true,
    mayTerminate: (node: number) => node < 9,
  };
  await expectRightOnCluster(graph, compiledOf(graph, 1), { partitions: 1 });
});

test.each(range(6))("the claim %i is decided before the five others", async (first) => {
  const claim = (at: number, usual: boolean) => (node: number) => (node >= (at === first ? 0 : 6) ? !usual : usual);
  const graph = {
    ...layered([2, 2, 2, 2, 2]),
    invariants: [claim(0, true), claim(1, true)],
    reachables: [claim(2, false), claim(3, false)],
    stepInvariants: [claim(4, true), claim(5, true)],
  };
  await expectRightOnCluster(graph, compiledOf(graph, 1), { partitions: 1 });
});

test.each([1, 2, 3])("a depth of at most %i, if the third level is outside", async (maxDepth) => {
  const graph = { ...SMALL, constraints: [(node: number) => node < 9] };
  await expectRightOnCluster(graph, compiledOf(graph, 1), { partitions: 2, maxDepth });
});

test.each(Object.entries(EVENTS))("%s ends the search if it is a failure", async (event, add) => {
  const graph = add(SMALL, 2);
  const options = { partitions: 1, endsAtFailure: true };
  const { manifest } = await searchOnCluster(compiledOf(graph, 1), options);
  expect(manifest.end).toBe(new OracleSearch(graph, options).outcome.end);
  expect(manifest.events.map(({ happening }) => nameOf(happening))).toContain(event);
});
