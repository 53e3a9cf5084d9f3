import { describe, expect, test } from "vitest";
import { Source } from "../../../../src/core/base/source.js";
import { fetchImportGraph } from "../../../../src/core/base/sources/import-graph.js";
import { relativePath, resolvePath } from "../../../../src/core/base/sources/paths.js";
import { evaluateConstants } from "../../../../src/core/interpreter/semantics/abstract-program.js";
import type { CompileOptions } from "../../../../src/core/language/compilation.js";
import { compileQueries } from "../../../../src/core/language/compile-queries.js";
import { referencesIn } from "../../../../src/core/language/syntax/references.js";
import { toDiagnosticJson } from "../../../../src/core/report/diagnostics.js";
import { compile } from "../../../../src/features/assembly/steps/compile.js";
import { check, format } from "../../../../src/index.js";
import { byGroup } from "../../../support/remarks.js";
import { sameResults } from "../../../support/same-results.js";
import { useSmallBatches } from "../../../support/small-batches.js";

useSmallBatches();

type Files = Readonly<Record<string, string>>;

const FILES: Files = {
  "lib/base.steps": `spec Base
const Max = 2
assume Max >= 1
type Color = red | green(shade: 0..Max)`,
  "lib/quorums.steps": `spec Quorums
import "base.steps"
const N = 3
const Spare = 1
type Node = symmetric N
type Vote = yes | no | paint(color: Color)
type Count = 0..N
def isQuorum(nodes) = 2 * size(nodes) > N
def share(k) = 10 div k
def score(v) = match v { yes: 1, no: 0, paint(unused): 2 }
def Below(k) { when k < Max }`,
  "lamp.steps": `spec Lamp
type Light = off | on
var light: Light = off
def isOn(l) = l == on
def lit = isOn(light)
def dark = not lit
def Break { light := off }
action Switch { light := on }
def canSwitch = enabled Switch
invariant I: light in Light`,
};
const Q = 'import "lib/quorums.steps" as Q\n';

function compiled(declarations: string, more: Files = {}, options: CompileOptions = {}) {
  const read = (path: string): string => {
    const text = { ...FILES, ...more }[resolvePath("specs/", path).slice("specs/".length)];
    if (text === undefined) throw new Error("there is no such file");
    return text;
  };
  return compile(`spec Main\n${declarations}`, { name: "specs/main.steps", read, ...options });
}

function modelOf(...given: Parameters<typeof compiled>) {
  const { model, diagnostics } = compiled(...given);
  expect(diagnostics).toEqual([]);
  if (model === undefined) throw new Error("no model");
  return model;
}

/** Checks a spec with both engines. Returns its status and its number of states. */
async function outcome(...given: Parameters<typeof compiled>): Promise<string> {
  const { status, counts } = await sameResults(modelOf(...given));
  return `${status}, ${counts.states}`;
}

/** Returns each diagnostic as its code, its place and those of its notes. */
function problems(...given: Parameters<typeof compiled>): string[] {
  const { diagnostics, source } = compiled(...given);
  return diagnostics.map((each) => {
    const json = toDiagnosticJson(each, source);
    return [json.code, ...[json, ...json.notes].map(({ at }) => `${at?.file}:${at?.start.line}`)].join(" ");
  });
}

const BALLOT = `var votes: Q.Node -> Q.Vote? = [n in Q.Node: none]
var k: 0..Q.N = 0
action Cast(n in Q.Node, v in {Q.yes, Q.no}) says "{Q.score(v)} for {n}" {
  Q.Below(k)
  when votes[n] == none
  votes[n] := v
  k := k + 1
}
def weight(v) = match v { Q.yes: 1, Q.no: 0, Q.paint(_): 2 }
def chosen(v) = Q.isQuorum({n in Q.Node: votes[n] == v})
show agreed = chosen(Q.yes)
done when k == 2
invariant Agreed: not (chosen(Q.yes) and chosen(Q.no)) and weight(Q.no) == 0
`;

