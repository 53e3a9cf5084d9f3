import { describe, expect, it } from "vitest";
import { check, compile } from "../../../../src/index.js";
import { useSmallBatches } from "../../../support/small-batches.js";

useSmallBatches();

const LIBRARY = `spec Library
const Start = 1
procedure add(var total: int, n: 0..3): int {
  var old: int = Start
  load: old := total
  store: total := old + n
  return old
}
procedure addTwice(var total: int, n: 0..3) { add(total, n)  add(total, n) }`;

/** Expects that every behaviour ends with true assertions, or else the kind of the error. */
async function expectRun(declarations: string, expected: readonly string[] = [], library = LIBRARY): Promise<void> {
  const text = `spec T\n${declarations}\nproperty Ends: eventually P at done`;
  const { model, diagnostics } = compile(text, { read: () => library });
  if (model === undefined) throw new Error(diagnostics.map(({ code, message }) => `${code} ${message}`).join("\n"));
  for (const engine of ["reference", "generated"] as const) {
    const { faults, status } = await check(model, { engine });
    expect(
      faults.map(({ fault }) => fault.kind),
      `${engine}: ${faults[0]?.fault.message}`,
    ).toEqual(expected);
    expect(status, engine).toBe(expected.length > 0 ? "fails" : "holds");
  }
}

const process = (body: string): string => `fair process P { start: ${body} }`;

describe("a value passes through parameters, locals, loops, temporaries and results", () => {
  const types = "type S = symmetric 2\ntype M = Ask(by: S) | Ok(n: 1..2)\ntype Only = From(by: S)";
  it.each([
    ["1..3?", "none"],
    ["1..3?", "2"],
    ["-3..-1", "-2"],
    ["2..", "500"],
    ["{n: 1..2?, b: bool}", "{b: true, n: 2}"],
    ["(1..2, bool?)", "(2, none)"],
    ["1..3 -> 1..2?", "[2: 1]"],
    ["1..3 -> 1..2?", "[k in 1..2: 1]"],
    ["int -> bool?", "[700: true]"],
    ["1..2 -> 1..2 -> 3..4", "[_: [_: 4]]"],
    ["seq of 1..2 max 2", "[2, 1]"],
    ["set of set of 1..2", "{{}, {2}}"],
    ["M", "Ok(2)"],
    ["M", "Ask(s)"],
    ["Only", "From(s)"],
    ["S", "s"],
    ["S?", "s"],
    ["set of S", "S"],
    ["S -> S", "[k in S: k]"],
    ["{by: S, n: 1..2}", "{by: s, n: 2}"],
  ])("%s: %s", (type, value) =>
    expectRun(`${types}
type T = ${type}
var kept: seq of T max 1 = []
procedure inner(v: T, var out): T {
  var mine: T = v
  for each in [mine, v] { a: var t = each  var u: T = t  assert u == v and out == v  out := u }
  return mine
}
procedure outer(v: T): T { var r: T = v  return inner(v, r) }
procedure test(v: T) { c: assert [v] == kept }
${process(`pick s in S { kept := [${value}]  let r = outer(${value})  test(r) }  d: let r = outer(kept[1])  test(r)`)}
invariant I: P at inner => P.inner.v == kept[1] and P.inner.mine == P.outer.v`),
  );
});

describe("a `for` with labels visits the elements that one within a step visits", () => {
  it.each([
    ["j in {x, x + 5}"],
    ["j in [x, x + 5, -1]"],
    ["j in small union {9}"],
    ["j in list ++ [9, 9]"],
    ["j in append(list, 9)"],
    ["j in list with {[1]: 0}"],
    ["j in list[2..2]"],
    ["j in (if x == 0 then small else {7})"],
    ["j in {orNine(x)}"],
    ["j in Small"],
    ["j in Empty"],
    ["j in 3..1"],
    ["j in N..1"],
    ["j in -2..x"],
    ["j in n..n + 1"],
    ["j in 1..n"],
    ["j in 1..same(3)"],
    ["j in 2147483647..2147483648"],
    ["j in domain(map)"],
    ["j in box"],
    ["j in maybe"],
    ["j in {none, 1}", "(if j == none then 7 else j)"],
    ["j in {(1, none), (1, 2), (0, 2)}", "(let (p, q) = j: if q == none then 7 else p)"],
    ["j in {{1, 2}, {3}, {}}", "sum(j)"],
    ["j in [list, list ++ list]", "len(j)"],
    ["j in (1..2 -> 0..1)", "2 * j[1] + j[2]"],
    ["j in {[k in 1..x: k]}", "j[1]"],
    ["j in bool", "(if j then 1 else 0)"],
    ["Ask(j) in M"],
    ["Ok in M", "1"],
    ["_ in 1..3", "1"],
    ["(== x, j) in [(2, 5), (0, 6), (2, 4)]"],
    ["{at: j} in {{at: 2, b: true}, {at: 2, b: false}}"],
    ["j in Small when j <= x"],
  ])("%s", (binder, element = "j") =>
    expectRun(`const N = 2
type Small = 0..N
const Empty = 1..N - 2
type M = Ask(n: 1..2) | Ok
var x: Small = 2
var small: set of Small = {0, 2}
var maybe: (set of Small)? = {1}
var list: seq of Small max 2 = [2, 1]
var map: int -> bool? = [70: true, 3: false]
var expected: seq of 0.. = []
channel box of Small, max 2
def same(v: Small) = v
def orNine(v) = if v == 2 then 9 else v
procedure visit(n: Small) {
  a: for ${binder} { expected := append(expected, 2 + ${element}) }
  for ${binder} { b: assert head(expected) == 2 + ${element}  expected := tail(expected)  x := 0  list := [] }
}
${process("send 2 to box  send 1 to box  visit(x)  end: assert expected == []")}`),
  );
});

