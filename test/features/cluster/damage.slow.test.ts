import { expect, test } from "vitest";
import { present } from "../../../src/core/base/present.js";
import type { Outline } from "../../../src/core/contracts/outline.js";
import type { CheckResult } from "../../../src/core/contracts/result.js";
import { type Store, StoreError } from "../../../src/features/cluster/store.js";
import { checkOnLocalCluster, MemoryStore } from "../../support/local-cluster.js";
import { oneOf, type Random, seeded } from "../../support/mutations.js";
import { checkLocally, expectSameResult, type Local } from "../../support/same-on-cluster.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { modelOf } from "../../support/spec.js";

/* Whatever happens to the store, a check has the right result, or is incomplete and names the cause. */

useSmallBatches();

const SEED = Number(process.env.SEED ?? 20_261_226);
const TIMES = Number(process.env.TIMES ?? 1);

const CLAIMS = "done when true\ninvariant Low: x + y < 6\ninvariant Typed: x < 4\nreachable Near: x == 1 and y == 1";
const GRID =
  "var x: 0..3 = 0\nvar y: 0..3 = 0\naction Right { when x < 3  x := x + 1 }\naction Up { when y < 3  y := y + 1";
const models: readonly Outline[] = [
  modelOf(`spec Packed\n${GRID} }\n${CLAIMS}`),
  modelOf(`spec Flat\nvar s: set of 0..999 = {}\n${GRID}  s := {100 * x} }\n${CLAIMS}`),
];

type Files = MemoryStore["files"];
type Damage = (files: Files, name: string, bytes: Uint8Array, random: Random) => unknown;

const damages: Readonly<Record<string, Damage>> = {
  "a flipped bit": (_, __, bytes, random) => {
    const at = random(bytes.length);
    bytes[at] = present(bytes[at]) ^ (1 << random(8));
  },
  "a truncated file": (files, name, bytes, random) => files.set(name, bytes.slice(0, random(bytes.length))),
  "bytes that are zero": (_, __, bytes, random) => bytes.fill(0, random(2) * random(bytes.length)),
  "two files that are swapped": (files, name, bytes, random) => {
    const kind = name.slice(0, "search-0/new".length);
    const [other, its] = oneOf(
      random,
      [...files].filter(([each]) => each.startsWith(kind)),
    );
    files.set(name, its).set(other, bytes);
  },
  "a deleted file": (files, name) => files.delete(name),
};

const locals = Promise.all(models.map(async (model) => present(await checkLocally(() => model))));

/** Runs a check in which `fault` is called at some request, and then attaches again. Returns how many were cut. */
async function trial(seed: number, fault: (store: MemoryStore, random: Random) => void): Promise<number> {
  const random = seeded(seed);
  const local = oneOf(random, await locals);
  const store = new MemoryStore();
  const partitions = 1 + random(3);
  let left = 10 + random(60 * partitions);
  store.onRequest = () => {
    if (left-- === 0) fault(store, random);
  };
  let cut = 0;
  for (const mischief of [seed % 4 === 0 ? seed : undefined, undefined]) {
    const result = await checkOnLocalCluster(local.model, { continue: true }, { partitions, store, mischief });
    if (result.cut === undefined) expectSameResult(local, result, true);
    else expectIncomplete(local, result);
    cut += Number(result.cut !== undefined);
  }
  return cut;
}

function expectIncomplete({ whole }: Local, result: CheckResult): void {
  expect(result.cut).toMatchObject({ kind: "cluster", reason: expect.stringMatching(/store|level/) });
  expect([result.exact, result.status === "holds"]).toEqual([false, false]);
  expect(result.counts.states).toBeLessThanOrEqual(whole.counts.states);
  for (const [at, { name, status, trace }] of result.claims.entries()) {
    if (status === "undecided") continue;
    expect(name).toMatch(/Low|Near/);
    expect(trace?.states.at(-1)?.values).toBeDefined();
    expect([status, trace?.states.length]).toEqual([whole.claims[at]?.status, whole.claims[at]?.trace?.states.length]);
  }
}

test.each(Object.entries(damages))("%s gives the right result or none", async (_, damage) => {
  let cut = 0;
  for (let seed = SEED; seed < SEED + 12 * TIMES; seed++) {
    cut += await trial(seed, ({ files }, random) => {
      const all = [...files].filter(([, bytes]) => bytes.length > 0);
      // The latest files are the most likely to be read.
      if (all.length > 0) damage(files, ...oneOf(random, all.slice(-1 - random(all.length))), random);
    });
  }
  expect(cut).toBeGreaterThan(0);
});

test.each(["put", "create", "get", "remove"] as const)(
  "a store that fails to %s ends the check, and the next one finishes",
  async (failing: keyof Store) => {
    const local = present((await locals)[1]);
    for (let good = 0; good < 4 * TIMES; good++) {
      const store = new MemoryStore();
      let left = 2 * good;
      store.onRequest = (request) => {
        if (request === failing && left-- <= 0) throw new StoreError("the store is full");
      };
      const run = () => checkOnLocalCluster(local.model, { continue: true }, { partitions: 2, store });
      const result = await run();
      if (left >= 0) break;
      if (result.cut === undefined) expectSameResult(local, result, true);
      else expectIncomplete(local, result);
      store.onRequest = undefined;
      expectSameResult(local, await run(), true);
    }
  },
);

test("a level that was lost and written anew does not lend its states to earlier events", async () => {
  const model = modelOf("spec S\nvar x: 0..9999 in 0..9999\naction Stay { skip }\ninvariant Other: x != 9000");
  const run = (store: MemoryStore, partitions: number) =>
    checkOnLocalCluster(() => model, { continue: true }, { partitions, store });
  const [first, second, last] = [new MemoryStore(), new MemoryStore(), "search-0/level-2.json"];
  await run(first, 2);
  await run(second, 1);
  first.files.set(last, present(second.files.get(last)));
  const { cut, claims } = await run(first, 2);
  expect([cut?.kind, claims[1]?.status]).toEqual(["cluster", "undecided"]);
});

test("a check that attaches does not wait for a lost manifest", async () => {
  const { model } = present((await locals)[0]);
  const store = new MemoryStore();
  await checkOnLocalCluster(model, {}, { partitions: 1, store });
  store.files.delete("search-0/level-3.json");
  const onLevel = (): never => expect.unreachable();
  const { cut } = await checkOnLocalCluster(model, {}, { partitions: 1, store, onLevel });
  expect(cut).toEqual({ kind: "cluster", reason: "the file search-0/level-3.json is missing from the store" });
});
