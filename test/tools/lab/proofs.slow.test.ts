import { describe, expect, it } from "vitest";
import { formatGrades } from "../../../src/cli/pool/grade-report.js";
import { present } from "../../../src/core/base/present.js";
import { Source } from "../../../src/core/base/source.js";
import { plain } from "../../../src/core/report/style.js";
import { gradeAnswer } from "../../../src/tools/lab/grade.js";
import { handoutOf } from "../../../src/tools/lab/handout.js";
import { formatHint } from "../../../src/tools/lab/hint-text.js";
import { readLab } from "../../../src/tools/lab/read-lab.js";
import { textOf } from "../../support/models.js";
import { useSmallBatches } from "../../support/small-batches.js";
import { testSolver } from "../prove/support.js";

useSmallBatches();

const solver = await testSolver();
const labOf = (text: string) => present(readLab(text).lab);

async function grade(lab: string, answer: string): Promise<string> {
  const options = { loadSolver: async () => solver };
  const { status, cause, hint } = await gradeAnswer(labOf(lab), new Source("answer", answer), options);
  return `${status}: ${cause}\n${hint ? formatHint(hint, plain) : ""}`;
}

describe("the invariant of Dijkstra's mutex", () => {
  const lab = textOf("docs/teaching/labs/12-invariant.steps");
  const lemmas = `invariant Up: forall i in Proc: P(i) at {look, cs} => flag[i]
    def passed(i: Proc, j: Proc) = P(i) at cs or P(i) at look and P(i).next > j
    invariant OneWay: forall i, j in Proc: i == j or not passed(i, j) or not passed(j, i)`;

  it("accepts added lemmas, also in the handout", async () => {
    const handout = handoutOf(labOf(lab));
    expect(await grade(handout, handout + lemmas)).toBe("right: \n");
    expect(await grade(handout, handout)).toMatch(/^wrong: `OneInside` is not inductive.*look → cs/s);
  });

  it("accepts its solution", async () => {
    expect(await grade(lab, lab)).toBe("right: \n");
  });

  it.each([
    ["false", /^wrong: `Reason` fails/],
    ["flag[turn + 1] or true", /^wrong: .*Reason/],
    [`true\n${lemmas} or N > 3\nassume N <= 3`, /^wrong: `OneInside` is not inductive with N = 4/],
    ["true\ninvariant Down: not flag[1]", /^wrong: `Down` fails.*raise → look/s],
  ])("rejects %s", async (answer, expected) => {
    expect(await grade(lab, `invariant Reason: ${answer}`)).toMatch(expected);
  });
});

it("proves the bakery's rule, and shows a mistake at a distance that no test tries", async () => {
  const lab = textOf("docs/teaching/labs/10-bakery.steps");
  expect(await grade(lab, lab)).toBe("right: \n");
  const wrong = lab.replace("number[j] == 0 or", "$& number[i] == number[j] + 777 or");
  expect(await grade(lab, wrong)).toMatch(/^unproved: .*`FirstCome` is not inductive.*number = [^\n]*: 778/s);
});

const box = (mark: string, more = "") => `spec Box
const N = 2
var x: int = 0
var y: int = 0
// @answer
def mayAdd = y < N
action Add { when mayAdd  x := x + 1  y := y + 1 }
done when true
invariant Fits: x <= N
${more}
${mark}
model lab { holds Fits  proved Fits for every N }`;
const RULE = "def mayAdd = y < N";

it.each([
  ["x == y", /^right/],
  ["true\nconstraint Equal: x == y\ninvariant Fits: true", /^wrong: `Fits` is not inductive/],
  ["x == y and N <= 3", /^wrong: `Reason` fails with N = 4/],
  ["x == y and 6 div (4 - N) != 77", /^wrong: .*divisor must be positive with N = 4/],
  ["x == y and (exists k in Few: true)\ntype Few = N..3", /^(wrong|unproved)/],
  ["x == y and (exists k in Many: true)\ntype Many = 2..N", /^(wrong|unproved)/],
  ["x == y and K <= 3\nconst K: 0..3 = N", /^(wrong|unproved)/],
])("grades the invariant %s without the hidden one", async (answer, expected) => {
  const lab = box("// @prove", "// @answer\ninvariant Reason: x == y\n// @hidden\ninvariant Same: x == y");
  expect(await grade(lab, `${RULE}\ninvariant Reason: ${answer}`)).toMatch(expected);
});

