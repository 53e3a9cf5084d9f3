import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it, vi } from "vitest";
import { OpenCheckpoint, saveCheckpoint } from "../../src/node/checkpoint-file.js";
import { type CheckFlags, restoreFlags, specPathOf } from "../../src/node/result-options.js";
import { CheckpointSaver, ResumableCheck } from "../../src/node/resumable-check.js";
import type { CheckSettings } from "../../src/node/saved-file-types.js";
import type { SearchHead } from "../../src/speed/search/packed/checkpoint.js";
import { temporaryFolder } from "../support/files.js";

const search: SearchHead = {
  told: [["stuck", 3, 0]],
  search: {
    state: 8,
    workers: 1,
    sizes: { wave: 2, records: 7, wide: 3 },
    shards: [5],
    counts: { states: 5, initial: 1, outside: 0, steps: 2 ** 40, depth: 3, expanded: 2, level: 2 },
    next: 2,
    levelEnd: 3,
    lists: [[2, 5]],
    counted: { taken: [1], changed: [0], tried: [7], evaluated: [], witnessed: [], excluded: [] },
    heap: undefined,
  },
};

const asked: CheckSettings = {
  file: "a.steps",
  path: "/specs/a.steps",
  digest: "d1",
  root: undefined,
  model: "two",
  constants: [["N", "4"]],
  claims: ["Safe"],
  continue: true,
  maxStates: undefined,
  maxDepth: 9,
  symmetry: true,
};

/** 2.5 MiB that are all different. */
const bulk = new Uint8Array(Uint32Array.from({ length: 655_360 }, (_, index) => index).buffer);

function saved(head: SearchHead = search, version = "1.2.3"): string {
  const path = join(temporaryFolder(), "a.saved");
  const pieces = () => [bulk.subarray(0, 10), bulk.subarray(10)];
  expect(saveCheckpoint(path, { version, asked, seconds: 1.5 }, { head, pieces })).toBeUndefined();
  return path;
}

function opened(path: string): Uint8Array {
  const from = new OpenCheckpoint(path);
  try {
    const into = new Uint8Array(bulk.length);
    from.take(into.subarray(0, 1000));
    from.take(into.subarray(1000));
    from.end();
    return into;
  } finally {
    from.close();
  }
}

