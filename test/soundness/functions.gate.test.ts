import { describe, expect, test } from "vitest";
import { expectOutcome, outcomeOf } from "../support/outcome.js";
import { refinementVerdict } from "../support/refinement.js";
import { useSmallBatches } from "../support/small-batches.js";

useSmallBatches();

/** Functions with the same entries: a map, a sparse map, a total function, and a map whose keys start at 0. */
const DECLARED = `var m: 1..3 -> (0..1)? = [k in 1..2: 0]
  var wide: 1..257 -> (0..1)? = [k in 1..2: 0]
  def start = [k in 1..2: 0]
  const Low: 0..2 -> int? = [1: 0, 2: 0]
  def other = [k in 1..2: k - 1]
  def short = [k in 1..1: 0]
  def long = [k in 1..4: 0]
  type Box = Full(f: 0..5 -> int?)
  type Narrow = 1..3 -> (0..1)?`;

const EQUAL = ["m", "wide", "start"];
const DIFFERENT = ["short", "long"];

/** Returns a condition that is true if `form` says of each pair of functions whether their entries are the same. */
function forAllPairs(form: (a: string, b: string) => string): string {
  const pairs = EQUAL.flatMap((a) => [
    ...[...EQUAL, "Low"].filter((b) => b !== a).map((b) => `(${form(a, b)})`),
    ...DIFFERENT.flatMap((b) => [`not (${form(a, b)})`, `not (${form(b, a)})`]),
  ]);
  return `${DECLARED}\ninvariant I: ${pairs.join(" and ")}`;
}

const withOperands = (form: string): string => forAllPairs((a, b) => form.replaceAll("$a", a).replaceAll("$b", b));

describe("functions with equal entries are equal", () => {
  test.each([
    "$a == $b and not ($a != $b)",
    "$a in {$b}",
    "($a, 1) == ($b, 1) and {f: [$a]} == {f: [$b]} and {$a} == {$b} and [true: $a] == [true: $b]",
    "Full($a) == Full($b)",
    "exists (== $a, _) in {($b, 1)}: true",
  ])("%s", (form) => expectOutcome(withOperands(form), "holds"));

  test.each([
    "size({$a, $b}) == 1 and size({($a, 1)} union {($b, 1)}) == 1",
    "{$a} subset of {$b} and {$a} \\ {$b} == {} and {$a} intersect {$b} != {} and {$a} in powerset({$b})",
    "$a <= $b and $b <= $a",
    "(if m[1] == 0 then $a else $b) == $b",
  ])("%s", async (form) => expect(await outcomeOf(withOperands(form))).toBe("holds"));

  test.each([
    ["invariant I: m in {[k in 1..2: 0]} and [k in 1..2: 0] in {m} and ([k in 1..2: 0], 1) == (m, 1)", "holds"],
    ["invariant I: let f = [k in 1..2: 0]: f == m and m == f", "holds"],
    ["def same(f, g) = f == g  invariant I: same(start, m) and same(m, start)", "holds"],
    ["def has(S, f) = f in S  invariant I: has({(start, 1)}, (m, 1)) and not has({long}, wide)", "holds"],
    ["invariant I: start in Narrow and wide in Narrow and long not in Narrow and m in (1..2 -> 0..1)", "holds"],
    ["var t: Narrow -> bool? = [start: true]  invariant I: t[Low] and t[m] and t[short] == none", "holds"],
    [
      "var t: Narrow -> bool? = []  init { t[start] := true }  invariant I: forall f in domain(t): f[3] == none",
      "holds",
    ],
    ["invariant I: other[1] == 0 and m != [k in 1..4: 0] and (m, 1) != ([k in 0..2: 0], 1)", "holds"],
    ["invariant I: m == [k in 1..4: if k < 3 then 0 else none] and start != [k in 1..1: 0]", "holds"],
    ["invariant I: m not in {[k in 1..4: 0]} and {f: m} != {f: [k in 1..4: 0]}", "holds"],
    ["invariant I: start[3] == 0", "key error"],
  ])("%s: %s", (text, expected) => expectOutcome(`${DECLARED}\n${text}`, expected));

  test("functions are ordered key by key, with `none` for a key that one lacks", async () => {
    expect(await outcomeOf(`${DECLARED}\ninvariant I: short < m and m < long and wide < other`)).toBe("holds");
  });
});

