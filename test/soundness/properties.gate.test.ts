import { describe, expect, test } from "vitest";
import { type CheckOptions, check, compile } from "../../src/index.js";
import { expectOutcome, specOf } from "../support/outcome.js";
import { useSmallBatches } from "../support/small-batches.js";
import { modelOf } from "../support/spec.js";

useSmallBatches();

describe("a quantifier or name has a case for each value that can occur", () => {
  const declared = `var waiting: set of 1..3 = {}
    var ints: set of int = {}
    var x: 0..3 = 0
    def open(s: set of 1..2) = s
    def small(n: 0..1) = n
    action Ask { waiting := {3}  ints := {3}  x := 3 }`;

  test.each([
    ["always forall c in open(waiting): eventually c not in waiting", "fails"],
    ["not eventually exists c in open(waiting): always c in waiting", "fails"],
    ["always let n = small(x): eventually n < 2", "fails"],
    ["always let n = small(x): always x >= n", "holds"],
    ["always let n = x + 1: always x >= n - 1", "holds"],
    ["always match (small(x), true) { (n, _): eventually n != 3 }", "fails"],
    ["always forall c in open(ints): eventually c not in ints", "range error"],
    ["not eventually exists c in open(ints): always c in ints", "range error"],
    ["always forall c in open(ints \\ {3}): eventually c == 0", "holds"],
  ])("%s: %s", (formula, expected) => expectOutcome(`${declared}\nproperty I: ${formula}`, expected));
});

describe("a name for a value that depends on the state", () => {
  const declared = `var x: 0..3 = 0
    var wide: 0..199 = 0
    fair action Up { when x < 3  x := x + 1  wide := 50 * x }
    def reaches(n) = n > x and eventually x == n`;

  test.each([
    ["always let n = x': n > x and eventually x == n", "holds"],
    ["always let n = x': n > x + 1 and eventually x == n", "fails"],
    ["always not let n = x': n <= x or always x != n", "holds"],
    ["always reaches(x')", "holds"],
    ["always match x' - x { 1: x < 3 and eventually x == 3, _: false }", "holds"],
    ["(let n = x': n <= x or always x != n) ~> false", "holds"],
    ["eventually let n = x' > x: not n and always x == 3", "fails"],
    ["always exists n in {x'}: n > x and eventually x == n", "holds"],
    ["eventually forall n in {x'}: n >= 0 and always x == 3", "fails"],
    ["eventually forall n in {x'}: n == 3 and eventually always x == 3", "holds"],
    ["not eventually let n = x': n == x and always x == n", "holds"],
  ])("needs a step if the value is that of a step: %s: %s", (formula, expected) =>
    expectOutcome(`${declared}\nproperty I: ${formula}`, expected),
  );

  test.each([
    ["always let n = wide: always wide >= n", "holds"],
    ["always let n = wide: eventually wide > n", "fails"],
    ["always let n = {a: x, b: 3 - x}: eventually n.a < 3", "fails"],
    ["not eventually let n = wide: eventually wide < n", "holds"],
  ])("may have many cases: %s: %s", (formula, expected) =>
    expectOutcome(`${declared}\nproperty I: ${formula}`, expected),
  );
});

describe("a pattern selects among the cases", () => {
  const declared = `type Msg = Stop | Req(c: 1..2) | Ack(c: 1..2)
    var msgs: set of Msg = {Stop}
    var newest: Msg = Stop
    var served: 1..2 -> bool = [c in 1..2: false]
    action Ask(c in 1..2) { msgs := msgs union {Req(c)}  newest := Req(c) }
    fair action Serve(Req(c) in msgs) { served[c] := true }`;

  test.each([
    ["always forall Req(c) in msgs: eventually served[c]", "holds"],
    ["always forall Req(c) in msgs: eventually served[3 - c]", "fails"],
    ["always forall Req(c) in msgs when c == 2: eventually served[2]", "holds"],
    ["forall k in 1..2: always forall Req(== k) in msgs: eventually served[k]", "holds"],
    ["always forall Ack(c) in msgs: eventually served[c] and false", "holds"],
    ["always (newest != Stop => let Req(c) = newest: eventually served[c])", "holds"],
    ["not let Req(c) = newest: eventually served[c]", "match error"],
  ])("%s: %s", (formula, expected) => expectOutcome(`${declared}\nproperty I: ${formula}`, expected));
});

