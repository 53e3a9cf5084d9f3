import { describe, expect, it } from "vitest";
import { checkClaims } from "../../../src/check/check.js";
import { type CheckOptions, compareExpectations } from "../../../src/index.js";
import { compileSpec, specsIn } from "../../support/models.js";

const FOLDER = "test/steps/memory";
const TRAPS = specsIn(`${FOLDER}/traps`).filter((file) => !file.includes("/refused/"));

async function expectModels(file: string, engine: CheckOptions["engine"]): Promise<void> {
  const { models } = compileSpec(file);
  expect(models).not.toEqual([]);
  for (const name of models) {
    const { model, diagnostics } = compileSpec(file, name);
    if (model?.chosen === undefined) throw new Error(diagnostics.map(({ message }) => message).join("\n"));
    const outcomes = compareExpectations(await checkClaims(model, { continue: true, engine }), model.chosen);
    const surprises = outcomes.filter(({ passed }) => !passed).map(({ text, message }) => `${text}: ${message}`);
    expect(surprises, name).toEqual([]);
  }
}

describe("a classic lock holds under `memory`, and its broken twin only without", { tags: "slow" }, () => {
  it.each(specsIn(`${FOLDER}/locks`))("%s", (file) => expectModels(file, "generated"));
});

describe("a trap of splitting has its verdict", () => {
  it.each(TRAPS)("%s", (file) => expectModels(file, "reference"));
  it.each(TRAPS)("%s, compiled", { tags: "slow" }, (file) => expectModels(file, "generated"));
});

describe("a spec that would get a wrong verdict is refused", () => {
  it.each(specsIn(`${FOLDER}/traps/refused`))("%s", (file) => {
    const { model, diagnostics } = compileSpec(file, "machine");
    expect(model).toBeUndefined();
    expect(diagnostics.find(({ severity }) => severity === "error")?.code).toMatch(/^E05[34]/);
  });
});
