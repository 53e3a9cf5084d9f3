import { describe, expect, test } from "vitest";
import { compile } from "../../src/index.js";
import { refinementVerdict as verdict } from "../support/refinement.js";
import { useSmallBatches } from "../support/small-batches.js";

useSmallBatches();

function errorsOf(ours: string, theirs: string): readonly string[] {
  const { diagnostics } = compile(`spec C ${ours} refines A from "a.steps"`, { read: () => `spec A ${theirs}` });
  return diagnostics.map(({ code, message, source }) => `${source ? `${source.name}: ` : ""}${code} ${message}`);
}

describe("abstract types follow the value of a constant", () => {
  const put = (type: string) => `var x: 0..3 = 0  action Put(k in ${type}) { x := k }`;

  test.each([
    "const N = 1",
    "const Keys = {5}  const N = size(Keys)",
    "const N = if true then 1 else 3",
    "def same(v) = v  const N = same(1)",
    "const M = max({0, 2})  const N = M - 1",
    "const N: int? = {a: 1}.a",
  ])("%s", async (constants) => {
    const slots = (n: number) => `const N = ${n}  def Top = N  type Slot = 0..Top  ${put("Slot")}`;
    expect(await verdict(`${constants} ${put("0..3")}`, slots(3))).toBe("fails after 1");
    expect(await verdict(`${constants} ${put("0..1")}`, slots(0))).toBe("holds");
  });

  test("in the capacity of a channel, and in the keys of a mapped function", async () => {
    const channel = (max: string) => `channel c of bool max ${max}  action Put { send true to c }`;
    expect(await verdict(`const N = size({5}) ${channel("3")}`, `const N = 3 ${channel("N")}`)).toBe("fails after 2");
    const table = "const N = 3  var f: 1..N -> bool = [i in 1..N: false]";
    expect(await verdict("const N = size({5, 6})  var b: bool = false", table, "f = [i in {1, 2}: b]")).toBe("holds");
  });

  test.each([{ model: "m" }, { constants: { N: "len([7])" } }])("that is set by %j", (choice) => {
    const text = `spec C const N = 2 ${put("0..3")} refines A from "a.steps" model d { } model m with N = size({5}) { }`;
    const { model } = compile(text, { ...choice, read: () => "spec A const N = 3  var x: 0..N = 0" });
    expect(model?.claims[0]?.refinement?.abstract.variables[0]?.type).toEqual({ kind: "range", low: 0, high: 1 });
  });
});

