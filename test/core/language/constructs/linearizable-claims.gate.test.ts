import { describe, expect, test } from "vitest";
import { Source } from "../../../../src/core/base/source.js";
import { parse } from "../../../../src/core/language/syntax/parse.js";
import { compile } from "../../../../src/features/assembly/steps/compile.js";
import { format } from "../../../../src/tools/editor/format/print.js";

const SPEC = `spec S
var cell: 0..1 = 0
procedure write(v: 0..1) { store: cell := v }
procedure read(): 0..1 { load: return cell }
process P { start: write(1) }
`;
const HEAD = "linearizable R from r: 0..1 = 0";

function withArms(arms: string, declarations = ""): string {
  return `${SPEC}${declarations}\n${HEAD} {\n  ${arms}\n}\n`;
}

function messagesOf(text: string): readonly string[] {
  return compile(text).diagnostics.map(({ code, message }) => `${code} ${message}`);
}

test.each([
  ["1..N", []],
  ["2..N", [expect.stringContaining("takes no step")]],
  ["1..k", [expect.stringContaining("takes no step")]],
])("an operation whose only steps are in a callee's loop over %s", (set, expected) => {
  const procedures = `const N = 1
procedure each(k: 0..1) { for i in ${set} { write(i) } }
procedure all() { each(0) }`;
  expect(messagesOf(withArms("all()", procedures))).toEqual(expected);
});

test("a misspelt variant does not match every call", () => {
  const declarations = "type Op = Keep | Clear\nprocedure apply(op: Op) { a: skip }";
  expect(messagesOf(withArms("apply(Claer)", declarations))).toEqual([expect.stringContaining("E0222")]);
});

test("the claim changes no order of fields, type or site of the rest", () => {
  const claim = `linearizable R from r: {b: bool, a: bool} = {b: true, a: true} {
  write(v) when v in E and implies(r.a)
}`;
  const { model } = compile(`${SPEC}${claim}
const E = {}
var pair: {a: bool, b: bool} = any
def implies(p: bool) = p => true
invariant I: implies(pair.a)`);
  expect(model?.variables[1]?.type).toMatchObject({ fields: [{ name: "a" }, { name: "b" }] });
  expect(model?.constants[0]?.type).toEqual({ kind: "set", of: { kind: "bool" } });
  expect(model?.sites).toMatchObject([{ claim: 1 }]);
});

test.each([
  "read() when r < 2 pick v in 0..1 when v <= r, w in {v} becomes w returns v,",
  "read()\n    // Any older value.\n    pick v in 0..r\n    returns v,",
  "write(_) pick _ in 1..r,",
])("the formatter keeps the choice in %j", (arm) => {
  const text = withArms(`${arm}\n  write(v) when v > 0 becomes v`);
  expect(messagesOf(text)).toEqual([]);
  expect(format(new Source("", text))).toMatchObject({ text: expect.stringContaining(arm) });
});

describe("mistakes", () => {
  test.each([
    ["", "has no arms", ""],
    ["write(_)\n  read() returns r", "between two arms", ""],
    ["write(_); read() returns r", "write `,`", ""],
    ["read(), returns r", "not clauses", ""],
    ["read() returns r becomes 1,\n  write(_)", "`becomes` is out of place", ""],
    ["read() return r", "write `returns`", ""],
    ["write(_)\n  tick()", "between two arms", "procedure tick() { a: skip }"],
    ["read() returns r pick v in {r}", "`pick` is out of place", ""],
    ["read() for v in {r} returns v", "takes no `for`", ""],
    ["read() let v = r returns v", "takes no `let`", ""],
    ["read() pick v in {r} { returns v }", "takes no `{`", ""],
    ["read() pick v in r returns v", "ranges over a set", ""],
    ["read() pick v in {cell} returns v", "`cell` is a variable", ""],
    ["read() pick v in {r} returns v pending v", "cannot read `v`", ""],
    ["read() when v == r pick v in {r} returns v", "`v`", ""],
    ["read() pick v in {r} returns v, read() returns 0", "W0114", ""],
    ["read() when r == 1 returns r, read() pick v in 0..1 returns v", "W0114", ""],
    ["read() = r", "takes no `=`", ""],
    ["read returns r", "`(…)` is missing", ""],
    ["write(v: 0..1) becomes v", "types from the procedure", ""],
    ["pending max 2,\n  write(_)", "among the arms", ""],
    ["read() returns r pending max 2", "among the arms", ""],
    ["raed() returns r", "no procedure `raed`", ""],
    ["A()", "is an action", "action A { skip }"],
    ["M()", "is a `def` with statements", "def M { skip }"],
    ["f(_)", "`var` parameter", "procedure f(var x) { a: x := 0 }"],
    ["f(x) becomes x", "no declared type", "procedure f(x) { a: skip }"],
    ["write(_, _)", "has 1 parameter", ""],
    ["write(== 1)", "E0307", ""],
    ["write(_) pending 1", "has no result", ""],
    ["read() returns true", "E0301", ""],
    ["read() returns r pending r", "cannot read `r`", ""],
    ["read() returns now", "`cell` is a variable", "def now = cell"],
    ["write(_) when taken P", "E0212", ""],
    ["write(_)", "not a value", "invariant I: R"],
    ["write(_)", "declared with `linearizable`", "progress R { }"],
  ])("%j: %s", (arms, message, declarations) => {
    expect(messagesOf(withArms(arms, declarations))).toEqual([expect.stringContaining(message)]);
  });

  test.each([
    ["linearizable R", "is incomplete"],
    ["linearizable R from r = 0", "is incomplete"],
    ["linearizable R from r: 0..1 in {0, 1}", "is incomplete"],
    ["linearizable R from r: 0..1 = cell", "E0212"],
    ["linearizable R from r: 0..1 = any", "only one initial value"],
    [`${HEAD} pending 2`, "`max` is missing"],
    [`${HEAD} pending max -1`, "at least 0"],
  ])("%s", (head, message) => {
    const text = `${SPEC}${head} { read() returns r }\nmodel m { holds R }`;
    expect(messagesOf(text)).toEqual([expect.stringContaining(message)]);
  });
});

