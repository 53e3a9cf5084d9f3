import { expect, it } from "vitest";
import type { Diagnostic } from "../../../src/core/base/diagnostic.js";
import { proposeFixes } from "../../../src/core/base/editor/propose-fixes.js";
import { present } from "../../../src/core/base/present.js";
import { Source } from "../../../src/core/base/source.js";
import { compile } from "../../../src/features/assembly/steps/compile.js";
import { compileTla } from "../../../src/features/assembly/tla/index.js";

/** Returns the titles of the fixes for the first diagnostic, after all its words have changed. */
function titlesOf(text: string, [first]: readonly Diagnostic[]): readonly string[] {
  const found = present(first);
  const notes = found.notes.map((note) => ({ ...note, message: "a note" }));
  const reworded = { ...found, message: "a message", hint: "a hint", notes };
  return proposeFixes(reworded, new Source("", text)).map(({ title }) => title);
}

const specWith = (line: string): string => `spec S\nvar count: 0..3 = 0\n${line}\n`;

it.each([
  ["action A { count = 1 }", "Replace with `:=`"],
  ["action A { count := cuont }", "Replace with `count`"],
  ["var s: Set<bool> = {}", "Replace with `set of bool`"],
  ["action A { count++ }", "Replace with `+= 1`"],
  ["N = 3", "Insert `const`"],
  ["invariant I count < 3", "Insert `:`"],
  ["action A { match count { 0: { skip } 1: { skip } _: { skip } } }", "Insert each missing `,`"],
  ["def f = max(count, 1", "Insert `)` after `1`"],
  ["action A {\n  if count == 0 count := 1\n}", "Put braces around `count := 1`"],
  ["action A { skip },", "Remove `,`"],
  ["def f() = 1", "Remove `()`"],
  ["var f: bool -> bool = any\naction A { f(true) := true }", "Replace with `[true]`"],
  ['action A { count := "count" }', "Replace with `count`"],
  ["action A(b: bool) { when b }", "Replace `:` with `in`"],
  ["action A { let n = 1  n := 2 }", "Declare `n` with `var`"],
])("the fix for %j does not depend on the words of its error", (line, title) => {
  const text = specWith(line);
  expect(titlesOf(text, compile(text).diagnostics)[0]).toBe(title);
});

it.each([
  ["A == true", "Replace with `TRUE`"],
  ["A = 1", "Replace with `==`"],
  ["A == IF TRUE 1 ELSE 2", "Insert `THEN`"],
  ["A == 1;", "Remove `;`"],
  ["A == 1 + 1", "Add `EXTENDS Naturals`"],
  ["EXTENDS Naturals\nA == Len(<<>>)", "Add `Sequences` to `EXTENDS`"],
])("nor does that for %j in TLA+", (line, title) => {
  const text = `---- MODULE M ----\n${line}\n====\n`;
  expect(titlesOf(text, compileTla(text, { name: "M.tla" }).diagnostics)).toEqual([title]);
});

it("the JSON of a diagnostic has no correction, and its words give no fix", () => {
  const text = specWith("action A { count := cuont }");
  const copy = JSON.parse(JSON.stringify(compile(text).diagnostics[0]));
  expect(Object.keys(copy)).toEqual(["code", "severity", "message", "span", "notes", "hint"]);
  expect(proposeFixes(copy, new Source("", text))).toEqual([]);
});
