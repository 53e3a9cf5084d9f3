import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { readBugs, textWith } from "../../scripts/planted-bugs.mjs";
import { root, run } from "../support/command.js";

const matchesIn = (path: string, pattern: RegExp): string[] =>
  [...readFileSync(join(root, path), "utf8").matchAll(pattern)].flatMap(([, words = ""]) => words.split(" "));

it("the parts of CI run each project of tests once", () => {
  const inParts = ["unit", ...matchesIn(".ci/run", /projects\+=\((.*)\)/g)];
  expect(inParts.sort()).toEqual(matchesIn("vitest.config.ts", /\bname: "(\w+)"/g).sort());
});

it("CI refuses an unknown part", () => {
  expect(run("bash", [".ci/run", "proof"])).toMatchObject({ status: 2, stderr: expect.stringContaining("proofs") });
});

// In `npm test`, this would catch each of the bugs.
it("each planted bug has one place in the source", () => {
  const bugs = readBugs();
  expect(bugs.length).toBeGreaterThanOrEqual(25);
  for (const bug of bugs) expect.soft(() => textWith(bug)).not.toThrow();
});
