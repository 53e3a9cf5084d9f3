import { expect, vi } from "vitest";
import type { CheckOptions } from "../../../src/check/options.js";
import type { Outline } from "../../../src/core/contracts/outline.js";
import { check } from "../../../src/features/assembly/check.js";
import { comparable } from "../../tla/packed/modules.js";

/** The names that force unrolled and interned code. */
export const CODES = ["lowering", "interning"] as const;
export type Code = (typeof CODES)[number];

/** Checks with lowering switched off or forced. */
export async function checkSwitched(
  how: "OFF" | "FORCE",
  model: Outline,
  options: CheckOptions = {},
  code: Code = "lowering",
) {
  const variable = `EVERYSTEP_${how}`;
  const before = process.env[variable];
  vi.stubEnv(variable, code);
  return check(model, options).finally(() => vi.stubEnv(variable, before));
}

/** Returns the result with forced code, which must be that without any. A model keeps its warnings. */
export async function checkForced(make: () => Outline, options: CheckOptions = {}, code: Code = "lowering") {
  const expected = await checkSwitched("OFF", make(), options);
  const result = await checkSwitched("FORCE", make(), options, code);
  expect(expected.engine.isLowered).toBeUndefined();
  expect(comparable(result)).toEqual(comparable(expected));
  return result;
}
