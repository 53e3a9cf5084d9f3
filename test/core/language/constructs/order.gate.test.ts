import { describe, expect, it } from "vitest";
import { createLanguageService } from "../../../../src/tools/editor/service.js";
import { graph, refusal } from "../../../support/meaning.js";
import { expectOutcome, specOf } from "../../../support/outcome.js";
import { sameResults } from "../../../support/same-results.js";
import { modelOf } from "../../../support/spec.js";

const TYPES = "type Msg = Ask(at: 0..2, by: bool?) | Ok | Big(s: set of 0..99)\n";

describe("the order of values", () => {
  it("chooses a set", async () => {
    const text = `spec Choose
var quorum: set of 1..3 = {}
action Form { quorum := min({q in powerset(1..3): size(q) == 2}) }
invariant I: quorum in {{}, {1, 2}}`;
    expect(await graph(text)).toBe("2 2 2");
  });

  // Two types with different encodings, and values of both in ascending order.
  it.each([
    ["bool", "bool", "false, true"],
    ["Msg", "Msg", "Ask(0, true), Ask(1, none), Ask(1, false), Ok, Big({99}), Big({0, 1})"],
    ["set of 1..3", "set of 0..5", "{}, {1}, {3}, {1, 2}, {1, 3}, {2, 3}, {1, 2, 3}"],
    ["set of 1..3", "set of int", "{}, {2}, {3}, {1, 3}, {2, 3}"],
    ["set of set of 1..2", "set of set of 0..9", "{{}}, {{2}}, {{1, 2}}, {{}, {1, 2}}, {{1}, {2}}"],
    ["set of 1..2?", "set of int?", "{none}, {1}, {none, 2}, {1, 2}"],
    ["seq of -1..2 max 2", "seq of int", "[], [-1], [2], [-1, 2], [0, -1]"],
    ["seq of 0..1 max 2", "seq of -5..5 max 40", "[], [1], [0, 1], [1, 0]"],
    ["{b: 0..1?, a: 0..1}", "{a: int, b: int?}", "{a: 1, b: none}, {a: 1, b: 0}, {a: 0, b: 1}"],
    ["(set of 1..2, bool)", "(set of 0..70, bool)", "({2}, false), ({2}, true), ({1, 2}, false)"],
    ["int -> bool?", "int -> bool?", "[], [1: false], [1: true], [1: true, 2: false]"],
    ["bool -> 0..2", "bool -> int", "[k in bool: 0], [k in bool: if k then 2 else 0], [k in bool: 1]"],
  ])("of `%s` and `%s` is the same in both engines", async (one, other, values) => {
    const text = `${TYPES}const V: seq of (${one}) = [${values}]
var i: 1..9 in domain(V)
var j: 1..9 in domain(V)
var a: ${one} = V[i]
var b: ${other} = V[j]
invariant Signs: (a < b) == (i < j) and (a <= b) == (i <= j) and (b > a) == (j > i) and (b >= a) == (j >= i)
invariant Two: min(a, b) == V[min(i, j)] and max(a, b) == V[max(i, j)]
invariant Set: min({a, b}) == V[min(i, j)] and max({a, V[j]}) == V[max(i, j)]
invariant Each: max(V[k] for k in 1..i) == a and min(V[k] for k in j..len(V)) == b`;
    const { claims, faults } = await sameResults(modelOf(specOf(text)));
    expect([faults, [...new Set(claims.map(({ status }) => status))]]).toEqual([[], ["holds"]]);
  });

  it.each([
    "o < 1",
    "c < Ok",
    "(c, 1) < (Ok, 2)",
    "min({c, Ok}) == Ok",
    "max(c, Ok) == Ok",
    "max((c, 1), (Ok, 1)) == (Ok, 1)",
    "lessOr(true, o, 1)",
  ])("does not include an operand that is `none`: %s", (claim) => {
    const before = `${TYPES}var o: int? = none\nvar c: Msg? = none\ndef lessOr(p, a, b) = p or a < b`;
    return expectOutcome(`${before}\ninvariant I: ${claim}`, "none error");
  });

  it("serves a generic definition at several types", () =>
    expectOutcome(
      `def greater(a, b) = if a > b then a else b
def greatest(a, b, c) = greater(max(a, b), c)
var x: 0..1 = 1
invariant I: greatest(x, 7, 2) == 7 and greatest({3}, {1, 2}, {}) == {1, 2} and greater(false, true)`,
      "holds",
    ));

  it.each([
    ["{n} < {n}", "`<`"],
    ["max((1, n), (2, n)) == (2, n)", "`max`"],
    ["min({[k in Node: 0]})[n] == 0", "`min`"],
    ["At(n) >= Away", "`>=`"],
    ["less(n, n)", "`less`"],
    ["down(n, 1)", "`down`"],
    ["outer(n)", "`outer`"],
    ["first({{n}}) == {n}", "`first`"],
  ])("excludes symmetric values: %s", (claim, what) => {
    const text = `type Node = symmetric 2\ntype Place = At(node: Node) | Away
def less(a, b) = a < b\ndef down(a, k) = if k == 0 then a < a else down(a, k - 1)\ndef outer(a) = less([a], [])\ndef first(S) = min(S)
invariant I: forall n in Node: ${claim}`;
    expect(refusal(specOf(text))).toEqual([expect.stringContaining(`E0314 ${what} depends on the order`)]);
  });

  it("needs one type", () => {
    expect(refusal(specOf("invariant I: {1} < 2 and max(1, true) == 1"))).toEqual([
      expect.stringMatching(/^E0301 `\{1\}` is .*, but `<` compares it with an int$/),
      "E0301 `true` is a bool, but `max` compares it with an int",
    ]);
  });

  it("is explained by the hover of its signs", () => {
    const service = createLanguageService();
    service.open("file:///a.steps", "spec T\ninvariant I: {1} <= {2}");
    expect(service.hover("file:///a.steps", { line: 1, character: 17 })?.contents.value).toContain("subset of");
  });
});
