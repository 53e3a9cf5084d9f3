import { describe, expect, it } from "vitest";
import { cyclicComponents } from "../../src/core/base/components.js";
import { present } from "../../src/core/base/present.js";
import { programOf } from "../../src/core/interpreter/semantics/program.js";
import { AccessWalk } from "../../src/core/model/analysis/accesses.js";
import { callGraphOf } from "../../src/core/model/analysis/call-graph.js";
import { type CheckOptions, check } from "../../src/index.js";
import { isTotal } from "../../src/speed/symmetry/totality.js";
import { modelOf } from "../support/spec.js";

/* In most of these specs, what a shortcut must not miss is in `g`, which only a recursive call reaches. */

async function outcome(text: string, options: CheckOptions = {}) {
  const { claims, faults, counts, symmetry } = await check(modelOf(`spec S\n${text}`), { continue: true, ...options });
  const failed = claims.filter(({ name, status }) => status === "fails" && name !== "no deadlock");
  const found = [...failed.map(({ name }) => name), ...faults.map(({ fault }) => fault.kind)];
  return { found, states: counts.states, unreduced: symmetry?.unreduced };
}

const COUNTER = "var x: 0..3 = 0  action Up { when x < 3  x := x + 1 }  done when x == 3";
const VIA_G = "def f(n) = if n == 0 then 0 else g(n - 1)";

describe("the call graph", () => {
  it("has the components that contain a cycle", () => {
    const edges = [[1], [2, 3], [0], [4], [3, 5], [], [6, 5], [0]];
    const components = cyclicComponents([...edges.keys()], (node) => present(edges[node]));
    expect(components).toEqual([[3, 4], [0, 1, 2], [6]]);
  });

  it("lists the members of a component, and what it reaches", () => {
    const model = modelOf(`spec S ${VIA_G}  def g(m) = let k = h(m): f(k)  def h(i) = i  invariant I: f(1) == 0`);
    const { componentOf, belowRecursion } = callGraphOf(model);
    const { members } = present([...componentOf.values()][0]);
    const reached = model.definitions.flatMap(({ body }, index) => (belowRecursion.has(body) ? index : []));
    const names = (indices: readonly number[]) => indices.map((index) => model.definitions[index]?.name).join("");
    expect([names(members), names(reached)]).toEqual(["fg", "fgh"]);
  });

  it("is followed for accesses, without the facts of the first call", () => {
    const model = modelOf(`spec S var a: 0..3 -> bool = any
      def f(n) = n == 0 or g(n)  def g(n) = a[n] and f(n - 1)  invariant I: f(3)`);
    const known: number[] = [];
    const walk = new AccessWalk(model, { access: (_, facts) => known.push(facts.size), factOf: () => ({}) });
    walk.visitExpr(present(model.claims[0]?.predicate));
    expect(known).toEqual([0]);
  });

  it("gives no bound to a parameter that grows", () => {
    const model = modelOf("spec S def f(n) = n * n > 0 and f(n + n)  invariant I: f(1)");
    const body = present(model.definitions[0]).body;
    expect(body.kind === "and" && isTotal(body.left, programOf(model))).toBe(false);
  });
});

describe.each(["reference", "generated"] as const)("with the engine %s", (engine) => {
  const found = async (text: string) => (await outcome(text, { engine })).found;

  it("does not take a call for a constant", async () => {
    expect(await found(`${COUNTER} ${VIA_G}  def g(n) = x + f(n)  invariant I: f(1) < 3`)).toEqual(["I"]);
    expect(await found(`${COUNTER} ${VIA_G}  def g(n) = x + f(n)  property P: always f(1) < 3`)).toEqual(["P"]);
  });

  it("does not cache a value whose depth varies", async () => {
    const text = `${COUNTER}  def down(n) = n == 0 or down(n - 1)  def deep = down(600)
      def f(n) = if n == 0 then deep else f(n - 1)  invariant I: deep and f(x * 200)`;
    expect(await found(text)).toEqual(["recursion"]);
  });

  it("keeps steps dependent that meet in a recursive call", async () => {
    const text = `var a: 1..2 -> 0..1 = [i in 1..2: 0]  var seen: 1..2 -> 0..2 = [i in 1..2: 0]
      def f(i, n) = if n == 0 then a[i] else g(i, n)  def g(i, n) = f(3 - i, n - 1)
      process P(i in 1..2) { put: a[i] := 1  look: seen[i] := 1 + f(i, 1) }
      invariant I: seen[1] + seen[2] < 4`;
    const plain = text.replace("f(i, 1)", "a[3 - i]");
    expect(await outcome(text, { engine })).toEqual(await outcome(plain, { engine }));
  });

  it("does not rely on the declared bounds of parameters and results", async () => {
    const text = `${COUNTER}  def f(n: 0..3, s: seq of 0..1 max 1): 0..3 = if n > 300 then n + len(s) else f(n + 100, append(s, n))`;
    expect(await found(`${text}  invariant I: f(x, []) == if x == 0 then 404 else 303 + x`)).toEqual([]);
    expect(await found(`${text}  action A { x := f(x, []) }`)).toEqual(["range"]);
  });

  it("checks the keys of a function", async () => {
    const text = `${COUNTER}  def f(m: 1..2 -> int, n) = if n == 0 then m[1] else f(m, n - 1)`;
    expect(await found(`${text}  invariant I: f([k in 1..2: x], 2) == x`)).toEqual([]);
    await expect(found(`${text}  def wide = [k in 1..3: x]  invariant I: f(wide, 2) == x`)).rejects.toThrow(/^E0321/);
  });

  it("finds the `none` of a recursive call", async () => {
    const text = "def f(n) = if n > 0 then sum({f(n - 1)}) else none  invariant I: f(x) != 9";
    expect(await found(`${COUNTER} ${text}`)).toEqual(["none"]);
  });

  describe("symmetry", () => {
    const GRAPH = `type N = symmetric 3  var edges: set of (N, N) = {}`;

    it.each([
      "def reaches(a: N, b: N) = a == b or exists (== a, c) in edges: reaches(c, b)",
      `def closure(S: set of N) = let T = S union {b for (a, b) in edges when a in S}: if T == S then S else closure(T)
       def reaches(a: N, b: N) = b in closure({a})`,
    ])("reduces the 25 acyclic graphs to 6", async (reaches) => {
      const text = `${GRAPH} ${reaches}  action Link(a, b in N) { when not reaches(b, a)  edges := edges union {(a, b)} }`;
      expect(await outcome(text, { engine })).toEqual({ found: [], states: 6, unreduced: undefined });
    });

    it("is off if a recursive call shows the order", async () => {
      const text = `type N = symmetric 2  var me: N = any  done when true
        def f(S, n) = if n == 0 then none else g(S, n)
        def g(S, n) = fold chosen = f(S, n - 1) for each in S: each
        invariant First: f(N, 1) == me  invariant Last: f(N, 1) != me`;
      expect(await outcome(text, { engine })).toMatchObject({ found: ["First", "Last"], unreduced: /order/ });
    });

    it.each(["==", "!="])("finds endless recursion that a quantifier hides in some order (%s)", async (operator) => {
      const text = `type N = symmetric 2  var me: N = any  done when true
        def f(n) = g(n)  def g(n) = exists p in N: p ${operator} me or f(n + 1)  invariant I: f(0)`;
      expect(await found(text)).toEqual(["recursion"]);
    });
  });
});
