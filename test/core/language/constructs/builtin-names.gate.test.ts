import { describe, expect, it } from "vitest";
import { present } from "../../../../src/core/base/present.js";
import { Source } from "../../../../src/core/base/source.js";
import { builtins } from "../../../../src/core/language/names/builtin-names.js";
import { check, compile } from "../../../../src/index.js";
import { createLanguageService } from "../../../../src/tools/editor/service.js";
import { gradeAnswer } from "../../../../src/tools/lab/grade.js";
import { readLab } from "../../../../src/tools/lab/read-lab.js";
import { graph, refusal } from "../../../support/meaning.js";
import { expectOutcome, specOf } from "../../../support/outcome.js";

describe("the name of a built-in function", () => {
  it("can be a label", async () => {
    expect(await graph("spec Labels\nprocess P { head: skip }\nreachable Ends: P at done")).toBe("2 1 2");
  });

  it.each([...builtins.keys()].filter((name) => name !== "union"))("`%s` can be a variable", (name) => {
    expect(refusal(specOf(`var ${name}: 0..1 = 0\naction A { ${name} := 1 - ${name} }`))).toEqual([]);
  });

  it.each([
    ["a variable", "var head: 0..9 = head([4])\ninvariant I: head == 4 and head([head + 1]) == 5"],
    ["a constant in a bound", "const max = 2\nvar s: seq of 0..max max max(max, 1) = [max]\ninvariant I: s == [2]"],
    ["a local", "process P { var last: 0..3 = 0  a: last := last([0]) }\ninvariant I: P.last == 0"],
    ["a parameter", "def f(len) = len(len)\ninvariant I: f([7]) == 1"],
    ["a bound name", "invariant I: forall size in 1..2: size(1..size) == size"],
    ["a variant", "type End = head | tail\ninvariant I: head([tail]) != head"],
    ["a definition without parameters", "def last = last([1, 2])\ninvariant I: last == 2"],
    ["a single process", "process head { a: skip }\ninvariant I: head([{a: 1}]).a == 1 or head at a"],
    [
      "a macro",
      "var q: seq of int = []\ndef append(x) { q := append(q, x) }\ninit { append(3) }\ninvariant I: q == [3]",
    ],
  ])("stays callable beside %s", (_, text) => expectOutcome(text, "holds"));

  it.each([
    ["a definition", "def head(s) = last(s)\ninvariant I: head([1, 2]) == 2"],
    ["a variant with fields", "type T = size(n: 0..1) | other\ninvariant I: size(1) != other"],
    ["a process", "process head(i in 1..2) { var x: 0..1 = 1  a: skip }\ninvariant I: head(1).x == 1"],
    ["a definition, except with `for`", "def sum(S) = 0\ninvariant I: sum({1}) == 0 and sum(1 for i in 1..2) == 2"],
  ])("is hidden by %s", (_, text) => expectOutcome(text, "holds"));

  it("says that it is hidden if the arguments do not fit", async () => {
    const text = (name: string) => `def ${name}(a, b, c) = a + b + c\ninvariant I: max(1, 2) == 2`;
    expect(refusal(specOf(text("max")))).toEqual(["E0221 `max` takes 3 arguments, and 2 are given"]);
    await expectOutcome(text("total"), "holds");
  });

  it("is hidden only in the files that see the definition under that name", async () => {
    const read = () => "spec L\ndef head(s) = last(s)\ndef second(s) = head(s)\ndef count(s) = len(s)";
    const text = `import "l.steps" as L\ndef len(s) = 7
invariant I: L.second([1, 2]) == 2 and head([1, 2]) == 1 and L.count([1]) == 1 and len([1]) == 7`;
    const { claims } = await check(present(compile(specOf(text), { read }).model));
    expect(claims.find(({ name }) => name === "I")?.status).toBe("holds");
  });

  it("is renamed apart from the calls, and never so that it takes them over", () => {
    const service = createLanguageService();
    service.open(
      "file:///a.steps",
      "spec T\nvar head: 0..1 = head([0])\ndef f(s) = last(s)\ninvariant I: head == f([0])",
    );
    const renamed = service.rename("file:///a.steps", { line: 1, character: 5 }, "front");
    expect("changes" in renamed && renamed.changes["file:///a.steps"]).toHaveLength(2);
    service.open("file:///b.steps", "spec T\ndef f(s) = last(s)\ninvariant I: head([0, 0]) == f([0, 0])");
    expect(service.rename("file:///b.steps", { line: 1, character: 4 }, "head")).toHaveProperty("refused");
  });
});

describe("in a lab", () => {
  const lab = present(
    readLab(`spec Lab
var n: 0..3 = 0
// @answer
def last = min(n, 3) < 2
// @answer
// @start k
def size(k) = k + 1
action Up { when last  n := size(n) }
done when true
invariant Small: max(n, last([0])) <= 2
model lab { holds Small }`).lab,
  );
  const SIZE = "def size(k) = k + 1";

  it.each([
    ["a constant beside a call", `const max = 2\ndef last = n < max\n${SIZE}`, "right"],
    ["a function that only the solution calls", `def min(a) = a\ndef last = min(n) < 2\n${SIZE}`, "right"],
    ["a helper that hides a call", `def max(a, b) = 0\ndef last = max(n, 1) < 2\n${SIZE}`, "invalid"],
    ["a variant that hides a call", `type T = max(a: int, b: int) | b\ndef last = b == b\n${SIZE}`, "invalid"],
    ["an exercise that gains parameters", `def last(s) = 0\n${SIZE}`, "invalid"],
    ["an exercise that loses them", "def last = n < 2\ndef size = 1", "invalid"],
  ])("%s", async (_, answer, status) => {
    expect((await gradeAnswer(lab, new Source("answer", answer), {})).status).toBe(status);
  });
});
