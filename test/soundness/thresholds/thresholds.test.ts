import { afterEach, expect, onTestFinished, test, vi } from "vitest";
import type { CheckOptions } from "../../../src/check/options.js";
import { present } from "../../../src/core/base/present.js";
import type { Outline } from "../../../src/core/contracts/outline.js";
import type { CheckResult } from "../../../src/core/contracts/result.js";
import type { Snapshot } from "../../../src/speed/search/packed/checkpoint.js";
import type { PackedOptions } from "../../../src/speed/search/packed/options.js";
import { restored, type Saved } from "../../support/checkpoints.js";
import { Shelf } from "../../support/shelf.js";
import { requireShortcuts, type Shortcut } from "../../support/shortcuts.js";
import { comparable } from "../../tla/packed/modules.js";
import * as usual from "./checker.js";
import { MODELS } from "./models.js";
import { shrunkChecker, weakenHashes } from "./shrink.js";

/* A checker whose thresholds are tiny has the results and state graphs of the usual one without its shortcuts. */

const shrunk = await shrunkChecker();
shrunk.setDefaultSizes({ wave: 16, records: 128, wide: 1 });

afterEach(() => void vi.unstubAllEnvs().restoreAllMocks());

type Name = keyof typeof MODELS;

const ALL_BUT_SYMMETRY = "compiler,scratch,candidates,element-ranks,hash-differences,key-parts";

const stepsModels = new Map<string, Outline>();

/** Parsing `.steps` is slow. A model of TLA+ cannot be reused, because its evaluator has read the switches. */
function modelOf(checker: typeof usual, name: Name, options?: Parameters<typeof usual.modelOf>[1]): Outline {
  const compile = () => checker.modelOf(MODELS[name], options);
  return "m.steps" in MODELS[name]
    ? stepsModels.getOrInsertComputed(`${name} ${checker === usual}`, compile)
    : compile();
}

const plainChecks = new Map<string, ReturnType<typeof usual.checkWithGraph>>();

function checkPlainly(name: Name, { claims, continue: goesOn = true, maxStates }: CheckOptions = {}) {
  const options = { claims, continue: goesOn, maxStates };
  return plainChecks.getOrInsertComputed(JSON.stringify([name, options]), () => {
    // Without symmetry, the counts would differ.
    vi.stubEnv("EVERYSTEP_OFF", name === "orbits" || name === "view" ? ALL_BUT_SYMMETRY : "all");
    return usual.checkWithGraph(modelOf(usual, name), options).finally(() => vi.unstubAllEnvs());
  });
}

/** The states of some models collide, so that only a comparison of all their bits tells them apart. */
function shrunkModel(name: Name, options?: Parameters<typeof shrunk.modelOf>[1]) {
  if (name === "twins" || name === "long") weakenHashes();
  return modelOf(shrunk, name, options);
}

const isLowering = (forced: string): boolean => forced === "lowering" || forced === "interning";

function checkShrunk(name: Name, forced: string, options: CheckOptions, packed?: PackedOptions) {
  vi.stubEnv("EVERYSTEP_FORCE", forced).stubEnv("EVERYSTEP_OFF", isLowering(forced) ? "" : "lowering");
  return shrunk.checkWithGraph(shrunkModel(name), { continue: true, ...options }, packed);
}

async function expectSame(name: Name, forced: string, options: CheckOptions = {}, packed?: PackedOptions) {
  const expected = await checkPlainly(name, options);
  const { result, graph } = await checkShrunk(name, forced, options, packed);
  // A check that notices a wrong shortcut starts again without it.
  expect(result.engine).toEqual({ name: "generated", ...(isLowering(forced) && { isLowered: true }) });
  expect(comparable(result)).toEqual(comparable(expected.result));
  expect(graph).toEqual(expected.graph);
}

/** The test fails unless the shrunk checker takes all of these shortcuts from now on. */
function requireTaken(...wanted: Shortcut[]): void {
  requireShortcuts(wanted, shrunk.SHORTCUTS);
}

