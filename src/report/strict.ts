/* What `check --strict` counts as a failure. */
import type { Diagnostic } from "../base/diagnostic.js";
import type { CheckResult } from "../engine/result.js";
import { pluralize } from "./phrases.js";

/** The warnings that a verdict may be about something other than what the user meant. docs/verdicts.md lists them. */
const DOUBTS = new Set([
  ...["W0104", "W0105", "W0106", "W0107"],
  ...["W0201", "W0202", "W0220", "W0221", "W0222"],
  ...["W0304", "W0305", "W0306"],
]);

export function isDoubt({ code }: Diagnostic): boolean {
  return DOUBTS.has(code);
}

/** Returns the codes of these warnings. A stale translation is no doubt if the user has chosen what to check. */
export function listDoubts(warnings: readonly Diagnostic[], hasChosenPlusCal: boolean): string[] {
  const codes = new Set(warnings.map(({ code }) => code));
  return [...codes].filter((code) => DOUBTS.has(code) && !(hasChosenPlusCal && code === "W0201"));
}

/** `2 findings`, `the warning W0201` */
export function listStrictFailures({ findings }: CheckResult, doubts: readonly string[]): string[] {
  const count = findings.filter(({ kind }) => kind !== "cut off by a constraint").length;
  return [...(count > 0 ? [pluralize(count, "finding")] : []), ...doubts.map((code) => `the warning ${code}`)];
}
