import { expect, it } from "vitest";
import { compile } from "../../../../src/index.js";

/** Messages for the process `R` with this body. */
function warnings(body: string, declarations = ""): readonly string[] {
  const text = `spec T
type Proc = 1..3
var x: int = 0
var k: Proc = 1
var b: Proc -> bool = [_: true]
channel c: Proc of bool
channel d of bool
action A(p in Proc) { x := 0  k := p  b[p] := false }
def Raise(p, n) { b[p] := true  x := n }
def both = x + k
process R(me in Proc) { var own: int = 0  ${body} }
${declarations}`;
  const { model, diagnostics } = compile(text, { atomicity: true });
  expect(model, diagnostics[0]?.message).toBeDefined();
  return diagnostics.filter(({ code }) => code === "W0110").map(({ message }) => message);
}

it.each([
  "l: own := own + 1  b[me] := true",
  "l: b[me] := true  m: x := 1",
  "l: either { x := 1 } or { k := 1 }",
  "l: if own > 0 { x := 1 } else if own > 1 { k := 1 } else { b[me] := false }",
  "l: send true to d  m: receive _ from c[me]",
  "l: own := R(me).own + x",
  "l: while own < 3 { own := own + 1  if b[own] { goto m } }  m: skip",
])("no step has several accesses: %s", (body) => {
  expect(warnings(body)).toEqual([]);
});

it.each([
  ["l: x := x + 1", "`x`"],
  ["l: for j in 1..3 { x := j }", "`x`"],
  ["l: b[me] := true  b[me] := false", "`b`"],
  ["l: b[me] := true  x := 1", "`b`, `x`"],
  ["l: b[k] := true", "`k`, `b`"],
  ["l: when b[me] and not b[own]", "`b`"],
  ["l: if own > 0 { x := 1 }  k := 1", "`x`, `k`"],
  ["l: send true to d  receive _ from c[me]", "`d`, `c`"],
  ["l: when forall p in Proc: b[p]", "`b`"],
  ["n: skip  while own < 3 { if x > 1 { m: skip } else { l: k := 1 } }", "`k`, `x`"],
  ["l: Raise(me, 1)", "`b`, `x`"],
  ["l: own := both", "`x`, `k`"],
])("a step has several accesses: %s", (body, names) => {
  expect(warnings(body)).toEqual([`one step from \`l\` makes several accesses of ${names}`]);
});

it("is silent in a model that splits the steps", () => {
  expect(warnings("l: x := x + 1", "model m { memory sequential }")).toEqual([]);
});
