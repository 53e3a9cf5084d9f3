import type { InternalOptions } from "../../src/check/options.js";
import type { Outline } from "../../src/core/contracts/outline.js";
import type { CheckResult } from "../../src/core/contracts/result.js";
import { check } from "../../src/features/assembly/check.js";

/** Checks with random runs, as the command and the page do. */
export function checkThenWalk(model: Outline, options: InternalOptions = {}): Promise<CheckResult> {
  return check(model, { ...options, maySeekBugs: true });
}
