import { describe, expect, it } from "vitest";
import { limits } from "../../../../src/core/base/limits.js";
import { check, compile } from "../../../../src/index.js";
import { graph, run } from "../../../support/meaning.js";
import { modelOf } from "../../../support/spec.js";

const LIMIT = limits.recursion.value;
const engines = ["reference", "generated"] as const;

/** A spec in which x counts from 0 to 3. */
const counter = (text: string): string =>
  `spec S\nvar x: 0..3 = 0\naction Up { when x < 3  x := x + 1 }\ndone when x == 3\n${text}\n`;

const errorsOf = (text: string) => compile(counter(text)).diagnostics.filter(({ severity }) => severity === "error");

describe.each(engines)("with the engine %s", (engine) => {
  const checked = (text: string) => check(modelOf(text), { engine, continue: true });

  it("counts the acyclic graphs on three nodes", async () => {
    const { counts, claims } = await checked(`spec Dag
      var edges: set of (1..3, 1..3) = {}
      def reaches(a: int, b: int) = a == b or exists (== a, c) in edges: reaches(c, b)
      action Link(a in 1..3, b in 1..3) { when not reaches(b, a)  edges := edges union {(a, b)} }
      invariant NoPair: forall (a, b) in edges: (b, a) not in edges`);
    expect([counts.states, claims.map(({ status }) => status)]).toEqual([25, ["holds", "holds"]]);
  });

  it.each([
    ["parameters after a call", "def f(n) = if n == 0 then 0 else f(n - 1) + n", "2 * f(x) == x * (x + 1)"],
    [
      "names of `let` and binders after a call",
      "def f(n) = if n == 0 then 1 else let m = n: sum(f(n - 1) * i + m - n for i in 1..2)",
      "f(x) == [1, 3, 9, 27][x + 1]",
    ],
    [
      "calls as arguments",
      "def a(m, n) = if m == 0 then n + 1 else if n == 0 then a(m - 1, 1) else a(m - 1, a(m, n - 1))",
      "a(3, x) == [5, 13, 29, 61][x + 1]",
    ],
    [
      "mutual recursion",
      "def isEven(n) = n == 0 or isOdd(n - 1)  def isOdd(n) = n != 0 and isEven(n - 1)",
      "isOdd(x) == (x mod 2 == 1)",
    ],
    ["a member without parameters", "def all = f(2)  def f(n) = if n > 2 then all else n + x", "f(3) == 2 + x"],
    [
      "several types",
      "def rev(s) = if s == [] then [] else back(s)  def back(s) = append(rev(tail(s)), head(s))",
      "rev([1, x]) == [x, 1] and back([true, false]) == [false, true]",
    ],
    ["records", "def f(n) = if n > 0 then {a: f(n - 1).a + 2} else {a: 0}", "f(x).a == 2 * x"],
    [
      "functions",
      "def f(n) = if n > 0 then [k in 1..2: f(n - 1)[k] + k] else [k in 1..2: 0]",
      "f(x)[1] + f(x)[2] == 3 * x",
    ],
    [
      "a result that turns out optional",
      "def f(n) = if n == 0 then 0 else if f(n - 1) == none then 1 else none",
      "f(x) == [0, none, 1, none][x + 1]",
    ],
    ["a constant", "def f(n) = if n == 0 then 1 else 2 * f(n - 1)  const C = f(10)", "C + x >= 1024"],
    [
      "deep calls side by side",
      "def f(n, w) = if n == 0 then w else sum(f(n - 1, i) for i in 1..(if n mod 50 == 0 then 2 else 1)) + w",
      "f(100 + x, 1) == 304 + x",
    ],
  ])("evaluates %s", async (_, definitions, claim) => {
    const { claims, faults } = await checked(counter(`${definitions}\ninvariant I: ${claim}`));
    expect([faults, claims.map(({ status }) => status)]).toEqual([[], ["holds", "holds"]]);
  });

  it("allows the stated depth, and lists the calls beyond it", async () => {
    const down = "def down(n) = if n == 0 then 0 else down(n - 1)";
    const { faults, counts } = await checked(counter(`${down}  invariant I: down(${LIMIT - 2} + x) == 0`));
    expect(counts.states).toBe(4);
    expect(faults).toMatchObject([{ fault: { kind: "recursion" }, trace: { states: { length: 4 } } }]);
    expect(faults[0]?.fault.message).toBe(
      "the recursion of `down` is more than 1000 calls deep: " +
        "`down(1001)` → `down(1000)` → `down(999)` → … → `down(2)` → `down(1)` → `down(0)`",
    );
  });

  it.each([
    ["a step", "action A { x := f(x) }"],
    ["an initial value", "var y: int = f(0)  invariant I: y > 0"],
    ["a step invariant", "step invariant I: f(x)' > 0"],
    ["a property", "property I: eventually f(x) > 0"],
  ])("reports endless recursion in %s", async (_, text) => {
    const { faults } = await checked(counter(`def f(n) = f(n + 1) + 1\n${text}`));
    expect(faults.map(({ fault }) => fault.kind)).toEqual(["recursion"]);
  });
});

