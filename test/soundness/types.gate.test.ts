import { describe, expect, test } from "vitest";
import { refusal } from "../support/meaning.js";
import { expectOutcome, outcomeOf, specOf } from "../support/outcome.js";
import { useSmallBatches } from "../support/small-batches.js";

useSmallBatches();

describe("total functions with different keys are different", () => {
  const declared = `var f: 1..2 -> bool = [k in 1..2: k == 1]
    var g: 0..1 -> bool = [k in 0..1: k == 0]
    var h: 1..3 -> bool = [k in 1..3: k == 1]`;

  test.each([
    ["invariant I: f == g or f == h or h == f", "fails"],
    ["invariant I: {f} == {g} or [f] == [g] or {a: f} == {a: g} or (f, 1) == (h, 1)", "fails"],
    ["invariant I: f != g and tail([f]) == tail([g])", "holds"],
    ["const N = 2  def e = [k in 1..N: k == 1]  invariant I: f == e", "holds"],
    ["def a = [k in 1..0: 1]  def b = [k in 3..2: 1]  invariant I: a == b", "holds"],
    ["invariant I: g in {f} or g in (1..2 -> bool)", "fails"],
    ["def first(e: 1..2 -> bool) = e[1]  invariant I: first(g)", "fails"],
    ["action A { f := g }  invariant I: f[1]", "range error"],
    ["action A { h := f }  invariant I: h[1]", "range error"],
    ["init { f := h }  invariant I: f[1]", "range error"],
    ["channel c of (1..2 -> bool) max 1  action A { send g to c }  invariant I: true", "range error"],
    ["type M = V(e: 1..2 -> bool)  invariant I: V(g) == V(f)", "range error"],
    ["type F = 1..2 -> bool  invariant I: [e in F: true][g]", "key error"],
  ])("%s: %s", (text, expected) => expectOutcome(`${declared}\n${text}`, expected));
});

describe("the interpreter takes over if one expression may have either set of keys", () => {
  const declared = `var f: 1..2 -> bool = [k in 1..2: k == 1]
    var g: 0..1 -> bool = [k in 0..1: k == 0]
    var h: 1..3 -> bool = [k in 1..3: k == 1]`;

  test.each([
    ["invariant I: (if f[2] then f else g)[1]", "fails"],
    ["invariant I: size({f, g, h}) == 3", "holds"],
    ["invariant I: (fold s = [] for e in {h, f, g}: append(s, max(domain(e)))) == [2, 3, 1]", "holds"],
    ["invariant I: {g} subset of {f}", "fails"],
  ])("%s: %s", (text, expected) => expect(outcomeOf(`${declared}\n${text}`)).resolves.toBe(expected));
});

describe("a function has the key `none` exactly if its type has", () => {
  const declared = `type O = bool?
    var f: O -> bool = [k in O: true]
    var g: bool -> bool = [k in bool: true]
    invariant I: true`;

  test.each([
    ["action A { f := g }", "range error"],
    ["action A { g := f }", "range error"],
    ["def same(e: O -> bool) = e  action A { f := same(g) }", "range error"],
  ])("%s: %s", (text, expected) => expectOutcome(`${declared}\n${text}`, expected));
});

describe("an argument may be outside the bounds of its parameter", () => {
  const declared = `var x: 0..3 = 3
    var o: 0..3? = 3
    def open(s: set of 1..2) = s
    def pairs(s: set of (1..2, bool)) = s`;

  test.each([
    ["var t: set of 1..2 = {}  action A { t := open({x}) }  invariant I: true", "range error"],
    ["var y: 0..1 = 0  def Put(v: 0..1) { y := v }  action A { Put(x) }  invariant I: true", "range error"],
    ["invariant I: open({o}) == {3}", "holds"],
    ["action A { o := none }  invariant I: size(open({o})) == 1", "range error"],
    ["invariant I: {a: open({x})}.a == {3}", "holds"],
    ["def d(k: 0..1) = match k { 0: 0, 1: 1, n: n }  invariant I: d(x) == 3", "holds"],
    ["action A(i in open({1, 3})) { x := i }  invariant I: enabled A(3) and not enabled A(2)", "holds"],
    ["process P(i in open({0, 3})) { a: x := i }  invariant I: x != 0", "fails"],
    ["process P(i in pairs({(0, true), (1, true)})) { a: let (n, _) = i  x := n }  invariant I: x != 0", "fails"],
  ])("%s: %s", (text, expected) => expectOutcome(`${declared}\n${text}`, expected));
});

