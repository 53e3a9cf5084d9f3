import { describe, expect, it } from "vitest";
import { Source } from "../../../../src/core/base/source.js";
import { interpret } from "../../../../src/core/interpreter/engine.js";
import { check, compile } from "../../../../src/index.js";
import { format } from "../../../../src/tools/editor/format/print.js";
import { createLanguageService } from "../../../../src/tools/editor/service.js";
import { branchesText, modelOf, onlyInitial, successorsOf } from "../../../support/spec.js";

/* Each spec that uses the result of a macro has the same steps as a twin in which the macro is written out. */

const HEAD = `spec T
import "atomics.steps"
var x: 0..3 = 0
var y: 0..3 = 0
var m: 0..3 -> 0..3 = [k in 0..3: 0]
action Stir { pick k in 0..3 { either { x := k } or { y := k } } }
invariant I: true
`;

const CAS = "let ok = x == 1  if ok { x := 2 }";
const action = (body: string): string => `action A { ${body} }`;

const twins: readonly [what: string, used: string, writtenOut: string][] = [
  ["if", action("if not cas(x, 1, 2) { y := 0 } else { y := x }"), action(`${CAS}  y := if ok then x else 0`)],
  ["when", action("when cas(x, 1, 2)  y := x"), action("when x == 1  x := 2  y := 2")],
  ["a false `when`", action("when swap(x, 3) == 1"), action("when x == 1  x := 3")],
  ["`and`", action("if y == 1 and cas(x, 1, 2) { y := 3 }"), action(`if y == 1 { ${CAS}  if ok { y := 3 } }`)],
  [
    "`or`, whose left side has an effect although it is false",
    action("when swap(y, 0) == 1 or cas(x, 1, y)"),
    action("let old = y  y := 0  if old != 1 { when x == 1  x := 0 }"),
  ],
  [
    "`else if` and `else`",
    action("if y == 0 { y := 1 } else if swap(x, 3) == 1 { y := 2 } else { y := x }"),
    action("if y == 0 { y := 1 } else { y := if x == 1 then 2 else 3  x := 3 }"),
  ],
  ["a later operand", action("y := swap(x, 0) + x"), action("y := x  x := 0")],
  [
    "the left side",
    action("when m[1] == 0 and x < 2  m[x] := swap(x, 1)"),
    action("when m[1] == 0 and x < 2  m[1] := x  x := 1"),
  ],
  ["a new value that is not stored", action("cas(x, 1, x + 1)"), action(CAS)],
  [
    "`match` and a temporary",
    action("var v = swap(x, 0)  match swap(v, 3) { 1: { y := v }, _: { y := 0 } }"),
    action("y := if x == 1 then 3 else 0  x := 0"),
  ],
  [
    "an early `return` from a loop, and a macro within a macro",
    `def find: int { for k in 0..3 { if k == y { continue }  if cas(x, k, 0) { return k }  y := 3 }  return 0 }
     ${action("let found = find  x := found")}`,
    action("for k in 0..3 { if k != y { if x == k { x := 0  x := k  break }  y := 3 }  if k == 3 { x := 0 } }"),
  ],
  [
    "a choice and an optional result",
    `def some(limit): int? { pick k in 0..limit { if k == 1 { return none }  return k } }
     ${action("let k = some(x)  y := if k == none then 3 else k")}`,
    action("pick k in 0..x { y := if k == 1 then 3 else k }"),
  ],
  [
    "`while` with and without its own label",
    "process P { a: while swap(x, 0) != 1 { y := 1 }  while not cas(x, 1, 2) { b: y := x } }",
    `process P { a: let old = x  x := 0  if old != 1 { y := 1  goto a }  ${CAS}  if ok { goto done }
                 b: y := x  if x == 1 { x := 2 } else { goto b } }`,
  ],
  [
    "a procedure",
    `procedure f(var w): bool { a: return cas(w, 1, 2) }
     process P(i in 1..2) { var r: bool = false  s: r := f(x)  t: if r { y := i } }`,
    `procedure f(var w): bool { a: let ok = w == 1  if ok { w := 2 }  return ok }
     process P(i in 1..2) { var r: bool = false  s: r := f(x)  t: if r { y := i } }`,
  ],
];

