import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { textOf } from "../../../test/support/models.js";
import type { SpecInput } from "../../types.js";
import { checkSpec } from "../../worker/check.js";

const file = "examples/seven_generals.steps";
const SIX: SpecInput = { file, text: textOf(file), model: "six", constants: {} };

beforeEach(() => {
  vi.stubGlobal("fetch", async ({ pathname }: URL) => new Response(pathname.endsWith(file) ? SIX.text : ""));
});
afterEach(() => void vi.unstubAllGlobals());

/** On this computer, the time is over at once. */
async function open(spec: SpecInput) {
  const report = await checkSpec({ spec, seconds: 1e-6 }, { signal: new AbortController().signal, progress() {} });
  if (report.errors !== undefined) throw new Error("The spec has errors.");
  return report;
}

it("a bundled model reaches its verdict, with its caption", async () => {
  expect(await open(SIX)).toMatchObject({ status: "fails", isTimedOut: false, comment: expect.stringMatching(/six/) });
});

it.each([
  ["another text", { text: `${SIX.text}\n` }],
  ["other constants", { constants: { N: "7" } }],
])("the time limit applies with %s", async (_, change) => {
  expect((await open({ ...SIX, ...change })).isTimedOut).toBe(true);
});
