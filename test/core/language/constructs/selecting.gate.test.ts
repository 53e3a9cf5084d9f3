import { describe, expect, it } from "vitest";
import { action } from "../../../support/action.js";
import { agree } from "../../../support/compiled.js";
import { actionSpec, graph, run } from "../../../support/meaning.js";
import { PRELUDE, problemsIn } from "../../../support/problems.js";
import { useSmallBatches } from "../../../support/small-batches.js";
import { modelOf } from "../../../support/spec.js";

useSmallBatches();

const VOTES = `type B = 0..2
type M = M1a(bal: B) | M1b(acc: 1..3, bal: B, val: 0..9) | M2b(acc: 1..3, bal: B)
var msgs: set of M = {M1a(1), M1b(1, 1, 5), M1b(2, 1, 6), M1b(3, 0, 7), M2b(1, 2)}
var b: B = 1`;

describe("patterns select", () => {
  it.each<[string, string]>([
    ["in a set comprehension", "{v for M1b(_, _, v) in msgs} == {5, 6, 7}"],
    ["a part that equals a known value", "{v for M1b(_, == b, v) in msgs} == {5, 6}"],
    [
      "a part that equals an expression",
      "{a for M1b(a, == b - 1, _) in msgs} == {3} and {a for M1b(a, == (b), _) in msgs} == 1..2",
    ],
    ["a part that equals an earlier one", "{(x, y) for (x, == x + 1) in {(1, 2), (2, 2)}, y in 1..1} == {(1, 1)}"],
    ["with a further condition", "{a for M1b(a, c, v) in msgs when c == b and v > 5} == {2}"],
    [
      "in quantifiers",
      "(forall M1b(_, _, v) in msgs: v > 4) and (exists M2b(a, _) in msgs: a == 1) and not (exists M1b(1, == b, 6) in msgs: true)",
    ],
    ["with several names", "size({(p, q) for p, q in 1..3 when p < q}) == 3"],
    ["each of several patterns", "{(v, w) for M1b(1, _, v), M1b(2, _, w) in msgs} == {(5, 6)}"],
    [
      "in sums and folds",
      "sum(v for M1b(_, _, v) in msgs) == 18 and (fold t = 0 for M1b(_, _, v) in msgs when v != 6: t + v) == 12",
    ],
    ["in `the`", "(the M2b(_, _) in msgs: true) == M2b(1, 2)"],
    ["in a filter", "{M1b(_, == b, _) in msgs: true} == {M1b(1, 1, 5), M1b(2, 1, 6)}"],
    ["in a partial function", "(let f = [x in 1..3 when x > 1: x]: domain(f)) == {2, 3}"],
    ["in a function over some values of a type", "(let f = [1 in B: 5]: domain(f) == {1} and f[2] == none)"],
    ["records with reserved words", "{p for {from: p, to: == b} in {{from: 1, to: 1}, {from: 2, to: 0}}} == {1}"],
    [
      "of a field that all variants have",
      "{m.bal for m in msgs} == {0, 1, 2} and {m for m in msgs when m.bal == 2} == {M2b(1, 2)}",
    ],
  ])("%s", async (_, condition) => {
    expect(await graph(actionSpec(`assert ${condition}`, VOTES))).toBe("1 1 1");
  });

  it.each<[string, string, string]>([
    ["pick", "when x == 0  pick M1b(_, == b, v) in msgs { x := v - 4 }", "3 2 2"],
    ["for", "when x == 0  for M1b(_, _, v) in msgs when v < 7 { x := x + v - 4 }", "2 1 2"],
  ])("in `%s`", async (_, body, expected) => {
    expect(await graph(actionSpec(body, `${VOTES}\nvar x: 0..3 = 0`))).toBe(expected);
  });

  it("in parameters, and in fairness", async () => {
    const text = `spec T\n${VOTES}\nvar x: 0..3 = 0
fair action Take(M1b(_, c, v) in msgs when c == b) says "{v} is taken" { when x == 0  x := v - 4 }
fairness weak(n in 1..3 when n > 1): Take(M1b(n, 1, 5)) or Take(M1b(n, 1, 6))
done when true
property Taken: eventually x > 0
reachable Two: x == 2`;
    const { claims, counts } = await run(text);
    expect(claims.map(({ name, status }) => `${name} ${status}`)).toEqual([
      "deadlock holds",
      "Taken holds",
      "Two holds",
    ]);
    expect(counts.states).toBe(3);
    expect(claims[2]?.trace?.states.at(-1)?.step?.says).toBe("6 is taken");
  });

  it("in `receive`: only matching messages are taken", async () => {
    const text = `spec T
type M = Ack(from: 1..2, bal: 0..2) | Nack
channel c of M
var b: 0..2 = 1
var got: 0..2 = 0
init { send Ack(1, 1) to c  send Ack(2, 0) to c  send Nack to c }
action R { receive Ack(p, == b) from c  got := p }
done when true
invariant I: got != 2`;
    const { claims, counts } = await run(text);
    expect(claims.map(({ status }) => status)).toEqual(["holds", "holds"]);
    expect(counts).toMatchObject({ states: 2, steps: 1 });
  });

  it.each<[string, number, string]>([
    [
      "messages",
      300,
      action(
        "var s: set of Msg = {}\nvar x: 0..5 = 0",
        "either { pick p in P { s := s union {Ask(x, p)} } } or { x := max({0} union {a + 1 for Ask(a, == 3) in s}) }",
      ),
    ],
    [
      "wide values",
      4,
      action(
        "var s: set of (P, 0..70) = {(1, 70)}",
        "pick (p, n) in s when n > 67 { s := s union {(p mod 3 + 1, n - 1)} }",
      ),
    ],
    [
      "options",
      4,
      action(
        "var o: P -> P? = [p in P: if p == 1 then none else p]\nvar x: 0..3 = any",
        "x := size({p for (p, == o[1]) in {(q, o[q]) for q in P}})",
      ),
    ],
    ["errors in a condition", 4, action("var x: 0..3 = any", "x := size({p for p in P when 6 div (p - x) > 1})")],
    [
      "fields of variants",
      4,
      action(
        "type V = L(n: 0..3, c: Color) | R(c: Color, n: 0..9)\nvar x: 0..3 = any",
        "x := (if x > 1 then L(x, red) else R(green, 4)).n",
      ),
    ],
  ])("and both engines agree: %s", (_, states, text) => {
    expect(agree(modelOf(text), 300)).toBe(states);
  });

  it("with symmetric values", async () => {
    const text = (type: string): string => `spec Votes
type Node = ${type}
type M = Vote(from: Node, to: Node) | Ready(from: Node)
var msgs: set of M = {}
action Say(n in Node) { when not (exists Ready(== n) in msgs: true)  msgs := msgs union {Ready(n)} }
action Ask(Ready(n) in msgs, m in Node when m != n) { when forall Vote(== n, _) in msgs: false  msgs := msgs union {Vote(n, m)} }
invariant Once: forall n in Node: sum(1 for Vote(== n, _) in msgs) <= 1
reachable All: {m.from for m in msgs} == Node and size(msgs) == 2 * size(Node)
done when true`;
    const [reduced, full] = [await run(text("symmetric 3")), await run(text("1..3"))];
    expect(reduced.claims.map(({ status }) => status)).toEqual(["holds", "holds", "holds"]);
    expect(full.claims.map(({ status }) => status)).toEqual(["holds", "holds", "holds"]);
    expect([reduced.counts.states, full.counts.states]).toEqual([16, 64]);
  });
});

