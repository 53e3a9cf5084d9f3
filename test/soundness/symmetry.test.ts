import { describe, expect, it } from "vitest";
import { present } from "../../src/core/base/present.js";
import { interpret } from "../../src/core/interpreter/engine.js";
import type { Model } from "../../src/core/language/model.js";
import type { Expr } from "../../src/core/model/ir.js";
import { check } from "../../src/features/assembly/check.js";
import { compile } from "../../src/features/assembly/steps/compile.js";
import { isEquivariant } from "../../src/speed/symmetry/expression-order.js";
import { useSmallBatches } from "../support/small-batches.js";
import { modelOf } from "../support/spec.js";

/*
 * In these specs `me` is any member. So if the order of members shows, both outcomes are reachable, and a search of one
 * representative would miss one. Each test also asks the static rule alone, without a search.
 */

useSmallBatches();

const engines = ["reference", "generated"] as const;

const PRELUDE = `spec Spec
  type A = symmetric 2
  var me: A = any
  def choose(S) = fold chosen = none for each in S: each
  def lastOf(S, first) = fold chosen = first for each in S: each`;

const specOf = (text: string): Model => modelOf(`${PRELUDE}\n${text}`);
const symmetryOf = (model: Model) => present(interpret(model, [...model.claims.keys()]).symmetry());

async function expectFailures(model: Model, ...claims: string[]): Promise<void> {
  for (const engine of engines) {
    const result = await check(model, { engine, continue: true });
    const failed = result.claims.filter(({ name, status }) => claims.includes(name) && status === "fails");
    expect(failed.map(({ name }) => name)).toEqual(claims);
    expect(result.symmetry?.unreduced).toBe(`because ${symmetryOf(model).obstacle}`);
  }
}

describe("a `for` over symmetric values", () => {
  const loopOf = (declarations: string, loop: string, outcome = "true"): Model =>
    specOf(`var you: A in A \\ {me}
      var m: (A, A) -> 0..3 = [a in A, b in A: 0]
      var n: A -> A -> 0..3 = [a in A: [b in A: 0]]
      var f: A -> bool = [a in A: false]
      var isOver: bool = false
      ${declarations}
      action Go { when not isOver  ${loop}  isOver := true }
      done when true
      invariant Yes: isOver => ${outcome}
      invariant No: isOver => not (${outcome})`);

  it.each([
    ["reads its column and writes its row", "", "for a, b in A { m[a, b] := m[b, a] + 1 }", "m[me, you] == 1"],
    ["reverses links in place", "", "m[me, you] := 1  for a, b in A { m[a, b] := m[b, a] }", "m[me, you] == 1"],
    ["writes its row and its column", "", "for a in A { n[a][me] := 1  n[you][a] := 2 }", "n[you][me] == 1"],
    ["crosses keys in nested loops", "", "for a in A { for b in A { n[a][b] := n[b][a] + 1 } }", "n[me][you] == 1"],
    [
      "crosses keys in a macro",
      "def Up(x, y) { m[x, y] := m[y, x] + 1 }",
      "for a, b in A { Up(a, b) }",
      "m[me, you] == 1",
    ],
    ["selects by what it writes", "", "for a, b in A when m[b, a] == 0 { m[a, b] := 1 }", "m[me, you] == 1"],
    [
      "changes the set of a later name",
      "",
      "for a in A, b in {x in A: n[x][a] == 0} { n[a][b] := 1 }",
      "n[me][you] == 1",
    ],
    [
      "crosses the keys of mailboxes",
      "channel c: (A, A) of bool max 2, fifo",
      "for a in A { send true to c[a, me]  send false to c[you, a] }",
      "head(c[you, me])",
    ],
    [
      "reads in the instance of `at`",
      "process P(i in bool) { go: when i }  def seen = P(exists x in A: f[x]) at done",
      "when P(true) at done  for a in A { if not seen { f[a] := true } }",
      "f[me]",
    ],
    [
      "reads in the key of an assignment",
      "var g: (A, bool) -> bool = [a in A, b in bool: false]",
      "for a in A { g[a, f[me] or f[you]] := true  f[a] := true }",
      "g[me, true]",
    ],
    [
      "shares a variable in a generic macro",
      "var k: bool = false  def Each(S, one) { for x in S { k := x == one } }",
      "Each({{who: a} for a in A}, {who: me})",
      "k",
    ],
  ])("prevents the reduction if it %s", async (_, declarations, loop, outcome) => {
    const model = loopOf(declarations, loop, outcome);
    expect(symmetryOf(model).obstacle).toContain("so their order matters");
    await expectFailures(model, "Yes", "No");
  });

  it.each([
    ["", "for a, b in A when m[a, b] == 0 { m[a, b] := n[b][a] }"],
    ["", "let was = m  for a, b in A { m[a, b] := was[b, a] }"],
    ["", "for a in A { m[a, a] := m[a, me] + m[you, a] }"],
    ["", "for a in A { either { f[a] := true } or { pick b in A { n[a][b] := 1 } } }"],
    ["var r: {x: A -> bool, y: bool -> A -> bool} = any", "for a in A { r.x[a] := r.y[true][a] }"],
  ])("keeps the reduction with disjoint iterations: %s %s", (declarations, loop) => {
    expect(symmetryOf(loopOf(declarations, loop)).obstacle).toBeUndefined();
  });
});

