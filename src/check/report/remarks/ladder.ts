import { formatBounds } from "../../../core/base/bounds.js";
import type { Bounded, CheckResult, Rung } from "../../../core/contracts/result.js";
import { formatDuration, joinWords, pluralize } from "../../../core/report/phrases.js";
import { sanitize } from "../../../core/report/printable-text.js";
import { hasFinder } from "../../../core/verdict/trace.js";
import { describeCoverage, formatScope } from "./coverage.js";
import { findDescribed } from "./described-search.js";

/* The lines about searches within bounds, beside the statement of coverage.ts: their failures and their progress. */

/** Returns the sentences that follow the verdict of bounds that the user has written, or of a report with `--full`. */
export function describeRungs(result: CheckResult): readonly string[] {
  const { bounded, status } = result;
  if (bounded === undefined) return [];
  const { last = [], rung, renumbered, isAlone } = bounded;
  if (status === "fails") {
    // The verdict names the finder.
    if (hasFinder(result)) return [];
    const shorter = last.length === 0 ? "" : ` Only runs with ${joinWords(last)} were searched for a shorter one.`;
    return [
      sanitize(bounded.events ? "The trace is real, but may not be the shortest." : `The trace is real.${shorter}`),
    ];
  }
  if (findDescribed(result) !== undefined) return describeCoverage(result, true);
  const hasSearch = (rung ?? renumbered ?? bounded.byEvents?.[0]) !== undefined;
  const goal = hasSearch ? "got far enough to receive a message" : "was complete, or got beyond the initial states";
  return isAlone ? [`No search within bounds ${goal}.`] : [];
}

/** @param counts those of the last search within bounds, as text */
export function formatLastSearch({ bounded, cut, seconds }: CheckResult, counts: string): string {
  const time = formatDuration(seconds);
  if (cut === undefined) return `${counts} within the bounds, in ${time}.`;
  const where = bounded?.last?.length ? ` with ${sanitize(joinWords(bounded.last))}` : "";
  return `The search${where} was stopped at ${counts}, after ${time} in all.`;
}

/** Returns a line for each search that has more states than that of `before`. */
export function describeNewRungs(bounded: Bounded, before: Bounded = {}): readonly string[] {
  const { rung, renumbered, idle } = bounded;
  if (idle) return [sanitize(`\`${formatBounds(idle)}\` cuts nothing, so the check goes on without bounds.`)];
  const ifLarger = (now?: Rung, last?: Rung) => (now && now.counts.states !== last?.counts.states ? [now] : []);
  return [...ifLarger(rung, before.rung), ...ifLarger(renumbered, before.renumbered)].map((each) => {
    // A variant may leave out any claim.
    const named = each.claims.filter((name) => name !== "deadlock");
    const ofVariant = named.length > 0 ? `no violation of ${joinWords(named, "or")}` : "no error";
    const finding = each.renumbered ? ofVariant : "no violation";
    return sanitize(`${finding} in any run ${formatScope(each)}: ${pluralize(each.counts.states, "state")}.`);
  });
}