describe("the abstract spec takes the value of a constant", () => {
  const when = (condition: string) => `var x: bool = false  action Set { when ${condition}  x := true }`;

  test.each([
    ["const K: int? = none", "const K: int? = 3", "K == none"],
    ["const K = {a: 1, b: 2}", "const K = {b: 0, a: 0}", "K.a == 1"],
    ["const K = [{{a: 1, b: 2}}]", "const K = [{{b: 0, a: 0}}]", "{b: 2, a: 1} in K[1]"],
    ["type T = p | q  const K = q", "type U = q | p  const K = p", "match K { q: true, p: false }"],
    ["const K = {}", "const K = {1}", "size(K) == 0"],
    ["const K = {1, 2}", "const K = {}", "size(K) == 2"],
    ["const K = 1..2", "const K = {}", "size(domain([k in K: 1])) == 2"],
    ["const K: int? = none", "const K: int? = 3", "(K == none or 1 in 0..K)"],
    ["type T = p | q  const K = {a: [q], b: 3}", "const K = {b: none, a: []}", "len(K.a) == 1 and K.b != none"],
    ["const K = 1..2  const L = {7}", "const K = {}  const L = {}", "size(K union L) == 3"],
    ["const K = {7}  const L = 1..2", "const K = {}  const L = {}", "size(K union L) == 3"],
    ["const K = {1, 2, 700}", "const K = {1}", "700 in K"],
    ["const N = 3  const K = 1..3", "const N = 2  const K = 1..N", "3 in K"],
    ["const K = [5000000000]", "const K = [1]", "K[1] > 4999999999"],
    ["const N = 1  const K = 5", "const N = 1  const K = N + 1", "K == 5"],
    // The type of the abstract constant lacks these values.
    ["const K = [i in 1..3: i]", "const K = [i in 1..2: 0]", "K[3] == 3 and size(domain(K)) == 3"],
    ["const K = [i in 1..1: 7]", "const K = [i in 1..2: 0]", "(forall i in domain(K): K[i] == 7)"],
    ["const K = {f: [i in 1..3: i]}  const L = K", "const K = {f: [i in 1..2: 0]}  const L = K", "L.f[3] == 3"],
    ["const K = {1, 2, 7}", "const K: set of 1..2 = {1}", "7 in K"],
    ["const K = 5", "const K: 1..3 = 1  type T = 0..K", "size(T) == 6"],
    ["const K = true", "const K = 1", "K == K"],
    ["const K = 2", "const K = none", "K != none"],
    ["const K: int? = none", "const K = 1", "K != 1"],
    ["const K = {a: 1, b: 2}", "const K = {b: 1}", "K.b == 2"],
    ["const K = [1, 2]", "const K: seq of int max 1 = []", "len(K) == 2"],
    ["type T = p | r  const K = r", "type U = p | q  const K = p", "size({K}) == 1"],
    ["type T = p | r  const K = r", "type T = p | r  const K = 1", "K == K"],
  ])("%s, for %s", async (ours, theirs, fact) => {
    expect(await verdict(`${ours} ${when("true")}`, `${theirs} ${when(fact)}`)).toBe("holds");
    expect(await verdict(`${ours} ${when("true")}`, `${theirs} ${when(`not (${fact})`)}`)).toBe("fails after 1");
  });

  test.each([
    ["const K = true", "const K = 1  def D = K + 1", "of type `int`", "`true`"],
    ["const K = {a: 1}", "const K = {b: 1}  def D = K.b", "of type `{b: int}`", "`{a: 1}`"],
    ["const K = [i in 1..3: 0]", "const K = [1]  def D = K ++ K", "of type `seq of int`", "`[1: 0, 2: 0, 3: 0]`"],
    ["type T = p | r  const K = r", "type U = p | q  const K = p  def D = K == q", "of type `U`", "`r`"],
    ["const K: int? = none", "const K: int? = 1  type T = 0..K", "a bound of a type", "no number"],
  ])("but not %s, for %s", (ours, theirs, there, here) => {
    expect(errorsOf(ours, theirs)).toEqual([
      `E0617 the constant \`K\` is ${there} in the abstract spec, but ${here} here`,
    ]);
  });

  test("with a warning if a declared type lacks it", () => {
    expect(errorsOf("const K = 5", "const K: 1..3 = 1")).toEqual([expect.stringMatching(/^W0111 .*`K`/)]);
    expect(errorsOf("const K = true", "const K = 1")).toEqual([]);
  });

  test("errors that the value causes are reported in their own file", () => {
    expect(errorsOf("const N = 0", "const N = 1  type T = 1..N")).toEqual([
      expect.stringMatching(/^a.steps: .*1\.\.0/),
    ]);
    const process = (set: string) => `process P(i in ${set}) { l: skip }`;
    expect(errorsOf(`const N = 0 ${process("{1}")}`, `const N = 1 ${process("{1 div N}")}`)).toEqual([
      expect.stringMatching(/^a.steps: E0653/),
    ]);
    expect(errorsOf("const N = min({1} \\ {1})", "const N = 1  type T = 1..N")).toEqual([
      expect.stringMatching(/^E0653/),
    ]);
  });
});

/** The declaration and name of a type here, the same there, and three distinct values of both. */
const CORRESPONDING = [
  ["type T = {a: 0..1, b: 0..2}", "type U = {b: 0..2, a: 0..1}", "{a: 0, b: 0}", "{a: 1, b: 0}", "{a: 0, b: 1}"],
  ["type T = p | q | r | s", "type U = p | r | q", "p", "q", "r"],
  ["type T = p | M(n: 1..3)", "type U = M(k: 0..9) | p", "p", "M(1)", "M(2)"],
] as const;

/** A type and a value around those of `$`. */
const WRAPPERS = [
  ["$", "$"],
  ["$?", "$"],
  ["($?, $)", "(none, $)"],
  ["set of $", "{$}"],
  ["seq of $", "[$, $]"],
  ["seq of {f: $} max 2", "[{f: $}]"],
  ["bool -> $?", "[k in {true}: $]"],
] as const;

