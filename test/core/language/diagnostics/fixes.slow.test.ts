import { expect, test } from "vitest";
import { isError } from "../../../../src/core/base/diagnostic.js";
import { spanOf } from "../../../../src/core/base/editor/positions.js";
import { Source } from "../../../../src/core/base/source.js";
import { applyEdits } from "../../../../src/core/contracts/crash-caveat.js";
import { check } from "../../../../src/features/assembly/check.js";
import { compile } from "../../../../src/features/assembly/steps/compile.js";
import { format } from "../../../../src/tools/editor/format/print.js";
import { createLanguageService } from "../../../../src/tools/editor/service.js";
import { modelOf } from "../../../support/spec.js";
import { followHints } from "./procedures/follow-hints.js";
import { rowsOf, specOf } from "./procedures/prelude.js";

/** Applies the first fix until none is left. */
function fixed(text: string): string {
  const service = createLanguageService();
  const uri = "file:///edited.steps";
  service.open("file:///library.steps", "spec Library\nprocedure ready(): bool { look: return true }");
  service.open(uri, text);
  const actions = service.codeActions(uri, { start: { line: 0, character: 0 }, end: { line: 999, character: 0 } });
  const changes = actions.find(({ diagnostics }) => diagnostics?.[0]?.severity === 1)?.edit.changes[uri];
  if (changes === undefined) return text;
  const source = new Source(uri, text);
  const edits = changes.map(({ range, newText }) => ({ span: spanOf(source, range), text: newText }));
  return fixed(applyEdits(text, edits));
}

async function outcomeOf(text: string) {
  const { counts, faults, claims } = await check(modelOf(text), { engine: "reference" });
  return { counts, faults, verdicts: claims.map(({ status }) => status) };
}

const WITHOUT_FIX = /^E0[23]|get\(\) \+ same|var y: 0..3 = get/;

test.each(rowsOf("repairs.txt").filter((row) => !WITHOUT_FIX.test(row)))("fixes follow the hints: %s", async (row) => {
  const [, body = "", declarations] = row.split(" ¦ ");
  const marked = specOf(body, declarations);
  const text = marked.replaceAll("•", " ");
  const byHand = followHints(marked, compile(text).diagnostics.filter(isError));
  expect(await outcomeOf(fixed(text))).toEqual(await outcomeOf(byHand));
});

test.each([
  "a: if x == 1 and get() == 0 { skip }",
  "a: if x == 1 { skip } else if get() == 0 { skip }",
  "a: while x == 1 or get() == 0 { b: skip }",
  "a: when get() == 0",
  "a: assert forall k in 1..2: same(k) == k",
  "a: x := g + get()",
  "a: g += get() + 1",
  "a: if low == (get() == 0) { skip }",
  "a: x := x + take(x)",
  "a: if x == 1 { let k = 1  g := k }  x := k",
])("no fix guesses the meaning of %s", (body) => {
  const text = specOf(body, "procedure take(var y: 0..3): int { b: y := 0  return 1 }");
  expect(compile(text).model).toBeUndefined();
  expect(fixed(text)).toBe(text);
});

test.each([
  ["a: s -= 1", "s -= {1}"],
  ["a: s += if low then 1 else 2", "s += {if low then 1 else 2}"],
  ["a: let k = (g + 1) * 2  b: x := k", "a: k := (g + 1) * 2  b:"],
  ["a: let k = 1  b: x := k  let k = 2  g := k", "a: k2 := 1  b: x := k2  let k = 2  g := k"],
  ["a: pick k in 1..2 when k > g { b: x := k }", "pick newK in 1..2 when newK > g { k := newK  b: x := k }"],
  ["a: let ok = L.ready()↵  if ok and low { skip }", "a: ok := L.ready()\n  afterReady: if ok"],
  ["a: if L.ready() and x == 0 { skip }", "a: let readyResult = L.ready()\n     if readyResult and x == 0"],
  [
    "a: while L.ready() { // polls\r↵    continue }",
    "while true { // polls\r\n    let readyResult = L.ready()\r\n    if not readyResult { break }\r\n    continue }",
  ],
])("fixes %s", (body, part) => {
  expect(fixed(specOf(body, 'import "library.steps" as L  var s: set of 0..3 = {}'))).toContain(part);
});

