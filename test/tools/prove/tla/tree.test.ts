import { expect, test } from "vitest";
import {
  and,
  call,
  collection,
  comprehension,
  ERROR,
  exists,
  FAILED_ASSERTION,
  FALSE,
  fieldOf,
  infix,
  letIn,
  make,
  named,
  natural,
  not,
  site,
  TRUE,
} from "../../../../src/tools/prove/tla/translate/code.js";
import type { Block } from "../../../../src/tools/prove/tla/translate/lines.js";
import type { Code } from "../../../../src/tools/prove/tla/translate/node.js";
import { lengthOf, printLines } from "../../../../src/tools/prove/tla/translate/print.js";
import { pick } from "../../../../src/tools/prove/tla/translate/statements.js";
import { translate } from "../../../../src/tools/prove/tla/translate/translate.js";
import { freeNames, isSameCode, substitute } from "../../../../src/tools/prove/tla/translate/walk.js";
import { compileInput } from "../../../../src/tools/prove/tla/translated-proof.js";
import { smallInput } from "./traps.js";

const [x, y, z, s] = [named("x"), named("y"), named("z"), named("s")];
const span = { start: 1, end: 2 };
const head = (pattern: Code, set: Code) => ({ pattern, set });
const print = (value: Code) =>
  printLines([{ kind: "assume", value }]).text.slice("spec Translated\nassume ".length, -1);
const fold = (initial: Code, set: Code, step: Code) =>
  make({ kind: "fold", pattern: y, heads: [head(x, set)], parts: [initial, step] });
const arm = (pattern: Code, result: Code) => make({ kind: "arm", pattern, parts: [result] });

test.each<[string, (inside: Code) => Code]>([
  ["an operand", (inside) => not(infix("==", x, inside))],
  ["a head", (inside) => exists([head(x, s), head(y, inside)], TRUE)],
  ["a guard", (inside) => comprehension("image", x, [head(x, s)], inside)],
  ["an unused value", (inside) => letIn(x, inside, TRUE)],
  ["a site", (inside) => site(inside, span)],
])("a tree has the facts of %s", (_, around) => {
  const none = { hasError: false, hasAssertion: false, dependsOnCut: false };
  const cut = make({ kind: "forall", heads: [head(x, s)], isCut: true, parts: [x] });
  expect(around(z)).toMatchObject({ ...none, length: print(around(z)).length });
  expect(around(ERROR)).toMatchObject({ ...none, hasError: true });
  expect(around(FAILED_ASSERTION)).toMatchObject({ ...none, hasError: true, hasAssertion: true });
  expect(around(cut)).toMatchObject({ ...none, dependsOnCut: true });
  expect(substitute(around(z), "z", ERROR).hasError).toBe(true);
});

test("only an error after a false conjunct is dropped", () => {
  expect([and([FALSE, ERROR]).hasError, and([ERROR, FALSE]).hasError]).toEqual([false, true]);
});

test.each<[string, Code, string]>([
  ["z.x", fieldOf(x, "x"), "x"],
  ["(exists x in z: x)", exists([head(x, x)], x), "x"],
  ["(exists x in s, y in x: y)", exists([head(x, s), head(y, x)], y), "s"],
  ["(exists y in z, x in s: x)", exists([head(y, x), head(x, s)], x), "s x"],
  ["{x for (x, y) in s when y}", comprehension("image", x, [head(collection("tuple", [x, y]), s)], y), "s"],
  ["(let x = z: x)", letIn(x, x, x), "x"],
  ["(fold y = z for x in y: x)", fold(x, y, x), "x y"],
  ["(fold y = s for x in s: (x + y))", fold(s, s, infix("+", x, y)), "s"],
  [
    "(match s { A(x): x, B: z })",
    make({ kind: "match", parts: [s, arm(call("A", [x]), x), arm(call("B", []), x)] }),
    "A B s x",
  ],
])("only a free x becomes z in %s", (replaced, code, names) => {
  expect([...freeNames(code)].sort().join(" ")).toBe(names);
  expect(print(substitute(code, "x", z))).toBe(replaced);
});

test("a substitution lets no binder capture a name", () => {
  expect(() => substitute(exists([head(y, s)], x), "x", y)).toThrow("captures");
});

test("trees are the same only if all their nodes are", () => {
  const linear = (factor: number, offset: number) => make({ kind: "linear", factors: [factor], offset, parts: [x] });
  const trees = () => [
    ...[named("x"), named("y"), call("x", []), natural(1), natural(2), fieldOf(x, "a"), fieldOf(x, "b")],
    ...[infix("+", x, y), infix("-", x, y), infix("+", y, x), linear(2, 1), linear(3, 1), linear(2, 2)],
    ...[exists([head(x, s)], x), exists([head(y, s)], x), exists([head(x, z)], x), letIn(x, s, x), letIn(y, s, x)],
    ...["a", "b"].map((field) => make({ kind: "record", fields: [field], parts: [x] })),
  ];
  for (const [i, a] of trees().entries())
    expect(
      trees().flatMap((b, j) => (isSameCode(a, b) ? j : [])),
      print(a),
    ).toEqual([i]);
});

test("each use of a site gets its offsets", () => {
  const doubted = site(not(x), span, "why");
  const body: Block = [{ kind: "when", condition: and([doubted, doubted]), span }];
  const { text, sites } = printLines([{ kind: "init", body }]);
  expect(sites.map(({ start, end, doubt }) => [text.slice(start, end + 1), doubt])).toEqual([
    ["(not x) ", "why"],
    ["(not x))", "why"],
    ["when ((not x) and (not x));\n", undefined],
  ]);
  expect(lengthOf(body)).toBe(text.slice(text.indexOf("{"), -1).length);
});

test("a tree can be deeper than the stack", () => {
  const deep = (leaf: Code) => Array.from({ length: 20_000 }).reduce<Code>(not, leaf);
  const replaced = substitute(deep(x), "x", y);
  expect(isSameCode(replaced, deep(y))).toBe(true);
  expect(print(replaced)).toHaveLength(120_001);
});

test("a shared part is visited once", () => {
  const wide = Array.from({ length: 50 }).reduce<Code>((half) => infix("+", half, half), x);
  expect([...freeNames(substitute(wide, "x", y))]).toEqual(["y"]);
});

test("to build a variant is no use of a pattern with that variant", () => {
  const kindsWith = (stored: Code) =>
    pick([head(call("A", [x]), s)], span, [
      { kind: "when", condition: x, span },
      { kind: "assign", target: z, value: call("A", [stored]), span },
    ]).map(({ kind }) => kind);
  expect([kindsWith(x), kindsWith(y)]).toEqual([["pick"], ["when", "assign"]]);
});

test.each([
  ["N % 2 = 0", true],
  ["N \\in {2, 4}", true],
  ["{N, Nil} # {3, Nil}", true],
  ["4 % (N - 1) = 0", false],
  ["<<1, 2>>[N] = 2", false],
  ["CASE N = 2 -> TRUE", false],
  ["N = 2 \\/ \\E k \\in Nat : N = 2 * k", false],
  ["(IF N > 5 THEN Nil ELSE N) + 1 > 0", false],
  ["(IF N > 5 THEN Nil ELSE [a |-> N]).a > 0", false],
])("the assumption %s is used: %s", (assumption, isUsed) => {
  const declarations = `CONSTANTS N, Nil ASSUME ${assumption}`;
  const { spec } = compileInput(smallInput({ declarations, inv: "x < N", config: "CONSTANTS N = 2 Nil = Nil" }));
  expect(translate(spec, { every: ["N"] }).assumptions).toMatchObject([{ isUsed }]);
});