describe("a generic `fold` over symmetric values", () => {
  const both = (outcome: string): string => `invariant Yes: ${outcome}  invariant No: not (${outcome})`;
  const stored = "invariant Yes: x == none or x == me  invariant No: x != me";

  it.each([
    ["a step", `var x: A? = none  action Go { x := choose(A) }  ${stored}`],
    ["a parameter", `var x: A? = none  action Go(a in {choose(A)}) { x := a }  ${stored}`],
    ["a macro", `var x: A? = none  def Set(S) { x := choose(S) }  process P { go: Set(A) }  ${stored}`],
    ["an initial value", `var x: A? = choose(A)  ${stored}`],
    ["`init`", `var x: A? = none  init { x := choose(A) }  ${stored}`],
    ["a constant", `const Last: A? = choose(A)  ${both("Last == me")}`],
    ["`enabled`", `action Go(a in A) { when a == me }  ${both("enabled Go(choose(A))")}`],
    ["another generic definition", `def outer(S) = choose(S)  ${both("outer(A) == me")}`],
    ["tuples", both("lastOf({(1, a) for a in A}, (1, me)) == (1, me)")],
    ["records", both("lastOf({{who: a} for a in A}, {who: me}).who == me")],
    ["sets", both("me in lastOf({{a} for a in A}, {})")],
    ["functions", both("lastOf({[b in A: a == b] for a in A}, [b in A: true])[me]")],
    ["variants", `type M = Of(who: A)  ${both("lastOf({Of(a) for a in A}, Of(me)) == Of(me)")}`],
    ["a second type", `type B = symmetric 2  var b: B = any  ${both("choose(B) == b")}`],
    ["a sequence", `def list(S) = fold s = [] for x in S: append(s, x)  ${both("head(list(A)) == me")}`],
    [
      "a doubled sum",
      `def d(S, y) = fold t = 0 for x in S: t + t + (if x == y then 1 else 0)  ${both("d(A, me) == 1")}`,
    ],
    [
      "two operators",
      `def d(S, y) = fold t = 0 for x in S: if x == y then t + 1 else max(t, 1)  ${both("d(A, me) == 1")}`,
    ],
    [
      "a test of the sum",
      `def d(S, y) = fold t = 0 for x in S: if t == 0 or x == y then t + 1 else t  ${both("d(A, me) == 1")}`,
    ],
  ])("prevents the reduction with %s", (_, text) => expectFailures(specOf(text), "Yes", "No"));

  describe.each(["==", "!="])("compared by %s", (is) => {
    const step = `var x: bool = false  action Go(a in A) { when a ${is} me  x := true }`;
    it.each([
      ["`done when`", `done when choose(A) ${is} me  invariant I: true`, "deadlock"],
      ["a constraint", `${step}  constraint C: choose(A) ${is} me  invariant I: not x`, "I"],
      ["a step invariant", `${step}  step invariant I: choose(A) ${is} me'`, "I"],
      ["an argument of fairness", `${step}  fairness weak: Go(choose(A))  property I: eventually x`, "I"],
      ["a set of fairness", `${step}  fairness weak(a in {choose(A)}): Go(a)  property I: eventually x`, "I"],
      ["a condition of fairness", `${step}  fairness weak: Go(_) when choose(A) == me  property I: eventually x`, "I"],
      [
        "the members of a process",
        `type B = symmetric 3  var b: B = any  var x: bool = false
         process P(i in {j in B: j == choose(B)}) { go: x := i ${is} b }  invariant I: not x`,
        "I",
      ],
    ])("prevents the reduction in %s", (_, text, claim) => expectFailures(specOf(text), claim));

    it.each([
      ["an abstract spec", `me ${is} choose(A)`, "x"],
      ["a mapping", "false", `x and me ${is} choose(A)`],
    ])("prevents the reduction in %s", async (_, guard, mapped) => {
      const read = () => `${PRELUDE}  var y: bool = false  action Go { when ${guard}  y := true }  invariant I: true`;
      const { model } = compile(`${PRELUDE} ${step} refines Spec from "s.steps" with { y = ${mapped} }`, { read });
      await expectFailures(present(model), "Spec");
    });
  });

  it.each([
    "sum(k for k in 0..1, x, z in S) > 0",
    "(fold t = 0 for x in S: if x == y then t + 1 else t) > 0",
    "(fold t = {} for x in S: t union {x}) == S",
    "(the x in S: x == y) == y",
  ])("keeps the reduction for %s", (body) => {
    expect(symmetryOf(specOf(`def d(S, y) = ${body}  invariant I: d(A, me)`)).obstacle).toBeUndefined();
  });
});

