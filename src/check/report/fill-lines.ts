import { widthOf } from "../../core/report/printable-text.js";
import { withoutStyle } from "../../core/report/style.js";

/** Columns of a report. Only a single value, or a line of the spec, makes a trace wider. */
export const REPORT_WIDTH = 100;

export function fits(line: string, width: number): boolean {
  return widthOf(withoutStyle(line)) <= width;
}

/** Joins as many items in each line as fit. A wider item has a line of its own. `indent` begins the later lines. */
export function fillLines(items: readonly string[], separator: string, width: number, indent = ""): string[] {
  const lines: string[] = [];
  for (const item of items) {
    const joined = lines.at(-1)?.concat(separator, item);
    if (joined !== undefined && fits(joined, width)) lines[lines.length - 1] = joined;
    else lines.push(lines.length === 0 ? item : indent + item);
  }
  return lines;
}

export function wrapWords(text: string, width: number): string[] {
  return fillLines(text.split(" "), " ", width);
}
