import { expect, test } from "vitest";
import { compileTla, rewriteModule } from "../../../src/features/assembly/tla/index.js";
import { check } from "../../../src/index.js";
import { byGroup } from "../../support/remarks.js";

/* Algorithms that `pcal.trans` translates wrongly, or to invalid TLA+, beside similar ones that it translates well. */

function moduleOf(algorithm: string, rest = ""): string {
  return `---- MODULE A ----\nEXTENDS Integers, Sequences, TLC\n(* --algorithm A {\n${algorithm} } *)\n${rest}\n====`;
}

function compiled(text: string, more = "", onPrint?: (text: string) => void) {
  return compileTla(text, { name: "A.tla", config: { name: "A.cfg", text: `SPECIFICATION Spec ${more}` }, onPrint });
}

async function checked({ model, diagnostics }: ReturnType<typeof compiled>) {
  if (model === undefined) throw new Error(diagnostics[0]?.message);
  return check(model, { engine: "reference" });
}

const INC = "procedure Inc() { inc: out := out + 1; return }";
const inProcedure = (body: string) => `${INC} procedure P() { p: ${body} } { a: call P() }`;

test.each([
  ["stack = <<>>; process (P \\in 1..2) { a: stack := Append(stack, 7); out := Len(stack) }", [2]],
  ["process (P = 1) variable stack = <<4>>; { a: stack[1] := 5; out := stack[1] }", [5]],
  ["process (P \\in 1..2) variables n = self, k \\in 1..n; { a: out := out + k }", [2, 3]],
  ["process (P \\in 1..2) variables k \\in {self, 10 * self}; { a: out := out + k }", [3, 12, 21, 30]],
  ["process (P \\in 1..2) variables n \\in {0, 1}, k \\in {n}; { a: out := out + k }", [0, 1, 2]],
  [inProcedure("while (out < 3) call Inc(); return"), [3]],
  [inProcedure("if (out = 1) call Inc(); return"), [0]],
  [inProcedure("either out := 7; or call Inc(); return"), [1, 7]],
  [inProcedure("with (v \\in {1}) call Inc(); return"), [1]],
  [inProcedure("if (out = 0) call Inc(); return; else return"), [1]],
  [`${INC} { a: if (out = 1) call Inc(); goto c; b: out := 9; c: skip }`, [0]],
  [`${INC} { a: while (TRUE) { call Inc(); goto Done } }`, [1]],
  ["{ a: while (TRUE) { goto b }; if (TRUE) { b: out := 1 } }", [1]],
  [
    `${INC} procedure Via() { v: call W(0); return }
     procedure W(n = 9) { w: if (n = 0) { call Inc(); return } else { call Via() }; back: out := n; return }
     { a: call W(5) }`,
    [5],
  ],
  [
    "x = 0, y = 0; macro M() { } process (P = 1) { a: x := 1; b: M(); y := 1 } process (Q = 2) { c: out := x - y }",
    [0, 1],
  ],
  ["macro I() { with (j \\in {1, 2}) out := j } macro O(j) { I() } { O(7) }", [1, 2]],
  ["macro M(j) { with (j \\in {j + 1}) out := j } { M(7) }", [8]],
  ["macro I() { out := CHOOSE j \\in 1..3 : j > 2 } macro O(j) { I() } { O(7) }", [3]],
  ["macro M(j) { out := j + (LET j == 1 F(k) == k + j IN F(j)) } { M(7) }", [9]],
  ["macro M(v) { with (j \\in {1}) out := j + v } { with (j = 10) M(j) }", [11]],
  ["macro M(v) { out := [j \\in {1} |-> j + v][1] } { M([j \\in {5} |-> j][5]) }", [6]],
  ["j = 10; macro M(v) { with (j \\in {1}) out := j + v } { M(j) }", [11]],
  ["macro M(c) { with (j \\in 1..3) { await c; out := j } } { M(j > 1) }", [2, 3]],
  ["macro M(i, e) { out := [i \\in {1} |-> e][1] } { M(j, j + 1) }", [2]],
  ["macro M() { out := j } { with (j = 4) M() }", [4]],
  ["f = [i \\in {1} |-> i]; process (P = 1) variable i = 3; { a: out := f[1] + i }", [4]],
  [
    "macro M(parameter) { if (\nparameter /\\ \\/ TRUE \\/ TRUE\n        /\\ FALSE) out := 1 } { with (b = TRUE) M(b) }",
    [0],
  ],
  ["procedure F() { f: if (out < 2) { out := out + 1; call F(); return } else return } { a: call F() }", [2]],
  ["procedure F() variable v = self; { f: out := v; return } process (P = 1 + 2) { a: call F() }", [3]],
  ["{ a: out := 1; if (TRUE) { b: skip; with (i = 2) out := i } }", [2]],
  ["(* PlusCal options (label) *) { a: out := 1; if (TRUE) { b: out := 2; with (i = 3) out := i } }", [3]],
  ["procedure Terminating(Tail = 0) { Head: out := Tail; return } { a: call Terminating(4) }", [4]],
  ["x = 0; { x := 1\n = 1; if (x) out := 1 }", [1]],
  ['{ Init: out := 1; "Next": out := 2; Spec: skip }', [2]],
])("%s ends with %j", async (algorithm, expected) => {
  const ends = new Set<number>();
  const text = moduleOf(`variables out = 0, ${algorithm}`, "Show == ENABLED Terminating => PrintT(out)");
  const { status } = await checked(compiled(text, "INVARIANT Show", (out) => ends.add(Number(out))));
  expect([status, ends]).toEqual(["holds", new Set(expected)]);
});

