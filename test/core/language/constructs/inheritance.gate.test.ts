import { describe, expect, it } from "vitest";
import { listUnmet } from "../../../../src/check/expectations.js";
import { interpret } from "../../../../src/core/interpreter/engine.js";
import { declaredModels } from "../../../../src/core/language/syntax/declared-models.js";
import { check, compile } from "../../../../src/index.js";
import { refusal } from "../../../support/meaning.js";

const SPEC = `spec S
const N = 2
const Step = 1
var x: 0..9 = 0
process P { a: when x < N  b: x += Step  goto a }
done when true
invariant Low: x <= 2
invariant Sane: x <= 8
`;

/** Returns what the model `b` expects, and what its check finds. */
async function meaningOf(models: string, constants: Record<string, string> = {}) {
  expect(refusal(SPEC + models)).toEqual([]);
  const { model } = compile(SPEC + models, { model: "b", constants });
  if (model?.chosen === undefined) throw new Error("no model");
  const { expectations, proofs, isReduced, bounds, comparison } = model.chosen;
  const result = await check(model, { continue: true });
  // Queries compile a copy of the spec.
  expect(interpret(model, []).query("N + Step", "value")).not.toHaveProperty("diagnostics");
  return {
    expectations: expectations.map(({ span: _, ...line }) => line),
    others: [proofs, isReduced, bounds, comparison],
    constants: result.constants.toSorted((one, other) => one.name.localeCompare(other.name)),
    counts: result.counts,
    unmet: listUnmet(result, model.chosen),
  };
}

describe("a model that builds on another", () => {
  it.each([
    [
      "model a with N = 1, Step = 2 { holds Low, Sane  states 3  steps 2  depth 3 }  model b like a with N = 3 { fails Low }",
      "model b with Step = 2, N = 3 { holds Sane  fails Low }",
    ],
    [
      "model b like c { }  model c like a with Step = 2 { }  model a with N = 3 { fails Low in 6 steps  holds Sane }",
      "model b with N = 3, Step = 2 { fails Low  holds Sane }",
    ],
    [
      'model a with N = 3 { fails Low  deadlock  proved Sane  compare "c" }  model b like a with N = 2 { holds Low }',
      "model b with N = 2 { holds Low }",
    ],
    ["model a { }  model b like a with N = 3 { fails Low }", "model b with N = 3 { holds Sane  fails Low }"],
    ["model a { reduced }  model b like a { states 5 }", "model b { reduced  holds Low, Sane  states 5 }"],
    ["model a with N = 1 { }  model b like a { }", "model b with N = 1 { }"],
    [
      "constraint C: x < 2  model a { }  model b like a { holds Low }",
      "constraint C: x < 2  model b { holds Sane within C  holds Low }",
    ],
    [
      "model a { memory sequential  atomic P.a  holds Low }  model b like a { memory tso  fence before P.b }",
      "model b { memory tso  atomic P.a  fence before P.b  holds Low }",
    ],
    ["model a { memory safe  atomic x }  model b like a { memory tso }", "model b { memory tso }"],
    [
      "model a { memory tso max N }  model b like a { fence before P.a }",
      "model b { memory tso max N  fence before P.a }",
    ],
  ])("%s", async (form, twin) => {
    expect(await meaningOf(form)).toEqual(await meaningOf(twin));
  });

  it("takes further constants", async () => {
    const form = await meaningOf("model a with N = 1, Step = 2 { holds Low }  model b like a { }", { N: "3" });
    expect(form).toEqual(await meaningOf("model b with Step = 2 { holds Low }", { N: "3" }));
  });

  it("is listed without a compilation", () => {
    expect(declaredModels(`${SPEC}model a { }  model b like a { }`)).toEqual(["a", "b"]);
  });

  it.each([
    ["model a like a { }", "E0654 the model `a` builds on itself: `a like a`"],
    [
      "model a like b { }  model b like c { }  model c like b { }",
      "E0654 the model `b` builds on itself: `b like c like b`",
    ],
    ["model a like nobody { }", "E0650 there is no model `nobody`"],
    ["model a { holds Lo }  model b like a { }", "Lo"],
  ])("refuses %s", (models, error) => {
    expect(refusal(SPEC + models)).toEqual([expect.stringContaining(error)]);
  });
});
