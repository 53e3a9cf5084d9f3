/* What `check --strict` counts as a failure. */
import type { Diagnostic } from "../base/diagnostic.js";
import type { CheckResult } from "../engine/result.js";
import { pluralize } from "./phrases.js";
import { levelOfWarning, withoutAccepted } from "./remarks/of-warnings.js";

export function isDoubt({ code }: Diagnostic): boolean {
  return levelOfWarning({ code }) !== undefined;
}

/** Returns the codes of these warnings. A stale translation is no doubt if the user has chosen what to check. */
export function listDoubts(warnings: readonly Diagnostic[], hasChosenPlusCal: boolean): string[] {
  const codes = new Set(withoutAccepted(warnings, hasChosenPlusCal ? "file" : undefined).map(({ code }) => code));
  return [...codes].filter((code) => levelOfWarning({ code }) === "doubt");
}

/** `2 findings`, `the warning W0201` */
export function listStrictFailures({ findings }: CheckResult, doubts: readonly string[]): string[] {
  const count = findings.filter(({ kind }) => kind !== "cut off by a constraint").length;
  return [...(count > 0 ? [pluralize(count, "finding")] : []), ...doubts.map((code) => `the warning ${code}`)];
}
