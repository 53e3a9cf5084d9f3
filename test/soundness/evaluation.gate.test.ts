import { describe, expect, test } from "vitest";
import { compile } from "../../src/index.js";
import { refusal } from "../support/meaning.js";
import { expectOutcome, specOf } from "../support/outcome.js";
import { useSmallBatches } from "../support/small-batches.js";

useSmallBatches();

describe("`== e` in a `receive` sees the mailbox with the message in it", () => {
  const declared = `type M = V(a: 0..3, b: 0..3)
    var n: 0..3 = 0
    channel c of M max 2
    channel d: bool of M max 2, fifo
    def least = min(m.a for m in range(c))
    init { for i in 1..2 { send V(i, i + 1) to c  send V(i, i + 1) to d[true] } }`;

  test.each([
    ["action A { receive V(== least, b) from c  n := b }  invariant I: n != 3", "fails"],
    ["action A { receive V(== least, b) from c  n := b }  invariant I: len(c) == 1 => n == 2", "holds"],
    ["action A { receive == head(d[true]) from d[true] }  invariant I: len(d[true]) > 0", "fails"],
    ["action A { receive V(== len(d[true]), b) from d[true]  n := b }  invariant I: n == 0", "holds"],
  ])("%s: %s", (text, expected) => expectOutcome(`${declared}\n${text}`, expected));
});

describe("a `for` evaluates a set once for all its names", () => {
  const declared = `var s: set of 1..2 = {1, 2}
    var n: 0..9 = 0`;

  test.each([
    ["init { for a, b in s { s := {}  n := n + 1 } }  invariant I: n == 4", "holds"],
    ["init { for a, b in s when a != b { s := {}  n := n + 1 } }  invariant I: n == 2", "holds"],
    ["init { for k in 1..2, a, b in s when a <= b { s := {1}  n := n + 1 } }  invariant I: n == 4", "holds"],
  ])("%s: %s", (text, expected) => expectOutcome(`${declared}\n${text}`, expected));
});

describe("each use of a definition or macro has its own arguments", () => {
  const declared = `var x: 0..3 = 1
    var y: 0..3 = 2
    def L(n) = {s in powerset(1..3): size(s) >= n}
    def Put(a, b) { x := a  y := b }`;

  test.each([
    ["invariant I: size({(a, b) for a, b in {s in L(x): s not in L(y)}}) == 9", "holds"],
    ["action A { pick a, b in {s in L(x): s not in L(y)} { x := 0 } }  invariant I: x == 1", "fails"],
    ["invariant I: size({(a, b) for a in L(x), b in L(y)}) == 28", "holds"],
    ["def add(a, b) = a + b  invariant I: add(add(x, 10), add(100, add(x, y))) == 114", "holds"],
    ["action A { Put(y, x) }  invariant I: x + y == 3", "holds"],
    ["init { let a = x  let b = y  Put(b, a) }  invariant I: x == 2 and y == 1", "holds"],
  ])("%s: %s", (text, expected) => expectOutcome(`${declared}\n${text}`, expected));
});

describe("a parameter is passed by name if an operator would have no effect on its value", () => {
  const declared = `var x: 0..1 = 0
    var y: 0..1 = 0
    fair action A { x := 1 }
    def same(v) = v' == v
    def ever(p) = always p`;

  test.each([
    ["step invariant I: same(x)", "fails"],
    ["step invariant I: same(y)", "holds"],
    ["def both(a, b) = same(a) and same(b)  step invariant I: both(y, x)", "fails"],
    ["def grows(v, by) = v' <= v + by  step invariant I: grows(x, x)", "fails"],
    ["def kept(s: seq of int) = forall i in 1..2: s[i]' == s[i]  step invariant I: kept([y, x])", "fails"],
    ["step invariant I: same(x')", "holds"],
    ["property I: ever(x == 0)", "fails"],
    ["property I: ever(same(x))", "fails"],
    ["def zero(v) = always v == 0  property I: zero(y) => zero(x)", "fails"],
    ["def leads(p, q) = p ~> q  property I: leads(x == 1, y == 1)", "fails"],
    ["def leads(p, q) = p ~> q  property I: leads(x == 0, x == 1)", "holds"],
    ["def stays(n) = always x == n  property I: stays(x)", "fails"],
    ["property I: let n = x: always x == n", "fails"],
  ])("%s: %s", (text, expected) => expectOutcome(`${declared}\n${text}`, expected));
});

