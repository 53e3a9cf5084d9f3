import { readdirSync, readFileSync, statSync } from "node:fs";
import { join, sep } from "node:path";
import { expect, test } from "vitest";
import { differenceOf } from "../../src/cli/cluster/check.js";
import {
  fingerprintOf,
  modelOf,
  readRun,
  representativesOf,
  type SearchFile,
  searchName,
} from "../../src/cli/cluster/run-files.js";
import { present } from "../../src/core/base/present.js";
import { workerExpander } from "../../src/features/assembly/cluster-search.js";
import { readJson } from "../../src/features/cluster/files.js";
import { root } from "../support/command.js";
import { checkOnLocalCluster, MemoryStore } from "../support/local-cluster.js";
import { checkLocally, expectSameResult } from "../support/same-on-cluster.js";
import { missingFacts } from "./facts.js";

/* Each store has symmetry, interned values, a violation and an error, and later steps lead back to its states. */

function load(path: string): MemoryStore {
  const folder = join(root, "test/stored", path);
  const store = new MemoryStore();
  for (const file of readdirSync(folder, { recursive: true, encoding: "utf8" })) {
    const path = join(folder, file);
    if (statSync(path).isFile()) store.files.set(file.replaceAll(sep, "/"), new Uint8Array(readFileSync(path)));
  }
  return store;
}

test.each(["steps", "tla", "view"])("a half-finished search of format 1 (%s) is finished", async (name) => {
  const store = load(`cluster/${name}`);
  const run = present(await readRun(store));
  const [model, representatives] = [present(await modelOf(run)), representativesOf(run)];
  const { isReduced, fingerprint } = present(await readJson<SearchFile>(store, searchName(run, 0)));
  expect(fingerprintOf(workerExpander(model, run.claims, isReduced, representatives), model)).toBe(fingerprint);
  const levels: number[] = [];
  const setup = { partitions: run.partitions, store, folder: `${run.id}/`, onLevel: (at: number) => levels.push(at) };
  const result = await checkOnLocalCluster(() => model, { continue: true }, { ...setup, representatives });
  expectSameResult(present(await checkLocally(() => model)), result, true);
  expect([levels[0], result.exact, result.faults.length, result.symmetry?.unreduced]).toEqual([5, true, 1, undefined]);
});

test.each([
  ["import_const", "9f7f34f"],
  ["tla_symmetry", "9f7f34f"],
  ["view", "121a01e9"],
  ["view_symmetry", "121a01e9"],
  ["declared", "variable-order"],
])("the half-finished search %s of %s is finished", async (name, release) => {
  const store = load(`${release}/stores/${name}`);
  const run = present(await readRun(store));
  const [model, representatives] = [present(await modelOf(run)), representativesOf(run)];
  const { isReduced, fingerprint } = present(await readJson<SearchFile>(store, searchName(run, 0)));
  expect(fingerprintOf(workerExpander(model, run.claims, isReduced, representatives), model)).toBe(fingerprint);
  const levels: number[] = [];
  const setup = { partitions: run.partitions, store, folder: `${run.id}/`, onLevel: (at: number) => levels.push(at) };
  const result = await checkOnLocalCluster(() => model, { continue: true }, { ...setup, representatives });
  const { end } = JSON.parse(readFileSync(join(root, `test/stored/${release}/stores/${name}.json`), "utf8"));
  expect([levels[0], missingFacts(end, result)]).toEqual([6, []]);
});

test("a check attaches to a TLA+ search of 9f7f34f, unless it has translated an algorithm anew", async () => {
  const stored = present(await readRun(load("9f7f34f/stores/tla_symmetry")));
  const input = present("tla" in stored.spec ? stored.spec.tla : undefined);
  const wanted = (pluscal: "auto" | "file") => ({ ...stored, spec: { tla: { ...input, pluscal } } });
  const stale = (checked: "algorithm" | "file") => ({
    tla: { pluscal: [{ file: input.name, translation: "outdated" as const, checked }] },
  });
  expect(differenceOf(stored, wanted("auto"), {})).toBeUndefined();
  expect(differenceOf(stored, wanted("file"), stale("file"))).toBeUndefined();
  expect(differenceOf(stored, wanted("auto"), stale("algorithm"))).toBe("that needs `--pluscal file`");
  expect(differenceOf(wanted("file"), wanted("auto"), {})).toBe("with another `--pluscal`");
});

test("a check does not attach to a search of other data", async () => {
  const stored = present(await readRun(load("9f7f34f/stores/tla_symmetry")));
  const input = present("tla" in stored.spec ? stored.spec.tla : undefined);
  const runOf = (text: string, MODE: string) => {
    const data = { files: [{ path: "log", text }], strings: [], environment: { MODE } };
    return { ...stored, spec: { tla: { ...input, data } } };
  };
  expect(differenceOf(runOf("1", "a"), runOf("1", "a"), {})).toBeUndefined();
  for (const other of [runOf("2", "a"), runOf("1", "b")])
    expect(differenceOf(runOf("1", "a"), other, {})).toContain("other data");
});
