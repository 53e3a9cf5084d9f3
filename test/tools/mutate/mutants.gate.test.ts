import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { Source } from "../../../src/core/base/source.js";
import { parse } from "../../../src/core/language/syntax/parse.js";
import { applyMutant, mutantsOf } from "../../../src/tools/mutate/mutants.js";

const HEAD = `spec M
const N = 3
type Light = red | green
var x: 0..N = any
var y: 0..N = any
var a: bool = any
var b: bool = any
var s: set of 1..N = any
var light: Light = any
`;

function parsed(text: string) {
  const source = new Source("m.steps", text);
  const { spec, diagnostics } = parse(source);
  if (spec === undefined) throw new Error(`${diagnostics[0]?.message} in\n${text}`);
  return { spec, source };
}

/** Returns the changed texts of some declarations. */
function changed(text: string): string[] {
  const { spec, source } = parsed(HEAD + text);
  return mutantsOf(spec, source).map((mutant) => applyMutant(source.text, mutant).slice(HEAD.length));
}

describe("mutants", () => {
  it.each([
    ["when x < y", ["when x <= y", "when x >= y", "when y < y", "skip"]],
    ["when a and b and x > 0", ["when (a or b) and x > 0", "when a and b or x > 0", "when a and x > 0"]],
    ["when a or b or x > 0", ["when (a or b) and x > 0", "when not a or b or x > 0", "when a or b"]],
    ["when a => b => a", ["when a and (b => a)", "when a => (b <=> a)", "when b => a"]],
    ["when not a", ["when a", "when not b"]],
    ["when forall i in s: i > x", ["when exists i in s: i > x", "when not forall i in s: i > x"]],
    ["x := y - 2 * N", ["x := y - (2 + N)", "x := y - 2 * (N - 1)", "x := y - 3 * N", "y := y - 2 * N"]],
    ["x := 2 * max(x + 1, y)", ["x := 2 * min(x + 1, y)", "x := 2 * (x + 1)", "x := 2 * y"]],
    ["s := s union {1, 2}", ["s := s intersect {1, 2}", "s := s union {2}", "s := s union {1}", "s := s"]],
    ["when x not // no\n in s", ["when x in s"]],
    ["x := len([i for i in [y] when i > x])", ["x := len([i for i in [y] when true])"]],
    ["light := red", ["light := green"]],
    ["if a { x := 0 }", ["if true { x := 0 }", "if not a { x := 0 }", "if a { skip }"]],
    ["either { skip } or { a := true }", ["either { when false; skip } or { a := true }"]],
    ["pick i, j in s { x := i }", ["pick i, j in s { x := j }"]],
  ])("change `%s`", (statement, expected) => {
    const all = changed(`action A { ${statement} }`);
    expect(all).toEqual(expect.arrayContaining(expected.map((each) => `action A { ${each} }`)));
    expect(new Set(all).size).toBe(all.length);
  });

  it("change fairness, initial values and the targets of goto", () => {
    const process = (fair: string, initial: number, to: string) =>
      `/// It is fair.\n${fair} process P { var n: 0..1 = ${initial}  L: skip  M: goto ${to} }`;
    expect(changed(process("strongly fair", 0, "L"))).toEqual(
      expect.arrayContaining([
        process("", 0, "L"),
        process("fair", 0, "L"),
        process("strongly fair", 1, "L"),
        process("strongly fair", 0, "M"),
        process("strongly fair", 0, "done"),
      ]),
    );
  });

  it("leave claims, assertions, sentences, and the definitions that only they use", () => {
    const { spec, source } = parsed(`${HEAD}
      def inner = x < 2
      def guard = inner
      def Go { when guard }
      def claimed = x < 3
      def asserted = y < 3
      def said = y + 1
      action A says "{said}" { Go  assert asserted }
      invariant I: claimed and x >= 0
      show z = x + 1
      done when x == 2
      model m with N = 2 { holds I }`);
    const lines = mutantsOf(spec, source).map(({ focus }) => source.line(source.lineOf(focus.start)).trim());
    expect([...new Set(lines)]).toEqual([
      "def inner = x < 2",
      "def guard = inner",
      "def Go { when guard }",
      'action A says "{said}" { Go  assert asserted }',
    ]);
    expect(lines.filter((line) => line.startsWith("action"))).toHaveLength(1);
  });

  it("change any declaration that the caller names", () => {
    const { spec, source } = parsed(`${HEAD}property P: always eventually a`);
    const descriptions = mutantsOf(spec, source, spec.declarations.slice(-1)).map((each) => each.description);
    expect(descriptions).toEqual(expect.arrayContaining(["drop `always`", "`eventually` to `always`", "`a` to `b`"]));
  });

  it("have no syntax errors in a real spec", () => {
    const { spec, source } = parsed(readFileSync("examples/05-post.steps", "utf8"));
    const mutants = mutantsOf(spec, source);
    expect(mutants.length).toBeGreaterThan(20);
    for (const mutant of mutants) parsed(applyMutant(source.text, mutant));
  });
});

describe("mutants of procedures", () => {
  const text = `procedure f(var n: 0..N, most: 0..N): bool {
  var tries: 0..N = 0
  one: while tries < most { tries += 1  if a { break } }
  two: if b { goto one }
  var t: 0..N = n
  n := t
  return tries > 0
}
procedure unused() { never: x := 1 }
process P { var ok: bool = false  go: ok := f(x, 1)  ok := f(y, 2) }`;
  const all = changed(text);

  it.each([
    ["tries += 1", ["tries -= 1", "tries := 1", "n += 1", "skip"]],
    ["break", ["continue", "skip"]],
    ["goto one", ["goto two"]],
    ["N = 0", ["N = 1"]],
    ["n := t", ["n := tries", "t := t"]],
    ["tries > 0", ["tries >= 0"]],
    ["ok := f(x, 1)", ["if false { ok := f(x, 1) }", "ok := f(y, 1)", "ok := f(x, 2)"]],
  ])("change `%s` once", (part, others) => {
    for (const other of others) expect(all.filter((each) => each === text.replace(part, other))).toHaveLength(1);
  });

  it.each([
    ["goto one", "goto done"],
    ["return tries > 0", "skip"],
    ["f(x, 1)", "not f(x, 1)"],
    ["tries += 1", "most += 1"],
    ["x := 1", "skip"],
  ])("do not change `%s` to `%s`", (part, other) => {
    expect(all).not.toContain(text.replace(part, other));
  });
});