test.each(["linearizable", "becomes", "returns", "pending", "taken"])("`%s` stays a name", (word) => {
  const text = `${SPEC}const ${word} = 1
type T = 0..${word}
linearizable R from r: T = ${word} pending max ${word} {
  read() when r == ${word} becomes ${word} returns ${word} pending ${word}
}
def d = ${word}
linearizable Q from r: 0.. = d { write(_) }
model m { holds R within pending }`;
  expect(compile(text).model?.claims.map(({ linearizable }) => linearizable?.maxPending)).toEqual([1, 3]);
});

test.each([
  [`type T = 0..\n${HEAD} { f() }`, ["type", "linearizable"]],
  ["type T = 0..linearizable invariant from: true", ["type", "claim"]],
  ['def d = taken linearizable refines from from "a.steps"', ["def", "refines"]],
  ["def d = taken returns def e = taken pending", ["def", "def"]],
])("only the whole head begins the claim: %j", (text, kinds) => {
  expect(parse(new Source("", `spec S\n${text}`)).spec?.declarations.map(({ kind }) => kind)).toEqual(kinds);
});

test("`within pending` needs such a claim", () => {
  const text = `${SPEC}invariant I: true\nmodel m { holds I within pending }`;
  expect(messagesOf(text)).toEqual([expect.stringContaining("no constraint `pending`")]);
});

test("a proof for every size compiles beside the claim", () => {
  const text = withArms("all()", "const N = 1\nprocedure all() { for i in 1..N { write(1) } }");
  expect(compile(text, { every: ["N"] }).diagnostics).toEqual([]);
});

test("an import brings procedures, but not its claim", () => {
  const read = () => `spec L\nprocedure put(k, v: 0..1) { a: skip }\n${HEAD} { put(_, _) }`;
  const text = `spec S\nimport "l.steps" as Q\nprocess P { s: Q.put(1, 1) }\n${HEAD} { Q.put(_, v) becomes v }`;
  const { model } = compile(text, { read });
  const operations = [{ procedure: "Q.put", parameters: [undefined, { kind: "range" }] }];
  expect(model?.claims).toMatchObject([{ linearizable: { operations } }]);
  expect(model?.processes[0]?.labels[1]?.copyOf?.calls).toMatchObject([{ procedure: "Q.put" }]);
});

test("the claim of a refined spec stays there", () => {
  const { model } = compile(`${SPEC}refines A from "a.steps"`, { read: () => withArms("read() returns r") });
  expect(model?.claims.map(({ kind }) => kind)).toEqual(["refines"]);
});

test("the formatter keeps comments, and breaks a long arm at its clauses", () => {
  const long = "v".repeat(50);
  const written = `spec S\n${HEAD}  pending max 2{ // a\nf( ) // b\nreturns r, // c\ng(${long}) when true becomes ${long},}`;
  const text = `spec S
${HEAD} pending max 2 {  // a
  f()  // b
    returns r,  // c
  g(${long})
    when true
    becomes ${long}
}
`;
  for (const each of [written, text]) expect(format(new Source("", each))).toMatchObject({ text });
});
