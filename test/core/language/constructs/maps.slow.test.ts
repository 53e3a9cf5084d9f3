import { describe, expect, it } from "vitest";
import { Source } from "../../../../src/core/base/source.js";
import { formatValueLines } from "../../../../src/core/report/state.js";
import { describeChanges } from "../../../../src/core/report/state-changes.js";
import { check, compile } from "../../../../src/index.js";
import { format } from "../../../../src/tools/editor/format/print.js";
import { action } from "../../../support/action.js";
import { agree } from "../../../support/compiled.js";
import { graph, refusal, run } from "../../../support/meaning.js";
import { expectOutcome, specOf } from "../../../support/outcome.js";
import { refinementVerdict } from "../../../support/refinement.js";
import { sameResults } from "../../../support/same-results.js";
import { useSmallBatches } from "../../../support/small-batches.js";
import { modelOf } from "../../../support/spec.js";

useSmallBatches();

const holds = (declarations: string): Promise<void> => expectOutcome(declarations, "holds");

describe("a map costs by its entries", () => {
  it.each([2, 13])("keys that are sequences of at most %i", async (longest) => {
    const model = modelOf(`spec Sparse
      type Path = seq of 1..3 max ${longest}
      var m: Path -> int? = [p in Path: none]
      action Put(a in 1..3, b in 1..3, v in 1..2) { m[[a, b]] := v }
      invariant Few: size(domain(m)) <= 9`);
    const { counts, engine, claims } = await check(model);
    expect([counts.states, engine.name, claims.at(-1)?.status]).toEqual([19_683, "generated", "holds"]);
  });

  it("keys that are sequences of any length", async () => {
    const text = `spec Paths
      var owner: (seq of 1..2) -> bool? = []
      action Make(n in 1..2) { owner[[n]] := true }
      invariant Few: size(domain(owner)) <= 2`;
    expect(await graph(text)).toBe("4 8 3");
  });
});

