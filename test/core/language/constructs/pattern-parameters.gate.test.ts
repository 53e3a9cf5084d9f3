import { describe, expect, it } from "vitest";
import { agree } from "../../../support/compiled.js";
import { actionSpec, graph, refusal } from "../../../support/meaning.js";
import { modelOf } from "../../../support/spec.js";

const STATE = "type Msg = Ask(n: int) | Ok\nvar p: (int, int) = (4, 6)\n";

describe("a pattern as a parameter", () => {
  it.each([
    ["def f((a, b): (1..2, 1..2)) = a - b", "assert f(p) == -2 and f((f(p), f((9, 1)))) == -10"],
    ["def f((a, b)) = (b, a)", "assert f(p) == (6, 4) and f((Ok, true)) == (true, Ok)"],
    ["def f(_, Ask(k), _, m) = k + m", "assert f(1, Ask(2), Ok, 3) == 5"],
    ["def f({to: (_, b)}) = b", "assert f({from: 1, to: p}) == 6"],
    ["def f((a, b)) = if b == 0 then a else f((b, a mod b))", "assert f(p) == 2"],
    ["def M(var v, (a, b)) { v := (0, 0)  v := (b, a) }", "M(p, p)  assert p == (6, 4)  M(p, p)"],
  ])("%s", async (definition, body) => {
    const text = actionSpec(body, STATE + definition);
    expect(await graph(text)).toBe("1 1 1");
    expect(agree(modelOf(text), 10)).toBe(1);
  });

  it.each([
    ["def f(Ask(k)) = k", "when f(Ok) > 0"],
    ["def M(Ask(k)) { when k > 0 }", "M(Ok)"],
  ])("is an error if the argument does not match: %s", async (definition, body) => {
    expect(await graph(actionSpec(body, STATE + definition))).toMatch(/!match$/);
  });

  it("stands for its argument below a prime or a temporal operator", async () => {
    const text = `spec S
var x: 0..1 = 0
fair action A { x := 1 }
def same((a, _)) = a' == a
def outer((a, b)) = same((b, a))
def often((a, b)) = always eventually a == b
def stays((a, _)) = always x == a
step invariant Moved: same((x, 0))
step invariant Kept: same((0, x))
step invariant Nested: outer((0, x))
property Zero: often((x, 0))
property One: often((x, 1))
property First: stays((x, 0))`;
    expect(await graph(text)).toBe("2 2 2 Moved Nested Zero First");
  });

  it.each([
    "def f((p, n)) = (eventually p) and always x == n  property P: f((x == 1, x))",
    "def f((a, n)) = a' == a and (x == n)'  def pair = (0, x)  step invariant P: f(pair)",
    "def f((a, b)) = a' == a and b  step invariant P: f((x, x' >= x))",
    "def f({b: b}) = b' == b  def g(v) = f({a: x, b: v})  step invariant P: g(x)",
    "type M = Two(a: int, b: int)  def f(Two(a, _)) = a' == a  step invariant P: f(Two(x, x'))",
  ])("passes each name like a parameter of its own: %s", async (text) => {
    expect(await graph(`spec S\nvar x: 0..1 = 0\nfair action A { x := 1 }\n${text}`)).toBe("2 2 2 P");
  });

  it("matches the parts without names of an argument below a prime", async () => {
    const before = "var x: 0..1 = 0\ndef f((a, 1)) = a' == a\nstep invariant P: f((0, x))";
    expect(await graph(actionSpec("x := 1", before))).toMatch(/!match$/);
  });

  it.each([
    ["def f((a, a)) = 1", "E0202"],
    ["def f((a, == 1)) = a", "E0307"],
    ["def f((a, b): int) = 1", "E0318"],
  ])("refuses %s", (definition, code) => {
    expect(refusal(actionSpec("skip", definition))).toEqual([expect.stringContaining(code)]);
  });
});
