import type { Cut } from "../contracts/cut.js";
import { describeCut, groupDigits, pluralize } from "../contracts/remarks/phrases.js";
import { sanitize } from "./printable-text.js";

export { joinList as joinWords } from "../base/diagnostic.js";
export {
  abridgeList,
  formatDuration,
  formatSize,
  formatTimeLimit,
  groupDigits,
  pluralize,
} from "../contracts/remarks/phrases.js";

/** Returns `after 2 steps` for a trace of 3 states, and `in an initial state` for one of 1. */
export function formatAfterSteps(states: number): string {
  return states <= 1 ? "in an initial state" : `after ${pluralize(states - 1, "step")}`;
}

/** Joins the lines of a report, with an empty line between blocks. */
export function joinBlocks(blocks: readonly (readonly string[])[]): string {
  const full = blocks.filter((lines) => lines.length > 0);
  return `${full.map((lines) => lines.map(withoutMiddle).join("\n")).join("\n\n")}\n`;
}

const MAX_LINE_LENGTH = 100_000;
const KEPT_LENGTH = 500;

/** Shortens each line that has a huge value. */
function withoutMiddle(text: string): string {
  if (text.length <= MAX_LINE_LENGTH) return text;
  const shorten = (line: string): string => {
    const omitted = `${groupDigits(line.length - 2 * KEPT_LENGTH)} more characters`;
    return `${line.slice(0, KEPT_LENGTH)} … ${omitted} … ${line.slice(-KEPT_LENGTH)}`;
  };
  return text
    .split("\n")
    .map((line) => (line.length > MAX_LINE_LENGTH ? shorten(line) : line))
    .join("\n");
}

export function formatCutReason(cut: Cut): string {
  return sanitize(describeCut(cut));
}
