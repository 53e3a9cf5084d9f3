import { join } from "node:path";
import { expect, it } from "vitest";
import { findExpectation } from "../../src/core/base/config-expectations.js";
import type { SpecOptions } from "../../src/node/compile-file.js";
import { readSpec } from "../../src/node/files.js";
import { compileTest, findTests } from "../../src/node/tested-configs.js";
import { compileTlaFile } from "../../src/node/tla-files.js";
import { folderWith } from "../cli/specs.js";

const MODULE = "---- MODULE Count ----\nVARIABLE n\nN == 0\nSpec == n = N /\\ [][n' = 1]_n\nSmall == n = 0\n====";
const CONFIG = "\ufeff(* A model *)\r\n\\* @everystep holds Small\r\nSPECIFICATION Spec INVARIANT Small";

async function claimsOf(path: string, files: Record<string, string>, options: SpecOptions = {}) {
  const { model } = await compileTlaFile(join(folderWith(files), path), options, readSpec);
  return model?.claims.map(({ name }) => name);
}

it.each([
  ["Count.tla", "Count.CFG"],
  ["Count.TLA", "Count.cfg"],
  ["Count.Tla", "Count.Cfg"],
])("pairs %s with %s", async (module, config) => {
  const files = { [module]: MODULE, [config]: CONFIG };
  for (const path of [module, config]) expect(await claimsOf(path, files)).toEqual(["Small"]);
  const folder = folderWith(files);
  for (const path of [folder, join(folder, module)]) expect(findTests([path]).configs).toEqual([join(folder, config)]);
});

it.each(["Count.cfg.txt", "count.CFG.TXT", "Count.tla.cfg", "Count (1).cfg", "Count.config", "Count.txt", "Count"])(
  "does not pass over %s, even with constants",
  async (name) => {
    const files = { "Count.tla": MODULE, [name]: CONFIG };
    const refusal = { diagnostic: { code: "E0771", hint: expect.stringContaining(`\`${name}\``) } };
    await expect(claimsOf("Count.tla", files)).rejects.toMatchObject(refusal);
    await expect(claimsOf("Count.tla", files, { constants: { N: "1" } })).rejects.toMatchObject(refusal);
    expect(await claimsOf("Count.tla", files, { config: name })).toEqual(["Small"]);
  },
);

it.each(["MC.CFG", "MC.cfg.txt", "Count_cfg.txt"])("does not pass over %s", async (name) => {
  await expect(claimsOf("Count.tla", { "Count.tla": MODULE, [name]: CONFIG })).rejects.toThrow("no configuration");
});

it("takes the default configuration beside unrelated files", async () => {
  const ofOther = { "Other.TLA": MODULE, "Other.cfg": CONFIG, "Other.cfg.bak": CONFIG };
  const files = { "Count.tla": MODULE, "Count.old": MODULE, "Count.txt": "Notes", "redis.conf": "port 1", ...ofOther };
  expect(await claimsOf("Count.tla", { ...files, "Count.log": "INIT a\nSEND b" })).toEqual([]);
});

it("refuses an expectation in a module", async () => {
  const folder = folderWith({ "Count.tla": `\\* @everystep deadlock\n${MODULE}`, "Count.cfg": CONFIG });
  await expect(compileTest(join(folder, "Count.cfg"), {}, readSpec)).rejects.toThrow("not read in a module");
  expect(findExpectation("(* Expected: @everystep holds Small *)")).toBeDefined();
  expect(findExpectation("(* The @everystep state counts, and `\\* @everystep fails Small` *)")).toBeUndefined();
});
