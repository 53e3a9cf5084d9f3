import { describe, expect, test } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { parseConfig } from "../../../src/tla/syntax/config.js";
import { parseExpression, parseModules } from "../../../src/tla/syntax/parse.js";
import { inModule, outline, outlineOf } from "./outline.js";

function unitsOf(body: string): string {
  const { modules, diagnostics } = parseModules(inModule(body), 0);
  return diagnostics[0]?.message ?? outline(modules[0]?.units);
}

describe("expressions", () => {
  test.each([
    ["a + b * c - d", "(+ a (- (* b c) d))"],
    ["a - b - c", "(- (- a b) c)"],
    ["-a * b + c", "(+ (-. (* a b)) c)"],
    ["~a = b /\\ c => d", "(=> (/\\ (~ (= a b)) c) d)"],
    ["SUBSET S \\union T", "(\\cup (SUBSET S) T)"],
    ["A \\X B × C \\times (D \\X E)", "(\\X A B C (\\X D E))"],
    ["(A \\X B) \\X C", "(\\X (\\X A B) C)"],
    ["f'[1, 2].IF^+", "(^+ (field (index (' f) (tuple 1 2)) IF))"],
    ["∀ x ∈ ℕ : x ≠ 1 ∧ ¬⟨x⟩", "(quantifier \\A (x Nat) (/\\ (# x 1) (~ (tuple x))))"],
    ["<<\\b101, \\o17, \\HfF, 1.5, 1..2, 2pc, _x>>", "(tuple 5 15 255 (decimal 1.5) (.. 1 2) 2pc _x)"],
    ['"a\\"\\\\\\n(*" (* (* é *) *) \\* *)', '"a\\"\\\\\\n(*"'],
    ["F(+, -, LAMBDA x : x, +(1, 2), -.(3))", "(F + - (lambda x x) (+ 1 2) (-. 3))"],
    ["I(x)!Op!1!(y)!<<!@!:", "(select (name I x) (name Op) (position 1) (operands y) << @ :)"],
    ["a /\\ here(i) :: b", "(/\\ a (label here i b))"],
    ["{x \\in S : P}", "(filter (x S) P)"],
    ["{<<x, y>> \\in S : P}", "(filter (x y isTuple S) P)"],
    ["{(x \\in S) : x \\in T}", "(map (x T) (\\in x S))"],
    ["{x \\in S, y}", "(set (\\in x S) y)"],
    ["[x, y \\in S, z \\in T |-> 1]", "(function (x y S) (z T) 1)"],
    ["<<[a |-> 1], [a : S], [S -> T]>>", "(tuple (record (a 1)) (records (a S)) (functions S T))"],
    ["[f EXCEPT ![1, 2].a = @, !.b = 3]", '(except f ((tuple 1 2) "a" at) ("b" 3))'],
    ["[][A]_v /\\ <><<A>>_<<x>>", "(/\\ ([] (action [] A v)) (<> (action <<>> A (tuple x))))"],
    ["WF_v(A) /\\ SF_I!v(1)(B)", "(/\\ (fairness WF v A) (fairness SF (select (name I) (name v 1)) B))"],
    ["WF_I!v(A)", "(fairness WF (select (name I) (name v)) A)"],
    ["CASE a -> 1 [] b -> 2 [] OTHER -> 3", "(case (a 1) (b 2) 3)"],
    ["1 + IF a THEN b ELSE c + d", "(+ 1 (if a b (+ c d)))"],
    ["LET RECURSIVE F(_) F(n) == n IN CHOOSE x : F(x)", "(let (recursive (F 1)) (operator F n n) (choose x (F x)))"],
  ])("%s", (text, tree) => expect(outlineOf(text)).toBe(tree));

  test.each([
    ["nest by column", "/\\ a\n/\\ \\/ b\n   \\/ c\n/\\ d", "(list /\\ a (list \\/ b c) d)"],
    ["end a quantifier", "/\\ \\E x : a\n/\\ b", "(list /\\ (quantifier \\E x a) b)"],
    ["take a bullet further right as infix", "/\\ \\E x : a\n /\\ b", "(list /\\ (quantifier \\E x (/\\ a b)))"],
    ["are an operand of what follows in their column", "/\\ a\n/\\ b\n=> c", "(=> (list /\\ a b) c)"],
    ["count a tab to the next multiple of 8", "  \t\\/ a\r\n        \\/ b", "(list \\/ a b)"],
    ["count comments", "(* \n *) ∧ a\n    /\\ b", "(list /\\ a b)"],
    ["do not go on with \\land", "/\\ a\n\\land b", "(/\\ (list /\\ a) b)"],
  ])("bullet lists %s", (_, text, tree) => expect(outlineOf(text)).toBe(tree));

  test("spans are offsets in the file table, and include the parentheses of operands", () => {
    expect(parseExpression(" (a) + b ", 100).expression?.span).toEqual({ start: 101, end: 108 });
  });
});