describe("a `var` parameter keeps the keys that it had at the call", () => {
  it.each([
    ["1..2 -> {n: int}", "[_: {n: 0}]", "v[k].n"],
    ["1..2 -> 1..2 -> int", "[_: [_: 0]]", "v[k][3 - k]"],
    ["(1..2, 1..2) -> int", "[_: 0]", "v[k, 2]"],
    ["(1..2, 1..2) -> int", "[_: 0]", "v[1, 2]"],
    ["seq of int", "[0, 0]", "v[k]"],
    ["int -> int?", "[700: 0]", "v[700 * k]"],
    ["1..2? -> int", "[_: 0]", "v[if k == 1 then none else k]"],
    ["{list: seq of int}?", "{list: [0, 0]}", "v.list[k]"],
    ["0..5 -> int", "[_: 0]", "v[v[k + 1] + k]"],
  ])("%s: %s, %s", (type, initial, path) =>
    expectRun(`var v: ${type} = ${initial}
var k: 1..2 = 1
procedure inner(var n) { a: k := 2  b: n := n + 5  k := 1 }
procedure outer(var n) { inner(n) }
${process(`outer(${path})  end: assert ${path} == 5`)}`),
  );

  it.each(["", ": 1..2 -> int?"])("also in a part of a parameter `var m%s`", (type) =>
    expectRun(`var v: 1..${type ? 2 : 3} -> int? = []
var k: 1..2 = 2
procedure inner(var n) { a: k := 1  b: n := 5 }
procedure outer(var m${type}) { c: inner(m[k]) }
${process("outer(v)  end: assert v[2] == 5")}`),
  );

  it.each(["inner(v[k], k)", "outer(k, k)"])("also if the call changes a local key: %s", (call) =>
    expectRun(`var v: 1..2 -> int = [_: 0]
procedure inner(var n, var key) { a: key := 2  b: n := 5 }
procedure outer(var key: 1..2, var alias) { inner(v[key], alias) }
fair process P { var k: 1..2 = 1  start: ${call}  end: assert v[1] == 5 }`),
  );

  it("also for functions with different keys", () =>
    expectRun(`var v: 1..2 -> int = [_: 0]
var w: 3..4 -> int = [_: 0]
procedure inner(var n) { a: n := 5 }
procedure outer(var m, first: int) { var k: int = first  inner(m[k]) }
${process("outer(v, 2)  outer(w, 3)  end: assert v[2] == 5 and w[3] == 5")}`));
});

describe("a `for` with labels stores its element", () => {
  it("so one that no int variable holds is an error", () =>
    expectRun(process("for j in {5000000000} { a: skip }"), ["range"]));

  it("whatever bounds a definition declares for it", () =>
    expectRun(`def same(v: 0..2) = v\n${process("for j in {same(7)} { a: assert j == 7 }")}`));

  it.each([
    ["var m", "domain(m.table)"],
    ["var m", "m.list"],
    ["var m: A", "m.list"],
    ["m", "domain(m.table)"],
    ["m", "m.list"],
  ])("with the bounds of each argument for `%s`: %s", (parameter, set) => {
    const keyword = parameter.startsWith("var") ? "var" : "const";
    return expectRun(`type A = {table: 1..2 -> int, list: seq of 1..2}
${keyword} v: A = {table: [k in 1..2: 0], list: [1, 2]}
${keyword} w: {table: 3..4 -> int, list: seq of 3..4} = {table: [k in 3..4: 0], list: [3, 4]}
var total: int = 0
procedure inner(${parameter}) { a: for j in ${set} { b: total := total + j } }
procedure outer(${parameter}) { inner(m) }
${process("outer(v)  outer(w)  end: assert total == 10")}
${parameter.includes(":") ? "invariant I: P at outer[2].inner.b => P.inner.j > 2" : ""}`);
  });
});