describe("wrong uses", () => {
  it.each<[string, readonly string[]]>([
    ["def f = {t for Req(== idle) in {Ack}}", ["E0203 t", "E0301 idle"]],
    ["def f = {p for p in Proc when p}", ["E0301 p"]],
    ["def f(m: Msg) = match m { Req(== k): 1, _: 2 }", ["E0307 k"]],
    ["def f(m: Msg) = let Req(== k) = m: 1", ["E0307 k"]],
    ["action B { let Req(== k) = Ack }", ["E0307 k"]],
    ["def f(m: Msg) = m.t", ["E0304 t"]],
    ["def f(m: Msg) = m.u", ["E0304 u"]],
    ["type V = L(n: bool) | R(n: Proc) def f(m: V) = m.n", ["E0304 n"]],
    ["type V = L(n: Proc) | R(n: Proc) var v: V = L(1) action B { v.n := 2 }", ["W0101 v", "E0213 v.n"]],
    ["type V = L(n: Proc) | R(n: int) def f(m: V) = m.n + 1", []],
    ["type V = L(n: Proc) | R(n: int) def f(m: V) = m with {n: 1}", ["E0304 n"]],
  ])("%s", (text, problems) => {
    expect(problemsIn(`${PRELUDE}\n${text}`)).toEqual(problems);
  });
});

it("every reserved word is a field, wherever a field can stand", async () => {
  const words =
    "and any always bool div done either exists false fold for from at goto if in int let match mod none not of or set seq skip then the to true type union until when while with".split(
      " ",
    );
  for (const word of words) {
    const text = `spec T
type R = {${word}: 0..3, x: bool}
type V = U(${word}: 0..3) | W(x: bool, ${word}: 0..3)
var r: R = {${word}: 1, x: true}
var v: V = U(2)
action A { let {${word}: n} = r  when n == r.${word}  r := r with {${word}: 2}  r.${word} := 3 }
done when true
invariant I: r.${word} + v.${word} == 3 or {n for {${word}: n} in {r}} == {3}`;
    expect(`${word} ${await graph(text)}`).toBe(`${word} 2 2 2`);
  }
});
