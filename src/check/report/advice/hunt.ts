import { isRequested } from "../../../core/contracts/cut.js";
import type { CheckResult } from "../../../core/contracts/result.js";
import type { HuntedAction, Obstacle } from "../../../core/contracts/search-counters.js";
import { formatCutReason, formatDuration, groupDigits, pluralize } from "../../../core/report/phrases.js";
import { formatTable, sanitize } from "../../../core/report/printable-text.js";
import { formatLine } from "../../../core/report/source-excerpt.js";
import type { Style } from "../../../core/report/style.js";
import { formatOneLine } from "../explain-violation.js";

/** Of the further conditions that have stopped an action, the report shows this many. */
const RAREST = 2;

/** Returns the verdict of a hunt without a find. It has no share, since nothing is covered. */
export function formatEmptyHuntLines(result: CheckResult, style: Style): string[] {
  const { cut, seconds } = result;
  const interrupted = `interrupted after ${formatDuration(seconds)}`;
  const end = cut ? `was ${isRequested(cut) ? interrupted : formatCutReason(cut)}` : "has nothing left to try";
  return [
    `${style.caution(style.strong("Incomplete"))}: the hunt found no violation, and ${end}.`,
    "That is no verdict: a hunt skips states and loops.",
    ...formatHuntLines(result),
  ];
}

/** A saved run may have no seed, and no counts. */
export function formatHuntLines({ seconds, seed, counts: { steps, depth }, hunt }: CheckResult): string[] {
  const time = `The hunt took ${formatDuration(seconds)}${seed === undefined ? "" : `, with --seed ${seed}`}.`;
  if (hunt === undefined || steps === 0) return [time];
  const work = `It took ${pluralize(steps, "step")}, and its longest run had ${groupDigits(depth - 1)}.`;
  const { lastNewSituation: last } = hunt;
  return [time, last === undefined ? work : `${work} It last found something new after ${pluralize(last, "step")}.`];
}

/** Lists how often a hunt has taken each action. After a find that has ended it, that says little. */
export function formatHuntedActions({ hunt, status, cut }: CheckResult, style: Style, isFull = false): string[] {
  const { actions = [] } = hunt ?? {};
  if (status === "fails" && !cut && !isFull && !actions.some(({ stoppedBy }) => stoppedBy)) return [];
  return [
    ...formatTable(actions.map(({ name, steps }) => [sanitize(name), groupDigits(steps)])),
    ...formatUntakenActions(actions, style, isFull).map((line) => `  ${line}`),
  ];
}

export function formatUntakenActions(actions: readonly HuntedAction[], style: Style, isFull = false): string[] {
  const untaken = actions.filter(({ steps }) => steps === 0);
  return untaken.flatMap(({ name, stoppedBy: [first, ...others] = [] }) => [
    `${style.caution(`${sanitize(name)} was never taken.`)} A deeper run may take it.`,
    ...(first ? [`  Most often, it stopped at ${formatObstacle(first)}`] : []),
    // The rarest conditions are those that a step meets after the others.
    ...others.slice(isFull ? 0 : -RAREST).map((other) => `  It also stopped at ${formatObstacle(other)}`),
  ]);
}

function formatObstacle(obstacle: Obstacle): string {
  return `${formatLine(obstacle)}: ${formatOneLine(obstacle.text)}`;
}

export function adviseAfterHunt({ status, cut }: CheckResult): string[] {
  if (status === "fails") return [];
  const next = cut ? "Hunt for longer, or check a smaller model" : "Check the model";
  return [`Next: ${next} without \`--hunt\`. Only that gives a verdict.`];
}
