import { expect, it } from "vitest";
import { builtCommand, everystep, run } from "../../support/command.js";
import { violations } from "../../support/schema.js";

const PROGRAM = ["conform", "examples/lock.steps", "--program", "--timeout", "10m"];
const PYTHON = ["python3", "examples/drivers/lock.py"];

it("passes the driver in Python, and finds its bug with a command that can be pasted", () => {
  const json = (...words: string[]) => everystep([...PROGRAM, "--format", "json", "--", ...PYTHON, ...words]);
  const outcomes = [json(), json("bug")];
  const documents = outcomes.map(({ stdout }) => JSON.parse(stdout));
  expect(outcomes.map(({ status }) => status)).toEqual([0, 1]);
  expect(documents.flatMap((document) => violations("program", document))).toEqual([]);
  expect(documents).toMatchObject([{ coverage: { isComplete: true } }, { failure: { actual: { holder: 3 } } }]);

  const { stdout } = everystep([...PROGRAM, "--", ...PYTHON, "bug", "it's $HOME; `x`"], { env: { npm_command: "" } });
  const script = `everystep() { node "$EVERYSTEP" "$@"; }\n${stdout.trimEnd().split("\n").at(-1)}`;
  expect(run("bash", ["-c", script], { env: { EVERYSTEP: builtCommand(), npm_command: "" } })).toMatchObject({
    status: 1,
    stdout,
  });
});
