import { describe, expect, it } from "vitest";
import { listAdvice } from "../../../../src/check/report/advice/after-check.js";
import { check } from "../../../../src/features/assembly/check.js";
import { compile } from "../../../../src/features/assembly/steps/compile.js";
import { agree } from "../../../support/compiled.js";
import { actionSpec, claimSpec, graph, refusal, run } from "../../../support/meaning.js";
import { modelOf } from "../../../support/spec.js";

describe("a fold over symmetric values", () => {
  const spec = (fold: string) => `spec Rounds
type T = symmetric 3
var s: set of T = {}
var up: set of T = any
action Add(t in T) { s := s union {t} }
def rounds(all, f) = fold n = none for x in all: if n == none then f[x] else n
invariant I: ${fold}`;

  it.each(["fold n = 1 for _ in s: 2 * n", "fold n = 1 for t in s when t in up: 2 * n"])(
    "is reduced if it ignores its element: %s",
    async (fold) => {
      const result = await run(spec(`(${fold}) <= 8`).replace(/^def.*/m, ""));
      expect([result.counts.states, result.symmetry?.unreduced]).toEqual([20, undefined]);
    },
  );

  it("is refused or not reduced if it uses its element", async () => {
    expect(refusal(spec("fold n = true for t in s: t in up").replace(/^def.*/m, ""))[0]).toMatch(/^E0314/);
    const text = spec("rounds(s, [t in T: t in up]) != false").replace("all, f", "all, f: T -> bool");
    const [first] = refusal(text);
    expect(first ?? (await run(text)).symmetry?.unreduced).toMatch(/order/);
  });
});

describe("a parameter whose type the body does not decide", () => {
  const before = `var view: 1..2 -> 0..1 = [k in 1..2: k - 1]
var log: seq of {from: 1..2, at: 0..3} max 2 = [{from: 1, at: 3}]
const wide: 1..2 -> 0..900 = [k in 1..2: 900]
`;

  it.each([
    ["def total(a) = a[1] + a[2]", "total(view) == 1 and total(wide) == 1800"],
    ["def total(a) = a[1] + a[2]\ndef twice(b) = total(b) + total(b)", "twice(view) == 2"],
    ["def sender(m) = m.from", "sender(log[1]) == 1 and sender({from: 70, at: 9}) == 70"],
    ["def later(m) = m with {at: m.at + 1}", "later(log[1]).at == 4"],
    ["def raised(a) = a with {[1]: 5}", "raised(view)[1] == 5"],
    ["def at(s, i) = s[i].at", "at(log, 1) == 3 and at(log ++ log ++ log, 3) == 3"],
    ["def known(all) = exists {from: == 1} in all: true", "known(log)"],
    ["def upTo(a, k) = if k == 0 then 0 else a[k] + upTo(a, k - 1)", "upTo(view, 2) == 1"],
    ["def added(q) = sum(q)", "added([2, 2]) == 4"],
    ["def first(s) = s[1]\ndef same(v) = first([v]) == v", "same(1) and same(true)"],
  ])("takes the type of its first argument: %s", async (definitions, condition) => {
    const text = actionSpec(`assert ${condition}`, before + definitions);
    expect(await graph(text)).toBe("1 1 1");
    expect(agree(modelOf(text), 1000)).toBeGreaterThan(0);
  });

  it("works in a macro", async () => {
    const text = actionSpec("Note(log[1])  assert view[1] == 1", `${before}def Note(m) { view[m.from] := 1 }`);
    expect(await graph(text)).toBe("2 2 2");
  });

  it("is an error without a use, and for an argument of another type", () => {
    expect(refusal(claimSpec("true", "def total(a) = a[1]"))[0]).toMatch(/^E0315/);
    expect(refusal(claimSpec("f([1]) == f(2)", "def f(a) = a[1]"))).toEqual([expect.stringMatching(/^E0301/)]);
  });
});

describe("following the hint works", () => {
  const formsIn = (text: string): readonly string[] =>
    compile(text).diagnostics.flatMap(({ hint = "" }) => hint.match(/(?<=`)[^`]+(?=`(?:[ ,.]|$))/g) ?? []);

  it("for a union of types", async () => {
    const text = (variants: string) =>
      `spec T\ntype P = symmetric 2\ntype Thread = ${variants}\ntype C = on | off\nvar t: Thread = any\ndone when true`;
    expect(await graph(text(formsIn(text("P | C")).join(" | ")))).toBe("3 0 1");
  });

  it.each(['var key: bool = "red"', "var key: string = any"])("for %s", async (wrong) => {
    const [declaration, kind] = formsIn(claimSpec("true", wrong));
    const before = `${declaration}\nvar key: ${kind} Colour = [red]`;
    expect(await graph(claimSpec("len(key ++ [green]) == 2 and (key ++ [green])[1..1] == key", before))).toBe("1 1 1");
  });

  it("and `|` between conditions is still `or`", () => {
    expect(formsIn(claimSpec("z == 1 | z == 0"))).toEqual(["or"]);
  });
});

it("the advice to add a constraint names only variables that no constraint reads", async () => {
  const advice = async (constraint: string) => {
    const model = modelOf(`spec Bounded
var x: int = 0
var y: int = 0
def both = x + y
action Up { either { x := x + 1 } or { y := y + 1 } }
constraint Few: ${constraint} < 100`);
    return listAdvice(await check(model, { maxStates: 1000 }), model)
      .map(({ text }) => text)
      .join();
  };
  expect(await advice("both")).not.toContain("growing");
  expect(await advice("x")).toMatch(/^Still growing: `y` \(now \d+\)\./);
});
