import { describe, expect, test } from "vitest";
import { scopeFactsOf } from "../../../../src/core/model/analysis/scopes.js";
import { check } from "../../../../src/index.js";
import { encode } from "../../../../src/tools/prove/encode/encode.js";
import { Problem } from "../../../../src/tools/prove/problem.js";
import { modelOf } from "../../../support/spec.js";
import { comparisonOf, dischargedIn, refutedIn } from "../../../tools/prove/oracles.js";
import { testSolver } from "../../../tools/prove/support.js";

const solver = await testSolver();
const HEAD = "spec S\nconst N = 3\ntype Proc = 1..N\ntype Node = symmetric 2\n";
const problemOf = (body: string) => new Problem({ text: HEAD + body });
const UP =
  "var up: Proc -> bool = [_: false]  var told: Proc -> bool = [_: false]  action Up(p in Proc) { up[p] := true }";
const COUNT = `procedure f() { var n: 0..2 = 0  a: n := 1  b: n := 2  c: skip }
  process P(i in Proc) { idle: f()  goto idle }`;

// The claim T is inductive, and F is false.
describe.each([
  [
    "a local is blank only outside its call",
    `${COUNT}  invariant T: forall p in Proc: P(p).f.n == 2 => P(p) at f.c  invariant F: P(N).f.n < 2`,
  ],
  [
    "a symmetric argument and key are present during the call",
    `var seen: Node -> bool = [_: false]  var latest: Node? = none
     procedure mark(var flag, n: Node) { a: skip  b: flag := true  seen[n] := true  latest := n }
     process P { idle: pick n in Node { mark(seen[n], n) }  goto idle }
     invariant T: latest != none => seen[latest]  invariant F: latest == none`,
  ],
  [
    "a loop over symmetric values has an element, which can be any",
    `var me: Node = any  var seen: set of Node = {}  var latest: Node? = none
     process P { idle: for n in Node { a: seen := seen union {n}  latest := n } }
     invariant T: latest != none => latest in seen  invariant F: seen != {me}`,
  ],
  [
    "an optional local can be none during the call",
    `var isLost: bool = false
     procedure f(n: Node) { var m: Node? = n  a: for k in 1..2 { if k == 2 { m := none } }  b: isLost := m == none }
     process P { idle: pick n in Node { f(n) } }
     invariant T: isLost => P at done  invariant F: not isLost`,
  ],
  [
    "a key that is a local of the caller needs no lemma of its own",
    `var x: Proc -> bool = [_: false]  procedure raise(var flag) { a: flag := true }
     process P { var k: Proc = any  idle: raise(x[k]) }
     invariant T: P at done => x[P.k]  invariant F: P at done => x[1]`,
  ],
  [
    "a key keeps its value if the call changes the local",
    `var x: Proc -> bool = [_: false]  procedure raise(var flag, var n) { a: n := N  flag := true }
     process P { var k: Proc = 1  idle: raise(x[k], k) }
     invariant T: P at done => P.k == N  invariant F: P at done => x[P.k]`,
  ],
  [
    "a crash blanks the locals",
    `var x: 0..2 = 0  procedure f() { var n: 0..2 = 0  a: n := 2  b: x := n }
     process P { on crash { goto again }  idle: f()  again: skip }
     invariant T: P at done => P.f.n == 0  invariant F: x == 0`,
  ],
  [
    "the name of a loop determines the rest of a constant set",
    `var x: Proc -> bool = [_: false]
     process P { idle: for j in Proc \\ {2} { a: x[j] := true } }
     invariant T: forall q in Proc \\ {2}: P at done or (P at a and q < P.j) => x[q]
     invariant F: P at done => forall q in Proc: x[q]`,
  ],
  [
    "each iteration has its own temporaries",
    `${UP}  action Tell { for q in Proc { var n = 0  var s = [q]  if up[q] { n := n + len(s) }  told[q] := n > 0 } }
     invariant T: forall p in Proc: told[p] => up[p]  invariant F: told[N] => told[1]`,
  ],
  [
    "`continue` skips one iteration",
    `${UP}  process P(i in Proc) { a: for q in Proc { if not up[q] { continue }  told[q] := true } }
     invariant T: forall p in Proc: told[p] => up[p]  invariant F: told[N] => told[1]`,
  ],
  [
    "a temporary outside the loop has an entry for each iteration",
    `${UP}  action Tell { var f = told  for q in Proc { f[q] := up[q] }  told := f }
     invariant T: forall p in Proc: told[p] => up[p]  invariant F: told[N] => told[1]`,
  ],
  [
    "a temporary collects a set",
    `${UP}  action Tell { var s = {}  for q in Proc { if up[q] { s := s union {q} } }  told := [q in Proc: q in s] }
     invariant T: forall p in Proc: told[p] => up[p]  invariant F: told[N] => told[1]`,
  ],
])("%s", (_, body) => {
  const problem = problemOf(body);

  test("for every N", () => {
    expect(dischargedIn(problem.modelForEvery("N"), solver)).toEqual(["errors", "T"]);
  });

  test("at a fixed size, as in the interpreter", async () => {
    expect(dischargedIn(problem.model, solver)).toEqual(["errors", "T"]);
    expect(await refutedIn(problem.model, 10_000)).toEqual(["F"]);
    expect(comparisonOf(problem.model, solver)).toMatchObject({ difference: undefined });
  });

  test.each(["reference", "generated"] as const)("by `induct` with the %s engine", async (engine) => {
    const { claims } = await check(modelOf(HEAD + body), { engine, induct: {}, continue: true, maxStates: 1 });
    expect(claims.slice(-2).map(({ status }) => status)).toEqual(["holds", "fails"]);
  });
});

test.each([
  ["var was = false  for q in Proc { told[q] := was  was := up[q] }", "iterations share `was`"],
  ["for p in Proc { var was = false  for q in Proc { was := not was }  told[p] := was }", "iterations share `was`"],
  ["for q in Proc { if up[q] { break }  told[q] := true }", "a `break` in a `for`"],
])("a proof for every N refuses %s", (step, message) => {
  const system = encode(problemOf(`${UP}  process P { a: ${step} }`).modelForEvery("N"));
  expect(() => system.steps(system.freshState("s"))).toThrow(message);
});

test("a wrong scope is not assumed", () => {
  const { model } = problemOf(COUNT);
  expect(scopeFactsOf(model)).toMatchObject([{ kind: "blank", labels: [0, 4] }]);
  const variables = model.variables.map((each) =>
    each.scope ? { ...each, scope: { ...each.scope, labels: [1, 2] } } : each,
  );
  expect(scopeFactsOf({ ...model, variables })).toEqual([]);
});
