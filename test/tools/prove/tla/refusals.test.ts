import { expect, test } from "vitest";
import type { SpecInput } from "../../../../src/tla/core.js";
import { translate } from "../../../../src/tools/prove/tla/translate/translate.js";
import { Untranslatable } from "../../../../src/tools/prove/tla/translate/translation.js";
import { compileInput } from "../../../../src/tools/prove/tla/translated-proof.js";
import { inputOf } from "./beside-check.js";
import { smallInput, TRAPS } from "./traps.js";

/* A refusal that is lost can become a false proof. */

function refusalOf(input: SpecInput, every?: readonly string[]): string | undefined {
  try {
    return translate(compileInput(input).spec, { every }).refusedClaims[0]?.what;
  } catch (error) {
    if (error instanceof Untranslatable) return error.what;
    throw error;
  }
}

test.each([
  ["[][Next]_<<y, z>>", "omits `x`"],
  ["[][Next]_<<x, z, z>>", "omits `y`"],
  ["[][Next]_<<x, y>>", "omits `z`"],
])("the specification %s is refused", (box, reason) => {
  const body = `VARIABLES x, y, z\nNext == x' = y /\\ y' = z /\\ z' = x\nSpec == x = 0 /\\ y = 0 /\\ z = 1 /\\ ${box}`;
  expect(refusalOf(inputOf(body, "SPECIFICATION Spec"))).toContain(reason);
});

test("the translator refuses these traps", () => {
  const open = Object.entries(TRAPS).filter(([, [expected]]) => expected === "open");
  const refused = open.filter(([, [, small]]) => refusalOf(smallInput(small), small.every) !== undefined);
  expect(refused.map(([title]) => title)).toMatchInlineSnapshot(`
    [
      "a subscript that omits a variable",
      "a number compared with a string",
      "a largest natural number",
      "a named element of a varying set",
      "an assertion in a printed value",
      "a fold that looks into its result",
      "a fold that compares the elements of its result",
    ]
  `);
});
