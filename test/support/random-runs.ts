import { check } from "../../src/agenda/check.js";
import type { InternalOptions } from "../../src/check/options.js";
import type { Outline } from "../../src/engine/outline.js";
import type { CheckResult } from "../../src/engine/result.js";

/** Checks with random runs, as the command and the page do. */
export function checkThenWalk(model: Outline, options: InternalOptions = {}): Promise<CheckResult> {
  return check(model, { ...options, maySeekBugs: true });
}
