import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { MappedInitialStates } from "../../src/check/temporal/mapped-initial-states.js";
import { runInProcess } from "../stored/trace-in-process.js";
import { root } from "../support/command.js";

it("docs/internals/README.md shows each call from the command to the search", async () => {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = Infinity;
  let stack: string | undefined;
  // `runSearch` calls it before it first waits.
  const spy = vi.spyOn(MappedInitialStates.prototype, "endIfWrong").mockImplementation(() => {
    stack ??= new Error("in the search").stack;
  });
  onTestFinished(() => {
    spy.mockRestore();
    Error.stackTraceLimit = stackTraceLimit;
  });
  await runInProcess("check", [join(root, "specs/dijkstra.steps"), "--workers", "1"]);

  const frames = [
    ...(stack ?? "").replaceAll("\\", "/").matchAll(/at (?:async )?(?:(\S+) .*?\()?\S*\.modules\/(\S+)\.js/g),
  ];
  const calls = frames.map(([, name, path]) => `${name} src/${path}.ts`).toReversed();
  const page = readFileSync(join(root, "docs/internals/README.md"), "utf8");
  const shown = [...page.matchAll(/^\| `([\w.]+)` \| `(src\/\S+)` \|/gm)].map(([, name, path]) => `${name} ${path}`);
  expect(calls.slice(calls.indexOf("runCheck src/cli/check.ts"))).toEqual(shown);
  expect(shown.length).toBeLessThanOrEqual(16);
});
