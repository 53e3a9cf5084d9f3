import { describe, expect, test } from "vitest";
import { listTraces } from "../../../src/check/report/titled-traces.js";
import { present } from "../../../src/core/base/present.js";
import { Source } from "../../../src/core/base/source.js";
import { plain } from "../../../src/core/report/style.js";
import { check } from "../../../src/features/assembly/check.js";
import { compile } from "../../../src/features/assembly/steps/compile.js";
import { compareRuns } from "../../../src/tools/lab/exact.js";
import { gradeAnswer } from "../../../src/tools/lab/grade.js";
import { handoutOf } from "../../../src/tools/lab/handout.js";
import { formatHint } from "../../../src/tools/lab/hint-text.js";
import type { Lab } from "../../../src/tools/lab/lab.js";
import { readLab } from "../../../src/tools/lab/read-lab.js";

/* Every name that must stay secret contains `secret`, and every such number is 777. */

function labOf(text: string): Lab {
  const { lab, diagnostics } = readLab(text);
  if (lab === undefined) throw new Error(diagnostics[0]?.message);
  return lab;
}

async function grade(lab: Lab | string, answer: string) {
  const { status, cause, hint } = await gradeAnswer(
    typeof lab === "string" ? labOf(lab) : lab,
    new Source("a", answer),
  );
  const text = hint === undefined ? "" : formatHint(hint, plain);
  const traces = hint?.result === undefined ? [] : listTraces(hint.result);
  expect(
    cause + text + JSON.stringify({ ...hint?.result, seconds: 0, counts: 0 }).replace(/"(start|end)":\d+/g, ""),
  ).not.toMatch(/secret|777/);
  expect(text).not.toMatch(/line \d/);
  expect(traces.length).toBeLessThan(2);
  return { status, cause, kind: hint?.kind, text, states: traces[0]?.trace.states.length, loop: traces[0]?.trace.loop };
}

const counter = (rest: string) => `spec Counter
const Top = 3
var n: 0..9 = 0
// @hidden
const secretOffset = 777
// @hidden
def secretNext(k) = k + secretOffset - 776
// @answer
action Up says "{n}" { let secretValue = secretNext(n) + 776  when n < Top  n := secretValue - 776 }
// @hidden
show secretShown = secretNext(n) + 776
${rest}`;
const RESET = "action Reset { when n == Top  n := 0 }\n";
const up = (guard: string, value = "n + 1") => `action Up { when ${guard}  n := ${value} }`;

describe("a run that the answer allows", () => {
  test.each([
    ["invariant Fits: n <= Top", "holds Fits", up("n < 5"), 5, "Fits fails"],
    ["step invariant Slow: n' <= n + 1", "holds Slow", up("n < 2", "3"), 2, "this step breaks Slow"],
    ["reachable Over: n > Top", "fails Over", up("true", "(n + 1) mod 5"), 5, "No run should"],
    ["invariant Low: n < Top", "fails Low in 3 steps", up("n < Top", "Top"), 2, "it fails in 1 step"],
    ["invariant Any: n >= 0", "holds Any", up("true"), 10, "there is an error in Up"],
    ["invariant Any: n >= 0", "holds Any", up("n < Top", "7"), 2, "ends in a deadlock."],
    ["invariant Any: n >= 0\nconstraint Small: n < 5", "holds Any", up("n < 9"), 6, "leaves the constraint Small"],
    ["", "states 4", up("n < 5", "(n + 1) mod 5"), 5, "The step to state 4 should not be enabled"],
  ])("%s, %s", async (claim, expected, answer, states, sentence) => {
    const hint = await grade(counter(`${RESET}${claim}\nmodel m { ${expected} }`), answer);
    expect(hint).toMatchObject({ kind: "allows", states });
    expect(hint.text).toContain(sentence);
  });

  test("a lasso", async () => {
    const lab = counter(`${RESET}fairness weak: Up\nproperty Gets: eventually n == Top\nmodel m { holds Gets }`);
    expect(await grade(lab, up("true", "(n + 1) mod 2"))).toMatchObject({ kind: "allows", loop: { start: 0 } });
  });

  test("a counterexample to induction", async () => {
    const lab = counter(`${RESET}inductive invariant Not8: n != 8\nmodel m { holds Not8 }`);
    expect((await grade(lab, up("n < Top or n == 7"))).text).toMatch(/not inductive[\s\S]*n := 8 \(was 7\)/);
  });

  test("a refinement", async () => {
    const read = () => "spec Ring\nvar n: 0..9 = 0\naction Next { n := (n + 1) mod 4 }";
    const text = counter(`${RESET}refines Ring from "ring.steps"\nmodel m { holds Ring }`);
    const hint = await grade(present(readLab(text, { read }).lab), up("n < Top", "Top"));
    expect(hint.text).toContain("this is not a step of Ring");
  });

  test("a step where a deadlock is expected", async () => {
    const hint = await grade(counter("model m { deadlock }"), up("true", "(n + 1) mod 4"));
    expect(hint).toMatchObject({ kind: "allows", states: 4 });
    expect(hint.text).toContain("Your answer allows Up.");
  });
});