describe("what an import brings", () => {
  test("names in types, bounds, calls, patterns and statements, with and without an alias", async () => {
    expect(await outcome(Q + BALLOT)).toBe("holds, 6");
    expect(await outcome(`import "lib/quorums.steps"\n${BALLOT.replaceAll("Q.", "")}`)).toBe("holds, 6");
    expect((await check(modelOf(Q + BALLOT), { symmetry: false })).counts.states).toBe(1 + 3 * 2 + 3 * 4);
  });

  test("a model and `constants` set imported constants, and assumptions apply", async () => {
    const spec = `${Q}const N = 1\nvar k: Q.Count = any\ndone when true\ninvariant I: k >= N - 1\nmodel m with Q.N = 5 { }`;
    expect(await outcome(spec)).toBe("holds, 6");
    expect(await outcome(spec, {}, { constants: { "Q.N": "Q.Spare + N" } })).toBe("holds, 3");
    expect(problems(spec, {}, { constants: { "Base.Max": "0" } })).toEqual(["E0652 specs/lib/base.steps:3"]);
    expect(problems(spec, {}, { constants: { "Q.N": "true" } })).toEqual(["E0301 --const:1"]);
  });

  test("bounds with the same text in two files are different bounds", async () => {
    const spec = `${Q}const N = 1\nvar a: Q.Count = 3\nvar b: 0..N = 0\naction Copy { b := a }\ninvariant I: b >= 0`;
    const { faults } = await sameResults(modelOf(spec));
    expect(faults).toHaveLength(1);
  });

  test("names that a library binds or imports do not clash with those of the spec", async () => {
    const own = "var nodes: bool = true\nconst k = 1\nconst Max = 9\ntype T = red | unuse\ndone when nodes";
    expect(await outcome(`import "lib/quorums.steps"\n${own}\ninvariant I: share(k) > Max`)).toBe("holds, 1");
  });

  test("a diamond has one set of constants and types, however the paths are spelt", async () => {
    const other = { "other.steps": 'spec Other\nimport "./lib/../lib/base.steps" as B\ndef top(Max) = B.green(B.Max)' };
    const imports = `${Q}import "other.steps"\nimport "../specs/lib/base.steps"\n`;
    const spec = `${imports}var v: Q.Vote = any\ndone when true\nreachable R: v == Q.paint(top(0)) and top(0) == green(4)`;
    expect(await outcome(`${spec}\nmodel m with Max = 4 { }`, other)).toBe("holds, 8");
  });

  test("a library orders the fields of its records the same in every spec", async () => {
    const lib = { "r.steps": "spec R\ndef least = min({{a: 1, b: 2}, {a: 2, b: 1}})" };
    const spec =
      'import "r.steps"\nvar n: 0..2 = least.a\ndone when true\ninvariant I: n == 1 and {b: 2, a: n} == least';
    expect(await outcome(spec, lib)).toBe("holds, 1");
  });

  test("a recursive definition", async () => {
    const lib = { "r.steps": "spec R\ndef sumTo(n: int): int = if n == 0 then 0 else n + sumTo(n - 1)" };
    const spec = 'import "r.steps" as R\nvar n: 0..3 = any\ndone when true\ninvariant I: 2 * R.sumTo(n) == n * (n + 1)';
    expect(await outcome(spec, lib)).toBe("holds, 4");
  });

  test("unused names give no findings", async () => {
    expect(byGroup(await check(modelOf(Q + BALLOT))).findings).toEqual([]);
  });

  test("queries can use imported names", () => {
    const model = modelOf(Q + BALLOT);
    expect(compileQueries(model, ["Q.share(k) + Q.N", "agreed"], evaluateConstants).expressions).toHaveLength(2);
    const [wrong] = compileQueries(model, ["1", "1 + Q.shar(k)"], evaluateConstants).diagnostics;
    expect([wrong?.span && wrong.source?.slice(wrong.span), wrong?.hint]).toEqual([
      "Q.shar",
      "did you mean `Q.share`?",
    ]);
  });

  test("`import` and `as` are not reserved", async () => {
    const spec = "var as: {x: bool} = {x: true}\ndef import { skip }\naction A { import }\ninvariant I: as.x";
    expect((await check(modelOf(spec))).counts.states).toBe(1);
  });

  test("the formatter needs no other file", () => {
    const text = 'spec A\n\nimport "a.steps" as Q\nimport "b.steps"\n\naction B {\n  Reset\n  Q.Crash(Q.N)\n}\n';
    expect(format(new Source("", text.replace(" as ", "   as  ")))).toEqual({ text });
  });
});