describe("modules", () => {
  test.each([
    ["CONSTANTS N, F(_, _), _ ++ _ VARIABLE x", "(constants N (F 2) (++ 2)) (variables x)"],
    ["a (+) b == 1 -. a == 2 a ^# == 3", "(operator \\oplus a b 1) (operator -. a 2) (operator ^# a 3)"],
    ["LOCAL f[x \\in S] == x", "(function isLocal f (x S) x)"],
    ["I(p) == INSTANCE A WITH + <- - B == 1", "(namedInstance I p (instance A (+ -))) (operator B 1)"],
    ["LOCAL INSTANCE A ASSUME P == 1 AXIOM 2", "(instance isLocal A) (assume P 1) (assume isAxiom 2)"],
    ["---- MODULE In ----\nA == 1\n====\n----\nB == 2", "(module In (operator A 1)) (operator B 2)"],
    [
      `THEOREM T == ASSUME NEW x \\in S, NEW F(_), ASSUME a PROVE b PROVE c
       <1> DEFINE d == 1 e == 2
       <1>1. PICK y \\in S : y BY <1>a DEF d, +
       <1>2. CASE y
         <+> TAKE u, v
         <*> QED PROOF OMITTED
       <1> QED BY ONLY <1>1, MODULE M DEFS e
       A == 1 USE DEF A LEMMA A OBVIOUS B == 2`,
      "(theorem T) (operator A 1) (theorem A) (operator B 2)",
    ],
  ])("%s", (body, tree) => expect(unitsOf(body)).toBe(tree));

  test("text around modules is ignored, and an error in a later module is kept apart", () => {
    const text = `\uFEFF"(* ;\n${inModule("")}\n; ---- MODULE Bad ----\nA ==\n====\n---- MODULE N ----\n====\n"`;
    const { modules, unparsed, diagnostics } = parseModules(text, 0);
    expect(modules.map(({ name }) => name.text)).toEqual(["M", "N"]);
    expect(unparsed.map(({ name }) => name)).toEqual(["Bad"]);
    expect(diagnostics).toEqual([]);
  });

  test("tokens and strings are listed in the order in which TLC interns them", () => {
    const interned = present(
      parseModules(inModule('(* c *) z == <<"y", 7, {"b" : a \\in {"x"}}, "y">>'), 0).internedByModule[0],
    );
    expect(interned.tokens.filter((token) => /^\w+$/.test(token))).toEqual(["M", "z", "7", "a"]);
    expect(interned.strings).toEqual(["y", "x", "b"]);
  });
});

describe("configurations", () => {
  test("have every section, in any layout", () => {
    const { config, interned } = parseConfig(
      `\uFEFFINIT I NEXT N SPECIFICATION S VIEW V SYMMETRY Y ALIAS A CHECK_DEADLOCK FALSE (* INIT J *)
       INVARIANT INVARIANTS a b PROPERTY p CONSTRAINT c ACTION_CONSTRAINTS d POSTCONDITION e INVARIANT f
       CONSTANTS K = {z, "s", {-1}} F(1, y) = TRUE Nat <- [Mod] Small I!c = [Mod] z \\o <- Join`,
      0,
    );
    expect(config).toMatchObject({ checkDeadlock: false, invariants: [{ text: "a" }, { text: "b" }, { text: "f" }] });
    expect(outline({ ...config, constants: [] })).toBe("(S I N V Y A a b f p c d e)");
    expect(config?.constants.map(outline)).toEqual([
      '(value K (set (modelValue z) "s" (set -1)))',
      "(value F 1 (modelValue y) (boolean value))",
      "(override Nat Mod Small)",
      "(value I!c Mod (modelValue z))",
      "(override \\o Join)",
    ]);
    expect(interned.tokens).toEqual(["z", "s", "y"]);
  });

  test("may have model values that are spelt like their keywords", () => {
    const { config } = parseConfig("CONSTANTS S = {INIT,\nNEXT} First = VIEW\nINIT I", 0);
    expect(config?.constants.map(outline)).toEqual([
      "(value S (set (modelValue INIT) (modelValue NEXT)))",
      "(value First (modelValue VIEW))",
    ]);
    expect(config?.init?.text).toBe("I");
  });

  test("may be a block in the module's file", () => {
    const text = `${inModule("")}\n---- CONFIG Other ----\nINIT A\n====\n---- CONFIG M ----\nINIT B\n====\n;`;
    const start = 10 + text.indexOf("B\n");
    expect(parseConfig(text, 10).config?.init).toEqual({ text: "B", span: { start, end: start + 1 } });
  });
});
