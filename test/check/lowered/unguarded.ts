import { vi } from "vitest";
import { LoweredGuard } from "../../../src/check/lowered/guard.js";
import type { CheckOptions } from "../../../src/check/options.js";
import type { Outline } from "../../../src/core/contracts/outline.js";
import { checkForced } from "./both.js";

/** Like `checkForced` for interned code. The guard takes no samples, which would cover all of a small search. */
export async function checkUnguarded(make: () => Outline, options: CheckOptions = {}) {
  const samples = vi.spyOn(LoweredGuard.prototype, "wantsSample").mockReturnValue(false);
  return checkForced(make, options, "interning").finally(() => samples.mockRestore());
}
