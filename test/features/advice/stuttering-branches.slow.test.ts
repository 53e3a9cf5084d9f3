import { describe, expect, it, onTestFinished, vi } from "vitest";
import type { InternalOptions, Progress } from "../../../src/check/options.js";
import { ForcedBranches } from "../../../src/check/temporal/forced-branches.js";
import { present } from "../../../src/core/base/present.js";
import { Unsupported } from "../../../src/core/contracts/language/unsupported.js";
import { listRemarks, subjectOf } from "../../../src/core/contracts/remark.js";
import { check } from "../../../src/features/assembly/check.js";
import { compile } from "../../../src/index.js";
import { byGroup } from "../../support/remarks.js";
import { useSmallBatches } from "../../support/small-batches.js";

useSmallBatches();

function modelOf(text: string) {
  const { model, diagnostics } = compile(text);
  if (model === undefined) throw new Error(diagnostics[0]?.message);
  return model;
}

const HEAD = "spec T\nvar x: 0..2 = 0\nvar flag: bool = true\nproperty Set: eventually x == 1\ndone when true\n";

/** Requires that `Set` holds, and that both engines find the same. */
async function branchesIn(declarations: string, options: InternalOptions = {}): Promise<string[]> {
  const model = modelOf(HEAD + declarations);
  const { status, findings, notes } = byGroup(await check(model, { ...options, engine: "reference" }));
  expect(status).toBe("holds");
  const compiled = await check(model, { ...options, engine: "generated" });
  expect([byGroup(compiled).findings, byGroup(compiled).notes]).toEqual([findings, notes]);
  return findings.flatMap((each) =>
    each.code === "fair branch only stutters" ? `${subjectOf(each)} ${model.source.slice(each.span)}` : [],
  );
}

const process = (step: string, fairness = "fair ") => `${fairness}process P(i in 0..1) {\n a: ${step}\n b: x := 1\n}\n`;
const STAY = "either { skip } or { goto a }";

const retry = (call: string, fairness = "fair ") => `procedure rpc(): bool { call: ${call} }
procedure retry() { while true { let ok = rpc()  if ok { break } } }
${fairness}process C { start: retry()  end: x := 1 }\n`;
const CALL = "either reply { return true } or timeout { return false }";

const queue = (onBad: string, kind = "", fairness = "fair ") => `channel c of bool max 2${kind && `, ${kind}`}
init { send false to c  send true to c }
${fairness}process W { while true { work: receive good from c  if good { x := 1 } else { ${onBad} } } }\n`;
const REQUEUE = "send good to c";
const ASSIGN = "action A(n in 0..1) { x := n }\n";
const ACTIVITY = "checking with weaker fairness";