test("a fair process is fair in a procedure that a macro calls", async () => {
  const text = moduleOf("macro M() { call F() } procedure F() { f: return } fair process (P = 1) { a: M() }");
  expect((await checked(compiled(text, "PROPERTY Termination"))).status).toBe("holds");
});

test.each([
  ["process (P \\in 1..2) { a: skip } process (Q = 2) { b: skip }", ["E1409"]],
  ['process (P = <<"a", 1>>) { a: skip } process (Q \\in {"a"} \\X (1..2)) { b: skip }', ["E1409"]],
  ["process (P \\in {1} \\cup {1, 2}) { a: skip } process (Q = 3) { b: skip }", []],
  // Without `pc`, both run.
  ["variable x = 0; process (P = 1) { a: while (TRUE) x := 0 } process (Q = 1) { b: while (TRUE) x := 1 }", []],
])("the identifiers of %s give %j", (algorithm, codes) => {
  for (const text of [moduleOf(algorithm), rewriteModule(moduleOf(algorithm)).rewritten?.module ?? ""])
    expect(compiled(text).diagnostics.map(({ code }) => code)).toEqual(codes);
});

test.each([
  ["x := 1; assert Low", ["Low"]],
  ["if (y = 0) x := 1; y := IF Both(1) THEN 1 ELSE 2", ["Both"]],
  ["assert Low; x := 1", []],
  ["x := 1; b: assert Low", []],
  ["y := 1; assert Low", []],
  ["x := 1 || y := Low", []],
  ["x := 1; assert Low' /\\ Both(1)'", []],
])("%s reads an old value in %j", async (body, names) => {
  const raw = moduleOf(`variables x = 0, y = 0; define { Low == x < 2 Both(n) == Low /\\ n > 0 } { a: ${body} }`);
  for (const text of [raw, rewriteModule(raw).rewritten?.module ?? ""]) {
    const { notes } = byGroup(await checked(compiled(text)));
    const old = notes.filter(({ code }) => code === "definition reads old value");
    expect(old.map(({ span }) => text.slice(span.start, span.end))).toEqual(names);
  }
});