describe("a checkpoint", () => {
  it("gives back what was saved", () => {
    const path = saved();
    const from = new OpenCheckpoint(path);
    expect([from.head, from.fileHead.asked, from.seconds]).toEqual([search, asked, 1.5]);
    from.close();
    expect(Buffer.compare(opened(path), bulk)).toBe(0);
  });

  it("is written over", () => {
    const path = saved();
    expect(saveCheckpoint(path, { version: "1.2.3", asked, seconds: 2 }, { head: search, pieces: () => [] })).toBe(
      undefined,
    );
    const from = new OpenCheckpoint(path);
    expect(from.seconds).toBe(2);
    from.end();
    from.close();
  });

  it("is not written over what another check has saved meanwhile", () => {
    const path = join(temporaryFolder(), "a.saved");
    const onNotice = vi.fn();
    const [first, second] = [1, 2].map(() => new CheckpointSaver(path, 0, { version: "1.2.3", asked }, { onNotice }));
    const snapshot = { head: search, pieces: () => [] };
    for (const each of [first, second, first, second]) each?.keep(snapshot, 3);
    const text = onNotice.mock.calls.join();
    expect([first?.hasSaved, second?.hasSaved]).toEqual([true, false]);
    expect(text).toBe(
      `The checkpoint \`${path}\` cannot be written (another check has written it); the search goes on.`,
    );
    second?.remove();
    expect(existsSync(path)).toBe(true);
    first?.remove();
    expect(existsSync(path)).toBe(false);
  });

  it("can be resumed although a later one has not fitted the disk", () => {
    const path = join(temporaryFolder(), "a.saved");
    const onNotice = vi.fn();
    const saver = new CheckpointSaver(path, 0, { version: "1.2.3", asked }, { onNotice });
    const fillDisk = (): never => {
      throw Object.assign(new Error("no space"), { code: "ENOSPC", errno: -28, syscall: "write" });
    };
    saver.keep({ head: search, pieces: () => [bulk] }, 1);
    saver.keep({ head: search, pieces: fillDisk }, 2);
    expect(saver.hasSaved).toBe(true);
    expect(onNotice.mock.calls.join()).toContain("(ENOSPC); the search goes on. The earlier checkpoint is intact.");
    expect(Buffer.compare(opened(path), bulk)).toBe(0);
  });

  it("is due one interval after the earlier one is loaded", ({ onTestFinished }) => {
    const clock = vi.spyOn(performance, "now").mockReturnValue(0);
    onTestFinished(() => clock.mockRestore());
    const checkpoint = join(temporaryFolder(), "a.saved");
    const begin = () => {
      const check = new ResumableCheck("a.steps", { checkpoint, every: 1 }, { onNotice: () => {} });
      check.begin(["spec A"], ["a.steps"]);
      return check;
    };
    begin().writer?.keep({ head: search, pieces: () => [] }, 1);
    const { from, writer } = begin();
    clock.mockReturnValue(5000);
    from?.end();
    expect(writer?.due()).toBe(false);
    clock.mockReturnValue(6000);
    expect(writer?.due()).toBe(true);
  });

  it("says why it cannot be written", () => {
    const path = join(temporaryFolder(), "none", "a.saved");
    const why = saveCheckpoint(path, { version: "1", asked, seconds: 0 }, { head: search, pieces: () => [] });
    expect(why).toBe("ENOENT");
  });

  it("of another release is read, whatever its version", () => {
    expect(Buffer.compare(opened(saved(search, "9.9.9")), bulk)).toBe(0);
  });

  it("of a newer format is refused", () => {
    const path = saved();
    const bytes = readFileSync(path);
    bytes[21] = 13;
    writeFileSync(path, bytes);
    expect(() => opened(path)).toThrow("has format 13, but this everystep reads only formats up to 12");
  });

  it("is refused when it is something else", () => {
    const path = join(temporaryFolder(), "a.saved");
    for (const content of ["", "everystep", "everystep run\n and so on and on", "x".repeat(1000)]) {
      writeFileSync(path, content);
      expect(() => opened(path)).toThrow("is not a checkpoint of everystep");
    }
    expect(() => opened(temporaryFolder())).toThrow("is a folder, not a file");
    expect(() => opened(join(temporaryFolder(), "none"))).toThrow("there is no file");
  });

  it("is refused wherever it is cut off", () => {
    const path = saved();
    const bytes = readFileSync(path);
    for (const length of [21, 22, 25, 30, 40, 200, 1_000_000, bytes.length - 8, bytes.length - 1]) {
      writeFileSync(path, bytes.subarray(0, length));
      expect(() => opened(path), `${length}`).toThrow("is damaged: it ends too early");
    }
  });

  it("is refused wherever a bit is wrong", () => {
    const path = saved();
    const bytes = readFileSync(path);
    for (const at of [22, 23, 26, 30, 34, 41, 100, 600, 1_100_000, bytes.length - 5, bytes.length - 1]) {
      const wrong = Buffer.from(bytes);
      wrong[at] = (wrong[at] ?? 0) ^ 1;
      writeFileSync(path, wrong);
      expect(() => opened(path), `${at}`).toThrow("is damaged: ");
    }
  });

  it("is refused when blocks stand in another order", () => {
    const path = join(temporaryFolder(), "a.saved");
    const pieces = () => [Uint8Array.of(1, 2, 3, 4), Uint8Array.of(5, 6, 7, 8)];
    saveCheckpoint(path, { version: "1.2.3", asked, seconds: 0 }, { head: search, pieces });
    const bytes = readFileSync(path);
    const end = bytes.length - 8;
    const turned = [bytes.subarray(0, end - 24), bytes.subarray(end - 12, end), bytes.subarray(end - 24, end - 12)];
    writeFileSync(path, Buffer.concat([...turned, bytes.subarray(end)]));
    const from = new OpenCheckpoint(path);
    expect(() => from.take(new Uint8Array(8))).toThrow("is damaged: its bytes are not those that were written");
    from.close();
  });

  it.each([
    ["a count", { ...search, search: { ...search.search, next: -1 } }, "search.search.next"],
    [
      "a list",
      { ...search, search: { ...search.search, lists: [[1, Number.NaN]] as const } },
      "search.search.lists[0][1]",
    ],
    ["the number of workers", { ...search, search: { ...search.search, workers: 65 } }, "search.search.workers"],
    [
      "the size of a batch",
      { ...search, search: { ...search.search, sizes: { wave: 0, records: 7, wide: 3 } } },
      "search.search.sizes.wave",
    ],
    ["an event", { ...search, told: [["stuck", 0.5]] as const }, "search.told[0][1]"],
  ])("is refused when %s is wrong", (_, head, place) => {
    expect(() => opened(saved(head))).toThrow(`is damaged: \`${place}\` is invalid`);
  });
});

