import { expect, test } from "vitest";
import { present } from "../../../src/core/base/present.js";
import type { Outline } from "../../../src/core/contracts/outline.js";
import { check } from "../../../src/features/assembly/check.js";
import { modelOf } from "../../support/spec.js";
import { modelOf as moduleOf } from "../../tla/packed/modules.js";

async function partsOf(model: Outline): Promise<string[]> {
  const { claims } = await check(model, { engine: "reference" });
  const { parts } = present(claims.find(({ name }) => name === "I")?.why);
  return parts.map(({ text, value }) => `${text} is ${JSON.stringify(value)}`);
}

const SPEC = `spec S
  channel c of 1..2 max 1
  var turn: 1..2 = 1
  var s: set of 1..2 = {}
  action A(i in 1..2) { when turn == i  turn := 3 - i }
  action Get { receive m from c  turn := m }
  action Fill { send 1 to c  send 2 to c }
  action Any(x in s) { skip }
  process P(i in 1..2) { a: when turn > i }`;

test.each([
  ["forall i in 1..2: enabled A(i)", "A(2): when turn == i is false"],
  ["forall i in 1..2: enabled A(3 - i)", "A(2): when turn == i is false"],
  ["enabled A(2)", "turn is 1"],
  ["enabled P(2)", "P(2): when turn > i is false"],
  ["enabled Get", "Get can receive m from c is false"],
  ["enabled Fill", "Fill can send 2 to c is false"],
  ["enabled Any(_)", "Any can pick x in s is false"],
])("`%s` is explained by `%s`", async (claim, part) => {
  expect(await partsOf(modelOf(`${SPEC}\ninvariant I: ${claim}`))).toContain(part);
});

test("a step that is enabled has no false guard", async () => {
  expect(await partsOf(modelOf(`${SPEC}\ninvariant I: not enabled A(_)`))).toEqual(["enabled A(_) is true"]);
});

test.each([
  ["A(2)", ["x = 2 is false"]],
  ["A(2) \\/ A(3)", ["x = 2 is false", "x = 3 is false"]],
  ["(A(1) \\/ A(2)) /\\ x' = 7", []],
])("`ENABLED (%s)` of TLA+ is explained by its false guards", async (action, guards) => {
  const body = `VARIABLE x  Init == x = 1  A(n) == x = n /\\ x' = n  Next == A(1)  I == ENABLED (${action})`;
  const parts = await partsOf(moduleOf(body, "INVARIANT I"));
  expect(parts.filter((part) => part.startsWith("x = "))).toEqual(guards);
});