describe("locals correspond by the names of fields and variants", () => {
  const local = (type: string, first: string, second: string) =>
    `process P(i in 1..2) { var v: ${type} = ${first}  l: v := ${second} }`;

  describe.each(CORRESPONDING)("%s and %s", (ours, theirs, first, second, third) => {
    test.each(WRAPPERS)("in %s", async (type, value) => {
      const spec = (name: string, next: string) =>
        local(type.replaceAll("$", name), value.replaceAll("$", first), value.replaceAll("$", next));
      expect(await verdict(`${ours} ${spec("T", second)}`, `${theirs} ${spec("U", second)}`)).toBe("holds");
      expect(await verdict(`${ours} ${spec("T", second)}`, `${theirs} ${spec("U", third)}`)).toBe("fails after 1");
    });
  });

  test.each([
    ["type T = {a: 0..1, b: 0..1}", "type U = {b: 0..1, a: 0..1}", "{a: 1, b: 0}", "{a: 0, b: 1}"],
    ["type T = p | q", "type U = q | p", "p", "q"],
  ])("as keys: %s and %s", async (ours, theirs, key, other) => {
    const spec = (name: string, set: string) =>
      local(`${name} -> bool`, `[k in ${name}: false]`, `[k in ${name}: k == ${set}]`);
    expect(await verdict(`${ours} ${spec("T", key)}`, `${theirs} ${spec("U", key)}`)).toBe("holds");
    expect(await verdict(`${ours} ${spec("T", key)}`, `${theirs} ${spec("U", other)}`)).toBe("fails after 1");
  });

  test("the fields of a variant too", async () => {
    const ours = `type T = p | M(a: 0..1, b: 0..1) ${local("T", "p", "M(1, 0)")}`;
    const theirs = (value: string) => `type U = p | M(b: 0..1, a: 0..1) ${local("U", "p", value)}`;
    expect(await verdict(ours, theirs("M(0, 1)"))).toBe("holds");
    expect(await verdict(ours, theirs("M(1, 0)"))).toBe("fails after 1");
  });

  test.each([
    ["p | q", "p | r", "p", "q", "r"],
    ["p | M(n: 0..3)", "p | M(n: 0..1)", "p", "M(2)", "M(0)"],
    ["p | M(n: 0..1)", "p | M(n: bool)", "p", "M(1)", "M(true)"],
    ["0..7", "0..3", "0", "5", "1"],
    ["(0..1)?", "0..1", "1", "none", "0"],
    ["seq of bool", "seq of bool max 1", "[]", "[true, true]", "[true]"],
    ["(1..2 -> bool)?", "(2..3 -> bool)?", "none", "[k in 1..2: true]", "[k in 2..3: true]"],
    ["(1..2 -> bool)?", "(1..3 -> bool)?", "none", "[k in 1..2: true]", "[k in 1..3: k < 3]"],
  ])("a value of %s without a counterpart in %s refutes the claim", async (here, there, first, own, other) => {
    const [ours, theirs] = [
      `type T = ${here} ${local("T", first, own)}`,
      `type U = ${there} ${local("U", first, other)}`,
    ];
    expect(await verdict(ours, theirs)).toBe("fails after 1");
  });

  test.each([
    ["{a: bool}", "{b: bool}"],
    ["symmetric 2", "symmetric 2"],
  ])("%s and %s of another name are an error", (here, there) => {
    const errors = errorsOf(
      `type T = ${here} ${local("T", "any", "v")}`,
      `type U = ${there} ${local("U", "any", "v")}`,
    );
    expect(errors).toEqual([expect.stringMatching(/^E0617 `P.v`/)]);
  });
});

test.each(["", "v = v", "v = {a: v.a, b: v.b}"])(
  "the order of a variable's fields is free: with { %s }",
  async (mapping) => {
    const spec = (fields: string, set: string) =>
      `type R = {${fields}}  var v: R = {a: 0, b: 0}  action Go { v.${set} := 1 }`;
    expect(await verdict(spec("a: 0..1, b: 0..1", "a"), spec("b: 0..1, a: 0..1", "a"), mapping)).toBe("holds");
    expect(await verdict(spec("a: 0..1, b: 0..1", "a"), spec("b: 0..1, a: 0..1", "b"), mapping)).toBe("fails after 1");
  },
);