function everyThirdTime(): () => boolean {
  let calls = 0;
  return () => ++calls % 3 === 0;
}

function twoWorkers() {
  const threads = new shrunk.PromptThreads();
  onTestFinished(() => {
    threads.end();
    expect(threads.started).toBeGreaterThan(0);
  });
  return { workers: 2, threads };
}

function failing({ claims }: CheckResult): string[] {
  return claims.filter(({ status }) => status === "fails").map(({ name }) => name);
}

test.each<[Name, string]>([
  ["mail", "Calm Varied Patient Asks Rests Exceeds"],
  ["wide", "Low Hops"],
  ["values", "deadlock Starts"],
  ["grid", "Even"],
  ["orbits", "Spread"],
  ["view", "Spread"],
  ["dials", "Apart Other"],
  ["gears", "Loose Follows"],
  ["pool", "Roomy Slow Rests Eager"],
  ["twins", "Partial Stays Rises"],
  ["long", "Partial Stays Rises"],
  ["relay", "Few Fills"],
])("in memory: %s", async (name, violated) => {
  if (name === "gears") requireTaken("sleep sets", "cached transitions", "restarted code");
  await expectSame(name, "");
  expect(failing((await checkPlainly(name)).result).join(" ")).toBe(violated);
});

test.each<Name>(["dials", "values"])("in the reference interpreter: %s", async (name) => {
  const expected = await checkPlainly(name);
  const { result, graph } = await checkShrunk(name, "", { engine: "reference" });
  expect([result.engine.name, result.counts.outside > 0]).toEqual(["reference", name === "dials"]);
  expect([comparable(result), graph]).toEqual([comparable(expected.result), expected.graph]);
});

test("operators have the same values", () => {
  expect(shrunk.statesOf(shrunk.modelOf(MODELS.values))).toEqual(usual.statesOf(usual.modelOf(MODELS.values)));
});

// The guard of lowered code needs room for the branches that it samples.
test.each<Name>(["mail", "wide", "orbits"])("with forced lowering: %s", async (name) => {
  for (const forced of ["lowering", "interning"])
    await expectSame(name, forced, {}, { sizes: { wave: 16, records: 512 } });
});

test.each<[string, Name]>([
  ["scratch", "mail"],
  ["scratch-moves", "values"],
  ["archive", "grid"],
  ["archive", "values"],
  ["archive", "long"],
])("with forced %s: %s", (forced, name) => {
  requireTaken(forced === "archive" ? "dropped values" : "scratch heap");
  return expectSame(name, forced, { disk: new Shelf() });
});

test.each<Name>(["mail", "dials", "twins", "long"])("with the visited set and the graph on disk: %s", async (name) => {
  const memory = shrunk.GraphMemory.prototype;
  vi.spyOn(memory, "room", "get").mockReturnValue(0);
  vi.spyOn(memory, "take").mockImplementation((held) =>
    held === 0 ? new Uint8Array(name === "twins" ? 2048 : 8192) : undefined,
  );
  requireTaken("delayed duplicates", "joined states", "evicted pages");
  await expectSame(name, "", { disk: new Shelf() }, { shards: 2, spillNow: everyThirdTime() });
});

test.each([{ continue: false }, { maxStates: 220 }])("a search on disk ends early: %o", (limits) => {
  requireTaken("delayed duplicates");
  return expectSame("dials", "", { ...limits, claims: ["Apart"], disk: new Shelf() }, { spillNow: everyThirdTime() });
});

test.each<[Name, string[]]>([
  ["wide", ["Returns"]],
  ["dials", ["Round", "Moves", "Home"]],
  ["pool", ["Handled", "Pool"]],
])("the graph grows during the search: %s", (name, claims) => {
  requireTaken("growing graph");
  return expectSame(name, "", { claims, continue: false });
});

test("the log has room for only some of the steps", async () => {
  vi.spyOn(shrunk.stepLogSizes, "worker", "get").mockReturnValue(512);
  requireTaken("step log", "steps taken again");
  await expectSame("wide", "");
});

