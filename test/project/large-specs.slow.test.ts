import { expect, test } from "vitest";
import { everystep } from "../support/command.js";
import { textOf } from "../support/models.js";

/* The models and proofs that corpus.slow.test.ts leaves out. */

const withLargeModels = new Set(textOf("test/project/large-models.txt").match(/^\S+/gm));

test.each([...withLargeModels, "specs/proofs"])("%s meets its expectations", { timeout: 3_600_000 }, (path) => {
  const { status, stdout, stderr } = everystep(["test", path, "--strict"]);
  expect(status, stdout + stderr).toBe(0);
});
