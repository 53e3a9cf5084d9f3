import { expect, it } from "vitest";
import { withRemarks } from "../../src/core/contracts/remark.js";
import { check } from "../../src/features/assembly/check.js";
import type { ProofTable } from "../../src/tools/prove/table/result.js";
import { inventRemark, STRICT_STATUSES } from "../../test/support/invented-remarks.js";
import { forAnyResult } from "../../test/support/reports.js";
import { headlineOf } from "../proof/headline.js";
import { checkSpec } from "../worker/check.js";
import { modelOf } from "../worker/compile.js";
import { drawGraph } from "../worker/graph.js";

const text = "spec S  var x: 0..2 = 0  action A { x := 1 - x }  invariant Low: x < 2";
const spec = { file: "s.steps", text, files: {}, model: undefined, constants: {} };
const context = { signal: new AbortController().signal, progress: () => undefined };
const levels = Object.keys(STRICT_STATUSES);
const isWarning = (level: string): boolean => level !== "assumption" && level !== "note";

it.each(levels)("a check and its HTML report show an unknown remark of the level %s", async (level) => {
  for (const claims of [["Low"], []]) {
    const remark = inventRemark(level, claims);
    const result = withRemarks(await check(await modelOf(spec)), [remark]);
    const report = await checkSpec({ spec, result: result }, context);
    if (report.errors !== undefined) throw new Error("the spec has errors");
    const listed = [...report.findings, ...report.notes].map(({ message }) => message);
    expect([report.headline, ...report.assumed, ...listed].join()).toContain(remark.message);
    expect(report.hasGap).toBe(claims.length > 0 && isWarning(level));
  }
});

it.each(levels)("a proof table shows an unknown remark of the level %s", (level) => {
  const remark = inventRemark(level, ["Low"]);
  const table: ProofTable = {
    status: "proved",
    constants: [],
    every: undefined,
    columns: [],
    rows: [{ kind: "written", name: "Low", formula: "x < 2", span: undefined, cells: [] }],
    smallSearch: { constants: [], states: 2, remarks: [remark] },
    remarks: [],
  };
  expect(forAnyResult(headlineOf)(table, () => false)).toMatchObject({
    tone: isWarning(level) ? "warn" : "good",
    text: expect.stringContaining(remark.message),
  });
});

it("a property that cannot be checked leaves the other claims their verdicts", async () => {
  const moves = "spec S  var n: int = 0  action A { n := 1 }  property Moves: always let c = n: eventually n > c";
  expect(await checkSpec({ spec: { ...spec, text: moves } }, context)).toMatchObject({ status: "incomplete" });
  const broken = { ...spec, text: `${moves}  invariant Zero: n == 0` };
  expect(await checkSpec({ spec: broken }, context)).toMatchObject({ headline: "Fails: Zero." });
});

it("a check that refuses a line shows it as an error, with its hint", async () => {
  const [code, line] = ["E0655", "model m { bounded numbers 2, numbers.other 3 }"];
  const refused = { ...spec, text: `spec S  var n: int = 0  action A { n += 1 }\n${line}` };
  const { errors } = await checkSpec({ spec: refused }, context);
  expect(errors).toMatchObject([{ code, line: 2, excerpt: line, hint: expect.any(String) }]);
});

it("an endless spec gets its verdict, and a graph unless a claim needs its true numbers", async () => {
  const endless = { ...spec, text: "spec S  var n: int = 0  action A { n += 1 }  invariant Natural: n >= 0" };
  expect(await checkSpec({ spec: endless }, context)).toMatchObject({
    headline: "Holds however large `n` grows.",
    assumed: [expect.stringContaining("overflow")],
  });
  const draw = (by: string[]) => drawGraph({ spec: endless, by, withLabels: undefined, isAutomatic: false }, context);
  expect([await draw([]), await draw(["Natural"])]).toMatchObject([{ kind: "done" }, { kind: "done" }]);
  const even = { ...endless, text: "spec S  var n: int = 0  action A { n += 2 }  invariant Even: n mod 2 == 0" };
  const refused = await drawGraph({ spec: even, by: [], withLabels: undefined, isAutomatic: false }, context);
  expect(refused).toEqual({ kind: "endless", growing: "n" });
});

it("a claim of another model gets no button, and its failure is no surprise", async () => {
  const two = { ...spec, text: `${text}  invariant Zero: x == 0  model a { holds Low }  model b { fails Zero }` };
  expect(await checkSpec({ spec: two }, context)).toMatchObject({ status: "holds", unchecked: [] });
  const all = await checkSpec({ spec: { ...two, allClaims: true } }, context);
  expect(all).toMatchObject({ headline: "Fails: Zero.", surprises: undefined });
  expect(all).not.toHaveProperty("remark");
});

it("lists a warning about the claim of a module", async () => {
  const module = "---- MODULE M ----\nVARIABLE x\nSpec == x = 0 /\\ [][x' = 1]_x\nZero == x = 0\n====";
  const files = { "M.cfg": "SPECIFICATION Spec PROPERTY Zero" };
  const report = await checkSpec({ spec: { ...spec, file: "M.tla", text: module, files } }, context);
  expect(report).toMatchObject({ status: "holds", hasGap: true, notes: [{ code: "W0304" }] });
});
