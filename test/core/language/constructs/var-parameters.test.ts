import { describe, expect, it } from "vitest";
import { present } from "../../../../src/core/base/present.js";
import { Source } from "../../../../src/core/base/source.js";
import { compile, format } from "../../../../src/index.js";
import { gradeAnswer } from "../../../../src/tools/lab/grade.js";
import { readLab } from "../../../../src/tools/lab/read-lab.js";
import { graph, refusal } from "../../../support/meaning.js";
import { expectOutcome, specOf } from "../../../support/outcome.js";
import { sameResults } from "../../../support/same-results.js";
import { modelOf } from "../../../support/spec.js";

const MACROS = `def Swap(var a, var b) { let old = a  a := b  b := old }
def Up(var n) { n := n + 1 }
def Put(var cell, value) { cell := value }
`;
const messagesOf = (text: string, atomicity = false) =>
  compile(specOf(text), { atomicity }).diagnostics.map(({ code, message }) => `${code} ${message}`);

describe("a `var` parameter", () => {
  it("assigns a local, as the hint for a value parameter says", async () => {
    const text = (mark: string) => `spec Load
def Read(${mark}into) { pick v in 0..1 { into := v } }
process P { var r: 0..1 = 0  load: Read(r) }
invariant I: P.r <= 1`;
    expect(compile(text("")).diagnostics).toMatchObject([
      { code: "E0213", hint: expect.stringContaining("`var into`") },
    ]);
    expect(await graph(text("var "))).toBe("3 2 2");
  });

  it.each([
    ["reads its own writes", "def Twice(var a) { Up(a)  Up(a) }", "Twice(x)", "x == 3"],
    ["can be an alias", "def Both(var a, var b) { a := 2  b := b + x }", "Both(x, x)", "x == 4"],
    ["keeps the keys of the call", "", "Swap(x, s[x])", "x == 2 and s == [1, 3]"],
    ["reaches parts of parts", "def First(var q) { Up(q.s[1]) }", "First(r)", "r.s == [1]"],
    ["can be optional", "def Take(var a, var b) { a := b  b := none }", "Take(x, o)", "x == 0 and o == none"],
    ["leaves a value parameter alone", "def Keep(var a, v) { a := 0  a := v + 1 }", "Keep(x, x)", "x == 2"],
    [
      "does not reserve its word",
      "def F(var) { x := var }\ndef G(var var) { var := 0 }",
      "F(4)  G(s[1])",
      "x + s[1] == 4",
    ],
    ["is checked by its argument", "def Wide(var a: 0..9) { a := 5 }", "Wide(x)", "range error"],
    [
      "is checked in a copy",
      "def Copy(var a: seq of int) { let c = a with {[1]: 9}  when c != a }",
      "Copy(s)",
      "range error",
    ],
    ["needs a value for an int", "", "o := none  Up(o)", "none error"],
  ])("%s", (_, macro, body, claim) => {
    const isError = claim.endsWith(" error");
    const state = `var x: 0..4 = 1\nvar s: seq of 0..3 = [2, 3]\nvar o: 0..1? = 0\nvar r: {s: seq of int} = {s: [0]}`;
    const text = `${MACROS}${macro}
${state}\nprocess P { go: ${body} }\ninvariant I: P at done => ${isError || claim}`;
    return expectOutcome(text, isError ? claim : "holds");
  });

  it("gives the states of the spec without macros, also with symmetry", async () => {
    const text = (swap: string, clear: string) => `spec Lock\n${MACROS}type Proc = symmetric 3
var lock: bool = false\nvar seen: Proc -> bool = [p in Proc: false]
process P(i in Proc) {
  var key: bool = true
  try: ${swap}  seen[i] := true  if key { goto try }
  cs: ${swap}  for p in Proc { ${clear} }  goto try
}
invariant Mutex: size({p in Proc: P(p) at cs}) <= 1`;
    const [own, plain] = [
      await sameResults(modelOf(text("Swap(key, lock)", "Put(seen[p], false)"))),
      await sameResults(modelOf(text("let k = key  key := lock  lock := k", "seen[p] := false"))),
    ];
    expect(own.counts).toEqual(plain.counts);
    expect(own.claims.map(({ status }) => status)).not.toContain("fails");
  });

  it.each([
    ["Up(1)", "E0213 `Up` needs a variable for `var n`, but `1` is not one"],
    ["Up(N)", "E0213 `Up` needs a variable for `var n`, but `N` is a constant"],
    ["Put(c, [])", "E0213 `Put` needs a variable for `var cell`, but `c` is a channel"],
    ["let v = 1  Up(v)", "E0213 `Up` needs a variable for `var n`, but `v` is a name for a value"],
    ["Up(Q.y)", "E0213 only `Q` itself can assign its local variables"],
    ["Put(s[1..2], [])", "E0213 only one element"],
    ["Up(s)", "E0301"],
    ["for p in Node { Up(s[1]) }", "E0314"],
    ["for p in Node { Swap(m[p], s[1]) }", "E0314"],
  ])("refuses %s", (body, message) => {
    const before = `${MACROS}const N = 1\ntype Node = symmetric 2\nchannel c of bool\nvar s: seq of int = []
var m: Node -> int = [n2 in Node: 0]\nprocess Q { var y: int = 0  q: skip }`;
    expect(refusal(specOf(`${before}\naction A { ${body} }`))).toEqual([expect.stringContaining(message)]);
  });

  it("belongs to macros", () => {
    expect(refusal(specOf("def f(var a) = a"))).toEqual([expect.stringContaining("E0213 a definition with a value")]);
  });

  it("counts as a read only if the macro reads it", () => {
    const text = `${MACROS}def Via(var a) { Up(a) }\nvar x: int = 0\nvar y: int = 0\naction A { Via(x)  Put(y, 1) }`;
    expect(messagesOf(text)).toEqual([expect.stringMatching(/^W0101 .*`y`/)]);
  });

  it("shows its argument to the check of atomicity", () => {
    const warningsOf = (body: string) =>
      messagesOf(
        `${MACROS}def At(var f: 1..2 -> int, k) { Up(f[k]) }\nvar m: 1..2 -> int = [j in 1..2: 0]
process P(i in 1..2) { var r: int = 0  go: ${body}  last: when r + m[1] > 0 }`,
        true,
      );
    expect(warningsOf("Up(r)  Put(m[1], r)")).toEqual([]);
    expect(warningsOf("At(m, 2)")).toEqual([expect.stringContaining("accesses of `m`")]);
  });

  it("is formatted", () => {
    const text = "spec T\n\ndef M(var a: int, var, var var) { skip }\n";
    expect(format(new Source("t", text.replace("var a", "var   a")))).toEqual({ text });
  });

  it.each([
    ["def Step(var a, b) { Add(a) }\ndef Add(var c) { c := 1 }", "right"],
    ["def Step(var a, var b) { a := 1  b := 0 }", "invalid"],
    ["def Step(var a, b) { Add(y) }\ndef Add(var c) { c := 1 }", "invalid"],
  ])("gives an answer only what the lab passes: %s", async (answer, status) => {
    const { lab } = readLab(`spec Lab\nvar x: 0..1 = 0\nvar y: 0..1 = 1
// @answer uses x\ndef Step(var a, b) { a := b }
action A { Step(x, y) }\nreachable Set: x == 1\nmodel lab { holds Set }`);
    expect((await gradeAnswer(present(lab), new Source("answer", answer), {})).status).toBe(status);
  });
});