describe("refinement", () => {
  const bit = (on: string, off: string) =>
    `var bit: bool = false\naction Raise { bit := true }\nrefines Lamp from "lamp.steps" with { light = if bit then ${on} else ${off} }`;

  test("a spec imports the one that it refines", async () => {
    expect(await outcome(`import "lamp.steps"\n${bit("on", "off")}`)).toBe("holds, 2");
    expect(await outcome(`import "lamp.steps" as Lamp\n${bit("Lamp.on", "Lamp.off")}`)).toBe("holds, 2");
    expect(await outcome(`import "lamp.steps" as L\n${bit("L.off", "L.on")}`)).toMatch(/^fails/);
  });

  test("both specs get constants and types from one file, under any aliases", async () => {
    const abstract = `spec Up\nimport "quorums.steps" as A\nvar v: A.Vote = A.no\nvar k: A.Count = 0
      action Step { when k < A.N  k := k + 1  v := match v { A.no: A.yes, _: A.no } }`;
    const spec = (limit: string) => `${Q}const N = 9\nvar k: 0..N = 0\naction Step { when k < ${limit}  k := k + 1 }
      done when true\nrefines Up from "lib/up.steps" with { v = if k mod 2 == 0 then Q.no else Q.yes }
      model m with Q.N = 5 { }`;
    expect(await outcome(spec("Q.N"), { "lib/up.steps": abstract })).toBe("holds, 6");
    expect(await outcome(spec("Q.N + 1"), { "lib/up.steps": abstract })).toMatch(/^fails/);
  });

  test("the hint names the file that the refining spec lacks", async () => {
    const files = { "lib/up.steps": 'spec Up\nimport "base.steps" as B\nvar k: 0..B.Max = 0' };
    const spec = 'var k: 0..2 = 0\ndone when true\nrefines Up from "lib/up.steps"';
    const [, line] = /add `(.*)`/.exec(compiled(spec, files).diagnostics[0]?.hint ?? "") ?? [];
    expect(await outcome(`${line}\n${spec}`, files)).toBe("holds, 1");
  });
});