test.each([
  ["a: let lost = get()", "W0103"],
  ["a: let (_, lost) = pair()", "W0103"],
  ["a: receive lost from c", "W0103"],
  ["a: match Value(g) { Value(value): { skip }, _: { skip } }", "W0103"],
  ["a: match Value(g) { Value(_): { skip }, lost: { skip } }", "E0222"],
])("the type decides whether a name is a misspelt variant: %s", (body, expected) => {
  const codes = compile(specOf(body)).diagnostics.map(({ code }) => code);
  expect(codes).toContain(expected);
});

test.each([
  "for Value(k) in [Value(1), Lost, Value(2)]",
  "for (k, _) in {(1, true), (2, false)}",
  "for (k, == g) in {(1, 0), (2, 0), (3, 1)}",
  "for {key: k} in [{key: 1}, {key: 2}]",
  "let (first, _) = (g + 1, 0)  let order = [first, 2]  for k in order",
])("a claim reads the name of %s", async (head) => {
  const declarations = `invariant Own: P at b => P.k in 1..2
    invariant OfCall: P at f.b => P.f.k in 1..2
    reachable Second: P at f.b and P.f.k == 2
    procedure f() { a: ${head} { b: skip } }`;
  const { verdicts } = await outcomeOf(specOf(`a: ${head} { b: skip }  d: f()`, declarations));
  expect(verdicts).toEqual(["holds", "holds", "holds", "holds"]);
});

test.each([
  "  on crash {\n           skip\n  down:    goto start\n  }",
  "         on crash {\n           skip\n  down:    goto start\n         }",
])("the formatter leaves an `on crash` with labels in its column", (crash) => {
  const text = `spec S\nprocess P {\n  start: skip\n${crash}\n}\n`;
  expect(format(new Source("", text))).toEqual({ text });
});

test.each([
  ["a: f(x)", "t := 1", "", false],
  ["a: outer(x)", "t := 1", "procedure outer(var u: 0..3) { f(u) }", false],
  ["a: f(x)", "t := next(0)", "def next(k) = k + 1", false],
  ["a: f(x)", "t := 1", "invariant I: P.x < 3", false],
  ["a: f(x)  on crash { goto a }", "put(t)", "", false],
  ["a: f(x)  b: g := x  on crash { goto b }", "t := 1", "", true],
  ["a: f(x)  b: f(g)", "t := 1", "", true],
  ["a: outer(g)", "t := 1", "procedure outer(var u: 0..3) { f(u) }", true],
  ["a: f(x)", "t := next(0)", "def next(k) = if low then k else 1", true],
  ["a: f(x)", "t := 1", "def peek = P.x  action Look { g := peek }", true],
])("a moved call gets a label only if it needs one: %s, %s, %s", (body, rest, others, needsLabel) => {
  const text = specOf(body, `procedure f(var t: 0..3) { if get() == 0 { ${rest} } }  ${others}`);
  expect(compile(text).diagnostics.find(isError)?.hint?.includes("afterGet:")).toBe(needsLabel);
  expect(fixed(text).includes("afterGet:")).toBe(needsLabel);
  expect(compile(fixed(text)).diagnostics.filter(isError)).toEqual([]);
});

test.each([
  ["a: Reset()", "a: Reset"],
  ["a: Reset( )  x := 1  Reset()", "a: Reset  x := 1  Reset"],
  ["a: when low()", "a: when low"],
  ["a: match g { 0: { skip }↵ _: { skip } }", "a: match g { 0: { skip },↵ _: { skip } }"],
  ["a: match g { 0: { skip } 1: { skip } _: { skip } }", "a: match g { 0: { skip }, 1: { skip }, _: { skip } }"],
  [
    "a: match g { 0: { skip }↵1: { skip } // c↵_: { skip } }",
    "a: match g { 0: { skip },↵1: { skip }, // c↵_: { skip } }",
  ],
])("fixes the punctuation of %s", (wrong, right) => {
  for (const declarations of ["def Reset { g := 0 }", 'import "library.steps"↵def Reset { g := 0 }'])
    expect(fixed(specOf(wrong, declarations))).toBe(specOf(right, declarations));
});

test.each([
  ["for k in 1..2 { del: skip }", "start"],
  ["x := 1  later: skip", "start"],
  ["for k in 1..2 { start: skip }", "start2"],
])("the hints agree on the label at which %s restarts", (body, label) => {
  const errors = compile(specOf(`${body}  on crash { skip }`)).diagnostics.filter(isError);
  expect(errors.map(({ hint }) => hint).join()).toMatch(new RegExp(`\`${label}:\`.*\`goto ${label}\``));
  expect(compile(specOf(`${label}: ${body}  on crash { goto ${label} }`)).model).toBeDefined();
});
