import { describe, expect, test } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { Source } from "../../../src/core/base/source.js";
import { evaluateConstants } from "../../../src/core/interpreter/semantics/abstract-program.js";
import type { ProofCompileOptions } from "../../../src/core/language/compilation.js";
import { compileQueries } from "../../../src/core/language/compile-queries.js";
import { printBound } from "../../../src/core/model/symbolic-bounds.js";
import { compile } from "../../../src/features/assembly/steps/compile.js";
import { format } from "../../../src/tools/editor/format/print.js";
import { differenceOfSizes } from "../../../src/tools/prove/compare-sizes.js";

function compiled(text: string, options: ProofCompileOptions = {}) {
  return compile(`spec S\nconst N = 3\n${text}`, { every: ["N"], ...options });
}

function modelOf(text: string, options?: ProofCompileOptions) {
  const { model, diagnostics } = compiled(text, options);
  expect(diagnostics.filter(({ severity }) => severity === "error").map(({ message }) => message)).toEqual([]);
  return present(model);
}

/** Returns the code and the text of each error. */
function errorsOf(text: string, options?: ProofCompileOptions): string[] {
  const { diagnostics, source } = compiled(text, options);
  return diagnostics.map(
    (each) => `${each.code} ${(each.source ?? source).text.slice(each.span?.start, each.span?.end)}`,
  );
}

const REFINES = 'step refines A from "a.steps"';
const abstract = (text: string): ProofCompileOptions => ({ read: () => `spec A\n${text}` });

describe("a model for proofs", () => {
  test("keeps each kind of bound, and the conditions under which the spec compiles", () => {
    const text = `const M = 2 * N  def half = N div 2  type T = symmetric N
      var a: -N..min(M, 9) = 0  var b: seq of T max half = []  var c: (N..) = N  channel d of bool max N`;
    const { variables, channels, constants, proof } = modelOf(text);
    expect(variables.map(({ type }) => type)).toMatchObject([
      { low: -3, high: 6, lowBound: { operator: "-" }, highBound: { operator: "min" } },
      { max: 1, maxBound: { operator: "div", left: "N", right: 2 }, of: { size: 3, sizeBound: "N" } },
      { low: 3, isOpen: true, lowBound: "N" },
      { max: 3, maxBound: "N" },
    ]);
    expect(channels[0]?.maxBound).toBe("N");
    expect(constants.map(({ isSymbolic }) => isSymbolic)).toEqual([true, undefined]);
    const conditions = proof?.conditions.map(({ low, high }) => `${printBound(low)} <= ${printBound(high)}`);
    expect(conditions).toEqual(["1 <= N", "0 - N <= min(2 * N, 9)", "1 <= N div 2"]);
    expect(JSON.stringify(modelOf(text, { every: undefined }).variables)).not.toContain("Bound");
  });

  test("follows the values that the model sets", () => {
    const { variables } = modelOf("const K = N  const M = 9  var x: K..M = 1  model m with K = 1, M = N {}");
    expect(variables[0]?.type).toEqual({ kind: "range", low: 1, high: 3, highBound: "N" });
  });

  test("has several symbolic constants, within their declared ranges", () => {
    const { proof } = modelOf("const K: 1..N = 2", { every: ["N", "K"] });
    expect(proof?.conditions.map(({ low, high }) => `${low} <= ${high}`)).toEqual(["1 <= N", "1 <= K", "K <= N"]);
  });

  test("checks a literal that fits only at this size", () => {
    expect(modelOf("var x: N..9 = 5").initialisations[0]?.initial).toMatchObject({ value: { kind: "check" } });
  });

  test("keeps bounds in imported and refined specs, and in queries", () => {
    const imported = modelOf('import "a.steps" as Q  var x: Q.T = 1', {
      ...abstract("const K = 2  type T = 1..K"),
      every: ["Q.K"],
    });
    expect(imported.variables[0]?.type).toMatchObject({ high: 2, highBound: "Q.K" });
    const model = modelOf(`const M = N  var x: 1..3 = 1  ${REFINES}`, abstract("const M = 8  var x: 1..M = 1"));
    expect(model.claims[0]?.refinement?.parts[0]?.conversion?.body.type).toMatchObject({ high: 3, highBound: "N" });
    const [query] = compileQueries(model, ["1..M"], evaluateConstants).expressions;
    expect(query?.type).toMatchObject({ of: { highBound: "N" } });
  });

  test("has the unused conditions", () => {
    const text = "var x: int = 0  def Hint(k) = x > k  def next = x + 1  def same(a, b) = a == b";
    expect(modelOf(text, { every: [] }).definitions.map(({ name }) => name)).toEqual(["Hint"]);
    expect(modelOf(text, { every: undefined }).definitions).toEqual([]);
  });

  test.each([
    ["type P = 1..N  var x: 0..size(P) = 0", "", "E1311 size(P)"],
    ["const M = if N < 7 then 5 else 0  var x: 0..M = 0", "", "E1311 if N < 7 then 5 else 0"],
    ["const F: 1..N -> bool = [_: true]  var x: 0..size(domain(F)) = 0", "", "E1311 size(domain(F))"],
    ["var x: 0..9 div N = 0", "", "E1311 N"],
    ["var f: 1..N -> bool? = []  invariant I: f != [i in 1..3: true]", "", "E1312 [i in 1..3: true]"],
    [`type T = 1..N  var x: T = 1  ${REFINES}`, "type T = 1..3  var x: T = 1", "E1312 A"],
    [`var x: int = 1  ${REFINES}`, "const N: 1..2 = 1  var x: int = 1", "E1312 N"],
    [`const U = 1..N  var x: int = 1  ${REFINES}`, "const U = {1}  var x: 0..size(U) = 1", "E1311 size(U)"],
  ])("refuses %s", (text, other, expected) => {
    modelOf(text, { ...abstract(other), every: [] });
    expect(errorsOf(text, abstract(other))).toEqual([expected]);
  });

  test("evaluates a bound that needs no symbolic constant", () => {
    expect(modelOf("var x: size({4, 5})..N = 2").variables[0]?.type).toMatchObject({ low: 2, highBound: "N" });
  });

  test("needs integer constants", () => {
    expect(errorsOf("const B = true", { every: ["B"] })).toEqual(["E1310 B"]);
    expect(errorsOf("", { every: ["K"] })).toEqual(["E1310 S"]);
  });
});

