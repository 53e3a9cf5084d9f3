import { expect } from "vitest";
import type { Model } from "../../src/core/language/model.js";
import { type CheckOptions, type CheckResult, check } from "../../src/index.js";
import { difference } from "../core/language/random/compare.js";
import { diskIfForced } from "./forced-archive.js";

/** Expects the same result from both engines, and returns it. The compiled engine has three shards. */
export async function sameResults(model: Model, options: CheckOptions = {}): Promise<CheckResult> {
  const reference = await check(model, { ...options, engine: "reference" });
  const result = await check(model, { ...diskIfForced(), ...options, engine: "generated", memory: 2 ** 34 });
  expect(result.engine.name).toBe("generated");
  expect(difference({ result: reference }, { result })).toBeUndefined();
  return result;
}
