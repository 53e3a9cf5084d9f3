import { describe, expect, it } from "vitest";
import { present } from "../../../src/base/present.js";
import { check, compile } from "../../../src/index.js";
import { formatFinding } from "../../../src/report/findings.js";
import { findStutteringBranches } from "../../../src/steps/findings/stuttering-branches.js";

function modelOf(text: string) {
  const { model, diagnostics } = compile(text);
  if (model === undefined) throw new Error(diagnostics[0]?.message);
  return model;
}

function branchesIn(declarations: string): string[] {
  const model = modelOf(`spec T\nvar x: 0..2 = 0\nvar flag: bool = any\nchannel c of bool max 1\n${declarations}`);
  return findStutteringBranches(model).map(({ name, span }) => `${name} ${model.source.slice(span)}`);
}

const process = (step: string, fairness = "fair ") => `${fairness}process P(i in 0..1) {\n a: ${step}\n b: x := 1\n}\n`;
const STAY = "either { skip } or { goto a }";

describe("a branch of a fair step that only stutters", () => {
  it.each([
    [process(STAY), "P.a { goto a }"],
    [process(STAY, "strongly fair "), "P.a { goto a }"],
    [process("either { goto b } or { skip }\n goto a"), "P.a { skip }"],
    [process("while true { either { goto b } or { skip } }"), "P.a { skip }"],
    [process("either { when flag  goto a } or { skip }"), "P.a { when flag  goto a }"],
    [process("either { when flag } or { goto a }"), "P.a { goto a }"],
    [process("either { skip } or { x := x  goto a }"), "P.a { x := x  goto a }"],
    [process(`if flag { x := 2  goto b }\n ${STAY}`), "P.a { goto a }"],
    [process("pick stay in bool { if stay { goto a } }"), "P.a { goto a }"],
    [process("pick n in 0..2 { if n == 0 { x := 2 } else if n == 1 { goto a } }"), "P.a { goto a }"],
    [process("pick n in 0..2 { let go = n > 0\n if go { x := n } else { goto a } }"), "P.a { goto a }"],
    [`${process(STAY, "")}fairness weak(i in 0..1): P(i)`, "P.a { goto a }"],
    [`${process(STAY, "")}fairness strong(i in 0..1): P(i) when not P(i) at b`, "P.a { goto a }"],
    ["fair action A { either { x := 1 } or { skip } }", "A { skip }"],
    ["def Try { either { x := 1 } or { skip } }\naction A { Try }\nfairness weak: A", "A { skip }"],
  ])("is found in %j", (declarations, branch) => {
    expect(branchesIn(declarations)).toEqual([branch]);
  });

  it.each([
    process(STAY, ""),
    process("while flag { skip }"),
    process("if flag { goto a }"),
    process("either { when flag  goto a } or { when not flag }"),
    process("pick j in 0..1 { if x == j { goto a } }"),
    process("either { skip } or { goto done }"),
    process(`flag := not flag\n ${STAY}`),
    process("either { x := 2 } or { skip }"),
    process("either { goto a } or { goto a }"),
    `${process(STAY, "")}fairness weak(i in 0..1): P(i) when not P(i) at a`,
    "fair action A { receive m from c\n either { flag := m } or { skip } }",
    "fair action A { either { x := 1 } or { skip }\n flag := true }",
    "fair action A { for n in 0..1 { either { x := n } or { skip } } }",
  ])("is not found in %j", (declarations) => {
    expect(branchesIn(declarations)).toEqual([]);
  });

  it.each(["reference", "generated"] as const)("has advice that lets the process stay, with %s", async (engine) => {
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
      const { claims, findings } = await check(modelOf(text), { engine, continue: true });
      return { served: claims.at(-1)?.status, findings };
    };
    const { served, findings } = await outcomeOf(alternation);
    const instead = "fairness weak(i in 0..1): P(i) when not P(i) at away";
    expect(served).toBe("holds");
    expect(findings).toMatchObject([{ kind: "fair branch only stutters", name: "P.away", instead }]);
    expect(formatFinding(present(findings[0]))).toContain("write `goto done` there");
    for (const repaired of [
      alternation.replace("goto away }", "goto done }"),
      alternation.replace("fair ", "") + instead,
    ])
      expect(await outcomeOf(repaired)).toEqual({ served: "fails", findings: [] });
  });
});
