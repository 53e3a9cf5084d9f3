import type { Gap } from "../../../core/contracts/remarks/gap.js";
import { sanitize } from "../../../core/report/printable-text.js";
import { plain, type Style } from "../../../core/report/style.js";

/** Formats the verdict of runs or tests that have found nothing, but are not about all that is written. */
export function formatUndecided(gaps: readonly Gap[], style: Style = plain): string {
  const reasons = gaps.map(({ reason }) => reason).join(", and ");
  const repairs = [...new Set(gaps.map(({ repair }) => repair))].join(" ");
  return `${style.caution(style.strong("Undecided"))}: ${sanitize(`nothing has failed, but ${reasons}. ${repairs}`)}`;
}
