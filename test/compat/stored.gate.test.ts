import { cpSync, mkdirSync, readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { everystep, needs, type Outcome, root, run } from "../support/command.js";
import { temporaryFolder } from "../support/files.js";
import { SHORT_RUN_FLAGS } from "../support/short-runs.js";
import { missingFacts } from "./facts.js";
import { here, LATEST, releases, stored, testStoredFiles } from "./stored.js";

needs("library", "declarations", "validators", "page");

it("there is a release to compare with", () => {
  expect(releases).toEqual(
    expect.arrayContaining([
      "c39dd7a",
      "a5797dd",
      "9f7f34f",
      "5454a6d7",
      "121a01e9",
      "c896862c",
      "cb69f6fd",
      "197e6e62",
      "88e6d12f",
      "182b76f8",
    ]),
  );
});

it("a sentence may change, and the message of a channel may not", () => {
  expect(missingFacts({ message: "old words" }, { message: "new words" })).toEqual([]);
  expect(missingFacts({ message: 1 }, { message: 2 })).toEqual([".message: was 1, is 2"]);
});

describe.each([LATEST])("what is stored in %s", testStoredFiles);

describe("the release 182b76f8", () => {
  const cwd = join(here, "182b76f8/specs");

  it.each([
    ["intended_stop", ["scene"], "Arrives is violated"],
    ["behind_deadlock", ["csv", "--column", "4708 + size(bag)"], ",4711"],
    ["symmetric_int", ["csv", "--column", "4708 + epoch"], ",4711"],
  ])("has a run %s that is shown as %j", (name, format, word) => {
    const { status, stdout } = everystep(["trace", join(cwd, `../runs/${name}.run`), "--format", ...format]);
    expect([status, stdout.includes(word)]).toEqual([0, true]);
  });
});

describe("the programs for the libraries of the releases", () => {
  const place = temporaryFolder(afterAll);
  let compiled: Outcome | undefined;

  beforeAll(() => {
    mkdirSync(join(place, "node_modules"));
    symlinkSync(root, join(place, "node_modules/everystep"), "junction");
    symlinkSync(join(root, "node_modules/@types"), join(place, "node_modules/@types"), "junction");
    const names = releases.flatMap((release) => stored(join(here, release), ".ts").map((name) => join(release, name)));
    for (const name of names) cpSync(join(here, `${name}.ts`), join(place, `${name}.mts`));
    const programs = names.map((name) => `${name}.mts`);
    const strict = ["--strict", "--exactOptionalPropertyTypes", "--module", "nodenext", "--target", "es2023"];
    const compiler = join(root, "node_modules/typescript/bin/tsc");
    compiled = run(process.execPath, [compiler, ...strict, "--types", "node", ...programs], { cwd: place });
  });

  it("compile", () => {
    expect(compiled).toMatchObject({ status: 0, stdout: "" });
  });

  it.each(releases)("print the same as with %s", (release) => {
    const { stdout, stderr } = run(process.execPath, [...SHORT_RUN_FLAGS, "api.mjs"], { cwd: join(place, release) });
    expect(stderr).toBe("");
    expect(stdout).toBe(readFileSync(join(here, release, "api.txt"), "utf8"));
  });
});