describe("mailboxes", () => {
  const spec = (message: string, options: string, key = "") => `type M = ${message}
    channel c${key && ": bool"} of M ${options}
    action Put(m in M${key && ", k in bool"}) { when len(c${key}) < ${key ? 2 : 3}  send m to c${key} }
    action Get${key && "(k in bool)"} { receive _ from c${key} }`;

  test.each([
    ["1..2", "max 3,", ""],
    ["1..2", ",", ""],
    ["1..2", "max 2,", "[k]"],
    ["bool?", "max 3,", ""],
    ["set of bool", "max 3, lossy,", ""],
    ["Ask(n: bool) | Ok", "max 3, duplicating,", ""],
    ["symmetric 2", "max 3,", ""],
  ])("a fifo channel of %s %s refines an unordered one, which does not refine it %s", async (message, options, key) => {
    const [fifo, unordered] = [spec(message, `${options} fifo`, key), spec(message, options.slice(0, -1), key)];
    expect(await verdict(fifo, unordered)).toBe("holds");
    expect(await verdict(unordered, fifo)).toBe("fails after 2");
  });

  test("messages are sorted in the order of the abstract spec", async () => {
    expect(await verdict(spec("{a: bool, b: bool}", "max 2"), spec("{b: bool, a: bool}", "max 2"))).toBe("holds");
  });

  test("a mapped sequence keeps each copy of a message", async () => {
    const ours = (next: string) => `var s: seq of 1..2 = []  action Put(m in 1..2) { when len(s) < 3  s := ${next} }`;
    expect(await verdict(ours("[m] ++ s"), spec("1..2", ""), "c = s")).toBe("holds");
    expect(await verdict(ours("[m, m] ++ s"), spec("1..2", ""), "c = s")).toBe("fails after 1");
  });

  test.each(["1..2", "set of bool"])("a mailbox of %s may not exceed the abstract capacity", async (message) => {
    expect(await verdict(spec(message, "max 3, fifo"), spec(message, "max 2"))).toBe("fails after 3");
  });
});

describe("processes", () => {
  const process = (set: string, body = "a: skip") => `process P(i in ${set}) { ${body} }`;

  test("labels correspond by name", async () => {
    const ours = process("1..2", "a: goto b  b: goto c  c: goto a");
    expect(await verdict(ours, process("1..2", "a: goto b  c: goto a  b: goto c"))).toBe("holds");
    expect(await verdict(ours, process("1..2", "a: goto c  c: goto b  b: goto a"))).toBe("fails after 1");
  });

  test.each([
    ["type T = p | q", "type U = q | p", "p", "q"],
    ["type T = {a: 0..1, b: 0..1}", "type U = {b: 0..1, a: 0..1}", "{a: 1, b: 0}", "{a: 0, b: 1}"],
  ])("members correspond by name: %s and %s", async (here, there, one, other) => {
    const ours = `${here} ${process("T", `a: when i == ${one}`)}`;
    expect(await verdict(ours, `${there} ${process("U", `a: when i == ${one}`)}`)).toBe("holds");
    expect(await verdict(ours, `${there} ${process("U", `a: when i == ${other}`)}`)).toBe("fails after 1");
  });

  test("the parameter of a mapping is a value of this spec", async () => {
    const ours = "var ended: set of {a: 0..1, b: 0..1} = {}  action End { ended := {{a: 1, b: 0}} }";
    const theirs = (field: string) => `type U = {b: 0..1, a: 0..1} ${process("U", `l: when i.${field} == 1`)}`;
    expect(await verdict(ours, theirs("a"), "P(i) at = if i in ended then done else l")).toBe("holds");
    expect(await verdict(ours, theirs("b"), "P(i) at = if i in ended then done else l")).toBe("fails after 1");
  });

  test.each([
    ["1..2", "1..3", "3"],
    ["{1, 3}", "1..3", "2"],
    ["0..1", "bool", "false"],
  ])("the members %s lack one of %s", (ours, theirs, missing) => {
    expect(errorsOf(process(ours), process(theirs))).toEqual([
      `E0617 the abstract spec has the process \`P(${missing})\`, but this spec does not`,
    ]);
  });

  test("a further member may only take steps that the abstract spec allows", async () => {
    const spec = (set: string, step: string) => `var x: 0..3 = 0 ${process(set, `a: ${step}`)}`;
    expect(await verdict(spec("1..3", "if i > 1 { x := i }"), spec("2..3", "x := i"))).toBe("holds");
    expect(await verdict(spec("1..3", "x := i"), spec("2..3", "x := i"))).toBe("fails after 1");
  });
});

describe("a value may lie outside its inferred type", () => {
  const open = "def open(s: set of 1..2) = s  process P(i in open({1, 3})) { a: skip }";

  test.each([
    [open, "process P(i in {1, 3}) { a: skip }", ""],
    ["var x: bool = false", open, "P(i) at = if i == 3 or i == 1 then a else done"],
  ])("as a member of a process: %s, for %s", async (ours, theirs, mapping) => {
    expect(await verdict(ours, theirs, mapping)).toBe("holds");
  });

  test.each([
    [2, "holds"],
    [3, "fails after 0"],
  ])("as a function with %i keys: %s", async (keys, expected) => {
    const ours = `var g: 1..${keys} -> {a: bool, b: bool} = any  def same(e: 1..2 -> {a: bool, b: bool}) = e`;
    expect(await verdict(ours, "var f: 1..2 -> {b: bool, a: bool} = any", "f = same(g)")).toBe(expected);
  });
});
