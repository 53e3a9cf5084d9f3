import { crc32 } from "node:zlib";
import { expect } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { commitLevel } from "../../../src/features/cluster/commit.js";
import { Expander, type Happening } from "../../../src/features/cluster/expander.js";
import { type Manifest, SearchFiles } from "../../../src/features/cluster/files.js";
import { type JobResult, JobRunner } from "../../../src/features/cluster/job.js";
import { Tracer } from "../../../src/features/cluster/trace.js";
import type { CompiledModel } from "../../../src/speed/abi/abi.js";
import { MemoryStore } from "../../support/local-cluster.js";
import { Shelf } from "../../support/shelf.js";
import { type Graph, type Limits, OracleSearch, range } from "./search-oracle.js";
import { eventOf, expectFlags } from "./search-runs.js";

/* Runs the jobs of a cluster on a graph, and compares all that does not depend on the order within a level. */

export interface ClusterOptions extends Limits {
  readonly partitions: number;
  readonly visitedBytes?: number;
  readonly workBytes?: number;
  /** They take turns with each partition, so that each has to catch up with the others. */
  readonly runners?: number;
}

export function nameOf(happening: Happening): string {
  switch (happening.what) {
    case "verdict":
      return eventOf(happening.kind, happening.index, happening.truth);
    case "step":
      return eventOf(3, happening.index, happening.truth);
    case "error":
      return `error ${happening.location}`;
    case "stuck":
      return happening.truth === 0 ? "deadlock" : `error ${happening.truth - 2}`;
    case "outside":
      return `outside ${happening.index}`;
  }
}

export async function searchOnCluster(model: CompiledModel, options: ClusterOptions) {
  const { partitions, maxDepth, visitedBytes = 1 << 28, workBytes = 1 << 28 } = options;
  const plan = { partitions, maxDepth, continue: !options.endsAtFailure };
  const files = new SearchFiles(new MemoryStore(), "", crc32);
  const expander = new Expander(model);
  const createDisk = () => Object.assign(new Shelf(), { close: (): void => {} });
  const runners = range(options.runners ?? 1).map(
    (at) => new JobRunner(files, plan, at === 0 ? expander : new Expander(model, expander.code), createDisk),
  );
  for (let level = 0; ; level++) {
    const results: JobResult[] = [];
    for (const partition of range(partitions)) {
      const runner = present(runners[(level + partition) % runners.length]);
      const request = { level, partition, visitedBytes, workBytes };
      // The result of this attempt is lost.
      if (level === 3 && runners.length > 1) await runner.run({ ...request, attempt: "lost" });
      results.unshift(await runner.run({ ...request, attempt: "kept" }));
    }
    await commitLevel(files, plan, level, results);
    const manifest = await files.manifest(level);
    if (manifest.end !== undefined) return { manifest, tracer: new Tracer(files, expander) };
  }
}

/** Returns the events that a search has in the last node of a path, and on its branches. */
function eventsAfter(graph: Graph, path: readonly number[]): string[] {
  let [last, next] = [graph.initial, graph.initial];
  for (const index of path) {
    const branch = present(next[index]);
    [last, next] = [[branch], "to" in branch ? present(graph.branches[branch.to]) : []];
  }
  const { events } = new OracleSearch({ ...graph, initial: last }, { maxDepth: 2 }).outcome;
  return Object.entries(events).flatMap(([event, [state]]) => (state <= 0 ? [event] : []));
}

export async function expectRightOnCluster(
  graph: Graph,
  model: CompiledModel,
  options: ClusterOptions,
): Promise<Manifest> {
  const { manifest, tracer } = await searchOnCluster(model, options);
  const oracle = new OracleSearch(graph, options);
  const { end, counts, excluded, events } = oracle.outcome;
  const { expanded, ...totals } = counts;
  expect(manifest).toMatchObject({ end, totals });
  expect(excluded.map((_, at) => manifest.totals.excluded[at] ?? 0)).toEqual(excluded);
  if (end !== "exhausted") expect(counts.states - manifest.frontier).toBe(expanded);
  if (!graph.hasView) expectFlags(manifest.flags, oracle);
  const lengths: [string, number][] = [];
  for (const event of manifest.events) {
    await tracer.confirm(event);
    const path = await tracer.pathTo(event.place);
    expect(eventsAfter(graph, path)).toContain(nameOf(event.happening));
    lengths.push([nameOf(event.happening), path.length]);
  }
  const shortest = Object.entries(events).map(([event, [state]]) => [event, oracle.levels[state] ?? 0]);
  expect(lengths.sort()).toEqual(shortest.sort());
  return manifest;
}
