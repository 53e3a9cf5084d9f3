import type { CheckResult } from "everystep";
import type { SpecInput } from "../types.js";

/** The data that `everystep check --format html` writes into the page. */
export interface SavedRun {
  readonly spec: SpecInput;
  readonly result: CheckResult;
}

/** Returns the run that is embedded in the page, if any. */
export function savedRun(): SavedRun | undefined {
  const text = document.getElementById("run")?.textContent;
  return text ? JSON.parse(text) : undefined;
}
