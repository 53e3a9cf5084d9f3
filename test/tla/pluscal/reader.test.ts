import { expect, test } from "vitest";
import { readProgram } from "../../../src/tla/pluscal/read.js";
import { translate } from "../../../src/tla/pluscal/translate.js";

const START = 50;

function inAlgorithm(rest: string): string {
  const variables = "variables x = 0,\ty = 0;\r\n";
  return `(* --algorithm A ${rest.includes("begin") ? `${variables}${rest} end algorithm` : `{ ${variables}${rest} }`} *)`;
}

/** Asserts that the only diagnostic is at the text between « and ». */
function expectAtMark(marked: string, code: string, part: string): void {
  const { diagnostics, translation } = translate(marked.replace(/[«»]/g, ""), START);
  const span = { start: START + marked.indexOf("«"), end: START + marked.indexOf("»") - 1 };
  expect(diagnostics).toMatchObject([{ code, span }]);
  expect(`${diagnostics[0]?.message}: ${diagnostics[0]?.hint}`).toContain(part);
  expect(translation === undefined).toBe(code.startsWith("E"));
}

test.each([
  ["{ x := «1»\n y[1] := 2 }", "E1401", "`;` is missing after `1`"],
  ["{ a: x := «1»\n b: skip }", "E1401", "`;` is missing"],
  ["{ a: x := «1»\n b:\n y := 1 }", "E1401", "`;` is missing"],
  ["{ if (x) { skip «}» skip }", "E1401", "also after the end of a block"],
  ["{ «x = 1»; }", "E1401", "to assign, write `x := …`"],
  ["{ x := 1«,» y := 2 }", "E1401", "`||`"],
  ["{ x := «if» y then 1 else 2 }", "E1401", "`IF … THEN"],
  ["{ x := «(»1; skip }", "E1401", "still open where `;`"],
  ["{ x := 1«]» }", "E1401", "closes no bracket"],
  ['{ x := «"a\\q"» }', "E1401", "escapes"],
  ["{ x := x«\\y» }", "E1401", "put a space"],
  ["{ await \\A i \\in x «}»", "E1401", "expected `:`"],
  ["{ if (x) { «}» }", "E1401", "write `skip`"],
  ["{ either { skip } «}»", "E1401", "expected `or`"],
  ["{ if (x) skip «elsif» (y) skip }", "E1401", "expected `else if`"],
  ["begin if x then skip end «while»", "E1401", "expected `if` after `end`"],
  ["begin while x do «end» while", "E1401", "expected a statement"],
  ["procedure F(a «\\in» S) { return } { skip }", "E1401", "one initial value"],
  ["process (P = 1) { «skip» }", "E1402", "the first of the process"],
  ["{ a: skip; «while (x)» skip }", "E1402", "every `while`"],
  ["{ a: x[1] := 1; «x[2] := 2» }", "E1402", "assigns `x` a second time"],
  ["{ a: if (x) goto a; «skip» }", "E1402", "the `if` before it"],
  ["procedure F() { b: return } { a: call F(); «skip» }", "E1402", "follows a `call`"],
  ["procedure F(p) { b: p := 1; «return» } { a: skip }", "E1402", "assigns `p`"],
  ["macro M() { x := 1 } { a: M(); «M()» }", "E1402", "before it"],
  ["macro M() { x := 1; «x := 2» } { a: M(); b: M() }", "E1402", "out of the macro"],
  ["{ with (z = 1) { x := 1; «x := 2» } }", "E1402", "a `with` cannot contain a label"],
  ["{ a: with (z = 1) { «b»: skip } }", "E1403", "a `with` cannot"],
  ["macro M() { «a»: skip } { skip }", "E1403", "a macro cannot"],
  ["{ «Done»: skip }", "E1403", "reserves"],
  ["{ a: { «b»: skip } }", "E1403", "has a label already"],
  ["{ «return» }", "E1403", "goto Done"],
  ["{ «pc» := 1 }", "E1403", "goto"],
  ["macro M() { skip } «define» { } { skip }", "E1403", "the order is"],
  ["{ start: goto «strat» }", "E1404", "did you mean `start`?"],
  ["process (P = 1) { a: goto «other» } process (Q = 2) { other: skip }", "E1404", "its own process"],
  ["macro M() { skip } { call «M»() }", "E1404", "without `call`"],
  ["procedure F() { return } { «F»() }", "E1404", "`call F(…)`"],
  ["macro M() { «M»() } { skip }", "E1404", "before its first use"],
  ["macro M(a) { a := 1 } { M(«total»[1]) }", "E1404", "unknown variable `total`"],
  ["{ with (x \\in {1}) «x» := 2 }", "E1404", "a `with` binds it"],
  ["procedure F() { f: return } { start: call F(); goto «strat» }", "E1404", "did you mean `start`?"],
  ["process (P = 1) { a: skip } } fair «process» (Q = 2) { b: skip }", "W0222", "the algorithm has ended"],
  ["{ a: skip } } «b»: x := 1 }", "W0222", "the algorithm has ended"],
  ["{ a: skip; «a»: skip }", "E1405", "twice"],
  ["process (P = 1) variable «x»; { a: skip }", "E1405", "twice"],
  ["«stack»; procedure F() { return } { skip }", "E1405", "the translation declares"],
  ["{ x[1] := 1 || «x» := 2 }", "E1406", "the whole only once"],
  ["{ x := 1; with (z = 1) «x» := 2 }", "E1406", "outside any `with`"],
  ["procedure F(p) { p := 1; with (z = 1) «return» } { skip }", "E1406", "variables of the procedure"],
  ["procedure F(a, b) { return } { call «F»(1) }", "E1407", "`F(a, b)`"],
  ["macro M(a) { skip } { «M»() }", "E1407", "takes 1 argument,"],
  ["macro M(a) { a := 1 } { M(«1») }", "E1407", "not a variable"],
])("%j is refused with %s", (marked, code, part) => expectAtMark(inAlgorithm(marked), code, part));

