import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { POOL_FLAGS } from "../../../src/cli/supervisor/optimiser.js";
import { needs, run } from "../../support/command.js";
import { temporaryFolder } from "../../support/files.js";

needs("library");

/** Prints whether V8 would accept the bytecode from before: in a proof that fails, after it, tuned, and reset. */
const SCRIPT = `
  const tag = require("node:v8").cachedDataVersionTag;
  const before = tag();
  import("./.modules/cli/supervisor/optimiser.js")
    .then(async ({ withLessOptimising, optimiseJavaScriptLater, optimiseJavaScriptAsUsual }) => {
      const during = await withLessOptimising(() => Promise.reject(tag())).catch((seen) => seen);
      const after = tag();
      optimiseJavaScriptLater();
      const tuned = tag();
      optimiseJavaScriptAsUsual();
      console.log(during === before, after === before, tuned === before, tag() === before);
    });`;

const isTuned = /^26\./.test(process.versions.node);

test.each([
  ["are tuned in Node 26, and restored after a proof", [], "", !isTuned],
  ["are tuned in a process of a pool", POOL_FLAGS, "", !isTuned],
  ["stay if the user has given some", ["--no-turbo-inlining"], "", true],
  ["stay if tuning is switched off", [], "v8-flags", true],
])("the flags of V8 %s", (_, flags, EVERYSTEP_OFF, areKept) => {
  const outcome = run(process.execPath, flags, { input: SCRIPT, env: { EVERYSTEP_OFF } });
  expect(outcome).toEqual({ status: 0, stdout: `${areKept} true ${areKept} true\n`, stderr: "" });
});

test("the library sets no flag of V8 for a proof", () => {
  const SPEC = join(temporaryFolder(), "a.steps");
  writeFileSync(SPEC, "spec A  var x: int = 0  action Up { x := x + 1 }  invariant Natural: x >= 0");
  const input = `
    const tag = require("node:v8").cachedDataVersionTag;
    const tags = new Set([tag()]);
    import("./dist/node/index.js")
      .then(({ proveFile }) => proveFile(process.env.SPEC, { onProgress: () => tags.add(tag()) }))
      .then(({ result }) => console.log(result.status, tags.add(tag()).size));`;
  expect(run(process.execPath, [], { input, env: { SPEC } })).toEqual({ status: 0, stdout: "proved 1\n", stderr: "" });
});
