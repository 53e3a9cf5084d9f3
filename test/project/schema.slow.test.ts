import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { formatJson } from "../../src/check/report/formats/json.js";
import { check, compile } from "../../src/index.js";
import { createFileReader } from "../../src/node/files.js";
import { loadRun, saveRun } from "../../src/node/saved-run.js";
import { root, run } from "../support/command.js";
import { temporaryFolder } from "../support/files.js";
import { violations } from "../support/schema.js";
import { SHORT_RUN_FLAGS } from "../support/short-runs.js";

it.each(["check", "each", "diagnostics", "program", "protocol"])(
  "docs/%s.schema.json agrees with the types: `npm run schema` writes it",
  (name) => {
    const { stdout, stderr } = run(process.execPath, [...SHORT_RUN_FLAGS, "scripts/schema.mjs", name]);
    expect(stderr).toBe("");
    expect(JSON.parse(readFileSync(join(root, `docs/${name}.schema.json`), "utf8"))).toEqual(JSON.parse(stdout));
  },
);

const folder = join(root, "specs/broken");

it.each(readdirSync(folder))("the result of %s fits the schema, and is loaded as it was saved", async (name) => {
  const path = join(folder, name);
  const { model, models, source } = compile(readFileSync(path, "utf8"), {
    name,
    read: createFileReader(path, join(root, "specs")),
  });
  if (model === undefined) throw new Error(`${name} does not compile with ${models}`);
  const result = await check(model, { continue: true, why: true, maxStates: 5000 });
  expect(violations("check", JSON.parse(formatJson(result, source)))).toEqual([]);
  const saved = join(temporaryFolder(), "a.run");
  saveRun(saved, { result, source });
  expect(loadRun(saved).result).toEqual(result);
});
