import { describe, expect, test } from "vitest";
import { check, compile } from "../../src/index.js";
import { Problem } from "../../src/tools/prove/problem.js";
import { modelOf } from "../support/spec.js";
import { dischargedIn } from "../tools/prove/oracles.js";
import { testSolver } from "../tools/prove/support.js";

const HEAD = "spec T\nvar n: int = 0\n";
const solver = await testSolver();

async function expectFaults(body: string, expected: readonly string[]): Promise<void> {
  for (const engine of ["reference", "generated"] as const) {
    const { faults, status } = await check(modelOf(HEAD + body), { engine });
    expect(faults.map(({ fault }) => fault.message)).toEqual(expected);
    expect(status).toBe(expected.length > 0 ? "fails" : "holds");
  }
}

test.each([
  "var s = Small  s := {9}  for j in s { b: n += j }",
  "for j in one(n + 9) { b: n += j }",
  "for j in narrow(9) { b: n += j }",
  "let s = nine  for j in s { for k in {j} { b: n += k } }",
  "pick z in nine { for j in [z] { b: n += j } }",
  "addAll(nine)",
])("a loop with labels takes elements outside their inferred bounds: %s", (step) =>
  expectFaults(
    `const Small: set of 1..2 = {1}
     def one(v: 1..2) = {v}
     def narrow(v: int): set of 1..2 = {v}
     def nine = one(9)
     procedure addAll(values) { for j in values { add: n += j } }
     process P { a: ${step}  end: assert n == 9 }`,
    [],
  ),
);

describe("a loop with labels over a range that may be empty", () => {
  test("has its lower bound outside the loop", () =>
    expectFaults("const N = 1  process P { a: for j in 2..N { b: skip } }  invariant I: P.j == 2", []));

  test.each(["2..N", "1..N - 1", "N..20"])("leaves out no N in a proof: %s", (range) => {
    const text = `${HEAD}const N = 3  assume N >= 1
      process P { a: for j in ${range} { b: n := 1 } }
      invariant T: n <= 1  invariant F: P at done => n == 1`;
    expect(dischargedIn(new Problem({ text }).modelForEvery("N"), solver)).toEqual(["errors", "T"]);
  });
});

test.each([
  "while true { b: n := 1 - n }",
  "b: pick z in 1..2 { goto done }",
  "pick z in 1..2 { b: match n { 0: { goto a }, _: { goto done } } }",
])("a step has no code after `%s`, where its names are unbound", (block) =>
  expectFaults(`process P { a: let y = 1  if n == 0 { ${block} }  n := y }`, []),
);

test.each(["pick z in {y} { n := z }", "match n { 0: { skip }, z: { n := z + y } }", 'assert n == 0 says "{y}"'])(
  "a name is unbound in the dead code `%s`",
  (rest) => expectFaults(`process P { a: let y = 1  if n == 0 { while true { b: n := 1 - n } }  ${rest} }`, []),
);

test.each(["skip", "let y = i  n := y", "pick y in {i} { n := y }", "match n { 0: { skip }, y: { n := y } }"])(
  "other dead code keeps a local alive under --reduce, as the checkpoints of 0.5.0 need: %s",
  async (rest) => {
    const model = modelOf(`${HEAD}process P(i in 1..1) {
      var x: 0..2 = 0
      a: pick d in 1..2 { x := d }
      b: if true { goto a }  n := x  ${rest}
    }`);
    expect((await check(model, { reduce: true })).counts.states).toBe(3);
  },
);

describe("the sentence of an assertion", () => {
  const assertion = 'assert true says "{[{b: 1, a: 2}]}"';

  test.each([`init { ${assertion} }`, `def M { ${assertion} }`, `process Q { q: ${assertion} }`])(
    "does not order fields: %s",
    (first) =>
      expectFaults(`${first}  process P { p: for r in {{a: 1, b: 2}, {a: 2, b: 1}} { n := r.a }  assert n == 2 }`, []),
  );

  test("has types of its own in generic code", () =>
    expectFaults(
      `const Empty = []
       def id(s) = s
       def Same(u, v) { assert u == v says "{[u]} {id(v)} {Empty == [1: 2]}" }
       procedure f(p) { l: Same(p, {3}) }
       process P { a: f({2}) }`,
      ["the assertion `u == v` is false: [{2}] {3} false"],
    ));

  test("may read a global in private code", () =>
    expectFaults('procedure f() { l: skip }  process P { a: f()  assert false says "{n}" }', [
      "the assertion `false` is false: 0",
    ]));
});

test.each([
  ["var t = m  for s in S { t[s] := t[s] * 5 }  when exists s in S: table[t[s]]"],
  ["for s in S { var t = m[s]  t := t * 5  when not table[t] }"],
])("symmetry does not trust the inferred bounds of a temporary: %s", (step) =>
  expectFaults(
    `type S = symmetric 2
     var m: S -> 0..1 = any
     var table: 0..1 -> bool = [_: true]
     action A { when exists s in S: m[s] == 0  ${step} }
     done when true`,
    ["5 is not a key of `table`"],
  ),
);

test("a key that is a `var` parameter is stored", () =>
  expectFaults(
    `var m: 0..1 -> int = [_: 0]
     procedure write(var cell) { a: n := 1  b: cell := 5 }
     procedure writeAt(var key) { a: write(m[key]) }
     process P { a: writeAt(n)  b: assert m[0] == 5 }`,
    [],
  ));

test.each([
  "process P { a: n += f() }",
  "process P { var x: int = 0  a: x := f() }  def X = P.x  action A(k in {X}) { skip }",
  "process P(i in 1..2) { var x: int = 0  a: x := f()  g(3 - i) }  procedure g(o: 1..2) { l: when P(o).x == 1 }",
  "process P { var x: bool = false  a: let r = f()  x := P at f }",
  "process P { var x: int = 0  a: x := f()  on crash { g(x)  goto done } }  procedure g(var v) { l: n := v }",
])("the code after a return is not private in %s", (body) => {
  const { diagnostics } = compile(`${HEAD}procedure f(): int { l: return 1 }\n${body}`);
  expect(diagnostics.map(({ code }) => code)).toContain("E0519");
});