describe("the interpreter", () => {
  it("reaches the limit with a deeply nested body", async () => {
    const nested = Array.from({ length: 30 }, (_, at) => `forall a${at} in 0..0: `).join("");
    const model = modelOf(`spec S  def f(n) = n == 0 or ${nested} f(n - 1)  done when true  invariant I: f(${LIMIT})`);
    const { claims } = await check(model, { engine: "reference" });
    expect(claims.map(({ status }) => status)).toEqual(["holds", "holds"]);
  });

  it("explains an error without evaluating the calls that were not made", async () => {
    const text = "def f(n) = [1][if n > 0 then 2 else f(n + 1) + f(n + 2)]  invariant I: f(x + 1) == 1";
    expect(await graph(counter(text))).toBe("4 3 4 !key");
  });

  it("shows endless recursion in a `show`, and refuses it in a constant", async () => {
    const result = await run(counter("def f(n) = f(n) + 1  show s = f(x)  invariant I: x < 1"));
    expect(JSON.stringify(result)).toContain("the recursion of `f` is more than");
    expect(errorsOf("def f(n) = f(n) + 1  const C = f(0)")).toMatchObject([{ code: "E0653" }]);
  });
});

describe("a wrong use", () => {
  const down = "def f(n) = if n == 0 then x else f(n - 1)";

  it.each([
    [
      "def f(n) = if n > 0 then f(n - 1) with {a: n} else {a: 0}",
      "E0315 declare the type of the result, as in `def f(…): T = …`",
      "def f(n): {a: int} = if n > 0 then f(n - 1) with {a: n} else {a: 0}  invariant I: f(x).a == x",
    ],
    [
      "def f(n) = if n > 0 then let r = f(n - 1): r with {a: n} else {a: 0}",
      "E0315 declare the type of the result",
      "def f(n): {a: int} = if n > 0 then let r = f(n - 1): r with {a: n} else {a: 0}  invariant I: f(x).a == x",
    ],
    ["def f = if x == 0 then 0 else f", "E0209 a recursive `def` needs a parameter", `${down}  invariant I: f(x) == x`],
    ["def f(n) = if n == 0 then x' else f(n - 1)", "E0226 prime the call", `${down}  step invariant I: f(2)' > f(2)`],
    [
      "def can = enabled Up  def f(n) = can or f(n - 1)",
      "E0226 test it outside",
      "def f(n, can) = can or n == 3 or f(n + 1, can)  invariant I: f(x, enabled Up)",
    ],
    ["def f(n) = always f(n - 1)", "E0226 apply it to the call", `${down}  property I: always f(2) < 4`],
    [
      "def M(n) { M(n - 1) }",
      "E0209 a `def` with statements cannot be recursive",
      "def M(n) { for i in 1..n { when i < 9 } }  action A { M(2)  when x < 3  x := x + 1 }",
    ],
  ])("%s has a hint that works", async (wrong, expected, right) => {
    expect(errorsOf(wrong).map(({ code, hint }) => `${code} ${hint}`)).toEqual([expect.stringContaining(expected)]);
    expect(await graph(counter(right))).toMatch(/^4 \d 4$/);
  });

  it.each([
    ["const C = f(1)  def f(n) = g(n)  def g(n) = f(n - 1) + C", "E0209"],
    ["def f(n: 0..g(1)) = g(n)  def g(n) = f(n)", "E0209"],
    ["def f(n) = a  def a = b or f(1)  def b = a", "E0209"],
    ["def f(n) = if f(n - 1) then 1 else 2", "E0301"],
    ["def f(n) = {f(n)}", "E0301"],
    ["def f(n) = n == 0 or f(true)", "E0301"],
  ])("%s is refused", (text, code) => {
    expect(errorsOf(text).map((each) => each.code)).toEqual([code]);
  });

  it("is found through every member of a cycle", () => {
    const cycle = "def f(n) = if n == 0 then x else g(n)  def g(n) = f(n - 1)";
    expect(errorsOf(`${cycle}  const A = f(1)  const B = g(1)`)).toHaveLength(2);
  });

  it("is found if a model closes a cycle through a constant", () => {
    const text = "const C = f(1)  const D = 1  def f(n) = if n == 0 then D else f(n - 1)  model m with D = f(2) {}";
    expect(errorsOf(text).map(({ message }) => message)).toEqual([expect.stringContaining("`D`")]);
  });
});
