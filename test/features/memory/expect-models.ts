import { expect } from "vitest";
import { checkClaims } from "../../../src/check/check-claims.js";
import { type CheckOptions, compareExpectations } from "../../../src/index.js";
import { compileSpec, specsIn } from "../../support/models.js";

export const FOLDER = "test/features/memory";
export const TRAPS = specsIn(`${FOLDER}/traps`).filter((file) => !file.includes("/refused/"));

export async function expectModels(file: string, engine: CheckOptions["engine"]): Promise<void> {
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
