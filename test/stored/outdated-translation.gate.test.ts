import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { listCaveats } from "../../src/check/report/verdict/headline.js";
import { withStoredChoice } from "../../src/cli/cluster/check.js";
import { openStore } from "../../src/cli/cluster/open-store.js";
import { modelOf, RUN_FILE, readRun } from "../../src/cli/cluster/run-files.js";
import { present } from "../../src/core/base/present.js";
import { check } from "../../src/features/assembly/check.js";
import { createJson } from "../../src/features/cluster/files.js";
import { ResumableCheck } from "../../src/node/resumable-check.js";
import { root } from "../support/command.js";
import { temporaryFolder } from "../support/files.js";

/* Release 0.3.0 always checked the translation of PlusCal in the file, and stored no choice. */

const release = join(root, "test/stored/9f7f34f");
const store = join(release, "stores/tla_symmetry");
const folder = temporaryFolder(afterAll);

const OUTDATED = `---- MODULE M ----
(* --algorithm A { variables x = 1; { a: skip } } *)
\\* BEGIN TRANSLATION (chksum(pcal) = "1" /\\ chksum(tla) = "1")
VARIABLE x
Spec == x = 0 /\\ [][x' = x]_x
\\* END TRANSLATION
Zero == x = 0
====`;

async function runWith(changes: object) {
  const run = present(await readRun(openStore(store)));
  return { ...run, spec: { tla: { ...present("tla" in run.spec ? run.spec.tla : undefined), ...changes } } };
}

test("only a store without a choice implies `--pluscal file`", async () => {
  expect(await withStoredChoice("M.tla", { store })).toEqual({ store, pluscal: "file" });
  expect(await withStoredChoice("M.tla", { store, pluscal: "algorithm" })).toEqual({ store, pluscal: "algorithm" });
  expect(await withStoredChoice("m.steps", { store })).toEqual({ store });
  expect(await withStoredChoice("M.tla", { store: folder })).toEqual({ store: folder });
  await createJson(openStore(folder), RUN_FILE, await runWith({ pluscal: "auto" }));
  expect(await withStoredChoice("M.tla", { store: folder })).toEqual({ store: folder });
});

test("stored texts without a choice keep their outdated translation, and the verdict says so", async () => {
  const config = { name: "M.cfg", text: "SPECIFICATION Spec INVARIANT Zero" };
  const run = await runWith({ name: "M.tla", text: OUTDATED, config, constants: {} });
  const result = await check(present(await modelOf(run)), { engine: "reference" });
  expect([result.status, result.pluscal]).toEqual([
    "holds",
    [{ file: "M.tla", translation: "outdated", checked: "file" }],
  ]);
  expect(listCaveats(result).join()).toContain("translation");
});

test("a checkpoint without a choice is resumed with `--pluscal file`, and never with the algorithm", () => {
  const choiceFor = (pluscal?: "auto" | "file" | "algorithm") => {
    const settings = { resume: join(release, "checkpoints/tla_plain.saved"), checkpoint: join(folder, "new"), pluscal };
    const opened = new ResumableCheck(undefined, settings, { onNotice: () => {} });
    opened.close();
    return opened.flags.pluscal;
  };
  expect([choiceFor(), choiceFor("auto"), choiceFor("file")]).toEqual(["file", "file", "file"]);
  expect(() => choiceFor("algorithm")).toThrow("--pluscal algorithm");
});