const TEMPORARY = /, (P\.)?(cas|swap|find|some|and|or|v|return|break|continue)(#\d+)? = (\[.*?\]|\w+)/g;

/** Lists each state's successors, in the order of a search. */
function stepsOf(text: string): readonly (readonly string[])[] {
  const engine = interpret(modelOf(text), []);
  const states = new Map([["", onlyInitial(engine)]]);
  const steps: (readonly string[])[] = [];
  for (const state of states.values()) {
    const texts = branchesText(engine, state).map((text) => text.replace(TEMPORARY, ""));
    steps.push(texts);
    for (const [at, next] of successorsOf(engine, state).entries())
      if (next.state !== undefined) states.set(texts[at] ?? "", next.state);
  }
  return steps;
}

describe("the result of a macro", () => {
  it.each(twins)("%s", async (_, used, writtenOut) => {
    const expected = stepsOf(HEAD + writtenOut);
    expect(stepsOf(HEAD + used)).toEqual(expected);
    const { counts } = await check(modelOf(HEAD + used), { continue: true });
    expect(counts.states).toBe(expected.length - 1);
  });

  it.each([
    [action("if 0 == swap(x, 1) { skip }"), "E0224"],
    [action("if y == 0 => cas(x, 0, 1) { skip }"), "E0224"],
    [action("when exists k in 0..3: cas(x, k, 1)"), "E0224"],
    [action("y := if y == 0 then swap(x, 1) else 0"), "E0224"],
    [action("y := swap(x, swap(y, 1))"), "E0224"],
    [action("m[swap(x, 1)] := 0"), "E0224"],
    [action("assert cas(x, 0, 1)"), "E0224"],
    [`type V = W(n: 0..1) | v  var u: V = v  ${action("if u is W(n) and cas(x, n, 1) { skip }")}`, "E0224"],
    ["invariant J: cas(x, 0, 1)", "E0224"],
    ["def d = cas(x, 0, 1)", "E0224"],
    ["procedure f() { var r: bool = cas(x, 0, 1)  a: skip }  process P { s: f() }", "E0224"],
    [action("when cas(1, 0, 1)"), "E0213"],
    [action("when swap(x, 1)"), "E0301"],
    ["def f(var w) { if w == 0 { return 1 } }", "E0518"],
    ["def f(var w): bool { w := 1 }", "E0518"],
    ["def f(var w): bool { return f(w) }", "E0209"],
    ["procedure f() { a: skip }  process P { s: f()  if cas(x, 0, 1) { goto s } }", "E0519"],
  ])("is refused in %s", (text, code) => {
    expect(compile(HEAD + text).diagnostics.map((each) => each.code)).toEqual([code]);
  });

  it.each([2, 3])("can be an instant, with a beat within %i", async (bound) => {
    const outcomeOf = async (read: string) => {
      const text = `spec T  import "atomics.steps"  var last: time = now  var late: bool = false
        action Beat within ${bound} { let before = ${read}  if now - before > 2 { late := true } }
        invariant OnTime: not late`;
      const { counts, claims } = await check(modelOf(text), { continue: true });
      return [counts.states, claims.find(({ name }) => name === "OnTime")?.status];
    };
    const expected = await outcomeOf("last  last := now");
    expect(expected[1]).toBe(bound === 2 ? "holds" : "fails");
    expect(await outcomeOf("swap(last, now)")).toEqual(expected);
  });

  it("is known to the editor", () => {
    const [service, uri] = [createLanguageService(), "file:///specs/edited.steps"];
    const lines = [
      "spec T",
      "var x: 0..3 = 0",
      "atomic def take(var w): int { w := 0  return 1 }",
      "action A {",
      "x := take(x) }",
    ];
    service.open(uri, lines.join("\n"));
    const use = { line: 4, character: 6 };
    expect(JSON.stringify(service.hover(uri, use))).toContain("atomic def take(var w): int");
    const renaming = service.rename(uri, use, "other");
    expect("changes" in renaming ? renaming.changes?.[uri] : renaming).toHaveLength(2);
    expect(JSON.stringify(service.completion(uri, use))).toContain('"take"');
  });

  it("is kept by `fmt`", () => {
    const text = "spec T\n\natomic def take(var w): {a: int} { return {a: w} }\n";
    expect(format(new Source("t.steps", text))).toMatchObject({ text });
  });
});

it.each([
  ["action A { when cas(x, 0, 1) }", 'import "atomics.steps"'],
  ["action A { x := fetchAdd(x, 1) }", 'import "atomics.steps"'],
  ["const W = 0o17", "write `0xF`"],
  ["type F = cleanup", "write `\\| cleanup`"],
  ["var pair: (0..1, 0..1) = (0, 1)  invariant I: pair.0 == 0", "let \\(first, _\\) = pair"],
])("has a hint for %s", (text, expected) => {
  const { diagnostics } = compile(`spec T\nvar x: 0..3 = 0\n${text}`);
  expect(diagnostics.flatMap(({ message, hint }) => [message, hint]).join(" ")).toMatch(new RegExp(expected));
});