describe("a call checks an argument whether it is stored or not", () => {
  describe.each(["const n = 3", "var n: int = 3"])("%s", (declaration) => {
    it.each([
      ["v: 0..2", "n", "range"],
      ["v: set of 0..2", "{n}", "range"],
      ["v: seq of int max 1", "[n, n]", "range"],
      ["v: int", "1 div (n - 3)", "division"],
      ["v: int", "if n == 3 then none else 1", "none"],
      ["var v", "table[1 div (n - 3)]", "division"],
    ])("%s: %s", (parameter, argument, kind) =>
      expectRun(
        `${declaration}\nvar table: 0..2 -> int = [_: 0]\nprocedure f(${parameter}) { a: skip }\n${process(`f(${argument})`)}`,
        [kind],
      ),
    );
  });
});

describe("copies of a procedure", () => {
  it("have their own types", () =>
    expectRun(`var n: 0..9 = 0
var b: bool = false
var s: set of 1..2 = {}
procedure put(var place, values) { for v in values { a: var old = place  old := v  place := old } }
procedure forward(var place, value) { put(place, {value}) }
${process("forward(n, 7)  forward(b, true)  forward(s, {2})  end: assert n == 7 and b and s == {2}")}`));

  it("keep their names apart within one step", () =>
    expectRun(`procedure f(n: 0..1, v: int): int {
  for _ in 1..n { a: skip }
  let w = v + 1
  var t = w
  for k in 1..2 { either { return t + w + k - k } or { assert t == v + 1 and w == t } }
  return 2 * w
}
${process("let p = f(1, 1)  let q = f(0, p)  let r = f(0, q)  assert r == 22")}`));

  it("bind the names within an argument anew at each use", () =>
    expectRun(`procedure f(s: set of int) { a: assert sum(p * q for p in s, q in s) == 81 }
procedure g(s: set of int) { f({k + min(s) for k in s}) }
${process("g({k + 1 for k in 1..2})")}`));

  it("evaluate all arguments before they store one", () =>
    expectRun(`var n: 0..2 = 2
procedure f(p: 0..2, q: 0..2) { a: assert p == 2 and q == 0 }
${process("f(n, P.f.p)")}`));

  it("take a result apart, or store it in a local", () =>
    expectRun(`procedure pair(): (int, bool) { a: return (4, true) }
procedure twice(): int { var p: (int, bool) = pair()  var q: (int, bool) = p  let (n, _) = pair()  assert p == q  return n }
${process("var n = twice()  n := n + 1  assert n == 5")}`));

  it.each(["", "L."])("come from an import as `%sadd`", (prefix) =>
    expectRun(`import "library.steps"${prefix && " as L"}
var total: 0..9 = 1
${process(`${prefix}addTwice(total, total)  let old = ${prefix}add(total, 3)  assert old == 3  end: assert total == 6`)}
invariant I: if P at ${prefix}add.store then P.${prefix}add.old == total else P.${prefix}add.old == 1`),
  );
});

describe.each(["break", "continue", "return", "var"])("a macro named `%s`", (word) => {
  const body = process(`for k in 1..3 {\n n := n + 1\n if k == 1 { ${word} }\n ${word};\n n := n + 1 }  assert n == 6`);
  it("keeps its meaning", () => expectRun(`def ${word} { skip }\nvar n: int = 0\n${body}`));
  it("keeps it if it is imported", () =>
    expectRun(`import "library.steps"\nvar n: int = 0\n${body}`, [], `spec Library\ndef ${word} { skip }`));
  it("keeps it with arguments", () =>
    expectRun(
      `import "library.steps"\nvar n: int = 0\n${process(`for k in 1..3 { ${word}(n) }  assert n == 3`)}`,
      [],
      `spec Library\ndef ${word}(var v) { v := v + 1 }`,
    ));
  it("changes no loop of an imported file", () =>
    expectRun(
      `import "library.steps"\ndef ${word} { skip }\nvar n: int = 0\n${process("count(n)  end: assert n == 2")}`,
      [],
      "spec Library\nprocedure count(var v) { a: for k in 1..3 { if k == 1 { continue }  v := v + k  break }  return }",
    ));
});
