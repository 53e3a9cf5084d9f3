import { expect, it } from "vitest";
import { causeOf } from "../../src/core/base/cause.js";
import { present } from "../../src/core/base/present.js";
import { isUnrefutedInside } from "../../src/core/verdict/grant-holds.js";
import { check } from "../../src/features/assembly/check.js";
import { compile } from "../../src/features/assembly/steps/compile.js";
import { compileTla } from "../../src/features/assembly/tla/index.js";
import { statusOfRefusal } from "../../src/features/assembly/tla/internal.js";

function compileWith(formula: string, config: string) {
  const text = `---- MODULE M ----
EXTENDS Naturals
VARIABLE x
Spec == x = 0 /\\ [][x' = x + 1]_x /\\ WF_x(x' = x + 1)
Small == x < 3
F == ${formula}
====`;
  return compileTla(text, { name: "M.tla", config: { name: "M.cfg", text: `${config} CONSTRAINT Small` } });
}

it.each([
  ["Spec /\\ []Small", "SPECIFICATION F", 255],
  ["Spec /\\ [][x' = 0]_x", "SPECIFICATION F", 151],
  ["TRUE\nG == F\nH == x' = x", "SPECIFICATION Spec INVARIANT G CONSTANT F <- H", 76],
])("TLC's status for %j does not depend on the message", (formula, config, status) => {
  const { diagnostics } = compileWith(formula, config);
  expect(statusOfRefusal(diagnostics.map((each) => ({ ...each, message: "" })))).toBe(status);
});

it.each([
  ['x = "a"', "mixed comparison"],
  ["<<x>> \\in Nat", "mixed membership"],
  ['x + "a" = 1', undefined],
])("the fault of %s has the cause %s, but its JSON has none", async (formula, cause) => {
  const { faults } = await check(present(compileWith(formula, "SPECIFICATION Spec INVARIANT F").model));
  const { fault } = present(faults[0]);
  expect(causeOf(fault)).toBe(cause);
  expect(JSON.stringify(fault)).not.toContain("mixed");
});

it("a property is unrefuted inside the constraints only after a complete search, whatever its reason", async () => {
  const model = present(compileWith("<>(x = 9)", "SPECIFICATION Spec PROPERTY F").model);
  const results = [await check(model), await check(model, { maxStates: 1 })];
  const claims = results.map((each) => ({ ...structuredClone(present(each.claims.at(-1))), reason: "" }));
  expect(claims.map(({ status }) => status)).toEqual(["undecided", "undecided"]);
  expect(claims.map(isUnrefutedInside)).toEqual([true, false]);
});

it("a property that renumbering decides loses the mark of an undecided one", async () => {
  const text = `spec S
var n: int = 0
var b: bool = false
fair action Count { n += 1 }
fair action Flip { b := not b }
constraint Small: n <= 3
property P: always eventually b
`;
  const { claims } = await check(present(compile(text).model));
  expect(claims.at(-1)).toMatchObject({ name: "P", status: "holds", holdsWithout: ["Small"] });
  expect(claims.at(-1)).not.toHaveProperty("isUnrefutedInside");
});

it.each([
  ["9007199254740991 * size({1, 2})", "limit of checker"],
  ["size(powerset(1..40))", "limit of checker"],
  ["1 div size({1} \\ {1})", undefined],
])("the error of the constant %s has the cause %s", (value, cause) => {
  const [found] = compile(`spec S\nconst N = ${value}\nassume N > 0\nvar n: 0..1 = 0\n`).diagnostics;
  expect([found?.code, causeOf(found)]).toEqual(["E0653", cause]);
});