describe("errors", () => {
  const main = "specs/main.steps";

  test.each([
    ["syntax", "def f(x) = (x", /^E01\d\d specs\/bad.steps:2/],
    ["names", "\ndef f = mine", /^E0203 specs\/bad.steps:3$/],
    ["types", "def f = 1 + true", /^E0301 specs\/bad.steps:2$/],
    ["bounds", "type T = 3..1", /^E04\d\d specs\/bad.steps:2$/],
    ["a misspelt variant", "type T = red | green\ndef f(t: T) = match t { red: 1, gren: 2 }", /^E0222 specs\/bad/],
    ["a constant that needs state", "var v: bool = true\nconst C = v", /^E0231 specs\/bad.steps:3/],
  ])("of %s point into the imported file", (_, text, expected) => {
    const found = problems('import "bad.steps"\nconst mine = 1', { "bad.steps": `spec Bad\n${text}` });
    expect(found).toEqual([expect.stringMatching(expected)]);
  });

  test("in a search, and blocked steps, name the imported file", async () => {
    const model = modelOf(`${Q}var k: 0..2 = 0\ninvariant I: Q.share(k) > 0`);
    const span = (await sameResults(model)).faults[0]?.fault.span ?? { start: 0, end: 0 };
    expect([model.source.locate(span).source.name, model.source.slice(span)]).toEqual([
      "specs/lib/quorums.steps",
      "10 div k",
    ]);
    const { claims } = await check(modelOf(`${Q}var k: 0..2 = 2\naction A { Q.Below(k)  k := k + 1 }`));
    expect(JSON.stringify(claims)).toContain('"line":11,"file":"specs/lib/quorums.steps"');
  });

  test("cycles and clashes have both places", () => {
    const files = { "a.steps": 'spec A\nimport "b.steps"', "b.steps": 'spec B\n\nimport "./a.steps"' };
    expect(problems('import "a.steps"', files)).toEqual(["E0228 specs/b.steps:3 specs/a.steps:2"]);
    expect(problems('import "lib/base.steps"\nconst Max = 1')).toEqual([`E0230 ${main}:3 specs/lib/base.steps:2`]);
    expect(problems('import "lib/base.steps"\nimport "c.steps"', { "c.steps": "spec C\ndef red = 1" })).toEqual([
      `E0230 ${main}:3 specs/lib/base.steps:4 specs/c.steps:2`,
    ]);
    expect(problems(`${Q}import "lib/./quorums.steps"`)).toEqual([`E0229 ${main}:3 ${main}:2`]);
    expect(problems(`${Q}import "lamp.steps" as Q`)).toEqual([`E0230 ${main}:3 ${main}:2`]);
    expect(problems(`${Q}def f(Q) = Q.N`)).toEqual([`E0230 ${main}:3 ${main}:2`]);
  });

  test.each(["invariant J: light == on", "invariant J: dark", "invariant J: canSwitch", "action A { Break }"])(
    "state is not imported: %s",
    (use) => expect(problems(`import "lamp.steps"\n${use}`)).toEqual([expect.stringMatching(/^E0231 /)]),
  );

  test("a spec can declare the names that an import leaves out", async () => {
    const spec = 'import "lamp.steps"\nvar light: Light = on\ndef lit = isOn(light)\ndone when true\ninvariant I: lit';
    expect(await outcome(spec)).toBe("holds, 1");
  });

  test.each([
    [`${Q}const C = isQuorum({1})`, "write `Q.isQuorum`", ["isQuorum", "Q.isQuorum"]],
    ['import "lib/base.steps"\ntype T = Base.Color', "write `Color`", ["Base.Color", "Color"]],
    ['import "lib/base.steps"\nconst C = Base.Max', "add `as Base` to the import", ['"\n', '" as Base\n']],
    [`${Q}const C = Max`, 'add `import "lib/base.steps"`', ["const", 'import "lib/base.steps"\nconst']],
    [`${Q}def f(v) = match v { Q.yse: 1, _: 2 }`, "did you mean `Q.yes`?", ["yse", "yes"]],
    [`${Q}action A { Q.Belw(1) }`, "did you mean `Q.Below`?", ["Belw", "Below"]],
    ['import "lib/base"', '`"lib/base.steps"`', ["base", "base.steps"]],
    ['import "lib/base.steps"\nconst Max = 1', 'write `import "lib/base.steps" as Lib`', ['"\n', '" as Lib\n']],
    ['import "lib/base.steps"\nconst Max = 1', "`model M with Max = …`", ["const Max = 1", "model M with Max = 1 { }"]],
  ])("following the hint works: %s", (spec, hint, [from = "", to = ""]) => {
    expect(compiled(spec).diagnostics.map((each) => each.hint)).toEqual([expect.stringContaining(hint)]);
    modelOf(spec.replace(from, to));
  });
});

describe("paths", () => {
  test.each([
    ["specs/a.steps", "../lib/./b.steps", "lib/b.steps"],
    ["a.steps", "../../b.steps", "../../b.steps"],
    ["file:///specs/a.steps", "../b.steps", "file:///b.steps"],
    ["C:\\specs\\a.steps", "lib/b.steps", "C:/specs/lib/b.steps"],
    ["specs/a.steps", "/b.steps", "/b.steps"],
  ])("%s names %s", (from, path, expected) => expect(resolvePath(from, path)).toBe(expected));

  test("relativePath inverts resolvePath", () => {
    expect(relativePath("lib/x/a.steps", "lib/y/b.steps")).toBe("../y/b.steps");
  });

  test("the import graph follows `import` and `refines` in a text with errors", async () => {
    const text = `spec A ( ${Q}// import "no.steps"\nrefines L from "lamp.steps" import "gone.steps"`;
    const graph = await fetchImportGraph({ name: "a.steps", text }, referencesIn, async (path) => FILES[path]);
    expect(graph.map(({ path, problem }) => (problem ? `${path}?` : path)).join(" ")).toBe(
      "a.steps lib/quorums.steps lamp.steps gone.steps? lib/base.steps",
    );
  });
});
