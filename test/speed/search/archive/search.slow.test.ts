import { describe, expect, test } from "vitest";
import { checkClaims } from "../../../../src/check/check-claims.js";
import type { CheckOptions } from "../../../../src/check/options.js";
import { present } from "../../../../src/core/base/present.js";
import type { Outline } from "../../../../src/core/contracts/outline.js";
import { check } from "../../../../src/features/assembly/check.js";
import { compile } from "../../../../src/features/assembly/steps/compile.js";
import type { Snapshot } from "../../../../src/speed/search/packed/checkpoint.js";
import { type Disk, DiskError } from "../../../../src/speed/search/storage/disk.js";
import { modelOf as stepsModelOf } from "../../../core/language/random/compare.js";
import { crowd } from "../../../core/language/random/crowd.js";
import { randomPiece } from "../../../core/language/random/spec.js";
import { restored, type Saved } from "../../../support/checkpoints.js";
import { seeded } from "../../../support/mutations.js";
import { Shelf } from "../../../support/shelf.js";
import { useSmallBatches } from "../../../support/small-batches.js";
import { symmetricSpec } from "../../../support/symmetric.js";
import { comparable, modelOf, TRUSTED_VIEW } from "../../../tla/packed/modules.js";
import { RANDOM_CONFIG, randomUpdates } from "../../../tla/packed/random-updates.js";
import { checkArchived, POST, POST_CONFIG, WORDS } from "./archived.js";

/* A search that drops its values, against one that keeps them. `TIMES` multiplies the numbers of random specs. */

useSmallBatches();

const TIMES = Number(process.env.TIMES ?? 1);
const sizes = { wave: 16, records: 512 };
const steps = (text: string) => compile(text, { name: "a.steps" }).model;

const kinds: readonly (readonly [count: number, kind: string, (seed: number) => Outline | undefined])[] = [
  [30, "specs of all constructs", (seed) => stepsModelOf(randomPiece(seeded(seed)))],
  [6, "crowds of processes", (seed) => steps(crowd(seeded(seed)))],
  [10, "symmetric specs", (seed) => steps(symmetricSpec(seeded(seed)))],
  [4, "TLA+ modules", (seed) => modelOf(randomUpdates(seed), RANDOM_CONFIG)],
];

test.each(kinds)("%i random %s keep their results", { timeout: 360_000 * TIMES }, async (count, _, draw) => {
  let archived = 0;
  for (let seed = 1; seed <= count * TIMES; seed++) {
    const model = draw(seed);
    if (model === undefined) continue;
    const claims = model.claims.filter(({ kind }) => /invariant|reachable/.test(kind)).map(({ name }) => name);
    const options = { continue: seed % 4 > 0, maxStates: 300, claims };
    const expected = await checkClaims(model, options);
    if (expected.engine?.name !== "generated") continue;
    let asked = 0;
    const disk = new Shelf();
    const spillNow = (): boolean => seed % 3 === 0 && asked++ % 5 === 3;
    const packed = {
      disk,
      spillNow,
      allowance: [undefined, 1, 200][Math.floor(seed / 2) % 3],
      shards: 1 + (seed % 2),
      sizes: { wave: 1 + ((5 * seed) % 23), records: 512 >> (seed % 8) },
    };
    const result = await checkArchived(present(draw(seed)), [1 + (seed % 5), 8 - (seed % 7)], packed, options);
    expect(comparable(result), `seed ${seed}`).toEqual(comparable(expected));
    if (seed % 3 > 0 && disk.files.size > 0) archived += 1;
  }
  expect(archived).toBeGreaterThan(0);
});

