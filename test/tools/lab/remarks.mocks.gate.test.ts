import { afterEach, expect, test, vi } from "vitest";
import * as caveats from "../../../src/check/caveats.js";
import { present } from "../../../src/core/base/present.js";
import { Source } from "../../../src/core/base/source.js";
import { withRemarks } from "../../../src/core/contracts/remark.js";
import type { CheckResult } from "../../../src/core/contracts/result.js";
import { type GradeOptions, gradeAnswer } from "../../../src/tools/lab/grade.js";
import { REMARKS_SKIPPED } from "../../../src/tools/lab/lab.js";
import { readLab } from "../../../src/tools/lab/read-lab.js";
import { inventRemark, inventRemarks } from "../../support/invented-remarks.js";
import { replaceableIn } from "../../support/replaceable.js";

const { checkWithCaveats } = replaceableIn(caveats);
afterEach(() => void vi.restoreAllMocks());

const client = (label: string, next: string) =>
  `fair process Client { ${label}: either { ok := true } or { goto ${next} } }`;

const labWith = (next: string, mark = "") => `spec Lab
var ok: bool = false
// @answer
${client("call", next)}
property Ends: eventually Client at done
${mark}
reachable Works: ok
model lab {
  // @accept step never taken
}`;

async function notesOn(lab: string, answer: string, options?: GradeOptions) {
  const grade = await gradeAnswer(present(readLab(lab).lab), new Source("answer", answer), options);
  expect(grade.status).toBe("right");
  return grade.notes;
}

/** Changes the whole check of an answer with the label `mine`. */
function amendAnswer(amend: (result: CheckResult) => CheckResult): void {
  vi.spyOn(replaceableIn(caveats), "checkWithCaveats").mockImplementation(async (model, ...rest) => {
    const result = await checkWithCaveats(model, ...rest);
    return model.source.text.includes("mine") ? amend(result) : result;
  });
}

test("a forced branch is a note, unless the solution has one too", async () => {
  const answer = client("mine", "mine");
  expect(await notesOn(labWith("done"), answer)).toEqual([expect.stringContaining("only stutters")]);
  expect(await notesOn(labWith("call"), answer)).toBeUndefined();
  expect(await notesOn(labWith("done"), answer, { remarks: false })).toBeUndefined();
});

test("a claim that a crash after the last statement would break is a note", async () => {
  const db = (lost: string) =>
    `process Db { write: cached := true  ack: acked := true  on crash { ${lost}  goto write } }`;
  const lab = `spec Cache
var cached: bool = false
var acked: bool = false
// @answer
${db("cached := acked")}
invariant Durable: acked => cached
model one { holds Durable }`;
  expect(await notesOn(lab, db("cached := false"))).toEqual(["a crash after the last statement would break Durable"]);
});

test("invented remarks are notes by their level, and show nothing that is hidden", async () => {
  amendAnswer((result) => withRemarks(result, inventRemarks(["Ends", "Works"])));
  const shown = ["doubt", "open", "caveat", "omen"].map((level) => inventRemark(level, []));
  expect(await notesOn(labWith("done"), client("mine", "done"))).toEqual(shown.map(({ message }) => message));
  expect(await notesOn(labWith("done", "// @hidden"), client("mine", "done"))).toEqual(
    shown.map(({ code }) => `a check reports "${code}" on Ends`),
  );
});

test("a limit in the search for remarks leaves the answer right", async () => {
  amendAnswer((result) => ({ ...result, cut: { kind: "time", seconds: 1 } }));
  expect(await notesOn(labWith("done"), client("mine", "done"))).toEqual([REMARKS_SKIPPED]);
});