describe("an error counts only if the parts before it allow its evaluation", () => {
  const declared = `const Q = [1, 2]
    var s: set of 0..2 = {1}
    var q: seq of 1..2 max 1 = [1]
    fair action Up { s := {2}  q := [] }
    def soon(w) = eventually w in s`;

  test.each([
    ["always forall v in s: let w = Q[v]: eventually w > 0", "holds"],
    ["always forall v in s: let w = Q[v]: eventually w > 1", "fails"],
    ["always forall v in s: let w = Q[v - 1]: eventually w > 0", "key error"],
    ["always forall v in s: forall w in {Q[v]}: eventually w > 0", "holds"],
    ["always forall v in s: soon(Q[v])", "holds"],
    ["always forall v in s: eventually Q[v] == 1", "fails"],
    ["always exists v in s: eventually Q[v] > 0", "holds"],
    ["always exists v in s: eventually Q[v] > 1", "fails"],
    ["always forall v in 0..2: v > 0 => let w = Q[v]: always w in s", "fails"],
    ["always (q == [] or (head(q) == 1 and eventually 2 in s))", "holds"],
    ["always (q != [] => head(q) == 2 or eventually 0 in s)", "fails"],
    ["always ((head(q) == 1 and eventually 2 in s) or q == [])", "empty error"],
    ["head(q) == 1 until q == []", "holds"],
    ["head(q) == 2 ~> 2 in s", "empty error"],
  ])("%s: %s", (formula, expected) => expectOutcome(`${declared}\nproperty I: ${formula}`, expected));
});

describe("two uses of a definition that takes an expression are different predicates", () => {
  const declared = `var x: 0..1 = 0
    var y: 0..1 = 0
    fair action A { x := 1 }
    def zero(v) = always v == 0
    def kept(v) = exists i in 0..1: v' == v and i == 0`;

  test.each([
    ["property I: zero(y) and zero(x)", "fails"],
    ["property I: zero(y) and not zero(x)", "holds"],
    ["def is(p, n) = exists i in 0..1: p' and i == n  step invariant I: is(y == 0, 0) and kept(y)", "holds"],
  ])("%s: %s", (claim, expected) => expectOutcome(`${declared}\n${claim}`, expected));
});

describe("an error in fairness", () => {
  const declared = "const N = 0  var x: 0..3 = 0  action Put(i in 0..3) { x := i }";
  const symmetric = "type S = symmetric 2  var s: S = any";

  test.each([
    ["fairness weak: Put(3 div N)  property I: eventually x == 1", "division error"],
    ["fairness weak(k in {1 div N}): Put(k)  property I: always x < 4", "division error"],
    ["fairness strong(k in 0..1): Put(1 div (1 - k))  property I: eventually x == 1", "division error"],
    ["fairness weak: Put(3 div N)  step invariant I: x' >= x", "fails"],
    ["fairness weak: Put(3 div N)  always possible I: x == 1", "holds"],
    ["constraint Few: x < 2  fairness weak: Put(1) when 4 div (2 - x) > 0  property I: eventually x == 1", "undecided"],
    ["fairness weak: Put(1) when 4 div (2 - x) > 0  property I: eventually x == 1", "division error"],
  ])("%s: %s", async (text, expected) => {
    await expectOutcome(`${declared}\n${text}`, expected);
    await expectOutcome(`${declared}\n${symmetric}\n${text}`, expected);
  });
});