describe.each([
  ["a bag", () => modelOf(POST, `${POST_CONFIG} ACTION_CONSTRAINT Calm`)],
  ["a view", () => modelOf(POST, `${POST_CONFIG} VIEW Seen`, TRUSTED_VIEW)],
  [
    "a view and symmetry",
    () => modelOf(POST, `${POST_CONFIG} VIEW Seen SYMMETRY Perms ACTION_CONSTRAINT Calm`, TRUSTED_VIEW),
  ],
  ["sequences and sets of .steps", () => present(steps(WORDS))],
])("a model with %s", (_, model: () => Outline) => {
  const options = { continue: true };

  async function savedAfter(batches: number, first: number, more: CheckOptions = {}): Promise<Saved> {
    let saved: Saved | undefined;
    let left = batches;
    const keep = ({ head, pieces }: Snapshot): void => {
      saved = { head: structuredClone(head), bytes: Buffer.concat([...pieces()]) };
    };
    const keeper = { due: () => false, keep };
    await checkArchived(model(), [first, 3], { sizes, stop: () => left-- <= 0 }, { ...options, keeper, ...more });
    return present(saved);
  }

  test.each([false, true])("has the result of the interpreter; continue: %s", async (goesOn) => {
    const expected = await check(model(), { continue: goesOn, engine: "reference" });
    expect(expected.status).toBe("fails");
    const result = await checkArchived(model(), [2, 5], { sizes }, { continue: goesOn });
    expect(comparable(result)).toEqual(comparable(expected));
  });

  test("resumes a checkpoint from before its archive, and then one with it", async () => {
    const before = await savedAfter(3, 100);
    const after = await savedAfter(5, 1, { from: restored(before) });
    expect([before.head.search.archive, typeof after.head.search.archive]).toEqual([undefined, "object"]);
    const expected = comparable(await check(model(), options));
    const resumed = await checkArchived(model(), [4, 9], { sizes, shards: 3 }, { ...options, from: restored(after) });
    expect(comparable(resumed)).toEqual(expected);
    expect(comparable(await check(model(), { ...options, from: restored(after), disk: new Shelf() }))).toEqual(
      expected,
    );
    expect((await check(model(), { from: restored(after) })).cut).toMatchObject({ kind: "memory", disk: false });
  });
});

const BITS = `VARIABLES s, n Init == s = <<>> /\\ n = 0 Seen == s \\o s \\o s
  Next == \\E b \\in 0..1 : s' = Append(IF Len(s) = 15 THEN Tail(s) ELSE s, b) /\\ n' = 1 - n`;

test("values that exceed the memory end a search only if it has no disk", async () => {
  const bounded = (disk?: Disk) => check(modelOf(BITS, "VIEW Seen"), { memory: 2 ** 24, disk });
  expect((await bounded()).cut?.kind).toBe("memory");
  expect(await bounded(new Shelf())).toMatchObject({ status: "holds", counts: { states: 2 ** 16 - 1 } });
});

test.each([0, 1, 2, 5, 9, 40])("a disk that fails after %i calls makes the check incomplete", async (calls) => {
  const shelf = new Shelf();
  let left = calls;
  const failing = <T>(act: () => T): T => {
    if (left-- <= 0) throw new DiskError("ENOSPC");
    return act();
  };
  const create: Disk["create"] = () => {
    const { read, write, remove } = failing(() => shelf.create());
    return { remove, read: (...all) => failing(() => read(...all)), write: (...all) => failing(() => write(...all)) };
  };
  const keeper = { due: () => false, keep: () => expect.unreachable("the last checkpoint is replaced") };
  const result = await checkArchived(modelOf(BITS, ""), [6, 4], { disk: { create, written: 0 } }, { keeper });
  expect([result.status, result.cut]).toEqual(["incomplete", { kind: "disk", reason: "ENOSPC" }]);
});

test("a search that begins with many values does not write its first strings into each state", async () => {
  const text = `VARIABLES s, n Next == n < 3000 /\\ n' = n + 1 /\\ s' = s
    Init == s = "${"long".repeat(500)}" /\\ n \\in {Len([j \\in 1..100 |-> i]) : i \\in 1..4000}`;
  const disk = new Shelf();
  const result = await checkArchived(modelOf(text, ""), [2, 1000], { disk, memory: 2 ** 24 }, { continue: true });
  expect(result.counts.states).toBe(2901);
  expect(disk.files.size).toBeGreaterThan(0);
  expect(disk.written).toBeLessThan(100 * 2901);
});