describe("the representation does not show", () => {
  /** Two keys a and b of a type with few values, and of one with many. */
  const KEYS = [
    ["-1..2", "int", "-1", "2"],
    ["1..2", "1..300", "1", "2"],
    ["seq of 1..2 max 2", "seq of 1..2", "[2]", "[1, 1]"],
    ["set of 1..2", "set of int", "{2}", "{1, 2}"],
    ["{a: 0..1, b: 0..1, c: 0..1}", "{a: int, b: int, c: int}", "{a: 0, b: 1, c: 1}", "{a: 1, b: 0, c: 0}"],
  ];

  it.each(KEYS)("keys %s and %s", async (few, many, a, b) => {
    const specWith = (keys: string) =>
      modelOf(`spec T
        type K = ${keys}
        type M = K -> {n: 0..1, on: bool}?
        const Ks: set of K = {${a}, ${b}}
        var m: M = []
        var order: seq of M = []
        def cleared(f: M, k: K): M = f with {[k]: none}
        action Put(k in Ks) { m[k] := {n: 0, on: true} }
        action Raise(k in domain(m)) { m[k].n := 1 }
        action Drop(k in Ks) { either { m[k] := none } or { m := cleared(m, k) } }
        action Sort { order := fold s = [] for f in {m, [], [${b}: {n: 1, on: true}], [${a}: {n: 0, on: true}]}: append(s, f) }
        invariant Empty: (m == []) == (range(m) == {})
        invariant First: order == [] or order[1] == [] and domain(order[2]) == {${b}}
        invariant Copy: m == [k in domain(m): m[k]]
        invariant Short: len(order) < 4 or size(domain(order[3])) < 2`);
    const options = { continue: true, maxStates: 500 };
    const [dense, sparse] = [await check(specWith(few), options), await sameResults(specWith(many), options)];
    expect(sparse.counts).toEqual(dense.counts);
    expect(sparse.claims.map(({ status }) => status)).toEqual(dense.claims.map(({ status }) => status));
    expect(sparse.claims.slice(1, 4).map(({ status }) => status)).toEqual(["holds", "holds", "holds"]);
  });

  it.each<[string, number, string, string]>([
    [
      "nested maps",
      9,
      "var m: int -> (int -> bool?)? = []",
      "pick k in 1..2 { either { m[k] := [] } or { m[k][7] := true } }",
    ],
    ["wide values", 3, "var m: int -> Wide? = [5: {a: 1, b: 2, c: 0}]", "m[5].c := min(m[5].c + 1, 2)"],
    ["maps as keys", 4, "var m: (int -> int?) -> P? = []", "pick k in 1..2 { m[[k: k]] := k }"],
    ["optional keys", 4, "var m: int? -> P? = []", "either { m[none] := 1 } or { m[0] := 2 }"],
    ["maps in records", 4, "var r: {m: int -> P?} = {m: []}", "pick k in 1..2 { r := r with {m: r.m with {[k]: k}} }"],
    ["maps in sets", 4, "var s: set of (int -> P?) = {}", "pick k in 1..2 { s := s union {[k: k]} }"],
    [
      "maps in messages",
      6,
      "type N = Put(m: int -> P?)\nchannel c of N max 2",
      "pick k in 1..2 { send Put([k: 1]) to c }",
    ],
    ["a value outside its range", 3, "var m: int -> P? = [0: 1]", "m[0] := m[0] + 1"],
    ["a key outside its range", 1, "var m: 1..300 -> P? = []", "either { m[301] := none } or { when m[0] == none }"],
    [
      "the first maps of a type",
      2,
      "type M = 1..257 -> bool?\nvar b: bool = false",
      "b := exists f in M: f == [256: false, 257: true]",
    ],
  ])("both engines agree on %s", (_, states, variables, body) => {
    expect(agree(modelOf(action(variables, body)), 100)).toBe(states);
  });

  it("a total function with many keys is a map that lacks none", () => {
    const variables =
      "type M = (1..150, bool) -> P?\nvar m: M = []\nvar f: (1..150, bool) -> P = [_: 1]\ndef less(g: M) = g with {[2, true]: none}";
    const body =
      "either { m := f } or { f := m } or { m := less(f) } or { when m != []  m[2, true] := 1  assert m == f }";
    expect(agree(modelOf(action(variables, body)), 100)).toBe(3);
  });

  it("maps with other keys and the same entries are equal", () =>
    holds("var a: 1..300 -> bool? = []\nvar b: 1..301 -> bool? = []\ninvariant I: a == b"));

  it("a local may be a map, and a process with many members may have an optional local", async () => {
    const own = "spec T\nprocess P(i in 1..2) { var m: int -> int? = []\n a: m[i] := 1\n b: m[i] := none }";
    expect((await sameResults(modelOf(own))).counts.states).toBe(9);
    const many = "spec T\nprocess P(i in 1..260) { var v: bool? = true\n a: when i == 1  v := none }\ndone when true";
    expect((await sameResults(modelOf(many))).counts.states).toBe(2);
  });
});

describe("[a: 1, b: 2]", () => {
  it.each([
    ["a total function", "var f: bool -> 0..3 = [true: 1, false: 2]\ninvariant I: f[true] == 1 and f[false] == 2"],
    ["`_`", "var f: 1..4 -> 0..3 = [2: 1, _: 3]\ninvariant I: f == [k in 1..4: if k == 2 then 1 else 3]"],
    ["`none` beside `_`", "var f: 1..300 -> bool? = [2: none, _: true]\ninvariant I: size(domain(f)) == 299"],
    ["expressions as keys", "var x: 0..3 = 1\ninvariant I: [x + 1: 5, -x: 6][2] == 5 and [(x in {1}): 7][true] == 7"],
    [
      "a constant that takes the keys of a variable",
      "const M = [1: 2]\nvar m: 1..3 -> int? = [1: 2]\ninvariant I: m == M",
    ],
    ["a name that takes them", "var m: 1..3 -> int? = [1: 0]\ninvariant I: forall i in 1..1: let d = [i: 0]: d == m"],
    ["`[]` as a constant", "const E = []\nvar m: 1..3 -> int? = E\ninvariant I: m == E and [] == m"],
    [
      "`[]` before the map",
      "var m: int -> int? = [1: 1]\ninvariant I: let x = if m[1] == 1 then [] else m: x[1] == none",
    ],
    ["`[]` in a fold", "def all = fold m = [] for b in bool: m with {[b]: 1}\ninvariant I: all == [true: 1, false: 1]"],
    ["a comprehension over ints", "const S = {5, 7}\ninvariant I: domain([k in S: k]) == S"],
    ["fields with names", "type V = Ask(at: int, who: int)\ninvariant I: Ask(at: 1, who: 2) == Ask(1, 2)"],
  ])("allows %s", (_, declarations) => holds(declarations));

  it.each([
    ["a repeated key", "var x: 0..3 = 1\ninvariant I: [x: 5, 1: 5][1] == 5", "function error"],
    ["a repeated key with none", "var m: 1..3 -> int? = [1: none, 1: none]", "function error"],
    ["a missing key", "var f: 1..3 -> int = [1: 1, 3: 1]", "function error"],
    ["a key outside the type", "var f: 1..3 -> int? = [4: 1]", "key error"],
    ["a value outside the type", "var f: int -> 1..3? = [4: 4]", "range error"],
  ])("fails at %s", (_, declarations, expected) => expectOutcome(declarations, expected));

  it("is formatted", () => {
    const text = "spec T\n\nconst M = [1: Ask(at: 1, who: 2), _: none]\nconst N = [\n  1: 2,\n  // why\n  3: 4\n]\n";
    expect(format(new Source("t", text.replace("[1: A", "[ 1 :A")))).toEqual({ text });
  });
});