describe("a bad prefix refutes a property without a loop", () => {
  const counter = "var a: int = 0  fair action Tick { a := a + 1 }";
  const members = `type S = symmetric 2  var n: S -> int = [s in S: 0]
    fair action Tick(s in S) { n[s] := n[s] + 1 }`;
  const claimOf = async (text: string, options: CheckOptions) =>
    (await check(modelOf(specOf(text)), options)).claims.find(({ name }) => name === "I");

  test.each([
    [counter, "always a < 3", 3],
    [counter, "a == 1", 0],
    [counter, "always a' < 3", 3],
    [counter, "a < 2 until a == 5", 2],
    [counter, "always (a == 1 => always a != 4)", 4],
    [counter, "(always a < 2) or always a < 5", 5],
    [counter, "not eventually a == 2", 2],
    [`${counter}  constraint K: a < 3`, "always a < 3", 3],
    [`${counter}  constraint K: a < 3`, "always a' < 3", 3],
    [`${counter}  constraint K: a < 3`, "always 1 div (3 - a) >= 0", undefined],
    [`${counter}  constraint K: a < 3`, "always a < 4", undefined],
    [counter, "eventually a < 0", undefined],
    [counter, "(always a < 3) or eventually a < 0", undefined],
    [counter, "eventually always a < 3", undefined],
    [members, "forall s in S: always n[s] < 3", 3],
    [members, "forall s in S: always (n[s] == 1 => always n[s]' < 3)", 3],
    [members, "exists s in S: always n[s] < 2", 4],
    [`${members}  constraint K: forall s in S: n[s] < 2`, "forall s in S: always n[s] < 2", 2],
  ])("%#: %s, %s: %s steps", async (declared, formula, steps) => {
    for (const engine of ["reference", "generated"] as const) {
      const claim = await claimOf(`${declared}\nproperty I: ${formula}`, { engine, maxStates: 50 });
      expect(claim?.status, engine).toBe(steps === undefined ? "undecided" : "fails");
      expect(claim?.trace?.loop).toBeUndefined();
      expect(claim?.trace?.states.length).toBe(steps === undefined ? undefined : steps + 1);
    }
  });

  test.each([
    ["(always 1 div (3 - a) >= 0) and always a < 3", "fails"],
    ["always (1 div (3 - a) >= 0 and (a < 3 or always a < 0))", "undecided"],
    ["always (1 div (3 - a) >= 0 and not (a == 3 and eventually a == 3))", "undecided"],
  ])("symmetry keeps the result if its last state has an error: %s: %s", async (formula, status) => {
    const text = `${counter}  type S = symmetric 2  var s: S = any\nproperty I: ${formula}`;
    for (const engine of ["reference", "generated"] as const)
      for (const symmetry of [true, false]) {
        expect((await claimOf(text, { engine, symmetry, maxDepth: 4 }))?.status).toBe(status);
        expect((await claimOf(`${text}\nconstraint K: a < 3`, { engine, symmetry }))?.status).toBe(status);
      }
  });

  test.each(["", "type S = symmetric 2  var s: S = any"])(
    "a lasso of a later conjunct comes first %s",
    async (more) => {
      const text = `var a: int = 0  var b: bool = false  ${more}
      fair action Tick { when not b  a := a + 1 }
      action Quit { when a == 0  b := true }
      constraint K: a < 5
      property I: (always a < 3) and eventually a == 1`;
      for (const engine of ["reference", "generated"] as const) {
        const trace = (await claimOf(text, { engine }))?.trace;
        expect([trace?.states.length, trace?.loop?.start]).toEqual([2, 1]);
      }
    },
  );

  test("it rules out an error in a later conjunct", async () => {
    const text = `${counter}  property I: (always a < 3) and always 1 div (4 - a) >= 0`;
    expect((await claimOf(text, { maxStates: 50 }))?.status).toBe("fails");
  });

  test("it ends an infinite search, and names the state", async () => {
    const claim = await claimOf(`${counter}\nproperty I: always a < 3`, {});
    expect(claim?.why?.failing).toEqual([{ kind: "false", state: 3, text: "a < 3" }]);
  });
});

test("a counterexample to `always possible` says if a nearer one may exist", async () => {
  const model = modelOf(
    specOf(`var m: 0..9 = 0
      var x: 0..99 = 0
      action Trap { when m == 0  m := 9 }
      action Run { when m == 9 and x < 99  x := x + 1 }
      action Walk { when m < 5  m := m + 1 }
      action Home { when m == 4  m := 0 }
      always possible Back: m == 0`),
  );
  const [cut, whole] = [await check(model, { maxStates: 30 }), await check(model)].map(({ claims }) => claims[1]);
  expect([cut?.trace?.states.length, cut?.reason]).toEqual([6, expect.stringMatching(/^A nearer state may be/)]);
  expect([whole?.trace?.states.length, whole?.reason]).toEqual([2, undefined]);
});

test.each([
  ["def f(p) = always (p => eventually x == 0)  property I: f(x == 1)", ["W0104"]],
  ["def f(p, q) = always (p and x == 0 => eventually q)  property I: f(x == 1, x == 0)", ["W0104"]],
  ["def f(p) = (p and x == 0)'  step invariant I: f(x == 0)", ["W0104"]],
  ["def f(p) = always (p => eventually x == 0)  property I: let was = x == 1: f(was) and f(true)", []],
  ["def f(p) = p => always x == 0  property I: f(x == 1)", []],
  ["def f(n) = always x == n  property I: f(x)", []],
])("a condition that is evaluated only once has a warning: %s", (text, codes) => {
  expect(compile(specOf(`var x: 0..1 = 0  ${text}`)).diagnostics.map(({ code }) => code)).toEqual(codes);
});
