import { expect, test } from "vitest";
import { needs, run } from "../support/command.js";

/* The only quick test of the bundled command. test/cli/ has the others. */

needs("command");

test.each([
  ["specs/bakery_bounded.steps", 0, "349 states, 597 transitions, depth 39"],
  ["examples/tla/Tickets.tla", 1, "Fails: NotOversold."],
])("the built command checks %s", (file, status, line) => {
  const outcome = run(process.execPath, ["dist/cli/main.js", "check", file]);
  expect(outcome).toEqual({ status, stdout: expect.stringContaining(line), stderr: "" });
});
