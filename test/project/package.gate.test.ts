import { readFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { expect, it } from "vitest";
import { needs, root, run } from "../support/command.js";
import { temporaryFolder } from "../support/files.js";
import { describePackage } from "./packed.js";

needs("command", "library", "validators", "declarations", "page", "explorer", "manual");

describePackage(root, [], "examples/bakery");

it("`npm link` puts the command on the PATH, as README says", () => {
  expect(readFileSync(join(root, "README.md"), "utf8")).toContain("`npm link`");
  const prefix = temporaryFolder();
  const env = { npm_config_prefix: prefix, PATH: join(prefix, "bin") + delimiter + process.env.PATH };
  expect(run("npm", ["link", "--offline"], { env })).toMatchObject({ status: 0 });
  const outcome = run("everystep", ["check", join(root, "examples/bakery.steps")], { cwd: prefix, env });
  expect(outcome).toMatchObject({
    status: 0,
    stdout: expect.stringContaining("\nHolds however large `number` grows.\n"),
  });
});
