import { describe, expect, it } from "vitest";
import { Source } from "../../../../src/core/base/source.js";
import { parse } from "../../../../src/core/language/syntax/parse.js";
import { allTypes, typesIn } from "../../../../src/core/language/syntax/visit.js";
import { agree } from "../../../support/compiled.js";
import { actionSpec, graph, refusal, run } from "../../../support/meaning.js";
import { modelOf } from "../../../support/spec.js";

describe("a range without an upper bound", () => {
  it("is marked in the model", () => {
    const { variables } = modelOf("spec S\nconst N = 2\nvar x: 1 - N.. = 0");
    expect(variables[0]?.type).toMatchObject({ kind: "range", low: -1, isOpen: true });
  });

  it.each([
    ["0.. = 2", "x := x - 1", 3],
    ["-3.. = 9007199254740991", "x := min(x - 1, -2)", 3],
    ["5000000000.. in {5000000001}", "x := x - 1", 2],
    ["1..? = none", "x := if x == none then 1 else 0", 2],
    ["set of 1.. = {2}", "x := x union {min(x) - 1}", 2],
    ["seq of 0.. max 3 = [1]", "x := append(x, last(x) - 1)", 2],
    ["{at: 0..} = {at: 1}", "x := x with {at: x.at - 1}", 2],
    ["0.. -> 0..? = [7: 1]", "x[7] := x[7] - 1", 2],
  ])("checks the lower bound of %s", async (declared, body, states) => {
    const text = actionSpec(body, `var x: ${declared}`);
    expect(await graph(text)).toMatch(new RegExp(`^${states} .*!range$`));
    expect(agree(modelOf(text), 10)).toBe(states);
  });

  it("appears in errors as it is written", async () => {
    const { faults } = await run(actionSpec("x := x - 1", "var x: 0.. = 0"));
    expect(faults[0]?.fault.message).toBe("`x - 1` is -1, which is not in `0..`");
  });

  it.each([
    "var x: 0.. = any",
    "type F = 0.. -> bool",
    "channel c: 0.. of bool",
    "type N = 0..\nassume forall n in N: n >= 0",
  ])("is not finite in %s", (text) =>
    expect(refusal(`spec S\n${text}`)).toEqual([expect.stringMatching(/^E0308.*no upper bound/)]),
  );
});

describe("a keyword after `..`", () => {
  const firstRange = (text: string): string | undefined => {
    const source = new Source("spec.steps", `spec S\n${text}`);
    const range = allTypes(parse(source).spec?.declarations.flatMap(typesIn) ?? []).find(
      ({ kind }) => kind === "rangeType",
    );
    return range && source.slice(range.span);
  };

  it.each([
    "",
    "var step: T = 0",
    "const max = 3",
    "def max(a, b) = a",
    "assume (1 < 2)",
    "assume not false",
    "init { }",
    "narration { }",
    'import "a.steps"',
    "fair action A { }",
    "strongly fair process P { a: skip }",
    "step invariant I: true",
    "inductive invariant I: true",
    "fairness weak: A",
    "model m { }",
    "const model = 1  const const = 2",
  ])("begins the declaration %s", (next) => expect(firstRange(`type T = 0..\n${next}`)).toBe("0.."));

  it.each(["not A", "forall n in S: n > 0"])("begins `assume %s` in a file with an import", (condition) =>
    expect(firstRange(`import "a.steps"\ntype T = 0..\nassume ${condition}`)).toBe("0.."),
  );

  it.each([
    ["const step = 2  type T = 0..step\ninvariant I: true", "0..step"],
    ["type T = 0..fair action A { }  def fair = 2", "0..fair"],
    ['import "a.steps"  type T = 0..step invariant I: true', "0..step"],
    ["const var = 2  type T = 0..var var x: T = 0", "0..var"],
    ["const max = 2  type T = seq of 0..max max max", "0..max"],
    ["const max = 2  type T = 0..max init { }", "0..max"],
    ["type T = seq of 0.. max(1, 2)", "0.. max(1, 2)"],
    ["def assume(n) = n  type T = 0..assume (1)", "0..assume (1)"],
  ])("is the upper bound in %s", (text, range) => expect(firstRange(text)).toBe(range));
});