it("takes comparisons, extremes and unknown nodes for ordered, whatever the type checker accepts", () => {
  const member = { kind: "variable", slot: 0, type: { kind: "symmetric", name: "A", size: 2 } };
  const nodes: readonly object[] = [
    { kind: "compare", operator: "<", left: member, right: member },
    ...["min", "max", "least", "greatest", "sum"].map((name) => ({
      kind: "builtin",
      name,
      arguments: [member],
    })),
    { kind: "new" },
  ];
  expect(nodes.filter((node) => isEquivariant(node as Expr, ({ kind }) => kind === "symmetric"))).toEqual([]);
});

it.each(["head(c)", "c[1]", "front(c)", "head(c ++ [])"])("does not reduce if %s reads a sorted mailbox", (read) => {
  const text = `channel c of A  def front(s: seq of A) = head(s)
    init { send me to c  pick a in A \\ {me} { send a to c } }
    invariant Yes: ${read} == me  invariant No: ${read} != me`;
  return expectFailures(specOf(text), "Yes", "No");
});

describe.each(["==", "!="])("an error that a member %s `me` hides", (is) => {
  async function expectError(text: string): Promise<void> {
    const model = specOf(`var k: 0..3 = 3  done when true  ${text}`);
    expect(symmetryOf(model).eager).toBeDefined();
    for (const engine of engines) expect((await check(model, { engine })).faults).toHaveLength(1);
  }

  it.each([
    ["`none` in an ordered tuple", "var o: 0..1? = none", "(o, 1) < (1, 1)"],
    ["a pattern for `none`", "var o: (bool, bool)? = none", "(let (x, y) = o: x)"],
    ["a process with as many other members", "process P(i in 4..7) { go: skip }", "P(k) at go"],
    ["a local of such a process", "process P(i in 4..7) { var x: bool = true  go: skip }", "P(k).x"],
    [
      "a sequence that is longer than its parameter's type",
      "type M = Of(s: seq of bool max 1)  def d(s: seq of bool max 1) = Of(s) == Of([])",
      "d([true, true])",
    ],
    [
      "a function with fewer keys than its parameter's type",
      "var g: 0..1 -> bool = [i in 0..1: true]  def d(h: 0..3 -> bool) = h[k]",
      "d(g)",
    ],
  ])("is found in a quantifier with %s", (_, declarations, failing) =>
    expectError(`${declarations}  invariant I: exists a in A: a ${is} me or ${failing}`),
  );

  it.each([
    [
      "an argument outside the type of a macro's parameter",
      `var g: 0..1 -> bool = [i in 0..1: true]  def M(j: 0..1) { when exists a in A: a ${is} me or g[j] }`,
      "M(k)",
    ],
    ["a missing mailbox", "channel c: (A, 0..1) of bool", `for a in A { when a ${is} me  send true to c[a, k] }`],
    ["a function that is `none`", "var g: (A -> bool)? = none", `for a in A { when a ${is} me  g[a] := true }`],
    ["the set of a later name", "", `for a in A, j in {1 div (if a ${is} me then 0 else 1)} { when false }`],
  ])("is found in a step with %s", (_, declarations, body) =>
    expectError(`${declarations}  action Go { ${body} }  invariant I: true`),
  );

  it.each([
    ["a value of a function", "bool -> 0..1", "bool -> 0..3 = [b in bool: 3]", "g[v[true]]"],
    ["a name for it", "bool -> 0..1", "bool -> 0..3 = [b in bool: 3]", "g[w[true]]"],
    ["an element of a field", "{s: set of 0..1}", "{s: set of 0..3} = {s: {3}}", "forall j in v.s: g[j]"],
    ["the keys of a part", "{f: 0..3 -> bool}", "{f: 0..1 -> bool} = {f: g}", "v.f[k]"],
  ])("is found if an argument that is passed by name has other bounds in %s", (_, parameter, argument, failing) =>
    expectError(`var g: 0..1 -> bool = [i in 0..1: true]  var n: ${argument}
      var other: ${parameter} = any  var isOver: bool = false
      def stays(v: ${parameter}) = v' == v and let w = v: exists a in A: a ${is} me or ${failing}
      action Go { isOver := true }
      step invariant I: stays(n) and stays(other)`),
  );

  it("is found in a partial sum", () =>
    expectError(`const Big = 9007199254740991
      invariant I: sum((if j == 0 then 1 else if a ${is} me then Big else -Big) for j in 0..1, a in A) == 2`));

  it("disables a step outside a constraint", async () => {
    const model = specOf(`var x: bool = false
      action Leave { x := true }
      action Go(s in {t in powerset(A): x and size(t) == 1 and 1 div (if t ${is} {me} then 0 else 1) == 1}) { skip }
      constraint C: not x
      invariant I: x => enabled Go(_)`);
    for (const engine of engines) expect((await check(model, { engine })).status).toBe("fails");
  });
});
