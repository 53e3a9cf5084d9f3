import { cpSync, mkdirSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { folderWith } from "../cli/specs.js";
import { everystep, needs, root, run } from "../support/command.js";
import { textOf } from "../support/models.js";

const FOLDER = "examples/job_queue";
const SPEC = `${FOLDER}/job_queue.steps`;

it("has formatted files whose models and runs pass", () => {
  expect(everystep(["fmt", "--check", FOLDER]).status).toBe(0);
  const { status, stdout } = everystep(["test", FOLDER, "--strict", "--workers", "1"]);
  expect([status, stdout]).toEqual([0, expect.stringMatching(/good +4,463 states/)]);
});

it("has the types of its spec", () => {
  expect(everystep(["types", SPEC]).stdout).toBe(textOf(`${FOLDER}/job_queue_types.ts`));
});

it("passes its own test, which finds both planted bugs", () => {
  needs("library", "declarations");
  const cwd = folderWith({ "package.json": '{ "type": "module" }' });
  cpSync(join(root, FOLDER), cwd, { recursive: true });
  mkdirSync(join(cwd, "node_modules"));
  symlinkSync(root, join(cwd, "node_modules/everystep"), "junction");
  symlinkSync(join(root, "node_modules/@types"), join(cwd, "node_modules/@types"), "junction");
  const options = "--strict --skipLibCheck --module nodenext --types node --rewriteRelativeImportExtensions".split(" ");
  const compiler = join(root, "node_modules/typescript/bin/tsc");
  expect(run(process.execPath, [compiler, ...options, "queue.test.ts"], { cwd })).toMatchObject({ status: 0 });
  const { status, stdout } = run(process.execPath, ["--test-reporter=tap", "queue.test.js"], { cwd });
  expect([status, stdout]).toEqual([0, expect.stringContaining("# pass 3")]);
});
