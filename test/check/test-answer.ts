import type { InternalOptions } from "../../src/check/options.js";
import { compareModel } from "../../src/check/test-answer.js";
import { present } from "../../src/core/base/present.js";
import { check } from "../../src/features/assembly/check.js";
import { modelOf } from "../support/spec.js";

export async function test(text: string, more: InternalOptions = {}) {
  const model = modelOf(text);
  const tested = present(model.chosen);
  const result = await check(model, { continue: true, tested, ...more });
  return { result, model, tested, ...compareModel(result, tested) };
}