describe("following a hint works", () => {
  it.each([
    [
      "var f: (seq of 1..2) -> bool = []",
      "E0308",
      "declare `K -> V?` and start with `[]`",
      "var f: (seq of 1..2) -> bool? = []",
    ],
    [
      "var f: (seq of 1..2) -> bool = [_: true]",
      "E0308",
      "give a sequence a `max`",
      "var f: (seq of 1..2 max 2) -> bool = [_: true]",
    ],
    ["var f: 1..2 -> bool = []", "E0301", "write `[_: v]`", "var f: 1..2 -> bool = [_: true]"],
    ["var f: int -> bool? = {}", "E0301", "write `[]`", "var f: int -> bool? = []"],
    ["var f: int -> bool? = [true]", "E0301", "write `[key: value, …]`", "var f: int -> bool? = [1: true]"],
    ["var f: (bool, bool) -> int = 1", "E0301", "write `[_: 1]`", "var f: (bool, bool) -> int = [_: 1]"],
    ["var f: int -> bool? = [_: true]", "E0308", "leave `_` out", "var f: int -> bool? = []"],
    ["var f: int -> bool? = {1: true}", "E0124", "write it like `[1: true", "var f: int -> bool? = [1: true]"],
    [
      "var f: int -> bool? = []\nvar g: 1..2 -> bool? = f",
      "E0301",
      "write `[k in domain(f): f[k]]`",
      "var f: int -> bool? = []\nvar g: 1..2 -> bool? = [k in domain(f): f[k]]",
    ],
    [
      "type V = A(x: int, y: int)\nconst C = A(y: 1, x: 2)",
      "E0304",
      "write `A(x: …, y: …)`",
      "type V = A(x: int, y: int)\nconst C = A(x: 2, y: 1)",
    ],
    ["const C = max(a: 1, b: 2)", "E0304", "leave out `a:`", "const C = max(1, 2)"],
  ])("%s", async (wrong, code, hint, right) => {
    const [first] = compile(specOf(wrong)).diagnostics.filter(({ severity }) => severity === "error");
    expect(first).toMatchObject({ code, hint: expect.stringContaining(hint) });
    await holds(`${right}\ninvariant I: true`);
  });

  it("open keys are not compared with bounded ones", () => {
    const [only] = refusal(specOf("var f: int -> bool? = []\nvar g: 1..2 -> bool? = []\ninvariant I: f != g"));
    expect(only).toContain("E0302");
  });
});

