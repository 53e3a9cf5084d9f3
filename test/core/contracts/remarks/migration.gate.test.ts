import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { withUnfinished } from "../../../../src/check/outcome/unfinished.js";
import { migrateResult, type StoredCheck } from "../../../../src/check/remarks/migration.js";
import { listAdvice } from "../../../../src/check/report/advice/after-check.js";
import { listHeadlineSentences } from "../../../../src/check/report/remarks/placement.js";
import { listRemarks } from "../../../../src/core/contracts/remark.js";
import { remarksOnCaveat } from "../../../../src/core/contracts/remarks/caveat.js";
import { check } from "../../../../src/features/assembly/check.js";
import { formatReport, check as libraryCheck, remarksOf } from "../../../../src/index.js";
import { root } from "../../../support/command.js";
import { projectFiles } from "../../../support/files.js";
import { claim, result as holding } from "../../../support/results.js";
import { modelOf } from "../../../support/spec.js";

const span = { start: 1, end: 2 };
const reworded = <T>(data: T): T =>
  JSON.parse(JSON.stringify(data, (key, value) => (key === "message" || key === "advice" ? "other words" : value)));

function migrated(members: Partial<StoredCheck>) {
  const { remarks, ...verdicts } = holding();
  return migrateResult({ ...verdicts, ...members });
}

it("the library and JSON have the same list, in which an uncalled procedure has its own code", async () => {
  const model = modelOf(`spec S
var x: 0..1 = 0
procedure spare() { s: x := 0 }
fair process P { a: x := 1 }
property Ends: eventually x == 1`);
  const result = await libraryCheck(model);
  const expected = [
    { code: "procedure never called", level: "doubt", claims: [], details: { name: "spare" } },
    { code: "fairness assumed", level: "assumption", claims: ["Ends"] },
  ];
  expect(result.remarks).toMatchObject(expected);
  expect(remarksOf(result)).toEqual(result.remarks);
  expect(JSON.parse(formatReport(result, { format: "json" }))).toMatchObject({ version: 2, remarks: expected });
});

it.each([
  ["procedure never called", { kind: "step never taken", code: "procedure never called", name: "send" }],
  ["arm never used", { kind: "left side never true", code: "arm never used", claim: "Reg" }],
  ["fair action omits variables", { kind: "fair to nothing", name: "Ask", unassigned: ["y"] }],
  ["omen", { kind: "step never taken", code: "omen", name: "A" }],
  ["constructor", { kind: "constructor", name: "A" }],
])("a stored finding gets its own code: %s", (code, old) => {
  const { remarks } = migrated({ findings: [{ ...old, span, message: "words" }] });
  expect(remarks).toMatchObject([{ code, level: "doubt", message: "words", span }]);
});

it("a stored exit of the spec is no interrupt", () => {
  const cut = { kind: "interrupted", isBySpec: true, isAccepted: true } as const;
  expect(migrated({ cut }).cut).toEqual({ kind: "exit", isAccepted: true });
  expect(migrated({ cut: { kind: "interrupted" } }).cut).toEqual({ kind: "interrupted" });
});

it("JSON names a `linearizable` claim by its keyword", () => {
  const claims = [claim("Reg", "holds", { linearizable: { maxPending: 1 } }), claim("Low", "holds")];
  const document = JSON.parse(formatReport(holding({ claims }), { format: "json" }));
  expect(document.claims).toMatchObject([{ kind: "linearizable" }, { kind: "invariant" }]);
});

it("a stored note gets its own code and its claim", () => {
  const { remarks } = migrated({
    notes: [{ kind: "branch never taken", weakness: "idle part", name: "I", span, message: "words" }],
  });
  expect(remarks).toMatchObject([{ code: "idle part", level: "note", claims: ["I"] }]);
});

it.each([
  ["v keeps growing, and has reached 12 elements in a random run", { gainsElements: true, amount: "12 elements" }],
  ["v keeps growing, and has reached a size of 7", { gainsElements: false, amount: "7", reached: 7 }],
])("a stored note on growth gets the details of its sentence: %s", (message, details) => {
  expect(migrated({ notes: [{ kind: "variable grows", name: "v", span, message }] }).remarks).toMatchObject([
    { details },
  ]);
});

it.each([
  ["var v: seq of bool = []\naction A { v := append(v, true) }", true],
  ["var v: int = 0\naction A { v += 1 }", false],
])("what grows in %j is a detail", async (text, isFilling) => {
  const result = await check(modelOf(`spec S\n${text}`), { maxStates: 100 });
  expect(listRemarks("note", result).map(({ details }) => details?.gainsElements)).toEqual([isFilling]);
});

it("the button for a race chooses the model that the spec has, whatever the advice says", async () => {
  const model = modelOf(`spec S
var n: 0..2 = 0
process P(i in 1..2) { add: n += 1 }
invariant Total: (forall i in 1..2: P(i) at done) => n == 2
model plain { }
model real { memory sequential }`);
  const { remarks, ...verdicts } = await check(model);
  const stored = migrateResult({ ...verdicts, ownRemarks: remarks.map(({ details, ...remark }) => remark) });
  for (const each of [reworded({ ...verdicts, remarks }), stored])
    expect(listAdvice(each, model).map(({ repair }) => repair)).toMatchObject([{ model: "real", text: "" }]);
});

it("a headline says only once that the search for a label was stopped, whatever its name is", () => {
  const callCaveat = { claims: [], faults: [], undecided: { claims: ["I"], reason: "that search was stopped" } };
  const stopped = holding({ remarks: remarksOnCaveat({ ...callCaveat, code: "hidden race" }) });
  const result = withUnfinished(stopped, "the search for races at calls", ["I"], { caveat: "hidden race" });
  const ownRemarks = listRemarks("general", result).map(({ details, ...remark }) => remark);
  for (const each of [reworded(result), migrated({ callCaveat, ownRemarks })])
    expect(listHeadlineSentences(each)).toEqual([]);
  expect(listHeadlineSentences(withUnfinished(stopped, "another search", ["I"]))).toHaveLength(1);
});

it("only the migration names the old members", () => {
  const source = projectFiles().filter((path) => /^(src|explorer)\/.*\.tsx?$/.test(path) && !path.includes("/test/"));
  const members = /\b(crashCaveats|callCaveat|ownRemarks)\b|\.assumes\b/;
  const found = source.filter(
    (path) => !path.includes("/generated/") && members.test(readFileSync(join(root, path), "utf8")),
  );
  expect(found).toEqual(["src/check/remarks/migration.ts"]);
});

it.each([
  ["invariant Mutex", { kind: "invariant", name: "Mutex" }],
  ["step invariant I!Grows", { kind: "step invariant", name: "I!Grows" }],
  ["always possible Home", { kind: "always possible", name: "Home" }],
  ["postcondition Accepted", { kind: "postcondition", name: "Accepted" }],
  ["done when", { kind: "done when", name: "" }],
  ["the initial values", undefined],
  ["a step", undefined],
])("a stored error in `%s` gets its subject", (during, subject) => {
  const fault = { kind: "range", message: "m", span, parts: [] } as const;
  const { faults } = migrated({ faults: [{ fault, during, step: undefined, trace: { states: [], variables: [] } }] });
  expect(faults.map((each) => each.subject)).toEqual([subject]);
});
