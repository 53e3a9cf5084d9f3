import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, describe, expect, test, vi } from "vitest";
import * as terminal from "../../../src/cli/terminal.js";
import { runTest, type TestCommand } from "../../../src/cli/test.js";
import { findingOn } from "../../../src/core/contracts/finding.js";
import { type Remark, withRemarks } from "../../../src/core/contracts/remark.js";
import { check } from "../../../src/features/assembly/check.js";
import * as inNode from "../../../src/node/check-within.js";
import * as versions from "../../../src/node/prove-versions.js";
import { folderWith } from "../../cli/specs.js";
import { inventRemark, STRICT_STATUSES } from "../../support/invented-remarks.js";
import { replaceableIn } from "../../support/replaceable.js";

afterEach(() => void vi.restoreAllMocks());

type Files = Record<string, string>;

/** Runs `everystep test` in this thread, and adds remarks to each search. */
async function run(files: Files, strict: boolean, added: readonly Remark[] = []) {
  const folder = folderWith(files);
  const junit = join(folder, "out.xml");
  let text = "";
  vi.spyOn(replaceableIn(terminal), "writeOut").mockImplementation((part) => {
    text += part;
  });
  vi.spyOn(replaceableIn(inNode), "checkWithin").mockImplementation(async (model, options) =>
    withRemarks(await check(model, options), added),
  );
  const unset = { time: undefined, shard: undefined, root: undefined };
  const command: TestCommand = { ...unset, junit, strict, symmetry: true, engine: "reference" };
  const status = await runTest([folder], command);
  return { status, text, xml: readFileSync(junit, "utf8") };
}

const steps = (expected: string, more = ""): Files => ({
  "a.steps": `spec A
var x: 0..2 = 0
action Flip { x := 1 - x }
invariant Low: x < 2
${expected.includes("Zero") ? "invariant Zero: x == 0" : ""}
${more}
model m {
  ${expected}
}`,
});

const tla = (config: string, fairness = "WF_x(x' = 1 - x)"): Files => ({
  "M.tla": `---- MODULE M ----
EXTENDS Naturals
VARIABLE x
Spec == x = 0 /\\ [][x' = 1 - x]_x /\\ ${fairness}
Low == x < 2
Live == <>(x = 1)
====`,
  "M.cfg": `${config}\nSPECIFICATION Spec`,
});

/** Expects the text in both reports, and that only `--strict` changes the status. */
async function expectRemark(files: Files, message: string, isShown: boolean, status: number, added?: Remark[]) {
  for (const strict of [false, true]) {
    const found = await run(files, strict, added);
    expect(found.status, found.text).toBe(strict ? status : 0);
    expect([found.text.includes(message), found.xml.includes(message)]).toEqual([isShown, isShown]);
    expect(found.xml.includes("<failure")).toBe(found.status !== 0);
  }
}

function stubProof(more: Partial<versions.ProvedVersion["result"]>): void {
  const claims = [{ name: "Low", kind: "invariant", status: "proved" }];
  const result = { claims, errors: { status: "proved" }, remarks: [], ...more };
  vi.spyOn(replaceableIn(versions), "proveVersions").mockImplementation(
    async (compilation) => ({ result, compilation }) as unknown as versions.ProvedVersion,
  );
}

describe.each(Object.entries(STRICT_STATUSES))("an invented %s", (level, status) => {
  const remark = inventRemark(level, ["Low"]);
  const isShown = level !== "assumption" && level !== "note";

  test("reaches the test of a search", async () => {
    for (const files of [steps("holds Low"), steps(""), tla("\\* @everystep holds Low")])
      await expectRemark(files, remark.message, isShown, status, [remark]);
  });

  test("reaches the test of a proof", async () => {
    stubProof({ remarks: [remark] });
    await expectRemark(steps("proved Low"), remark.message, isShown, status);
  });

  test("is left out for a claim that fails as expected", async () => {
    await expectRemark(steps("holds Low  fails Zero"), remark.message, false, 0, [inventRemark(level, ["Zero"])]);
  });
});

test.each([
  ["holds Low", 1],
  ["holds Low  fails Zero", 1],
  ["fails Zero", 0],
  ["holds Low // @accept step never taken", 0],
  ["holds Low // @accept step never taken: Other, Reset\r", 0],
  ["holds Low // @accept step never taken: Res", 1],
  ["holds Low // @accept step never taken:", 1],
  ["holds Low // @accept label never reached", 1],
  ["holds Low // // @accept step never taken", 1],
  ["holds Low // @accept step never taken\n}\nmodel other { holds Low", 1],
])("a step that is never taken, in a model with %j", async (expected, status) => {
  const files = steps(expected, "action Reset { when x == 2  x := 0 }");
  await expectRemark(files, "Reset is never taken", status === 1, status);
});

test("accepting a doubt about one claim keeps it for another", async () => {
  const remark = { ...inventRemark("doubt", ["Low", "deadlock"]), message: "Low is moonlit" };
  const accepting = (names: string) => steps(`holds Low // @accept ${remark.code}: ${names}`);
  await expectRemark(accepting("Low"), remark.message, true, 1, [remark]);
  await expectRemark(accepting("Low, deadlock"), remark.message, false, 0, [remark]);
});

test("liveness without a fair behaviour fails its test, even if the configuration accepts the finding", async () => {
  const [config, fairness, message] = ["\\* @everystep holds Live", "WF_x(x' = 2)", "no behaviour satisfies"];
  await expectRemark(tla(config), message, false, 0);
  for (const own of [config, `${config}\n\\* @accept no fair behaviour`])
    expect(await run(tla(own, fairness), false)).toMatchObject({ status: 3, text: expect.stringContaining(message) });
});

test("a warning and an unchecked claim fail a strict test", async () => {
  await expectRemark(steps("holds Low", "invariant Other: x < 1"), "no model checks Other", true, 1);
  const { status, text } = await run(steps("", "property Kept: let d = x' - x: always (d > 0)"), true);
  expect([status, text]).toEqual([1, expect.stringContaining("expected no `W0107`")]);
});

test("a doubt outweighs an open question", async () => {
  const added = ["open", "doubt"].map((level) => inventRemark(level, ["Low"]));
  expect((await run(steps("holds Low"), true, added)).status).toBe(1);
});

test("a claim that is empty at the prover's size is in doubt, unless the model's own search tests it", async () => {
  const finding = findingOn("true of every behaviour", { name: "Low", text: "", span: { start: 0, end: 1 } });
  stubProof({ smallSearch: { constants: [{ name: "N", value: 1 }], states: 1, remarks: [finding] } });
  await expectRemark(steps("proved Low"), "at N = 1, Low is always true", true, 1);
  await expectRemark(steps("holds Low  proved Low"), "Low is always true", false, 0);
});