describe("a function beside a total one has the same entries wherever its text stands", () => {
  const declared = "var t: 1..3 -> 0..1 = [k in 1..3: 0]\ninvariant I:";

  test.each([
    "t != [k in {1, 2}: 0] and t == [k in {1, 2, 3}: 0] and t != [k in {1, 2, 3}: 1]",
    "t not in {[k in 1..2: i] for i in 0..1} and t in {[k in 1..3: i] for i in 0..1}",
    "t != (let v = t[1]: [k in 1..2: v])",
    "size({t, [k in {1, 2}: 0]}) == 2 and size({t, [k in {1, 2, 3}: 0]}) == 1",
  ])("%s", (claim) => expectOutcome(`${declared} ${claim}`, "holds"));

  test.each([
    "size({t, [k in 1..2: 0]}) == 2 and size({[k in 1..2: 0], t}) == 2",
    "not ({t} subset of {[k in 1..2: 0]}) and {t} subset of {[k in 1..3: 0]}",
    "size({t} union {[k in 1..4: 0]}) == 2",
    "exists f in {t, [k in 1..2: 0]}: domain(f) == {1, 2}",
    "t != (if t[1] == 0 then [k in 1..2: 0] else t) and t == (if t[1] == 1 then [k in 1..2: 0] else t)",
    "t != (match t[1] { 0: [k in 1..2: 0], _: t })",
  ])("%s", async (claim) => {
    expect(await outcomeOf(`${declared} ${claim}`)).toBe("holds");
    expect(await outcomeOf(`${declared} not (${claim})`)).toBe("fails");
  });

  test("a set cannot store one that lacks a key", async () => {
    const text = `${declared} true\nvar s: set of (1..3 -> 0..1) = {}  action A { s := {t, [k in 1..2: 0]} }`;
    expect(await outcomeOf(text)).toBe("range error");
  });
});

test.each([
  ["[1: 0, 2: 0]", "invariant I: g[m] and pairs[m, 1]", "holds"],
  ["[1: 1, 2: 0]", "invariant I: g[m]", "fails"],
  ["[1: 1, 2: 0]", "init { g[m] := true }  invariant I: g[[1: 1, 2: 0]] and not g[[1: 1, 2: 1]]", "holds"],
  ["[1: 0]", "invariant I: g[m]", "range error"],
  ["[1: 0, 2: 0, 3: 0]", "invariant I: g[m]", "range error"],
])("the map %s as a key that is a total function: %s", (value, text, expected) => {
  const declared = `type T = 1..2 -> 0..1
    var m: 1..3 -> (0..1)? = ${value}
    var g: T -> bool = [h in T: h[1] == 0]
    def pairs = [h in T, i in 1..2: h[1] < i]`;
  return expectOutcome(`${declared}\n${text}`, expected);
});

describe("a stored function gets the keys of its place", () => {
  test.each([
    ["init { m := []  m := start  m[3] := 1 }  invariant I: m == [1: 0, 2: 0, 3: 1]", "holds"],
    ["init { wide := m  wide[257] := 1  m := Low }  invariant I: size(domain(wide)) == 3 and m[3] == none", "holds"],
    ["var t: 1..2 -> 0..1 = m  init { t := wide }  invariant I: t == start", "holds"],
    ["var s: set of Narrow = {m}  init { s := {start} }  invariant I: forall f in s: f[3] == none", "holds"],
    [
      "var r: seq of {f: Narrow} max 1 = []  def one = [{f: Low}]  init { r := one }  invariant I: r[1].f[3] == none",
      "holds",
    ],
    ["channel c of Narrow max 1  init { send start to c }  invariant I: c[1][3] == none", "holds"],
    ["action A { m := long }  invariant I: true", "range error"],
    ["action A { wide[4] := 0  m := wide }  invariant I: true", "range error"],
    ["var t: 1..3 -> 0..1 = start  invariant I: true", "range error"],
    ["var t: 1..2 -> 1..1? = start  invariant I: true", "range error"],
  ])("%s: %s", (text, expected) => expectOutcome(`${DECLARED}\n${text}`, expected));

  test.each([
    ["0..1", "1", "holds"],
    ["0..1", "3", "fails after 1"],
    ["{a: 0..1, b: 0..1}", "1", "holds"],
    ["{a: 0..1, b: 0..1}", "3", "fails after 1"],
  ])("so does a mapped one with values %s and an entry for %s", async (type, key, verdict) => {
    const [value, theirs] = type === "0..1" ? ["0", type] : ["{a: 0, b: 1}", "{b: 0..1, a: 0..1}"];
    const ours = `var m: 1..3 -> (${type})? = []\naction Put { m[${key}] := ${value} }`;
    const abstract = `var m: 1..2 -> (${theirs})? = []\naction Put(k in 1..2) { m[k] := ${value} }`;
    expect(await refinementVerdict(ours, abstract)).toBe(verdict);
  });
});
