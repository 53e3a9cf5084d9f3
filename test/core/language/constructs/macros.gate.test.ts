import { describe, expect, it } from "vitest";
import { compile } from "../../../../src/index.js";
import { graph, refusal, run } from "../../../support/meaning.js";

/* A `def` with statements is put in where it is used. Each spec has the same graph with the statements written out. */

const cases: readonly [what: string, used: string, writtenOut: string][] = [
  [
    "an argument is evaluated before the first statement",
    "def Swap(a, b) { x := b  y := a }  action A { when x < 2  Swap(x, y + 1) }",
    "action A { when x < 2  let a = x  let b = y + 1  x := b  y := a }",
  ],
  [
    "names of the group and of its use are different ones",
    "def Add(n) { let old = x  x := old + n }  action A { let old = 1  when x < 3  Add(old)  when old == 1  y := old }",
    "action A { when x < 3  x := x + 1  y := 1 }",
  ],
  [
    "a group uses others, and each twice",
    "def One(n) { pick k in 0..n { y := max(y, k) } }  def Two(n) { One(n)  One(n - 1) }  action A { Two(2)  Two(1) }",
    `action A {
      pick k in 0..2 { y := max(y, k) }  pick k in 0..1 { y := max(y, k) }
      pick k in 0..1 { y := max(y, k) }  pick k in 0..0 { y := max(y, k) }
    }`,
  ],
  [
    "a `when` and a full mailbox end the step of the caller",
    "channel c of 0..3 max 1  def Put(m) { send m to c }  action A { x := 1  Put(x) }  action B { receive m from c  y := m }",
    "channel c of 0..3 max 1  action A { x := 1  send x to c }  action B { receive m from c  y := m }",
  ],
  [
    "in a process, with its parameter and in several branches",
    `def Set(p: 1..2, to) { at[p] := to }
     process P(i in 1..2) { a: either { Set(i, 1) } or { Set(3 - i, x) }  x := i  b: Set(i, 2)  if at[1] == at[2] { Clear } }
     def Clear { x := 0 }`,
    `process P(i in 1..2) {
       a: either { at[i] := 1 } or { at[3 - i] := x }  x := i  b: at[i] := 2  if at[1] == at[2] { x := 0 } }`,
  ],
  [
    "a parameter is called as a macro is in Promela",
    "def Set(inline) { x := inline }  action A { Set(2) }",
    "action A { x := 2 }",
  ],
  [
    "in `init`",
    "def Any { pick k in 1..3 { x := k } }  init { Any }  action A { y := x }",
    "init { pick k in 1..3 { x := k } }  action A { y := x }",
  ],
  [
    "at several types",
    "def Same(a, b) { when a == b }  action A { Same(x, y)  x := min(3, x + 1) }  action B { Same({x}, {y + 1})  y := x }",
    "action A { when x == y  x := min(3, x + 1) }  action B { when {x} == {y + 1}  y := x }",
  ],
  [
    "in a `for` over values of a symmetric type",
    "def Fall(n) { up[n] := not up[n] }  action A { for m in Node { Fall(m) } }  action B { pick m in Node { Fall(m) } }",
    "action A { for m in Node { up[m] := not up[m] } }  action B { pick m in Node { up[m] := not up[m] } }",
  ],
];

const before = `spec T
type Node = symmetric 3
var x: 0..3 = 0
var y: 0..3 = 0
var at: 1..2 -> 0..3 = [i in 1..2: 0]
var up: Node -> bool = [n in Node: true]
done when true
invariant I: x + y + at[1] + at[2] < 7 or size({n in Node: up[n]}) < 2
`;

describe("a group of statements", () => {
  for (const [what, used, writtenOut] of cases)
    it(what, async () => {
      const expected = await graph(before + writtenOut);
      expect(await graph(before + used)).toBe(expected);
      expect(expected).not.toMatch(/^1 /);
    });

  it("has no part in the trace: the step is that of the caller", async () => {
    const result = await run(
      "spec T  var x: 0..3 = 0  def Set(n) { x := n }  action A { Set(x + 2) }  invariant I: x < 2",
    );
    const [, second] = result.claims.find(({ name }) => name === "I")?.trace?.states ?? [];
    expect(second?.step).toMatchObject({ name: "A", bindings: [] });
  });
});

const wrong: readonly [text: string, code: string][] = [
  ["def L { a: x := 1 }", "E0502"],
  ["def L { x := 1  goto a }", "E0506"],
  ["def L { while x < 3 { x := x + 1 } }", "E0510"],
  ["def L(i) { M(i) }  def M(i) { L(i) }", "E0209"],
  ["type N = symmetric 2  def L(n) { L(n) }  action B { for n in N { L(n) } }", "E0209"],
  ["def L(i) { i := 1 }", "E0213"],
  ["def L { x := x' }", "E0606"],
  ["def L(i) { x := i }  action B { L }", "E0221"],
  ["def L(i) { x := i }  action B { L(1, 2) }", "E0221"],
  ["def L(i: bool) { when i }  action B { L(1) }", "E0301"],
  ["def L(i) { x := i }  action B { x := L(1) }", "E0224"],
  ["def L { x := 1 }  invariant J: L", "E0224"],
  ["def f(i) = i + 1\naction B { f(1) }", "E0143"],
  ["def L(i) { x := i }\naction B { Foo(1) }", "E0143"],
  ["action B { await x == 1 }", "E0135"],
  ["def L { x := 1 }  action B { call L }", "E0135"],
  ["macro L { x := 1 }  action B { L }", "E0135"],
];

describe("a wrong use", () => {
  it.each(wrong)("%s", (text, code) => {
    const found = refusal(`spec T  var x: 0..3 = 0  action A { x := 0 }  invariant I: x < 4  ${text}`);
    expect(found.map((each) => each.slice(0, 5))).toEqual([code]);
  });

  it("too many uses, counted with those inside others", () => {
    const groups = Array.from({ length: 60 }, (_, i) => `def L${i} { L${i + 1}  L${i + 1} }`);
    const text = `spec T  type N = symmetric 2  var x: 0..3 = 0  ${groups.join("\n")}  def L60 { skip }
      action A { for n in N { L0 } }  process P { a: L0 }  invariant I: x < 4`;
    expect(compile(text, { atomicity: true }).diagnostics.map(({ code }) => code)).toEqual(["E0225"]);
  });
});
