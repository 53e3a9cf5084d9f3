import { expect, test } from "vitest";
import { present } from "../../../src/core/base/present.js";
import { compileTla } from "../../../src/features/assembly/tla/index.js";
import { checkForced } from "./both.js";

/** Each of 40 definitions uses the one before twice. */
function chain(first: string, step: (before: string) => string): string {
  return `LET a0 == ${first} ${Array.from({ length: 40 }, (_, at) => `a${at + 1} == ${step(`a${at}`)}`).join(" ")} IN`;
}

test.each([
  ["numbers", `${chain("x + 1", (a) => `(2 * ${a} + 2 * ${a}) % 3`)} a40 = (x + 1) % 3`],
  ["truths", `${chain("x >= 0", (a) => `IF x < 5 /\\ ${a} THEN ${a} ELSE x = 7`)} a40`],
  ["UNION", `${chain("{x}", (a) => `UNION {${a}, ${a}}`)} x \\in a40`],
  ["unions", `${chain("{x}", (a) => `${a} \\cup ${a}`)} x \\in a40`],
])("interned code evaluates each definition in a chain of %s once", async (_, claim) => {
  const text = `---- MODULE M ----
EXTENDS Naturals
VARIABLE x
Init == x = 0
Next == x' = (x + 1) % 3
Claim == ${claim}
====`;
  const config = { name: "M.cfg", text: "INIT Init NEXT Next INVARIANT Claim" };
  const model = () => present(compileTla(text, { name: "M.tla", config }).model);
  expect(await checkForced(model, {}, "interning")).toMatchObject({ status: "holds", counts: { states: 3 } });
});