describe("a generic definition keeps track of `none`", () => {
  const declared = `var b: bool = true
    var r: {a: 0..1}? = {a: 1}
    def only(v) = [k in {true}: v]`;

  test.each([
    ["def wrap(v) = {w: only(v)[true]}  invariant I: wrap(r).w.a == 1 and wrap(r) == {w: r}", "holds"],
    ["def get(v) = if not b then v else only(v)[false]  action A { b := get(b) }  invariant I: true", "none error"],
  ])("%s: %s", (text, expected) => expectOutcome(`${declared}\n${text}`, expected));
});

describe("a part is optional although it is used before its type is known", () => {
  const declared = `var b: bool = true
    var m: bool -> bool? = [k in bool: none]
    var r: {s: set of 0..1?, n: 0..1?} = {s: {none}, n: none}
    var q: seq of 0..1? = [none]`;

  test.each([
    ["def G(e) { b := if b then e[b] else false  m := e }  action A { G(m) }  invariant I: true", "none error"],
    ["def g(e) = (if b then e.n else 0) + 1 > 0 and e == r  invariant I: g(r)", "none error"],
    ["def g(e) = (if b then e.n else 0) != 0 and e == r  invariant I: g(r)", "holds"],
    ["def g(e) = (forall y in e.s: y == 0) and e == r  invariant I: g(r)", "fails"],
    ["def g(e) = (forall y in range(e): y == 0) and e == q  invariant I: g(q)", "fails"],
  ])("%s: %s", (text, expected) => expectOutcome(`${declared}\n${text}`, expected));
});

describe("values have the same meaning in every position", () => {
  const declared = `var x: 0..3 = 1`;

  test.each([
    ["const M = -9007199254740991 mod 3  type R = M..M  invariant I: R == {2} and M == 2", "holds"],
    ["const D = -7 div 2  type R = D..D  invariant I: R == {-4} and (x - 8) div 2 == D", "holds"],
    ["invariant I: {-0, 0, (x - 1) * -1} == {0}", "holds"],
    ["var r: {a: int, b: int} = {b: 2, a: 1}  invariant I: r.a == 1 and r != {b: 1, a: 2}", "holds"],
    ["invariant I: (fold t = 1 for i in 1..100: t + x) == 101", "holds"],
    ["invariant I: (fold t = [] for i in 1..70: append(t, i * x))[70] == 70", "holds"],
    ["invariant I: (fold t = x for i in 1..53: 2 * t) > 0", "overflow error"],
  ])("%s: %s", (text, expected) => expectOutcome(`${declared}\n${text}`, expected));
});

test.each([
  ["def nth(s) = s[true] + len(s)", "E03"],
  ["def g(e) = e.s + 1 == 2 and e == {s: true}", "a part of it is used as"],
  ["const R: {s: bool?} = {s: none}  def g(e) = match e.s { true: 1, false: 0 } == 1 and e == R", "no case for `none`"],
  ["type S = set of 1..2  const C: S? = none  process P(i in C) { a: skip }", "E0653"],
  ["const C = head([1][2..1])", "E0653"],
  ["type R = 0..1 div 0", "div"],
])("a mistake is reported: %s", (text, message) => {
  expect(refusal(specOf(`var x: 0..3 = 0  invariant I: x >= 0\n${text}`))).toEqual([expect.stringContaining(message)]);
});

describe("a check for `none` inside an argument or a key checks nothing else", () => {
  const declared = `var o: 0..1? = 1
    var y: 0..5 = 5
    var f: (0..5, bool) -> bool = [a in 0..5, b in bool: a == 5]
    def second(a, b) = if false then a else b
    def open(s: set of 1..2?) = s
    def short(s: seq of bool? max 1) = s
    def count(s: set of int) = size(s)
    def length(s: seq of bool) = len(s)
    type K = ((bool, 0..1?), bool)?`;

  test.each([
    ["invariant I: count(open({3})) == 1", "holds"],
    ["invariant I: count(open({3, none})) == 2", "range error"],
    ["invariant I: length(short([true, true])) == 2", "holds"],
    ["invariant I: f[(second(o, y), true)]", "holds"],
    ["def Put(s: set of int) { y := max(s) }  init { Put(open({3})) }  invariant I: y == 3", "holds"],
    ["var g: K -> bool = [k in K: true]  invariant I: g[(true, if y == 5 then none else 0), true]", "holds"],
  ])("%s: %s", (text, expected) => expectOutcome(`${declared}\n${text}`, expected));
});

