import { expect } from "vitest";
import type { Model } from "../../../src/core/language/model.js";
import { check, compile } from "../../../src/index.js";
import { textOf } from "../../support/models.js";

export type Constants = Readonly<Record<string, number | boolean>>;

export const EVERY_SET = "{s in powerset(Node): size(s) <= F}";

/** Returns a spec of specs/byzantine/ up to its narration. It has no models, so a check decides every claim. */
export function shipped(name: string): string {
  return edited(textOf(`specs/byzantine/${name}.steps`), /^narration .*/ms, "");
}

export function edited(text: string, before: string | RegExp, after: string): string {
  expect(text).toMatch(before);
  return text.replace(before, after);
}

export function modelWith(text: string, values: Constants): Model {
  const constants = Object.fromEntries(Object.entries(values).map(([name, value]) => [name, String(value)]));
  const { model, diagnostics } = compile(text, { constants });
  if (model === undefined) throw new Error(diagnostics.map(({ message }) => message).join("\n"));
  return model;
}

export async function statusOf(text: string, constants: Constants, ...claims: string[]): Promise<string> {
  const { status, faults } = await check(modelWith(text, constants), { claims });
  expect(faults).toEqual([]);
  return status;
}
