import { mkdirSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { everystep, root } from "../support/command.js";
import { temporaryFolder } from "../support/files.js";

it.each([
  ["check", "examples/bakery.steps"],
  ["test", "specs/broken"],
  ["fmt", "./specs/bakery.steps"],
])("`%s %s` names the file in node_modules", (command, path) => {
  const cwd = temporaryFolder();
  mkdirSync(join(cwd, "node_modules"));
  symlinkSync(root, join(cwd, "node_modules/everystep"), "junction");
  const { status, stderr } = everystep([command, path], { cwd });
  expect([status, stderr.split("\n")[1]]).toEqual([
    2,
    `hint: did you mean \`${join("node_modules/everystep", path)}\`?`,
  ]);
});

it("the file of a global installation has its whole path", () => {
  const { stderr } = everystep(["check", "examples/bakery.steps"], { cwd: temporaryFolder() });
  expect(stderr).toContain(`did you mean \`${join(root, "examples/bakery.steps")}\`?`);
});

it.each(["specs/", "specs/unknown.steps", "specs/../README.md"])("%s is no supplied spec", (path) => {
  const { stderr } = everystep(["check", path], { cwd: temporaryFolder() });
  expect(stderr).toBe(`error E0701: there is no file \`${path}\`\n`);
});
