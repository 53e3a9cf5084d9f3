import { describe, expect, test } from "vitest";
import { Source } from "../../../../src/core/base/source.js";
import { parseExpression } from "../../../../src/core/language/syntax/parse.js";
import { compile } from "../../../../src/features/assembly/steps/compile.js";
import { specOf } from "./procedures/prelude.js";

const errorsOf = (body: string, declarations = "") => compile(specOf(body, declarations)).diagnostics;
const codesOf = (body: string, declarations = "") => errorsOf(body, declarations).map(({ code }) => code);

describe("a broken call", () => {
  const loop = "a: for i in 1..2 { f() }";
  const paths = "invariant I: P at same.echo => P.same.v == 1↵fairness weak: P.same.echo";

  test.each([
    ["E0515", "procedure f() { if same(1) == 0 { return }  b: skip }"],
    ["E0515", "def one = same(1)↵procedure f() { let k = one }"],
    ["E0203", "procedure f() { let k = samee(1) }"],
    ["E0143", "procedure h() { samee(1) }↵procedure f() { h() }"],
    ["E0516", "def M { same(1) }↵procedure f() { M }"],
    ["E0502", "def M { b: same(1) }↵procedure f() { M }"],
    ["E0209", "procedure f() { f()  same(1) }"],
    ["E0154", "procedure f { same(1) }"],
  ])("has only %s: %s", (code, declarations) => {
    expect(codesOf(loop, `${declarations}↵${paths}`)).toEqual([code]);
  });

  test("in an action ends no temporary", () => {
    expect(codesOf("a: skip", "procedure f(var k) { b: k := 1 }↵action A { var z = 1  f(z) }")).toEqual(["E0516"]);
  });

  test("hides no error about another label or process", () => {
    const others = "process Q { b: skip }↵invariant I: P at nowhere or Q at get.load";
    expect(codesOf("a: x := get() + 1", others)).toEqual(["E0205", "E0205", "E0515"]);
  });
});

test.each(["P.f.put.v", "P.a.f.put.v", "P.put[2].v", "P.f[1].put[2].v", "P.f.v"])("%s is `P.put.v`", (path) => {
  const errors = errorsOf("a: f()", `procedure f() { put(1)  put(2) }↵invariant I: ${path} == 1`);
  expect(errors).toMatchObject([{ code: "E0206", hint: "write `P.put.v`" }]);
});

test.each([
  ["W(Worker#1) at a", "E0151"],
  ["owner == Worker#2", "E0151"],
  ["Worker#1 in busy", "E0151"],
  ["N#1", "E0107"],
  ["f(n#1)", "E0107"],
])("the query %s has %s", (text, code) => {
  expect(parseExpression(new Source("query", text)).diagnostics).toMatchObject([{ code }]);
  const withValues = parseExpression(new Source("query", text), undefined, ["Worker"]);
  expect(withValues.diagnostics).toMatchObject(code === "E0151" ? [] : [{ code }]);
});

test.each([
  ["start: f()", "procedure f() { g := 1  b: skip }", "`start:`"],
  ["a: acquire()  g := 1", "procedure acquire() { afterAcquire: skip }", "`afterAcquire:`"],
  ["afterAcquire: acquire()  g := 1", "procedure acquire() { b: skip }", "`afterAcquire2:`"],
  ["a: f()", "procedure f() { var k = 0  if get() == 0 { k += 1 } }", "To keep `k` beyond the call"],
  ["a: let k = max(m[n] for n in Node)  b: g := k", "var m: Node -> (0..3)? = [_: 1]", "`var k: 0..3 = 0`"],
])("the hint for %s with %s has %s", (body, declarations, text) => {
  expect(errorsOf(body, declarations)).toMatchObject([{ hint: expect.stringContaining(text) }]);
});

test("code after a call is said to run in the nearest step", () => {
  const declarations = "procedure h(s: set of int) { for i in s { ask: skip } }↵procedure f() { each: h({g}) }";
  expect(errorsOf("a: f()  g := 1", declarations)).toMatchObject([{ message: expect.stringContaining("`h.ask`") }]);
});

test("one error shows each missing comma between the arms of a `match`", () => {
  const text = specOf("a: match g {↵0: { x := 0 }↵1: { x := 1 }↵_: { skip }↵}");
  const [first, second] = ["\n1:", "\n_:"].map((arm) => ({ span: { start: text.indexOf(arm) } }));
  expect(compile(text).diagnostics).toMatchObject([{ ...first, message: "`,` is missing after `}`", notes: [second] }]);
});

test.each([
  ["E0135", "action A { return }"],
  ["E0135", "action A { break }"],
  ["E0135", "process Q { b: continue }"],
  ["E0135", "def M { g := 1  return }"],
  ["E0135", "def f(k) = return k"],
  ["E0135", "func f(k) { b: g := k }"],
  ["E0131", "invariant I: low()"],
  ["E0122", "def f(k):↵  g := k"],
  ["E0113", "def r = {k: 1, g}"],
  ["E0143", 'action A { panic("no") }'],
])("%s stays the code of %s, as in 0.5.0", (code, declaration) => {
  expect(codesOf("a: skip", declaration)).toEqual([code]);
});

test.each([
  ["x := {r with a: 1}", "E0113"],
  ["x := [...q, 1]", "E0113"],
  ["x := sorted(q, key=lambda k: k)", "E0113"],
  ["x := `a $b`", "E0106"],
  ["x := q 1]", "E0112"],
])("after the guess at %s, only other declarations have errors", (line, code) => {
  const action = `action A {\n  if true {\n    ${line}\n  } else {\n    x = a && b\n  }\n}`;
  const { diagnostics } = compile(`spec S\nvar x: int = 0\n${action}\ninvariant I: x = 1`);
  expect(diagnostics.map((each) => each.code)).toEqual([code, "E0122"]);
});

test("a guessed keyword causes no error where the name is used", () => {
  const { diagnostics } = compile("spec S\nvar x: int = 0\naction A { skip }\nUp { x := 1 }\nfairness weak: Up");
  expect(diagnostics.map(({ code }) => code)).toEqual(["E0134"]);
});