test.each([
  "{ x[1] := 1 || x[2] := 2 }",
  "{ x.if := [end |-> 1, or |-> ⟨ℕ⟩] }",
  '{ a: with (u = 1; v \\in x,) goto "a" }',
  "{ a: while (x) x := 1; x := 2 }",
  "macro M() { while (x) goto Done } { M() }",
  "process (P = 1) variable z; { a: skip } process (Q = 2) { a: z := 1 }",
  "macro M() begin end macro begin M(); if x then else skip end if",
])("%s is accepted", (rest) => expect(translate(inAlgorithm(rest), 0).diagnostics).toEqual([]));

test("all missing labels and unknown names are reported together", () => {
  const { diagnostics } = translate(inAlgorithm("process (P = 1) { skip; goto a; skip; z := 1 }"), 0);
  expect(diagnostics.map(({ code }) => code)).toEqual(["E1402", "E1404", "E1402", "E1404"]);
});

function withOptions(options: string, rest = "{ skip }"): string {
  return `\\* PlusCal options (${options})\n${inAlgorithm(rest)}`;
}

test("added labels skip the written ones", () => {
  const text = withOptions("label, labelRoot L", "{ x := 1; L2: x := 2; x := 3 }");
  const added = readProgram(text, 0).addedLabels.map(({ name, span }) => `${name} ${text.slice(span.start, span.end)}`);
  expect(added).toEqual(["L1 x := 1", "L3 x := 3"]);
});

test("the options in the file replace the given ones, and end at a wrong one", () => {
  expect(readProgram(withOptions("-sf\n-lineWidth 90"), 0, { fairness: "wf" }).options).toEqual({
    fairness: "sf",
    lineWidth: 90,
  });
  expect(readProgram(withOptions("-noold -wf"), 0).options).toEqual({ noold: true, fairness: "wf" });
  expect(readProgram(withOptions("termination"), 0).options.fairness).toBe("wf");
  expect(readProgram(withOptions("version 1.5", "fair { skip }"), 0).options.fairness).toBe("wf");
  expect(readProgram(withOptions("wf, sf, label"), 0).options).toEqual({ fairness: "wf" });
  expectAtMark(withOptions("wf, «sf»"), "W0220", "only one");
});
