/* What `check --strict` counts as a failure. */

import type { Diagnostic } from "../../core/base/diagnostic.js";
import type { RemarkLevel } from "../../core/contracts/remark.js";
import type { CheckResult, Status } from "../../core/contracts/result.js";
import { joinWords, pluralize } from "../../core/report/phrases.js";
import type { Style } from "../../core/report/style.js";
import { levelOf, strictStatusOf } from "./remarks/levels.js";
import { listUnaccepted } from "./remarks/of-tests.js";
import { levelOfWarning, type Warning } from "./remarks/of-warnings.js";
import { remarksOf } from "./remarks/remarks.js";

export function isDoubt({ code }: Diagnostic): boolean {
  return levelOfWarning({ code }) !== undefined;
}

/**
 * Returns the status of a check under `--strict`. A pass within constraints is incomplete.
 *
 * @param accepting the text whose `@accept` comments count
 */
export function strictStatusOfCheck(result: CheckResult, warnings: readonly Warning[], accepting = ""): Status {
  const statuses = [result.status, strictStatusOf(listUnaccepted(remarksOf(result, warnings), accepting))];
  if (statuses.includes("fails")) return "fails";
  const isBounded = result.bounded?.isAlone || result.claims.some(({ within }) => within.length > 0);
  return isBounded || statuses.includes("incomplete") ? "incomplete" : "holds";
}

/** Says why `--strict` changes the status. */
export function formatStrictLines(
  result: CheckResult,
  given: readonly Warning[],
  style: Style,
  accepting = "",
): string[] {
  if (result.status === "fails") return [];
  const remarks = listUnaccepted(remarksOf(result), accepting);
  const isCounted = (each: Warning): boolean =>
    listUnaccepted(remarksOf(result, [each]), accepting).length > remarks.length;
  const warnings = given.filter(isCounted);
  const count = remarks.filter((each) => levelOf(each) === "doubt").length;
  const failures = [...(count > 0 ? [pluralize(count, "finding")] : []), ...nameDoubtfulWarnings(warnings)];
  const verb = failures.length > 1 || count > 1 ? "count" : "counts";
  if (failures.length > 0) return [`${style.bad("Strict")}: ${joinWords(failures)} ${verb} as a failure.`];
  const isOpen = strictStatusOf(remarks) === "incomplete";
  const isWithinBounds = result.bounded?.isAlone && result.status === "holds";
  if (!isOpen && !isWithinBounds && result.counts.outside === 0) return [];
  const cause = isOpen ? "an undecided finding" : `a pass within ${isWithinBounds ? "bounds" : "a constraint"}`;
  return [`${style.caution("Strict")}: ${cause} counts as incomplete.`];
}

/** Returns the sentences of a headline about warnings. A misread operator can also be the cause of a failure. */
export function formatWarningSentences(
  warnings: readonly Warning[],
  { isHolding }: { readonly isHolding: boolean },
): string[] {
  const doubts = isHolding ? nameDoubtfulWarnings(warnings) : [];
  const caveats = nameDoubtfulWarnings(warnings, "caveat");
  return [
    ...(doubts.length > 0 ? [`The verdict is in doubt because of ${joinWords(doubts)}.`] : []),
    ...(caveats.length > 0 ? [`The spec may not say what you mean: see ${joinWords(caveats)}.`] : []),
  ];
}

/** `the warning W0201` */
export function nameDoubtfulWarnings(warnings: readonly Warning[], level: RemarkLevel = "doubt"): string[] {
  const doubts = warnings.filter((each) => levelOfWarning(each) === level);
  return [...new Set(doubts.map(({ code }) => `the warning ${code}`))];
}
