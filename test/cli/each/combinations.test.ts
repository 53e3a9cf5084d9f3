import { describe, expect, it } from "vitest";
import { parseSets } from "../../../src/cli/option-values.js";
import { parseSets as parseComment } from "../../../src/core/base/config-expectations.js";
import { Source } from "../../../src/core/base/source.js";
import { type Combination, formatCombination } from "../../../src/core/contracts/language/combinations.js";
import { compile, createCompiler } from "../../../src/features/assembly/steps/compile.js";
import { createLanguageService, format } from "../../../src/index.js";
import { listTlaCombinations } from "../../../src/tla/combinations.js";

const SPEC = `spec S
type Mode = calm | wild
const N = 2
const F = 0
const M = calm
const Lossy = false
const Ids = {1}
var turn: 1..N = 1
action Pass { turn := turn mod N + 1 }
`;

const MODULE = "---- MODULE S ----\nEXTENDS Naturals\nCONSTANTS N, F, Ids\nASSUME FALSE\nTwice == 2 * N\n====";

function inSteps(each: Combination): string {
  const { combinations, diagnostics } = createCompiler(SPEC, {})({ each, isListing: true });
  return (combinations?.map(formatCombination) ?? diagnostics.map(({ message }) => message)).join("; ");
}

function inTla(each: Combination): string {
  const config = { name: "S.cfg", text: "CONSTANTS N = 2 F = 0 Ids = {}" };
  const listed = listTlaCombinations({ name: "S.tla", text: MODULE, config, findModule: () => undefined }, each);
  return (
    "diagnostics" in listed ? listed.diagnostics.map((each) => each.message) : listed.map(formatCombination)
  ).join("; ");
}

describe.each([
  [".steps", inSteps],
  ["TLA+", inTla],
])("the combinations in %s", (_, list) => {
  it("begin with the small ones", () => {
    const order = "N = 1, F = 0; N = 1, F = 1; N = 2, F = 0; N = 1, F = 2; N = 2, F = 1; N = 2, F = 2";
    expect(list({ N: "{2, 1}", F: "0..2" })).toBe(order);
    expect(list({ Ids: "{{1, 2}, {3}}" })).toBe("Ids = {3}; Ids = {1, 2}");
  });

  it("may depend on each other, in any order", () => {
    expect(list({ F: "1..N - 1", N: "1..3" })).toBe("N = 2, F = 1; N = 3, F = 1; N = 3, F = 2");
    expect(list({ F: "1..N" })).toBe("F = 1; F = 2");
  });

  it.each([
    [{ N: "1..F", F: "1..N" }, "depends on itself"],
    [{ N: "2..1" }, "is empty"],
    [{ N: "1..40", F: "1..40" }, "more than 1000 combinations"],
    [{ Other: "1..2" }, "Other"],
  ])("are refused for %o", (each, message) => {
    expect(list(each)).toContain(message);
  });
});

it("takes any set", () => {
  expect(inSteps({ M: "Mode" })).toBe("M = calm; M = wild");
  expect(inSteps({ Lossy: "{true, false}" })).toBe("Lossy = false; Lossy = true");
  expect(inTla({ Ids: "SUBSET {a}" })).toBe("Ids = {}; Ids = {a}");
  expect(inTla({ F: "{Twice}", N: "{3}" })).toBe("N = 3, F = 6");
  expect(inTla({ F: "Nat" })).toContain("no finite set");
});

it("a model that inherits a set has its combinations, and compiles with the first that is allowed", () => {
  const text = `${SPEC}assume N > 0\nmodel a with N in 0..2 { }\nmodel b like a with F = 1 { }`;
  const { model, combinations } = compile(text, { model: "b" });
  expect(combinations).toEqual([{ N: "0" }, { N: "1" }, { N: "2" }]);
  expect(model?.constants[0]?.value).toMatchObject({ value: 1 });
  expect(compile(text, { model: "b", constants: { N: "5" } }).combinations).toBeUndefined();
  // With N = 0, the type of `turn` is wrong too.
  expect(compile(text, { constants: { N: "0" } }).excludedBy).toBeDefined();
});

it("`fmt` and the language service know `in`", () => {
  const text = `${SPEC}model a with N  in  1..2,F=1 { }\n`;
  expect(format(new Source("a.steps", text))).toMatchObject({
    text: expect.stringContaining("model a with N in 1..2, F = 1 {"),
  });
  const service = createLanguageService({ read: () => "spec Other\nconst Top = 3" });
  service.open("a.steps", text.replace("\n", '\nimport "other.steps"\n').replace("1..2", "1..Top"));
  expect(service.diagnostics("a.steps").filter(({ severity }) => severity === 1)).toEqual([]);
});

it("a list is a set, and a comment may have several sets beside its expectations", () => {
  expect(parseSets(["N=2,3", "Ids={a},{a,b}", "T={<<1,2>>}"], [])).toEqual({
    N: "{2,3}",
    Ids: "{{a},{a,b}}",
    T: "{<<1,2>>}",
  });
  const text = "\\* @everystep with N in 1 .. 3, Ids in {{a}, {a, b}} holds Safe";
  expect(parseComment({ name: "A.cfg", text })).toEqual({ N: "1 .. 3", Ids: "{{a}, {a, b}}" });
  expect(() => parseComment({ name: "A.cfg", text: "\\* @everystep with N in {1" })).toThrow("a closing bracket");
});