describe("`with` checks declared ranges, and not those inferred for a literal", () => {
  const declared = `var x: 0..3 = 0
    var r: {a: 0..3} = {a: 0}
    var q: seq of 0..3 = [0, 0]
    var o: (1..2 -> 0..1)? = [k in 1..2: 1]
    def wrap(v) = {a: v}
    def all(v) = [k in bool: v]
    def same(v) = v`;

  test.each([
    ["invariant I: ({a: {x}} with {a: {7}}).a == {7}", "holds"],
    ["invariant I: (wrap(x) with {a: 7}).a == 7", "holds"],
    ["invariant I: (all(x) with {[true]: 7})[true] == 7", "holds"],
    ["invariant I: ([k in bool: none] with {[true]: x, [false]: 7})[false] == 7", "holds"],
    ["invariant I: (tail(append([], x) ++ append([], x)[1..1]) with {[1]: 7}) == [7]", "holds"],
    ["invariant I: (same(r) with {a: 7}).a == 7", "range error"],
    ["invariant I: (wrap(r).a with {a: 7}).a == 7", "range error"],
    ["invariant I: (tail([] ++ q) with {[1]: 7}) == [7]", "range error"],
    ["init { r := wrap(x) with {a: 7} }  invariant I: true", "range error"],
    ["invariant I: (wrap({x}) with {a: {if x == 0 then none else 1}}).a != {}", "range error"],
    ["def g(e) = (e with {[1]: 0, [2]: 0})[1] == 0 and e == o  invariant I: g(o)", "holds"],
  ])("%s: %s", (text, expected) => expectOutcome(`${declared}\n${text}`, expected));
});

describe("a generic definition shares the open type of a constant", () => {
  const declared = `const E = {}
    var x: 0..3 = 0
    def add(v) = E union {v}
    def isOther(v) = E != {v}`;

  test.each([
    ["invariant I: size(add(x)) == 1 and isOther(x)", "holds"],
    ["invariant I: add(x) == {0, 1}  model m with E = {1} { }", "holds"],
    ["def Put(v) { x := size(E union {v}) }  init { Put((1, true)) }  invariant I: x == 1", "holds"],
    ["action A(i in {}) { skip }  def can(v) = enabled A(v)  invariant I: not can(x)", "holds"],
  ])("%s: %s", (text, expected) => expectOutcome(`${declared}\n${text}`, expected));

  test("so a model cannot put `none` where the definition needs a number", () => {
    const text = "invariant I: forall k in add(x): k + 1 > 0  model m with E = {none} { }";
    expect(refusal(specOf(`${declared}\n${text}`))).toEqual([expect.stringContaining("none")]);
  });
});

test.each(["true", "false"])("the keys of `if %s` may be `none` where those of either function are", async (b) => {
  const text = `type K = (bool?, bool)  type L = (bool, bool?)
    var f: K -> bool = [k in K: true]  var g: L -> bool = [k in L: true]
    invariant I: forall (p, q) in domain(if ${b} then f else g): (p or true) and (q or true)`;
  expect(await outcomeOf(text)).toBe("none error");
});

describe("a branch of a temporal formula may be optional", () => {
  const declared = `var x: 0..1 = any
    var o: bool? = true
    fair action Set { x := 1 }
    def soon(p) = if x == 0 then eventually p else o
    def later = match x { 0: eventually x == 1, _: o }`;

  test.each([
    ["property I: if x == 0 then eventually x == 1 else o", "holds"],
    ["property I: if x == 0 then always x == 0 else o", "fails"],
    ["property I: if eventually x == 1 then o else false", "holds"],
    ["property I: always (let y = x: if y == 0 then eventually x == 1 else o)", "holds"],
    ["property I: soon(x == 1) and later", "holds"],
    ["property I: not later", "fails"],
    ["init { o := none }  property I: later", "none error"],
  ])("%s: %s", (text, expected) => expectOutcome(`${declared}\n${text}`, expected));
});

test("a key may be `none` although its function is used before its type is known", async () => {
  const text = `type O = bool?
    var r: {f: O -> bool} = {f: [k in O: true]}  var g: bool -> bool = [k in bool: true]
    def d(e) = (forall k in domain(if true then e.f else g): k or true) and e == r
    invariant I: d(r)`;
  expect(await outcomeOf(text)).toBe("none error");
});

test.each([
  ["f[s]", "holds"],
  ["f[s union {if true then none else 1}]", "range error"],
  ["f[s union {4}]", "key error"],
])("a set of optional numbers is a key: %s: %s", (text, expected) =>
  expectOutcome(
    `type S = set of 0..3  var f: S -> bool = [k in S: k == {1}]  var s: set of 0..3? = {1}  invariant I: ${text}`,
    expected,
  ),
);