describe("a run of the solution that the answer forbids", () => {
  test("has one comment, the constants and the false condition", async () => {
    const rest =
      "done when true\n/// Count to the end.\nreachable Full: n == Top\n" +
      "/// Short.\nmodel m with Top = 2 { holds Full }";
    expect(
      (await grade(counter(rest), up("n < 1"))).text,
    ).toBe(`Some run should reach Full, but with your answer none does.
  Count to the end.
The model is \`m\`, with Top = 2.

  0  initial state: n = 0
  1  Up
       n := 1 (was 0)

In state 1, the solution can take this step:
  Up
    n: 1 → 2
With your answer, it is blocked:
  Up: when n < 1 — n is 1
`);
  });

  test.each([
    ["done when true\ninvariant Low: n < Top", "fails Low", up("n < 2"), 3, "blocked"],
    [`${RESET}invariant Any: n >= 0`, "holds Any", up("n < 2"), 3, "It should go on"],
    ["done when true", "depth 4", up("n < 2"), 3, "`depth 4`"],
    ["done when true\ninvariant Low: n < Top", "fails Low in 2 steps", up("n < 2"), 3, "blocked"],
    [
      "done when true\nreachable Full: n == Top",
      "holds Full",
      up("n < Top", "n + 2"),
      1,
      "instead:\n  Up\n    n: 0 → 2",
    ],
  ])("%s, %s", async (claim, expected, answer, states, sentence) => {
    const hint = await grade(counter(`${claim}\nmodel m { ${expected} }`), answer);
    expect(hint).toMatchObject({ kind: "forbids", states });
    expect(hint.text).toContain(sentence);
  });

  test("is only a text with a handout", async () => {
    const lab = labOf(
      counter("done when true\n/// Count to the end.\nreachable Full: n == Top\nmodel m { holds Full }"),
    );
    const hint = await grade(labOf(handoutOf(lab)), up("n < 1"));
    expect(hint).toMatchObject({ kind: "forbids", states: undefined });
    expect(hint.text).toContain("Count to the end.");
  });
});

describe("hidden declarations", () => {
  test.each([
    ["invariant Fits: secretNext(n) + 776 <= Top + 777", "Fits fails"],
    ["invariant Fits: 1 div (secretOffset - 773 - n) >= 0", "a hidden part of the lab cannot be evaluated"],
    ["property Fits: always secretNext(n) <= 4\ndone when true", "Fits fails"],
    [
      'invariant Fits: true\n// @hidden\naction Look says "secret" { let secretSum = n + 777  assert secretSum < 781 }',
      "hidden assertion",
    ],
    ["invariant Fits: true\n// @hidden\naction Look { when n > secretOffset }", "deadlock"],
  ])("%s", async (claim, sentence) => {
    const lab = counter(`${RESET}// @hidden\n${claim}\n// @hidden\nmodel m { holds Fits }\nmodel shown {}`);
    expect((await grade(lab, up("n < 4", "if n == Top then 4 else n + 1"))).text).toContain(sentence);
  });
});