describe("a branch of a fair step that only stutters", () => {
  it.each([
    [process(STAY), "P.a { goto a }"],
    [process(STAY, "strongly fair "), "P.a { goto a }"],
    [process("either { goto b } or { skip }\n goto a"), "P.a { skip }"],
    [process("while true { either { goto b } or { skip } }"), "P.a { skip }"],
    [process("either { when flag  goto a } or { skip }"), "P.a { when flag  goto a }"],
    [process("either { when flag } or { goto a }"), "P.a { goto a }"],
    [process("either { when flag } or { when x == 0  goto a }"), "P.a { when x == 0  goto a }"],
    [process("either { skip } or { x := x  goto a }"), "P.a { x := x  goto a }"],
    [process("either { skip } or { flag := false  goto a }"), "P.a { flag := false  goto a }"],
    [process("pick stay in bool { if stay { goto a } }"), "P.a stay"],
    [process("pick n in 0..2 { let go = n > 0\n if go { x := n } else { goto a } }"), "P.a { goto a }"],
    [`${process(STAY, "")}fairness weak(i in 0..1): P(i)`, "P.a { goto a }"],
    [`${process(STAY, "")}fairness weak: P(_)`, "P.a { goto a }"],
    [`${process(STAY, "")}fairness strong(i in 0..1): P(i) when flag`, "P.a { goto a }"],
    [`type Id = symmetric 2\nfair process P(i in Id) { a: ${STAY}  b: x := 1 }`, "P.a { goto a }"],
    [`fair process P { a: ${STAY}  b: x := 1  on crash { when flag  flag := false  goto a } }`, "P.a { goto a }"],
    [retry(CALL), "C.rpc.call { return false }"],
    [retry("pick ok in bool { return ok }"), "C.rpc.call call"],
    [`${retry(CALL, "")}fairness weak: C.start or C.rpc or C.end`, "C.rpc.call { return false }"],
    ["fair action A { either { x := 1 } or { skip } }", "A { skip }"],
    ["fair action A((m, n) in {(x, 1)}, k in m..n) { either { x := k } or { skip } }", "A { skip }"],
    ["def Try { either { x := 1 } or { skip } }\naction A { Try }\nfairness weak: A", "A { skip }"],
    [
      `${process("either { when i == 0  goto a } or { when i == 1 }", "")}fairness weak: P(_)`,
      "P.a { when i == 0  goto a }",
    ],
    [queue(REQUEUE), `W.work { ${REQUEUE} }`],
    [queue(REQUEUE, "duplicating"), `W.work { ${REQUEUE} }`],
    [`${ASSIGN}fairness weak: A(_)`, `A ${ASSIGN.trim()}`],
    ["action A { x := 1 }\naction B { flag := true }\nfairness weak: A or B", "B action B { flag := true }"],
    ["fair action A(n in 0..149) { either { x := 1 } or { skip } }", "A { skip }"],
  ])("is found in %j", async (declarations, branch) => {
    expect(await branchesIn(declarations)).toEqual([branch]);
  });

  const FLIP = "fair action Flip { flag := not flag }";

  it.each([
    process("while flag { skip }", "strongly fair ") + FLIP,
    process("either { when flag  goto a } or { when not flag }", "strongly fair ") + FLIP,
    queue("skip", "duplicating"),
    queue("skip", "fifo, duplicating"),
    `${queue("skip", "duplicating", "")}fairness weak: W.work`,
    queue(REQUEUE, "fifo"),
    `${queue(REQUEUE)}fairness weak: W when x' == 1`,
    `${ASSIGN}fairness weak(n in 0..1): A(n)`,
    retry("return not flag", "strongly fair ") + FLIP,
    process("either { x := 2 } or { skip }"),
    "fair process P { a: either { x := 1 } or { x := 1  goto a }  on crash { when x == 0  goto a } }",
    `${retry(CALL)}fairness strong: C.rpc.reply`,
    `${process(STAY)}fair action A { x := 1 }`,
    "action A { either { x := 1 } or { skip } }\nfairness weak: A when x' != x",
    "fair action A(n in 0..1) { either { x := 1 } or { when n == 0 } }",
  ])("is not found in %j", async (declarations) => {
    expect(await branchesIn(declarations)).toEqual([]);
  });

  it("is found with dead locals reset", async () => {
    const declarations = `fair process P { var t: 0..1 = 0  s: t := 1  a: ${STAY}  b: x := 1 }`;
    expect(await branchesIn(declarations, { reduce: true })).toEqual(["P.a { goto a }"]);
  });

  it("is found in a part of the states", async () => {
    const model = modelOf(`${HEAD}${retry(CALL)}var n: int = 0\naction Count { n += 1 }`);
    const { findings } = byGroup(await check(model, { maxStates: 50 }));
    expect(findings).toMatchObject([{ details: { name: "C.rpc.call" }, claims: ["Set"] }]);
  });

  it.each([
    [STAY, true],
    ["if i == 1 and x == 0 { goto a }", false],
    ["either { skip } or { when flag  flag := false  goto a }", false],
  ])("needs no search, and is sought only if a step with a choice stutters: %s", async (step, isSought) => {
    const activities: unknown[] = [];
    const onProgress = ({ activity }: Progress) => activities.push(activity);
    await branchesIn(process(step), { isSupervised: true, onProgress, onProvisional: () => expect.unreachable() });
    expect(activities.includes(ACTIVITY)).toBe(isSought);
  });

  it.each(["reference", "generated"] as const)("is left open by an interrupt of the %s engine", async (engine) => {
    const controller = new AbortController();
    const onProgress = ({ activity }: Progress) => activity === ACTIVITY && controller.abort();
    const options: InternalOptions = { engine, isSupervised: true, onProgress, signal: controller.signal };
    const general = [{ code: "variant unfinished", level: "open", claims: ["Set"] }];
    const result = await check(modelOf(HEAD + process(STAY)), options);
    expect(byGroup(result)).toMatchObject({ status: "holds", cut: undefined, general });
  });

  it("is left undecided if the compiled engine refuses", async () => {
    const find = vi.spyOn(ForcedBranches.prototype, "find").mockImplementation(() => {
      throw new Unsupported("steps", undefined);
    });
    onTestFinished(() => find.mockRestore());
    const general = [{ code: "forced branch undecided", level: "caveat", claims: ["Set"] }];
    expect(byGroup(await check(modelOf(HEAD + process(STAY))))).toMatchObject({ status: "holds", general });
  });

  it.each([true, false])("is found for a refinement, with symmetry %s", async (symmetry) => {
    const read = () => "spec Goal\nvar x: 0..2 = 0\nfair action Set { x := 1 }";
    const steps = `type Id = symmetric 2\nfair process P(i in Id) { a: ${STAY}  b: x := 1 }`;
    const { model } = compile(`${HEAD}${steps}\nrefines Goal from "goal.steps" with { x = x }`, { read });
    for (const engine of ["reference", "generated"] as const) {
      const { findings } = byGroup(await check(present(model), { engine, symmetry }));
      expect(findings.at(-1)).toMatchObject({ details: { name: "P.a" }, claims: ["Set", "Goal"] });
    }
  });

  it("has advice that shows the bug", async () => {
    const alternation = `spec Alternation
var turn: 0..1 = 0
fair process P(i in 0..1) {
  away: either { skip } or { goto away }
  wait: when turn == i
  cs:   turn := 1 - i
        goto away
}
property Served: forall i in 0..1: P(i) at wait ~> P(i) at cs
`;
    const outcomeOf = async (text: string) => {
      const result = await check(modelOf(text), { continue: true });
      return { served: result.claims.at(-1)?.status, findings: listRemarks("finding", result) };
    };
    const { served, findings } = await outcomeOf(alternation);
    const instead = "fairness weak(i in 0..1): P(i) when not P(i) at away";
    expect(served).toBe("holds");
    expect(findings).toMatchObject([
      { code: "fair branch only stutters", details: { name: "P.away" }, message: expect.stringContaining(instead) },
    ]);
    expect(findings[0]?.message).toContain("without which Served would fail");
    for (const repaired of [
      alternation.replace("goto away }", "goto done }"),
      alternation.replace("fair ", "") + instead,
    ])
      expect(await outcomeOf(repaired)).toEqual({ served: "fails", findings: [] });
  });
});