describe("an expression that reads the state in any way is evaluated in each state", () => {
  const declared = `var x: 0..1 = 0
    var other: bool = any
    channel c of bool max 1
    process P { var l: bool = true  a: x := 1  l := false  send true to c }
    def zero = x == 0
    def ready = enabled P`;

  test.each([
    ["invariant I: forall i in 1..3: zero", "fails"],
    ["invariant I: forall i in 1..3: P at a", "fails"],
    ["invariant I: forall i in 1..3: P.l", "fails"],
    ["invariant I: forall i in 1..3: len(c) == 0", "fails"],
    ["invariant I: forall i in 1..3: ready", "fails"],
    ["invariant I: let v = x: forall i in 1..3: v == 0", "fails"],
    ["step invariant I: forall i in 1..3: ready => ready'", "fails"],
  ])("%s: %s", (text, expected) => expectOutcome(`${declared}\n${text}`, expected));
});

describe("an error in one branch is reported, whatever the others do", () => {
  const declared = `var x: 0..1 = 0
    invariant I: true`;

  test.each([
    ["action A(a in 0..1, b in {1 div a}) { x := b }", "division error"],
    ["action A { either { skip } or { x := 2  when false } }", "range error"],
    ["action A { assert x == 0 or head(tail([x])) == 0  x := 1 }", "empty error"],
    ["action A { assert x == 1 and head(tail([x])) == 0 }", "assert error"],
  ])("%s: %s", (text, expected) => expectOutcome(`${declared}\n${text}`, expected));
});

test.each([
  ["process P { a: let v = x  while v < 2 { b: skip } }", "label"],
  ["process P { a: let v = x  if x == 0 { b: skip }  x := v }", "label"],
])("a name does not outlive its step: %s", (text, message) => {
  expect(refusal(specOf(`var x: 0..3 = 0  invariant I: x >= 0\n${text}`))).toEqual([expect.stringContaining(message)]);
});

test.each([
  ["eachChange(x' > x)", ["x' > x"]],
  ["rising(x' - x)", ["x' - x"]],
  ["outer(x' > x) and outer(x < 2)", ["x' > x", "x < 2"]],
  ["named(taken Tick)", ["taken Tick"]],
  ["let p = x' > x: always (p or x' == x)", ["x' > x"]],
  ["let p = taken Tick: let q = not p: always (q or x' == x)", ["taken Tick"]],
  ["match x' > x { q: always (q or x' == x) }", ["x' > x"]],
  ["matched(x' > x) and quantified(x' < x)", ["x' > x", "x' < x"]],
  ["always (let p = x' > x: p or x' <= x) and always (let n = x': eventually x == n)", []],
  ["(let p = x == 0: always (p or x == 1)) and (let first = x' > x: often(first))", []],
  ["rising(x) and outer(true) and (let first = x' > x: eachChange(first))", []],
])("W0104 names the arguments of %s that are evaluated once", (formula, expected) => {
  const text = `spec T
    var x: 0..2 = 0
    action Tick { x := (x + 1) mod 3 }
    def eachChange(p) = always (p or x' == x)
    def rising(d) = always (d > 0 or x' == x)
    def outer(q) = eachChange(not q)
    def named(r) = let s = r: eachChange(s)
    def matched(p) = match p { q: always (q or x' == x) }
    def quantified(p) = forall q in {p}: always (q or x' == x)
    def often(p) = always eventually p
    property P: ${formula}`;
  const warned = compile(text).diagnostics.map(({ code, span }) => `${code} ${text.slice(span?.start, span?.end)}`);
  expect(warned).toEqual(expected.map((argument) => `W0104 ${argument}`));
});
