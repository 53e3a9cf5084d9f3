import { describe, expect, onTestFinished, test, vi } from "vitest";
import { check } from "../../../src/features/assembly/check.js";
import { SpillFiles } from "../../../src/node/spill-files.js";
import type { Snapshot } from "../../../src/speed/search/packed/checkpoint.js";
import { checkForced } from "../../check/lowered/both.js";
import { restored, type Saved } from "../../support/checkpoints.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { ReadyThreads } from "../../support/threads.js";
import { bounded } from "./level-modules.js";
import { checkBoth, comparable } from "./modules.js";

useSmallBatches();

describe.each(["", "VIEW Seen", "SYMMETRY Perms ACTION_CONSTRAINT Rises", "INVARIANT Low"])("with `%s`", (config) => {
  test.each([
    "Level < 1",
    "Level <= 1",
    'TLCGet("level") < 6',
    "12 >= Level",
    "Below(4 + 3 * y)",
    "Below(3) \\/ (y = 0 /\\ 11 > Level)",
    "Below(4) \\/ Level < 1 \\div y",
  ])("%s is compiled, with the result of the interpreter", async (bound) => {
    await checkBoth(bounded(bound, config));
  });
});

test.each([
  ["Level # 4", ""],
  ['Level < "4"', ""],
  ["Level < 4", "PROPERTY Live"],
])("the interpreter searches with %s %s", async (bound, config) => {
  expect((await check(bounded(bound, config))).engine.name).toBe("reference");
});

test("a bound is not lowered", async () => {
  expect((await checkForced(() => bounded("Level < 5"))).engine).toEqual({ name: "generated" });
});

describe.each(["", "archive"])("with EVERYSTEP_FORCE=%s", (forced) => {
  test.each(["", "VIEW Seen"])("two workers and a resumed search know the level %s", async (config) => {
    const model = bounded("Below(8 + y)", config, "a, b, d, e");
    const expected = comparable(await check(model, { engine: "reference" }));
    const [threads, disk] = [new ReadyThreads(), new SpillFiles(undefined)];
    vi.stubEnv("EVERYSTEP_FORCE", forced);
    onTestFinished(async () => {
      vi.unstubAllEnvs();
      await threads.end();
      disk.close();
    });
    const saved: Saved[] = [];
    const keep = ({ head, pieces }: Snapshot): void => {
      const bytes = Buffer.concat(Array.from(pieces(), (piece) => Buffer.from(piece)));
      saved.push({ head: structuredClone(head), bytes });
    };
    await check(model, { disk, signal: AbortSignal.abort(), keeper: { due: () => false, keep } });
    expect(saved).toHaveLength(1);
    const keeper = { due: () => saved.length < 3, keep };
    expect(comparable(await check(model, { disk, threads, workers: 2, keeper }))).toEqual(expected);
    if (config === "") expect(threads.started).toBeGreaterThan(0);
    for (const each of saved) expect(comparable(await check(model, { disk, from: restored(each) }))).toEqual(expected);
  });
});
