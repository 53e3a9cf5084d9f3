import { expect, test } from "vitest";
import { shapes } from "../../bench/growing-specs.mjs";
import { everystep } from "../support/command.js";
import { folderWith } from "./specs.js";

/* Long traces and long specs get their verdict. bench/growth.mjs measures how their time grows. */

test.each(Object.entries(shapes))("%s", (_, { command, size, status, spec }) => {
  expect(everystep([command, "a.steps"], { cwd: folderWith({ "a.steps": spec(size) }) }).status).toBe(status);
});