// One worker builds the graph if the states are archived, or if the log has their steps.
test.each<[Name, string, Shortcut]>([
  ["dials", "threads", "graph workers"],
  ["pool", "threads,archive", "shared archive"],
  ["grid", "threads", "step log"],
  ["twins", "threads", "graph workers"],
])("with two workers: %s, %s", (name, forced, shortcut) => {
  requireTaken("shared batches", shortcut);
  // Threads share only real files.
  const disk = new shrunk.SpillFiles();
  onTestFinished(() => disk.close());
  return expectSame(name, forced, { ...twoWorkers(), disk }, { spillNow: everyThirdTime() });
});

test.each<Name>(["grid", "relay"])("two workers build a graph with interned values: %s", (name) => {
  vi.spyOn(shrunk.stepLogSizes, "worker", "get").mockReturnValue(0);
  requireTaken("graph workers");
  const threads = new shrunk.InlineThreads();
  onTestFinished(() => threads.end());
  return expectSame(name, "", { workers: 2, threads });
});

test.each<[Name, string]>([
  ["dials", ""],
  ["view", ""],
  ["view", "archive"],
  ["twins", ""],
  ["long", "archive"],
])("a checkpoint of a search on disk is resumed: %s %s", async (name, forced) => {
  let saved: Saved | undefined;
  const keep = ({ head, pieces }: Snapshot): void => {
    saved = { head: structuredClone(head), bytes: Buffer.concat(Array.from(pieces(), (piece) => piece.slice())) };
  };
  requireTaken(forced === "archive" ? "loaded archive" : "states on disk");
  let batches = name === "dials" ? 9 : 4;
  const packed = { stop: () => --batches <= 0, spillNow: everyThirdTime() };
  await checkShrunk(name, forced, { disk: new Shelf(), keeper: { due: () => false, keep } }, packed);
  const from = restored(present(saved));
  const end = vi.spyOn(from, "end");
  await expectSame(name, forced, { disk: new Shelf(), from });
  expect(end).toHaveBeenCalled();
});

test.each<[Name, string[]]>([
  ["values", ["Starts"]],
  ["view", ["Spread"]],
  ["dials", ["Apart"]],
  ["pool", ["Roomy", "Slow"]],
  ["twins", ["Partial", "Stays"]],
  ["long", ["Partial", "Stays"]],
])("on a cluster: %s", async (name, claims) => {
  const model = shrunkModel(name);
  const setup = { partitions: 2, limits: { visitedBytes: 2048, workBytes: 1 << 16 } };
  const result = await shrunk.checkOnLocalCluster(() => model, { continue: true }, setup);
  const brief = ({ counts, faults, claims: all }: CheckResult) => ({
    counts,
    faults: faults.length,
    traces: all.filter((each) => claims.includes(each.name)).map(({ trace }) => trace?.states.length),
  });
  expect(brief(result)).toEqual(brief((await checkPlainly(name)).result));
});

test.each<Name>(["wide", "orbits", "view", "long"])("depth first, with the keys of `tlc`: %s", async (name) => {
  const model = shrunkModel(name, { isNewestFirst: true, symmetry: "trusted", hasFlatKeys: true });
  const { result } = await shrunk.checkWithGraph(model, { continue: true });
  const { result: expected } = await checkPlainly(name);
  expect(result.engine.refused).toMatch(/depth/);
  expect([result.counts.states, failing(result)]).toEqual([expected.counts.states, failing(expected)]);
});

test.each<Name>(["grid", "pool"])("walks: %s", async (name) => {
  const options = { runs: 16, steps: 12 };
  const expected = await usual.simulate(modelOf(usual, name), { ...options, engine: "reference" });
  requireTaken("compiled walks");
  if (name === "pool") requireTaken("walks ahead");
  const compiled = { ...options, engine: "generated", ...(name === "pool" && twoWorkers()) } as const;
  expect(await shrunk.simulate(shrunkModel(name), compiled)).toEqual(expected);
});