it.each([
  ["", " or N == 7", /^right/],
  ["// @prove", "", /^unproved: no proof of `Fits` for every N: `Fits` is not inductive/],
  ["// @prove with found lemmas", "", /^right/],
  ["// @prove with found lemmas", " or N == 3", /^wrong: `Fits` fails with N = 3/],
])("grades a rule with the mark '%s'%s", async (mark, more, expected) => {
  expect(await grade(box(mark), RULE + more)).toMatch(expected);
});

it.each([
  ["x == y", /^right/],
  ["true", /^wrong: `Fits` is not inductive/],
])("grades the inductive invariant %s without the hidden one", async (answer, expected) => {
  const claims = "// @answer\ninductive invariant Reason: x == y\n// @hidden\ninvariant Same: x == y";
  const lab = box("// @prove", claims).replaceAll("int =", "0..N =").replace("holds Fits", "holds Fits, Reason");
  const bounded = lab.replace("x := x + 1", "if x < N { x := x + 1 }").replace("x <= N", "x == N => y == N");
  expect(await grade(bounded, `${RULE}\ninductive invariant Reason: ${answer}`)).toMatch(expected);
});

it("gives no score without a solver", async () => {
  const options = { loadSolver: async () => "no Z3" };
  const { status, cause } = await gradeAnswer(labOf(box("// @prove")), new Source("a", RULE), options);
  const rows = [{ status, cause, ignored: [], name: "ada", file: "a", seconds: 0 }];
  expect(formatGrades("lab", rows, "table")).toBe("? ada  unproved    no proof of `Fits` for every N: no Z3\n");
  expect(formatGrades("lab", rows, "csv")).toContain("ada,,unproved");
  expect(formatGrades("lab", rows, "junit")).toMatch(/<failure.*unproved: no proof/s);
});

it.each(["// @prove it", "// @prove\nmodel other {}", "// @hidden\n// @prove\n// @each N in {1}"])(
  "refuses %s",
  (mark) => {
    expect(readLab(box(mark)).diagnostics).toMatchObject([{ code: "E0801" }]);
  },
);

describe("a lab that asks for an argument", () => {
  const block = "progress Ends { decreases: x  helpful: Down }";
  const lab = `spec Countdown
const N = 2
var x: 0.. = N
fair action Down { when x > 0  x := x - 1 }
action Drop { when x > 0  x := 0 }
done when x == 0
assume N >= 1
property Ends: eventually x == 0
// @answer
${block}
// @prove
model lab { proved Ends, no deadlock for every N }`;

  it("hands out an empty block, and accepts the right one", async () => {
    const handout = handoutOf(labOf(lab));
    expect(handout).toContain("progress Ends {\n  // your argument\n}");
    expect(await grade(handout, block)).toBe("right: \n");
  });

  it.each([
    ["another property", lab.replace("ly x == 0", "ly true").replace(block, "progress Ends {}"), /^wrong: `progress/],
    ["more fairness", lab.replace("action Drop", "fair $&").replace(": Down", ": Drop"), /^unproved: .*no fairness/],
    ["a property of its own", "property Easy: eventually true\nprogress Easy {}", /^invalid: .*`progress Ends`/],
    ["a claim named deadlock", `${block}\ninvariant deadlock: true`, /^invalid: .*deadlock/],
    ["a rising measure", block.replace(": x", ": N - x"), /^wrong: .*`decreases: N - x`: `Down` raises this/s],
  ])("rejects %s", async (_, answer, expected) => {
    expect(await grade(lab, answer)).toMatch(expected);
  });

  it("needs a proof that grades the block", () => {
    expect(readLab(lab.replace("// @prove", "")).diagnostics).toMatchObject([
      { message: "no proof grades this block" },
    ]);
  });

  it.each(["", " with found lemmas"])("blames no algorithm for a hidden line, under @prove%s", async (more) => {
    const hidden = lab.replace("@answer", "@hidden").replace("action Drop", "// @answer\n$&");
    const text = hidden.replace("@prove", `$&${more}`).replace("decreases: x", "decreases: N - x");
    const graded = await grade(text, "action Drop { x := 0 }");
    expect(graded).toMatch(/^unproved: .*This run breaks a hidden line\./s);
    expect(graded).not.toMatch(/N - x|measure/);
  });
});
