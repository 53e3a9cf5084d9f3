import { describe, expect, test } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { compile } from "../../../src/features/assembly/steps/compile.js";
import { encode } from "../../../src/tools/prove/encode/encode.js";
import { Unencodable } from "../../../src/tools/prove/encode/system.js";
import { compareEncoding } from "../../../src/tools/prove/guard/compare.js";
import { withSession } from "../../../src/tools/prove/solver/session.js";
import { dischargedIn, provableClaims } from "./oracles.js";
import { testSolver } from "./support.js";

const solver = await testSolver();

function modelOf(text: string, size = 2) {
  const head = `spec S\nconst N = ${size}\nassume N >= 1\ntype P = 1..N\n`;
  const { model, diagnostics } = compile(head + text, { every: ["N"] });
  if (model === undefined) throw new Error(diagnostics.map(({ message }) => message).join("\n"));
  return model;
}

const variables = `type M = Ping(at: int) | Pong(who: P, ok: bool?)
var s: set of P = any
var t: set of int = {0, 2}
var ms: set of M = {Ping(1)}
var f: P -> 0..2 = [p in P: 1]
var m: int -> int? = [1: 2]
var q: seq of int = [3, 1, 2]
var x: int = 1
var b: bool = false
channel c: P of int, lossy, duplicating, max 2
`;

describe("sets and maps that are not listed agree with the interpreter", () => {
  test.each([
    "size(s) == 2",
    "2 * size(t) > 3",
    "s == {}",
    "s subset of t",
    "max(t) > x",
    "min(s) == 1",
    "(the y in t: y > 0) == 2",
    "exists y in t: 4 div (2 - y) > 0",
    "forall y in t: m[y + 1] > 2",
    "exists y in {x, 2, 0 - x}: q[y + 2] == 3",
    "f == [p in P: 1]",
    "m == [1: 2]",
    "size(range(f)) == 1",
    "domain(m) == {y + 1 for y in t} \\ {3}",
    "exists k in ms: match k { Ping(n): n > x, Pong(who, ok): f[who] == 1 and ok != none }",
    "(fold a = 0 for y in range(q): 2 * a + y) == 11",
  ])("%s", (condition) => {
    expectAgreement(`action A { b := ${condition} }\ninvariant I: ${condition}\ninvariant J: not (${condition})`);
  });

  test.each([
    "f := [p in P: f[p] + 1]",
    "f := [p in s: 0]",
    "m := [y in t: 6 div (y + 1)]",
    "t := {y in t: m[y] == none} union {x}",
    "pick y in domain(m) { m[y] := none }",
    "pick u in powerset(s) { s := u }",
    "pick p in P { if b { ms := ms union {Pong(p + 1, none)} } }",
    "pick p in P { either { send x to c[p] } or { receive y from c[p]\nx := y - 1 } }",
    "for y in {x, 2, len(q)} { x := 2 * x + y }",
  ])("%s", (statement) => expectAgreement(`action A { ${statement} }`));

  function expectAgreement(text: string): void {
    const model = modelOf(variables + text);
    const found = compareEncoding(encode(model), provableClaims(model), {
      solver,
      model: modelOf(variables + text, 3),
    });
    expect(found.difference).toBeUndefined();
    expect(found.agreements).toBeGreaterThan(10);
  }
});

test.each([
  ["division", "6 div (9 - p)", "var f: P -> int = [p in P: 6 div (9 - p)]"],
  ["function", "[p in 1..min(N, 9): 0]", "var f: P -> int = [p in 1..min(N, 9): 0]"],
  ["range", "N", "var x: 0..9 = N"],
  ["division", "6 div (9 - N)", "const K = 6 div (9 - N)\nvar x: int = 0"],
  ["key", "Q(N) at a", "process Q(p in P \\ {9}) { a: when Q(N) at a }"],
  ["range", "0..p", "process Q(p in P) { var y: 0..9 in 0..p\na: skip }"],
  ["room", "q", "var q: seq of int max N = []\naction A { when len(q) < N\nq := append(q, 0) }"],
])("a fault of the kind %s at %s that needs a large N is found", (kind, place, text) => {
  const system = encode(modelOf(`${text}\naction Idle { skip }`));
  const state = system.freshState("now");
  const faults = [system.initial(), ...system.steps(state)].flatMap((branches) => branches.faults);
  const first = withSession(solver, (session) =>
    faults.find(({ condition }) => session.check([system.assumptions, state.wellFormed, condition]).kind === "sat"),
  );
  expect(first?.kind).toBe(kind);
  expect(first?.source.slice(first.span)).toContain(place);
});

test.each([
  ["a choice from an empty range", "action A(y in 1..0) { x := y }\naction B { x := 1 }\ninvariant I: x == 0", []],
  ["the maximum of an empty set", "action A { x := if t == {} then 1 else 0 * max(t) }\ninvariant I: x == 0", []],
  ["a stuttering step", "action A { skip }\nstep invariant I: x' > x", []],
  ["the size of a set", "action A { when size(t) < 2\nt := t union {x} }\ninvariant I: size(t) <= 2", ["I"]],
  ["one element more", "action A { when size(t) <= 2\nt := t union {x} }\ninvariant I: size(t) <= 2", []],
  ["a maximum", "action A { t := t union {x + 1}\nx := max(t) }\ninvariant I: forall y in t: y <= x", ["I"]],
])("induction with %s", (_, text, proved) => {
  const model = modelOf(`var x: int = 0\nvar t: set of int = {}\n${text}`);
  expect(dischargedIn(model, solver)).toEqual(["errors", ...proved]);
});

test("an empty maximum inside a maximum does not block a branch that skips it", () => {
  const model = modelOf(`var x: int = 100
var t: set of int = {100}
action A { x := if N < 100 then max({max({y in t: y > p}) for p in P}) else 0 }
invariant I: x == 100 and t == {100}`);
  expect(dischargedIn(model, solver)).not.toContain("I");
});

test.each([
  ["sum(t) > 0", "sum(t)"],
  ["size(t) * 2 > N", "size(t) * 2 > N"],
  ["down(x) == 0", "down(n - 1)"],
  ["x & N == 0", "x & N"],
  ["1 << x > 0", "1 << x"],
  ["x >> 53 == 0", "x >> 53"],
])("only the claim %s is refused, at its place", (condition, place) => {
  const definition = "def down(n: int): int = if n <= 0 then 0 else down(n - 1)";
  const system = encode(modelOf(`${variables}${definition}\naction A { x := 0 }\ninvariant I: ${condition}`));
  const state = system.freshState("now");
  expect(system.steps(state)).toHaveLength(2);
  expect.assertions(2);
  try {
    system.claim(0, state);
  } catch (error) {
    if (!(error instanceof Unencodable)) throw error;
    const { code, source, span } = error.diagnostic;
    expect([code, source?.slice(present(span))]).toEqual(["E1301", place]);
  }
});
