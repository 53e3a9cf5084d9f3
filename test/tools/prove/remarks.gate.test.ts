import { expect, it } from "vitest";
import { type RemarkedResult, remarksOf } from "../../../src/check/report/remarks/remarks.js";
import { withRemarks } from "../../../src/core/contracts/remark.js";
import { plain } from "../../../src/core/report/style.js";
import { check } from "../../../src/features/assembly/check.js";
import { partialSearchOf, smallSearchOf, withFindings } from "../../../src/tools/prove/finite/small-search.js";
import { Problem } from "../../../src/tools/prove/problem.js";
import { prove } from "../../../src/tools/prove/prove.js";
import { proofTable } from "../../../src/tools/prove/table/proof-table.js";
import { type ProofTable, provedClaimsOf } from "../../../src/tools/prove/table/result.js";
import { tlaTable } from "../../../src/tools/prove/tla/table/tla-table.js";
import { inventRemarks } from "../../support/invented-remarks.js";
import { formatProof, formatProofJson } from "../../support/proof-reports.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { moduleOf } from "./finite/support.js";
import { AMPLE_SECONDS, testSolver } from "./support.js";

useSmallBatches();

const solver = await testSolver();
const limits = { seconds: AMPLE_SECONDS, spareSeconds: 0 };
const codesOf = (result: RemarkedResult): string[] => remarksOf(result).map(({ code }) => code);
const codesOfTable = (table: ProofTable): string[] => codesOf({ ...table, claims: provedClaimsOf(table) });

const FLIP = "spec S  var x: 0..2 = 0  action A { when x < 2  x := 1 - x }";

it("shows an unknown remark of each level on an unrefuted claim", async () => {
  const text = `${FLIP}  invariant Low: x < 2  invariant Zero: x == 0`;
  const { model } = new Problem({ text });
  const invented = inventRemarks(["Low"]);
  const proof = await prove({ text }, solver, limits);
  const checked = withRemarks(await check(model, { claims: ["Low"] }), [...invented, ...inventRemarks(["Zero"])]);
  const searched = [smallSearchOf, partialSearchOf].map((read) => withFindings(proof, read(checked, [])));
  for (const result of [withRemarks(proof, invented), ...searched]) {
    expect(remarksOf(result)).toEqual(invented);
    const report = formatProof(result, { style: plain, source: model.source });
    for (const { message } of invented) expect(report.split(message)).toHaveLength(2);
    expect(report).toContain("In doubt: Low.");
    const { remarks } = JSON.parse(formatProofJson(result, model.source));
    expect(remarks).toMatchObject(invented.map(({ span: _, ...remark }) => remark));
  }
  const sized = withFindings(proof, smallSearchOf(checked, [{ name: "N", value: 2 }]));
  expect(remarksOf(sized)[0]?.message).toMatch(/^at N = 2, /);
});

const leaderOf = (claim: string): string => `spec S  var owner: 0..2 = 0
  procedure release() { give: owner := 0 }
  process P(i in 1..2) {
    var leads: bool = false
    take: when owner == 0  owner := i  leads := true
    work: release()  leads := false
    idle: skip
  }
  invariant Owns: forall i in 1..2: (${claim} or P(i) at {work, release}) => owner == i`;

it.each<[string[], string]>([
  [[], `${FLIP}  invariant Low: x < 2`],
  [["left side never true"], `${FLIP}  invariant Low: x == 2 => x == 0`],
  [["hidden race"], leaderOf("P(i).leads")],
  [["possible hidden race"], leaderOf("(P(i).leads and P(i) not at {idle, done})")],
  [["senders wait"], "spec S  channel c of bool max 1  action A { send true to c }  invariant One: len(c) <= 1"],
  [
    ["equal values add once"],
    "spec S  var n: int = 0  action A { n += 1 }  invariant One: sum({1 for i in 1..2 when n > i}) <= 1",
  ],
])("a proof and its table have the remarks %j", async (codes, text) => {
  const [proof, table] = [await prove({ text }, solver, limits), await proofTable({ text }, solver, limits)];
  expect([proof.status, codesOf(proof)]).toEqual(["proved", codes]);
  expect([table.status, codesOfTable(table)]).toEqual(["proved", codes]);
});

it("the table of a module has the findings of a check", async () => {
  const input = moduleOf("Init == x = 0\nNext == x = 0 /\\ x' = 1\nInv == x > 5 => x = 7");
  expect(codesOfTable(await tlaTable(input, solver, limits))).toEqual(["left side never true"]);
});
