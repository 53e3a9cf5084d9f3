import { describe, expect, it } from "vitest";
import { Source } from "../../../../src/core/base/source.js";
import { programOf } from "../../../../src/core/interpreter/semantics/program.js";
import { QueryCompiler } from "../../../../src/core/language/queries.js";
import { typeName } from "../../../../src/core/model/ir.js";
import { check, compile, format } from "../../../../src/index.js";
import { graph, run } from "../../../support/meaning.js";
import { expectOutcome, specOf } from "../../../support/outcome.js";
import { refinementVerdict } from "../../../support/refinement.js";
import { byGroup } from "../../../support/remarks.js";
import { modelOf } from "../../../support/spec.js";

const PERIODS = `spec Periods
const Period = [3, 5, 7]
const N = len(Period)
var lamp: 1..N = any
done when true
invariant I: Period[lamp] > 0
`;

const CONSTANTS = `const P = [3, 5, 7]
const S = {1, 4}
const Limits = {top: 6}
const Large = false
type Color = red | green
def twice(n) = 2 * n
def factorial(n) = if n == 0 then 1 else n * factorial(n - 1)
`;

describe("a bound", () => {
  it("can use a constant that is computed", async () => {
    expect(await graph(PERIODS)).toBe("3 0 1");
    expect(byGroup(await run(PERIODS)).findings).toEqual([]);
  });

  it.each([
    ["min(S)..size(S) + len(P)", "1..5"],
    ["P[1]..Limits.top", "3..6"],
    ["1..if Large then 9 else 2", "1..2"],
    ["0..twice(size(Color))", "0..4"],
    ["0..factorial(len(P))", "0..6"],
    ["0..sum(P[i] for i in domain(P))", "0..15"],
    ["0..(fold t = 0 for e in S: t + e)", "0..5"],
    ["0..size((1..size(S) -> bool))", "0..4"],
    ["seq of bool max size(S)", "seq of bool max 2"],
  ])("%s is %s, and is formatted as written", (written, type) => {
    const text = `spec T\n\n${CONSTANTS}var x: ${written} = any\n`;
    expect(modelOf(text).variables.map((each) => typeName(each.type))).toEqual([type]);
    expect(JSON.stringify(format(new Source("t", text)))).toContain(`var x: ${written} = any`);
  });

  it("sizes channels, symmetric types, processes and functions", () =>
    expectOutcome(
      `${CONSTANTS}type Node = symmetric len(P)
channel c of bool max size(S)
const Squares: 1..len(P) -> int = [i in 1..len(P): i * i]
process Q(i in 1..len(P)) { var x: 0..if Large then 9 else 2 in {0, 2}  a: send x > i to c }
invariant I: size(Node) == 3 and len(c) <= 2 and Squares[3] == 9`,
      "holds",
    ));

  it("is the key of a function whose literal has no declared type", () =>
    expectOutcome(
      `${CONSTANTS}const N = len(P)\ndef zero = [i in 1..N: 0]\nvar f: 1..N -> 0..1 = zero\ninvariant I: f == zero`,
      "holds",
    ));

  it("follows models and constants that are passed in, also for queries", async () => {
    const text = `${PERIODS}model two with Period = [1, 2] { holds I }`;
    const statesOf = async (constants = {}) => {
      const { model } = compile(text, { model: "two", constants });
      return model && (await check(model)).counts.states;
    };
    expect([await statesOf(), await statesOf({ Period: "[1, 1, 1, 1]" })]).toEqual([2, 4]);
    expect(new QueryCompiler(programOf(modelOf(text))).compile("lamp + N", "value")).toHaveProperty("valueIn");
  });

  it("of a refined spec uses the constants of the spec that refines it", async () => {
    const theirs = `type C = a | b\nconst P = [a]\nconst Q = {x: 1, y: 0}
var n: 0..size({i in domain(P): P[i] == b}) + Q.x = 0\naction Up { n := n + 1 }`;
    const ours = (top: number) => `type C = a | b\nconst P = [b, a, b]\nconst Q = {y: 0, x: 2}
var m: 0..9 = 0\naction Up { when m < ${top}  m := m + 1 }\ndone when true`;
    expect(await refinementVerdict(ours(4), theirs, "n = m")).toBe("holds");
    expect(await refinementVerdict(ours(5), theirs, "n = m")).not.toBe("holds");
  });

  it.each([
    ["const E: seq of int = []\nconst N = head(E)\nvar x: 1..N = 1", ["E0653", "head(E)", "1..N"]],
    ["var y: seq of int = []\nvar x: 1..len(y) = 1", ["E0212", "y"]],
    ["var y: 1..2 = 1\ninvariant I: size((1..y -> bool)) > 0", ["E0402", "y"]],
    ["process P(i in 1..2) { var x: 0..size({i}) = 0  a: skip }", ["E0402", "i"]],
    ["type T = 1..size(T)", ["E0209", "T"]],
    ["const P = [1]\ntype T = 1..len(P)\nmodel m with P = [size(T)] {}", ["E0406", "len(P)"]],
    ["const N = 1\ntype T = 1..N\nmodel m with N = size(T) {}", ["E0406", "N"]],
    ["const S = {1}\ntype T = 2..size(S)", ["E0401", "2..size(S)"]],
    ["const S = {1}\nchannel c of bool max size(S) - 1", ["E0405", "size(S) - 1"]],
  ])("is shown with its error: %s", (declarations, expected) => {
    const { diagnostics, source } = compile(specOf(declarations));
    const shown = diagnostics.map(({ code, span, notes }) => [
      code,
      ...[span, ...notes.map((note) => note.span)].map((each) => each && source.slice(each)),
    ]);
    expect(shown).toEqual([expected]);
  });
});
