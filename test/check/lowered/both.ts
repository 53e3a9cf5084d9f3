import { expect, vi } from "vitest";
import { type CheckOptions, check } from "../../../src/check/check.js";
import type { Outline } from "../../../src/engine/outline.js";
import { comparable } from "../../tla/packed/modules.js";

/** Checks with lowering switched off or forced. */
export async function checkSwitched(how: "OFF" | "FORCE", model: Outline, options: CheckOptions = {}) {
  vi.stubEnv(`EVERYSTEP_${how}`, "lowering");
  return check(model, options).finally(() => vi.unstubAllEnvs());
}

/** Returns the result with forced lowering, which must be that without any. A model keeps its warnings. */
export async function checkForced(make: () => Outline, options: CheckOptions = {}) {
  const expected = await checkSwitched("OFF", make(), options);
  const result = await checkSwitched("FORCE", make(), options);
  expect(expected.engine.isLowered).toBeUndefined();
  expect(comparable(result)).toEqual(comparable(expected));
  return result;
}
