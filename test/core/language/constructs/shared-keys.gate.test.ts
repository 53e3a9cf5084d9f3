import { describe, expect, it } from "vitest";
import { compile } from "../../../../src/index.js";
import { expectOutcome, specOf } from "../../../support/outcome.js";

/** Two maps, of which b has the keys `1..N`. */
const withMaps = (n: number, declarations: string): string =>
  `const N = ${n}\nvar a: 1..2 -> int? = [1: 5]\nvar b: 1..N -> int? = [1: 5]\n${declarations}`;

/** Returns the code of each error, with the texts at its span and at those of its notes. */
function errorsOf(declarations: string, library = ""): readonly (readonly string[])[] {
  const text = specOf(declarations);
  const errors = compile(text, { read: () => library }).diagnostics.filter(({ severity }) => severity === "error");
  return errors.map((error) => [
    error.code,
    ...[error, ...error.notes].map(({ span }) => text.slice(span?.start, span?.end)),
  ]);
}

describe("uses that must agree on their keys", () => {
  it.each([
    "def isOne(f) = f == [1: 5]  invariant I: isOne(a) and isOne(b)",
    "def isEmpty(f) = f == []  invariant I: not isEmpty(a) and not isEmpty(b)",
    "def isEmpty(f: 1..2 -> int?) = f == []  invariant I: not isEmpty(b)",
    "def isEmpty(f) = f == []  def ok(g) = g[1] == 5 and not isEmpty(g)  invariant I: ok(a) and ok(b)",
    "def only(k) = [k: 5]  invariant I: a == only(1) and b == only(1)",
    "def one = [1: 5]  invariant I: b == one and a == one",
    "const Empty = []  invariant I: a != Empty and b != Empty",
    "const Empty = []  def ok(g) = g[1] == 5 and g != Empty  invariant I: ok(a) and ok(b)",
    "invariant I: let one = [1: 5]: a == one and b == one",
    "def copy(f) = [k in domain(f): f[k]]  invariant I: a == copy(a) and b == copy(b)",
    "def on(S) = [k in S: 5]  def ok(f) = f[1] == 5 and f == on(domain(f))  invariant I: ok(a) and ok(b)",
    "def Reset(var f) { f := [1: 5] }  action A { Reset(a)  Reset(b) }  invariant I: b[1] == 5",
    "def total(m, n) = if n == 0 then 0 else m[n] + total(m, n - 1)  invariant I: total(a, 1) == total(b, 1)",
    "def put(m) = m with {[1]: 6}  invariant I: put(a) == [1: 6] and put(b) == [1: 6]",
    "def eq(f, g) = f[1] == g[1] and f == g  invariant I: eq(a, [1: 5]) and eq(b, [1: 5])",
    "def keys(f) = domain(f)  def x = [k in keys(a): 5]  def y = [k in keys(b): 5]  invariant I: x == a and y == b",
    "invariant I: forall f in {a, b}: f == [1: 5]",
    "def isOne(f) = f == [1: 5]  invariant I: forall c in bool: isOne(if c then a else b)",
    "def isOne(r) = r.m == [1: 5]  invariant I: isOne({m: a}) and isOne({m: b})",
  ])("%s", async (declarations) => {
    expect(errorsOf(withMaps(3, declarations)).map(([code]) => code)).toEqual(["E0321"]);
    await expectOutcome(withMaps(2, declarations), "holds");
  });

  it("names both uses", () => {
    const declarations = "def isEmpty(f) = f == []  invariant I: isEmpty(a) or isEmpty(b)";
    expect(errorsOf(withMaps(3, declarations))).toEqual([["E0321", "b", "a", "[]"]]);
  });
});

it.each([
  "def get(m, k) = m[k]  invariant I: get(a, 1) == get(b, 1) and get(b, 3) == none",
  "def put(m, k) = m with {[k]: 6}  invariant I: put(a, 2)[2] == 6 and put(b, 3)[3] == 6 and put(b, 3) != b",
  "def Put(var m, k) { m[k] := 6 }  action A { Put(a, 2)  Put(b, 3) }  invariant I: a[2] == b[3]",
  "def two(f) = f[1] + f[2]  invariant I: two([k in 1..2: k]) == two([k in 1..5: k])",
  "def same(x, y) = x == y  invariant I: same(a, [1: 5]) and same(b, [1: 5]) and a == b",
])("other definitions take any keys: %s", (declarations) => expectOutcome(withMaps(3, declarations), "holds"));

it("a mismatch names the use that has decided the type of the parameter", () => {
  const declarations = "var c: bool -> int? = []  def get(m, k) = m[k]  invariant I: get(a, 1) == get(c, true)";
  expect(errorsOf(withMaps(2, declarations))[0]).toEqual(["E0301", "c", "get(a, 1)"]);
});

it("an imported definition needs a type only if it is used", () => {
  const library = "spec L\nconst N = 2\ndef first(f) = f[1]\ndef second(f) = first(f) + f[2]\ndef odd = first(none)";
  expect(errorsOf('import "l.steps"\ninvariant I: N == 2', library)).toEqual([]);
  expect(errorsOf('import "l.steps"\ninvariant I: odd == 2', library)[0]?.[0]).toBe("E0315");
  expect(errorsOf("def first(f) = f[1]")[0]?.[0]).toBe("E0315");
});
