import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { here } from "../../../../stored/stored.js";
import { runInProcess, traceInProcess } from "../../../../stored/trace-in-process.js";
import { needs } from "../../../../support/command.js";
import { temporaryFolder } from "../../../../support/files.js";

needs("validators");

/* The last step of this run is `Hear`, after which `attempt` is 2. In the first state of the loop, it is 1. */
const RUN = join(here, "rising/runs/resend_pile.run");
const SPEC = join(here, "rising/specs/resend_pile.steps");

it.each([
  [["text"], /like state 1, for ever.*Steps 2 to 4 repeat for ever, and each round raises/s],
  [["text"], /each round raises `attempt` and numbers in `requests` by\s+1/],
  [["text", "--column", "attempt + 40"], /^(?!.*42 → 41).*41 → 42/s],
  [["csv", "--column", "attempt"], /\n4,Hear[^\n]*,2,"like state 1, for ever: each round raises/],
  [["itf"], /^(?!.*"loop").*"index":4,"action":"Hear"},"attempt":{"#bigint":"2"}/s],
  [["json"], /"rising": {\s*"to": {.*"attempt": 2.*"by": 1/s],
  [["mermaid"], /Steps 2 to 4 repeat for ever/],
  [["svg"], />\+1</],
  [["scene"], /Repeats forever, and each round raises attempt and numbers in requests by 1/],
])("a saved rising loop is shown as %j", async (format, pattern) => {
  expect((await traceInProcess(RUN, ["--format", ...format])).stdout).toMatch(pattern);
});

it("`compare` repeats a rising loop only if no later round can differ", async () => {
  const limited = join(temporaryFolder(), "limited.steps");
  writeFileSync(limited, readFileSync(SPEC, "utf8").replace("when not finished", "when not finished and attempt < 50"));
  expect((await runInProcess("compare", [SPEC, "--from", RUN])).stdout).toContain("can repeat for ever again");
  expect((await runInProcess("compare", [limited, "--from", RUN])).stdout).toContain("is not shown to repeat");
});
