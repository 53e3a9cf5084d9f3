import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { CHECKS } from "../../../src/check/decide/checks.js";
import { recall } from "../../../src/check/decide/recall.js";
import { joinResults } from "../../../src/check/monitor/join-results.js";
import { withoutRemarksOn, withRemarksOfOther } from "../../../src/check/outcome/carry-remarks.js";
import { formatInduction } from "../../../src/check/report/induction.js";
import { formatStrictLines, strictStatusOfCheck } from "../../../src/check/report/strict.js";
import { exitStatusOf } from "../../../src/cli/exit-status.js";
import { present } from "../../../src/core/base/present.js";
import { withRemarks } from "../../../src/core/contracts/remark.js";
import { plain } from "../../../src/core/report/style.js";
import { check, compile, formatReport, remarksOf, simulate } from "../../../src/index.js";
import { type Run, saveRun } from "../../../src/node/saved-run.js";
import { runInProcess, traceInProcess } from "../../stored/trace-in-process.js";
import { temporaryFolder } from "../../support/files.js";
import { inventRemark, inventRemarks, STRICT_STATUSES } from "../../support/invented-remarks.js";
import { byGroup } from "../../support/remarks.js";
import { formatHeadline } from "../../support/reports.js";
import { violations } from "../../support/schema.js";

async function checkFlip(claim: string) {
  const text = `spec Flip\nvar x: 0..2 = 0\naction Flip { x := 1 - x }\ninvariant Low: ${claim}\n`;
  const model = present(compile(text, { name: "flip.steps" }).model);
  return { model, source: model.source, result: await check(model, { engine: "reference" }) };
}

function save(run: Run): string {
  const path = join(temporaryFolder(), "a.run");
  saveRun(path, run);
  return path;
}

const { model, source, result: clean } = await checkFlip("x < 2");

describe.each(Object.entries(STRICT_STATUSES))("an invented remark of the level %s", (level, strict) => {
  const remark = inventRemark(level, ["Low"]);
  const { span: _, ...inJson } = remark;
  const result = withRemarks(clean, [remark]);
  const released = result;

  it("is in the reports of a check and of induction", () => {
    expect(remarksOf(released)).toEqual([remark]);
    expect(formatReport(released, { model })).toContain(remark.message);
    expect(formatInduction(recall(result), present(result.claims[1]), { style: plain, source })).toContain(
      remark.message,
    );
    const document = JSON.parse(formatReport(released, { model, format: "json" }));
    expect(document).toMatchObject({ status: "holds", remarks: [inJson] });
    expect(violations("check", document)).toEqual([]);
  });

  it("has the headline and the strict status of its level", () => {
    const headline = formatHeadline(result, plain);
    expect(headline.includes(remark.message)).toBe(level !== "note" && level !== "assumption");
    expect(headline.includes("every reachable state")).toBe(level !== "doubt");
    expect(exitStatusOf(recall({ status: strictStatusOfCheck(result, []) }))).toBe(strict);
    expect(formatStrictLines(result, [], plain)).toHaveLength(strict === 0 ? 0 : 1);
  });

  it("is in the reports of a simulation", async () => {
    const walked = await simulate(model, { runs: 1, steps: 2, seed: 1, engine: "reference" });
    const runs = withRemarks(walked, [remark]);
    expect(formatReport(runs, { model })).toContain(remark.message);
    expect(JSON.parse(formatReport(runs, { format: "json" })).remarks).toEqual([inJson]);
  });

  it("is in a saved run", async () => {
    expect((await traceInProcess(save({ result: released, source }), [])).stdout).toContain(remark.message);
  });
});

