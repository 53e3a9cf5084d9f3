import { isRequested } from "../../engine/cut.js";
import type { CheckResult } from "../../engine/result.js";
import { formatCutReason, formatDuration } from "../phrases.js";
import type { Style } from "../style.js";

/** Returns the verdict of a hunt without a find. It has no count, which would suggest that something is covered. */
export function formatEmptyHuntLines(result: CheckResult, style: Style): string[] {
  const { cut, seconds } = result;
  const interrupted = `interrupted after ${formatDuration(seconds)}`;
  const end = cut ? `was ${isRequested(cut) ? interrupted : formatCutReason(cut)}` : "has nothing left to try";
  return [
    `${style.caution(style.strong("Incomplete"))}: the hunt found no violation, and ${end}.`,
    "That means nothing: a hunt skips states and loops.",
    formatHuntLine(result),
  ];
}

/** A saved run may have no seed. */
export function formatHuntLine({ seconds, seed }: CheckResult): string {
  return `The hunt took ${formatDuration(seconds)}${seed === undefined ? "" : `, with --seed ${seed}`}.`;
}

export function adviseAfterHunt({ status, cut }: CheckResult): string[] {
  if (status === "fails") return [];
  const next = cut ? "Hunt for longer, or check a smaller model" : "Check the model";
  return [`Next: ${next} without \`--hunt\`. Only that gives a verdict.`];
}