describe("the comparison of sizes", () => {
  const text = `var f: 1..N -> bool? = [i in 1..N: none]  var g: 1..N -> bool = [_: true]
    def same(a) = a == a  invariant I: same(1..N) and same(1..3) and g != [i in 1..3: false]
    process P(i in 1..N) { var seen: bool? = none  a: f[i] := seen }`;
  const atSize = (size: number, spec = text) => modelOf(spec, { constants: { N: `${size}` } });

  test("accepts sizes at which types coincide or maps become sparse", () => {
    expect(differenceOfSizes([modelOf(text), atSize(2), atSize(300)])).toBeUndefined();
  });

  test("accepts a `receive` whose key is the constant", () => {
    const spec = "channel c: 1..N of bool max 1  action Take { receive _ from c[N] }";
    expect(differenceOfSizes([atSize(2, spec), atSize(3, spec)])).toBeUndefined();
  });

  test("finds a bound that was folded, at its place", () => {
    const found = differenceOfSizes([2, 3].map((size) => atSize(size, `var x: 0..${size} = 0`)));
    expect(found?.source?.text.slice(found.span?.start, found.span?.end)).toBe("var x: 0..2 = 0");
  });

  test("finds a symbolic bound with another value", () => {
    expect(differenceOfSizes([{ ...atSize(2), variables: atSize(3).variables }])?.code).toBe("E1312");
  });
});

describe("the expectation `proved`", () => {
  const claims = "const M = 1  const Flag = true  invariant A: N > M  invariant B: Flag\n";

  test("is apart from the expectations of a search", () => {
    const { chosen } = modelOf(`${claims}model m { holds A  proved A, B  proved A for every N, M  states 1 }`);
    expect(chosen?.expectations.map(({ kind }) => kind)).toEqual(["holds", "states"]);
    expect(chosen?.proofs?.map(({ claim, every }) => [claim, ...every].join())).toEqual(["A", "B", "A,N,M"]);
  });

  test("reserves no word", () => {
    const { chosen } = modelOf("const every = 1  invariant proved: true  model m { proved proved for every every }");
    expect(chosen?.proofs).toMatchObject([{ claim: "proved", every: ["every"] }]);
  });

  test("is formatted", () => {
    const formatted = format(new Source("s", "spec S\n\nmodel m {proved A,B  for  every N,M}"));
    expect(formatted).toEqual({ text: "spec S\n\nmodel m { proved A, B for every N, M }\n" });
  });

  test("has errors for wrong names", () => {
    const wrong = ["proved C", "proved A for every K", "proved A for every Flag", "fails A proved A", "proved A for N"];
    expect(wrong.flatMap((each) => errorsOf(`${claims}model m { ${each} }`))).toMatchInlineSnapshot(`
      [
        "E0601 C",
        "E0603 K",
        "E1310 Flag",
        "E0605 A",
        "E0146 for",
      ]
    `);
  });
});
