import { isRequested } from "../../../core/contracts/cut.js";
import type { CheckResult, ClaimResult } from "../../../core/contracts/result.js";
import { formatCutReason, formatDuration, groupDigits, pluralize } from "../../../core/report/phrases.js";
import { isGranted } from "../../../core/verdict/grant-holds.js";
import { hasFinder } from "../../../core/verdict/trace.js";
import { fillLines } from "../fill-lines.js";
import { describeCoverage, describeGrowth } from "../remarks/coverage.js";
import { describeRungs, formatLastSearch } from "../remarks/ladder.js";
import { formatVariant, shownCountsOf } from "../remarks/renumbering.js";
import { formatUnchecked } from "../unchecked-claims.js";
import { hasCountsInHeadline } from "./headline.js";

/*
 * The lines that say how much a check has covered:
 *
 *     825 states (3 initial), 2,550 transitions, depth 35 so far, in 420 ms.
 *     Then 1,000 random runs of 52,000 steps in all found no violation.
 */

/** The width of a line that is not wrapped. */
export const BRIEF_WIDTH = 120;

/** Returns what follows the headline of a check that is cut off. */
export function formatBriefBasis(result: CheckResult): readonly string[] {
  const { counts, seconds, walks, bounded } = result;
  if (hasFinder(result))
    return [`${pluralize(counts.states, "state")}, depth ${counts.depth}, in ${formatDuration(seconds)}.`];
  const coverage = walks?.isUnconfirmed ? formatWalkLines(result) : describeCoverage(result);
  const growth = describeGrowth(result);
  const joined = fillLines(growth, " ", BRIEF_WIDTH);
  return [
    ...(coverage.length === 0 && bounded?.isAlone ? describeRungs(result) : coverage).flatMap(wrapBriefly),
    ...(hasCountsInHeadline(result) ? [] : wrapBriefly(formatBasis(result))),
    ...joined.flatMap(wrapBriefly),
  ];
}

/** Keeps the indentation, and code in backquotes whole. */
export function wrapBriefly(line: string): readonly string[] {
  return fillLines(line.match(/^\s*(?:`[^`]*`|\S)+|(?:`[^`]*`|\S)+/g) ?? [], " ", BRIEF_WIDTH, "    ");
}

export function formatWalkLines({ walks, status, cut, claims }: CheckResult): string[] {
  if (walks === undefined || cut === undefined) return [];
  if (walks.isUnconfirmed)
    return ["Then a random run met a violation, but its replay was stopped. To look for it again, use `simulate`."];
  const runs = `${pluralize(walks.runs, "random run")} of ${pluralize(walks.steps, "step")} in all`;
  if (status === "fails") return [`The search was ${formatCutReason(cut)}. The check also took ${runs}.`];
  const open = claims.filter((claim) => claim.kind !== "deadlock" && claim.status === "undecided");
  const isChecked = ({ kind, name }: ClaimResult) => walks.checked?.includes(name) ?? kind.endsWith("invariant");
  const unchecked = open.filter((claim) => !isChecked(claim)).map(({ name }) => name);
  const found = open.some(isChecked) ? "violation" : "deadlock or error";
  const when = isRequested(cut) ? "" : "Then ";
  return [[`${when}${runs} found no ${found}.`, ...formatUnchecked(unchecked, false)].join(" ")];
}

/** `825 states (3 initial), 2,550 transitions, depth 35, in 420 ms.` */
export function formatBasis(result: CheckResult): string {
  const counts = shownCountsOf(result);
  const initial = counts.initial > 1 ? ` (${groupDigits(counts.initial)} initial)` : "";
  const outside = counts.outside > 0 ? `, ${groupDigits(counts.outside)} more outside` : "";
  const states = `${pluralize(counts.states, "state")}${initial}${outside}`;
  const found = `${states}, ${pluralize(counts.steps, "transition")}, depth ${groupDigits(counts.depth)}`;
  if (result.bounded?.isAlone) return formatLastSearch(result, found);
  const change = result.renumbering && formatVariant(result.renumbering);
  const past = result.claims.some(isGranted) ? result.countsAfterDeadlock : undefined;
  const scope = change ?? (past ? ` up to the deadlock, and ${pluralize(past.states, "state")} in all` : " so far");
  return `${found}${result.exact ? "" : scope}, in ${formatDuration(result.seconds)}.`;
}
