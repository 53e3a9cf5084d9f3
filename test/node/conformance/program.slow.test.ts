import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { expect, it } from "vitest";
import { run } from "../../support/command.js";
import { temporaryFolder } from "../../support/files.js";
import { textOf } from "../../support/models.js";
import { modelOf } from "../../support/spec.js";
import { LOCK_PROGRAM, reportOn } from "./support.js";

const lock = modelOf(textOf("examples/lock.steps"));

it.each([
  ["hangs", /^fails\n.*did not answer Release within 5,000 ms.*--replay Release/s],
  ["unflushed", /^error E0796: the program did not answer within 5,000 ms.*flush/s],
  ["unended", /^error E0797: .*without a line break.*either the program hangs.*or the answer lacks/s],
  ["lingers", /^matches\n.*\n\nThe program did not exit within `--timeout`/s],
])("a program that is silent in the mode %s", async (mode, report) => {
  expect(await reportOn(lock, [LOCK_PROGRAM, mode], { timeout: undefined })).toMatch(report);
});

it.each([
  ["type", /^fails\n.*In `holder`, "3" is no value of the type/s],
  ["error", /^fails\n.*At Release, the program reported an error: no ␛\[31mway\n {2}\| ::error::boo\n {2}\| Matches/s],
  ["omits", /^error E0797: `queue` is in the `state` of some answers.*serializers omit null/s],
  ["adds", /^error E0797: `locked` is in the `state` of some answers/],
  ["keeps", /^fails\n.*`start` may keep a part of the old state/s],
  ["stale", /^error E0797: the last request has the `id`/],
  ["prints", /^error E0797: .*no answer: released\nnote: the path so far: start, Acquire.*Release\n.*standard error/s],
  ["logs", /^error E0797: .*no answer/],
  ["invalid", /^error E0797: .*not JSON/],
  ["bare", /^error E0797: .*no `state`/],
  ["anonymous", /^error E0797: .*no number `id`/],
  ["member", /^error E0797: .*did you mean `state`/s],
  ["variable", /^error E0797: .*`holdr`.*did you mean `holder`/s],
  ["follows", /^error E0797: `follows` has `m`/],
  ["deep", /^error E0797: .*too deeply/],
  ["last", /^error E0797: .*`bye` after its last answer/],
  ["leaks", /^error E0797: .*status 23 after its last answer/],
  ["crashes", /^fails\n.*At Release, the program was ended by SIGKILL/s],
  ["huge", /^error E0797: .*line of more than 16,777,216 characters\nnote: the path so far/],
  ["floods", /^fails\n.*standard error:\n( {2}\| x{99}\n){20}\n/s],
])("a program in the mode %s", async (mode, report) => {
  expect(await reportOn(lock, [LOCK_PROGRAM, mode])).toMatch(report);
});

const lacksRust = spawnSync("rustc", ["--version"]).status !== 0;

it.skipIf(lacksRust)("passes the driver in Rust, and finds its bug", async () => {
  const program = join(temporaryFolder(), "lock");
  expect(run("rustc", ["examples/drivers/lock.rs", "-o", program])).toMatchObject({ status: 0, stderr: "" });
  expect(await reportOn(lock, [], { command: [program] })).toMatch(
    /^matches\n.*on the tested paths, which took each step at least once/,
  );
  expect(await reportOn(lock, [], { command: [program, "bug"] })).toMatch(/^fails\n.*queue +\[\] +\[\d\] +←/s);
});
