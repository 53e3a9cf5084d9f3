import { expect, test } from "vitest";
import { run } from "../../support/command.js";

/** Prints whether V8 would accept the bytecode from before: during work that fails, and after it. */
const SCRIPT = `
  const tag = require("node:v8").cachedDataVersionTag;
  const before = tag();
  import("./.modules/cli/supervisor/optimiser.js")
    .then(({ withLessOptimising }) => withLessOptimising(() => Promise.reject(tag())))
    .catch((during) => console.log(during === before, tag() === before));`;

test.each([
  ["are tuned in Node 20, and restored", [], "", !process.versions.node.startsWith("20.")],
  ["stay if the user has given some", ["--no-turbo-inlining"], "", true],
  ["stay if tuning is switched off", [], "v8-flags", true],
])("the flags of V8 %s", (_, flags, EVERYSTEP_OFF, areKept) => {
  const outcome = run(process.execPath, flags, { input: SCRIPT, env: { EVERYSTEP_OFF } });
  expect(outcome).toEqual({ status: 0, stdout: `${areKept} true\n`, stderr: "" });
});