describe("what a trace prints can be pasted", () => {
  const TYPES =
    "type Color = red | green\ntype Msg = Ask(at: 0..5, who: Color) | Tell(n: int) | Ok\ntype Few = seq of 1..2 max 4";

  it.each([
    ["int -> int?", "[]"],
    ["int -> int?", "[k in {-3, 0, 7}: -k]"],
    ["1..3 -> Color", "[k in 1..3: red]"],
    ["Color -> Msg?", "[k in {red}: Ask(1, k)]"],
    ["Msg -> Msg?", "[k in {Ok, Tell(-1), Ask(2, green)}: k]"],
    ["(seq of int) -> (set of int)?", "[k in {[], [1, 2]}: range(k)]"],
    ["(int, Color) -> {n: int, s: seq of bool}?", "[a in {1}, b in Color: {n: a, s: []}]"],
    ["bool? -> (int -> bool?)", "[none: [], false: [1: true], true: []]"],
    ["(int -> int?) -> (bool -> int)?", "[[]: [b in bool: 1], [1: 2]: [b in bool: 2]]"],
    ["1..60 -> int", "[k in 1..60: if k mod 2 == 0 then 0 else k]"],
    ["1..40 -> (Color -> Msg?)", "[k in 1..40: []]"],
    ["Few -> int?", "[k in Few: if len(k) == 1 then none else 1]"],
    ["1..300 -> bool?", "[k in 1..40: true]"],
  ])("%s = %s", async (type, value) => {
    const declarations = `${TYPES}\nconst C: ${type} = ${value}\nvar m: ${type} = ${value}`;
    const { claims } = await run(specOf(`${declarations}\ninvariant I: false`));
    const datum = claims.at(-1)?.trace?.states[0]?.values[0] ?? null;
    const lines = formatValueLines("m", datum).map(({ text }) => text);
    const printed = lines.join("\n").slice("m = ".length);
    const text = specOf(
      `${declarations}\nvar n: ${type} = ${printed}\ninvariant I: m == n and m == C and m == ${printed}`,
    );
    const { model, diagnostics } = compile(text, { constants: { C: printed } });
    expect(diagnostics.filter(({ severity }) => severity === "error")).toEqual([]);
    expect(model && (await sameResults(model)).claims.at(-1)?.status).toBe("holds");
  });

  it("a step shows the entries that it adds and removes", async () => {
    const text = "spec T\nvar m: int -> int? = [1: 1, 2: 2]\naction A { m := [2: 2, 3: 3] }\ninvariant I: m[3] == none";
    const trace = (await run(text)).claims.at(-1)?.trace;
    const [before, after] = trace?.states ?? [];
    expect(trace && before && after && describeChanges(trace, before, after)).toEqual([
      "m[1]: 1 → none",
      "m[3]: none → 3",
    ]);
  });
});

describe("shortcuts", () => {
  it.each([
    ["keys", "(Node, K) -> bool?", "m[n, k] := true", 20],
    ["values", "K -> Node?", "m[k] := n", 5],
    ["both", "(Node, K) -> Node?", "when k == 1  pick o in Node { m[n, k] := o }", 16],
  ])("symmetry permutes %s", async (_, type, body, orbits) => {
    for (const keys of ["1..2", "int"]) {
      const model = modelOf(`spec T\ntype Node = symmetric 3\ntype K = ${keys}\nvar m: ${type} = []
        action A(n in Node, k in 1..2) { ${body} }\ninvariant I: size(domain(m)) <= 6`);
      expect((await sameResults(model)).counts.states).toBe(orbits);
    }
  });

  it("a member's marks ignore its map", async () => {
    const text =
      "spec T\ntype Node = symmetric 3\nvar m: Node -> (int -> bool?) = [_: []]\naction A(n in Node, k in 1..2) { m[n][k] := true }";
    expect((await sameResults(modelOf(text))).counts.states).toBe(20);
  });

  it("steps of members that write their own keys are cached and reordered", async () => {
    const model = modelOf(`spec T\nvar m: int -> 0..2? = []\nvar other: bool = false
      process P(i in 1..4) { a: m[i] := 1  b: m[i] := 2  c: m[i] := none }
      invariant I: size(domain(m)) <= 4`);
    expect((await sameResults(model)).counts.states).toBe(4 ** 4);
  });

  it.each([
    ["m[{n: k, on: true}] := 1", "holds"],
    ["m[{n: k, on: true}] := 2", "fails after 1"],
  ])("refinement converts the keys: %s", async (body, verdict) => {
    const ours = `var m: {n: int, on: bool} -> int? = []\naction Put(k in 1..2) { ${body} }`;
    const theirs = "var m: {on: bool, n: int} -> 0..2? = []\naction Put(k in 1..2) { m[{n: k, on: true}] := 1 }";
    expect(await refinementVerdict(ours, theirs)).toBe(verdict);
  });

  it("`any` needs finite keys", () => {
    expect(refusal(specOf("var m: int -> bool? = any")).join()).toContain("E0308 `any` needs a finite type");
  });

  it.each([
    ["1..300", "m[1] := true", "holds"],
    ["1..300", "m[2] := m[1]", "fails"],
  ])("induction over keys %s: %s", async (keys, body, status) => {
    const text = `spec T\nvar m: ${keys} -> bool? = []\naction A { ${body} }\ninductive invariant I: forall k in 2..300: m[k] == none`;
    expect((await run(text)).claims.at(-1)?.status).toBe(status);
  });
});