describe("a claim that the student writes", () => {
  const lab = (claim: string, mark = "") => `spec Ring
const Size = 2
var n: 0..9 = 0
fair action Next { n := (n + 1) mod Size }
// @answer
${claim}
model good { holds C }
${mark}
model broken with Size = 4 { fails C }`;

  test("rejects a good run, or misses a bad one", async () => {
    const text = lab("invariant C: n + 777 < 779");
    expect(await grade(text, "invariant C: n < 1")).toMatchObject({ kind: "forbids", states: 2 });
    expect(await grade(text, "invariant C: true")).toMatchObject({ kind: "allows", states: 3 });
  });

  test("misses a loop", async () => {
    const hint = await grade(lab("property C: eventually always n + 777 < 779"), "property C: always n < 9");
    expect(hint).toMatchObject({ kind: "allows", loop: { back: { name: "Next" } } });
    expect(present(hint.states) - present(hint.loop).start).toBe(4);
  });

  test("is compared in every state of an exact model", async () => {
    const text = lab("invariant C: n + 777 < 779", "// @exact");
    expect(await grade(text, "invariant C: n < 3")).toMatchObject({ status: "wrong", kind: "allows", states: 3 });
    expect(await grade(text, "invariant C: n in {0, 1}")).toMatchObject({ status: "right" });
  });
});

describe("exact models", () => {
  const lab = counter(`${RESET}invariant Fits: n <= Top\n// @exact\nmodel m { holds Fits }`);

  test("ignore stuttering steps", async () => {
    expect((await grade(lab, up("true", "min(n + 1, Top)"))).status).toBe("right");
  });

  test("give a shortest run", async () => {
    const extra = "action Up { when n < Top  either { n := n + 1 } or { when n > 0  n := 0 } }";
    expect(await grade(lab, extra)).toMatchObject({ kind: "allows", states: 3 });
    expect(await grade(lab, up("n < Top", "if n == 1 then 3 else n + 1"))).toMatchObject({
      kind: "forbids",
      states: 2,
    });
  });

  test("compare initial states", async () => {
    const text =
      "spec S\n// @answer\n// @start {0}\ndef first = {0, 1}\nvar n: 0..9 in first\n" +
      "done when true\n// @exact\nmodel m {}";
    expect((await grade(text, "def first = {0}")).text).toContain("lacks this initial state:\n  n = 1");
    expect((await grade(text, "def first = 0..2")).text).toContain("should not be an initial state");
  });

  test.each([{ seconds: 0 }, { signal: AbortSignal.abort() }, { memory: 1000 }, { maxStates: 2 }])(
    "are not the same if the walk is cut off: %o",
    async (options) => {
      const answer = compile(lab);
      const input = { lab: labOf(lab), answer, solution: answer, result: await check(present(answer.model)) };
      expect(await compareRuns({ ...input, options })).toEqual({ status: "limit" });
      expect(await compareRuns({ ...input, options: {} })).toEqual({ status: "same" });
    },
  );
});

describe("a process that the student writes", () => {
  const lab = (body: string, mark = "") => `spec S
var n: 0..9 = 0
// @answer
// @start go: skip
process P { ${body} }
done when true
reachable Two: n == 2
${mark}
model m { holds Two }`;
  const SECRET = "var secretLocal: int = 777\n secretOne: n := 1\n secretTwo: n := 2";

  test("gets a hint without the labels of the solution", async () => {
    const hint = await grade(lab(SECRET), "process P { one: n := 1\n two: when n == 0\n n := 2 }");
    expect(hint).toMatchObject({ kind: "forbids", states: 2 });
    expect(hint.text).toContain("P at two: when n == 0");
  });

  test("cannot be compared if it has other labels", async () => {
    const { cause } = await grade(lab(SECRET, "// @exact"), "process P { go: n := 2 }");
    expect(cause).toContain("process P does not have the labels");
  });

  test("can declare its locals in another order", async () => {
    const [a, b, step] = ["var a: int = 1\n", "var b: int = 2\n", "go: n := b"];
    expect((await grade(lab(a + b + step, "// @exact"), `process P { ${b}${a}${step} }`)).status).toBe("right");
  });
});