describe("a check that goes on", () => {
  const nothing: CheckFlags = {
    claims: undefined,
    continue: false,
    maxStates: undefined,
    maxDepth: undefined,
    symmetry: true,
  };
  const goesOn = (said: Partial<CheckFlags>): CheckFlags => {
    const from = new OpenCheckpoint(saved());
    from.close();
    return restoreFlags(from, { ...nothing, ...said });
  };

  it("asks what was asked before", () => {
    const before = { root: undefined, model: "two", constants: { N: "4" }, claims: ["Safe"], continue: true };
    const limits = { maxStates: undefined, maxDepth: 9, symmetry: true, deadlock: true };
    expect(goesOn({})).toEqual({ ...before, ...limits });
    expect(goesOn({ model: "two", constants: { N: "4" }, claims: ["Safe"], maxDepth: 9 })).toEqual({
      ...before,
      ...limits,
    });
  });

  it.each([
    [{ model: "three" }, "was saved by a check with `--model two`, not with `--model three`"],
    [{ constants: { N: "5" } }, "was saved by a check with `--const N=4`, not with `--const N=5`"],
    [{ constants: { M: "5" } }, "was saved by a check with `--const N=4`, not with `--const M=5`"],
    [{ claims: ["Safe", "Live"] }, "was saved by a check with `--claim Safe`, not with `--claim Safe` `--claim Live`"],
    [{ maxStates: 10 }, "was saved by a check with no `--max-states`, not with `--max-states 10`"],
    [{ symmetry: false }, "was saved by a check with no `--no-symmetry`, not with `--no-symmetry`"],
    [{ maxDepth: 10 }, "was saved by a check with `--max-depth 9`, not with `--max-depth 10`"],
  ])("refuses %j", (said, message) => {
    expect(() => goesOn(said)).toThrow(message);
  });

  it("reads the spec where it was, or where it is said to be", () => {
    expect(specPathOf(asked, undefined)).toBe("/specs/a.steps");
    expect(specPathOf({ ...asked, path: join(process.cwd(), "a.steps") }, undefined)).toBe("a.steps");
    expect(specPathOf(asked, "b.steps")).toBe("b.steps");
  });
});

it("a search that misses its time limit is not said to be beyond resuming", () => {
  const path = join(temporaryFolder(), "a.saved");
  const saver = new CheckpointSaver(path, 60, { version: "1.2.3", asked }, { onNotice: () => {} });
  expect(saver.describeUnsaved(true)).toMatch(/after the time limit\. Raise `--time`\.$/);
});