describe("remarks", () => {
  it("name the claim of a finding in the headline", async () => {
    const { result } = await checkFlip("x == 2 => x == 0");
    expect(formatHeadline(result, plain)).toContain("In doubt: Low.");
  });

  it("include the warnings of a saved run", async () => {
    const warnings = ["W0104", "W0101"].map((code) => ({ code, message: "look" }));
    const { stdout } = await traceInProcess(save({ result: clean, source, warnings }), []);
    expect(stdout).toContain("in doubt because of the warning W0104.");
  });

  it("print no control characters", () => {
    const remarks = inventRemarks(["Low"]).map((each) => ({ ...each, message: "\u001b[2J" }));
    const result = withRemarks(clean, remarks);
    expect([formatReport(result), ...remarksOf(result).map(({ message }) => message)].join()).not.toContain("\u001b");
  });

  it("of two searches are joined", () => {
    const [first, later] = [withRemarks(clean, inventRemarks(["A"])), withRemarks(clean, inventRemarks(["Low"]))];
    expect(byGroup(joinResults(first, later)).general).toEqual(inventRemarks(["A", "Low"]));
    expect(withoutRemarksOn("A", joinResults(first, later))).toEqual(later);
    expect(withoutRemarksOn("A", first)).toEqual(clean);
  });

  it("of a PlusCal algorithm reach the result of its translation", () => {
    const ofAlgorithm = withRemarks(clean, [inventRemark("open", ["Low"])]);
    const result = present(CHECKS.versions).join(clean, ofAlgorithm, { isRenewed: false, seconds: undefined });
    expect(remarksOf(result)).toMatchObject([{ level: "open", message: expect.stringContaining("in the algorithm") }]);
  });

  it("name a finding that only the algorithm has", async () => {
    const { result: vacuous } = await checkFlip("x == 2 => x == 0");
    expect(formatHeadline(withRemarksOfOther(clean, vacuous, "algorithm"), plain)).toContain("Low has a finding");
    expect(withRemarksOfOther(vacuous, vacuous, "algorithm")).toEqual(vacuous);
  });

  it("of a simulation are not needed for `always p`, which it checks", async () => {
    const temporal = present(compile(`${source.text}property P: always x < 2`).model);
    const options = { runs: 1, engine: "reference" } as const;
    expect((await simulate(temporal, options)).checked).toContainEqual({ kind: "property", name: "P" });
    expect(remarksOf(await simulate(temporal, { ...options, claims: ["P"] }))).toEqual([]);
  });

  it("of `induct` include the warnings", async () => {
    const path = join(temporaryFolder(), "flip.steps");
    writeFileSync(path, `${source.text}def back(p) = always (p => eventually x == 0)\nproperty P: back(x == 1)`);
    const { stdout } = await runInProcess("induct", [path, "--claim", "Low", "--workers", "1", "--format", "json"]);
    expect(JSON.parse(stdout).remarks).toMatchObject([{ code: "W0104" }]);
  });
});

const LEADER = `spec Leader
var lock: bool = false
procedure acquire() { a: when not lock  lock := true }
procedure release() { r: lock := false }
process P(i in 1..2) {
  var leads: bool = false
  s: acquire()  leads := true
  w: release()  leads := false
}
invariant One: not (P(1).leads and P(2).leads)
`;

describe("evidence", () => {
  it("of a variant is shown, but never replayed on the spec", async () => {
    const { claims, faults } = (await checkFlip("x < 1")).result;
    const evidence = { claims, faults, premise: "at full moon" };
    const result = withRemarks(clean, [{ ...inventRemark("doubt", ["Low"]), evidence }]);
    expect(formatReport(result)).toContain("At full moon, this would happen.\nLow fails");
    expect(formatReport(result, { format: "mermaid" })).toContain("at full moon, Low fails");
    expect(() => formatReport(result, { model, format: "svg" })).toThrow("only of an edited copy");
    expect((await traceInProcess(save({ result, source }), ["--format", "svg"])).status).toBe(2);
  });

  it("with a damaged trace is refused", async () => {
    const failed = present((await checkFlip("x < 1")).result.claims[1]);
    const evidence = { claims: [{ ...failed, trace: { ...present(failed.trace), variables: [] } }], faults: [] };
    const result = withRemarks(clean, [{ ...inventRemark("doubt", ["Low"]), evidence }]);
    expect((await traceInProcess(save({ result, source }), [])).stderr).toContain("remarks[0]");
  });

  it.each(["mermaid", "markdown", "svg"])("of a hidden race is drawn as %s by `check` alone", async (format) => {
    const leader = present(compile(LEADER, { name: "leader.steps" }).model);
    const result = await check(leader, { engine: "reference" });
    expect(remarksOf(result)).toMatchObject([{ code: "hidden race", level: "doubt", claims: ["One"] }]);
    const path = save({ result, source: leader.source });
    const refused = { status: 2, stdout: "", stderr: expect.stringContaining("E0723") };
    expect(await traceInProcess(path, ["--format", format])).toMatchObject(refused);
    const spec = `${path}.steps`;
    writeFileSync(spec, LEADER);
    const drawn = await runInProcess("check", [spec, "--engine", "reference", "--format", format]);
    expect(drawn.stdout).toContain("one more label at a call");
  });
});
