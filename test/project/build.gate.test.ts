import { cpSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { root, run } from "../support/command.js";
import { temporaryFolder } from "../support/files.js";

test.each([
  ["26.0.0", "npm ci --include=dev"],
  ["20.19.0", "this is Node 20.19.0"],
  ["24.15.0", "this is Node 24.15.0"],
])("a build without packages on Node %s says what it needs", (version, need) => {
  const cwd = temporaryFolder();
  for (const folder of ["grammar", "scripts"]) cpSync(join(root, folder), join(cwd, folder), { recursive: true });
  const pretend = `data:text/javascript,Object.defineProperty(process.versions,"node",{value:"${version}"})`;
  const { status, stderr } = run(process.execPath, ["--import", pretend, "scripts/prepare.mjs"], { cwd });
  expect([status, stderr.trim().split("\n")]).toEqual([1, [expect.stringContaining(need)]]);
  expect(readdirSync(cwd)).toEqual(["grammar", "scripts"]);
});
