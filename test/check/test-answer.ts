import { check } from "../../src/agenda/check.js";
import { present } from "../../src/base/present.js";
import type { InternalOptions } from "../../src/check/options.js";
import { compareModel } from "../../src/check/test-answer.js";
import { modelOf } from "../support/spec.js";

export async function test(text: string, more: InternalOptions = {}) {
  const model = modelOf(text);
  const tested = present(model.chosen);
  const result = await check(model, { continue: true, tested, ...more });
  return { result, model, tested, ...compareModel(result, tested) };
}
