import type { Cut } from "../engine/cut.js";
import { sanitize } from "./printable-text.js";

export { joinList as joinWords } from "../base/diagnostic.js";

/** `1,234,567` */
export function groupDigits(count: number): string {
  return String(count).replace(/\B(?=(\d{3})+$)/g, ",");
}

/** `1 state`, `2 states`, `0 states` */
export function pluralize(count: number, noun: string): string {
  return `${groupDigits(count)} ${noun}${count === 1 ? "" : "s"}`;
}

/** Formats a duration: `42 ms`, `1.25 s`, `12.3 s`, `3 min 05 s`, `2 h 07 min`. */
export function formatDuration(seconds: number): string {
  if (seconds < 0.9995) return `${Math.round(seconds * 1000)} ms`;
  if (seconds < 9.995) return `${seconds.toFixed(2)} s`;
  if (seconds < 59.95) return `${seconds.toFixed(1)} s`;
  const minutes = Math.floor(Math.round(seconds) / 60);
  const pad = (count: number): string => String(count).padStart(2, "0");
  if (minutes < 60) return `${minutes} min ${pad(Math.round(seconds) % 60)} s`;
  return `${Math.floor(minutes / 60)} h ${pad(minutes % 60)} min`;
}

/** Formats a time limit without rounding: `0.3 s`, `5 min 00 s`. */
export function formatTimeLimit(seconds: number): string {
  return seconds < 60 ? `${seconds} s` : formatDuration(seconds);
}

/** `300 MiB`, `1.5 GiB`, `12 KiB` */
export function formatSize(bytes: number): string {
  const [unit, name] = bytes >= 2 ** 30 ? [2 ** 30, "GiB"] : bytes >= 2 ** 20 ? [2 ** 20, "MiB"] : [2 ** 10, "KiB"];
  return `${Number((bytes / unit).toPrecision(3))} ${name}`;
}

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
  switch (cut.kind) {
    case "max-states":
      return `cut off at ${pluralize(cut.limit, "state")}`;
    case "max-depth":
      return `cut off at depth ${groupDigits(cut.limit)}`;
    case "time":
      return `cut off after ${formatTimeLimit(cut.seconds)}`;
    case "memory":
      return cut.limit === undefined
        ? "cut off when memory ran out"
        : `cut off at the memory limit of ${formatSize(cut.limit)}`;
    case "disk":
      return `cut off by a disk error (${sanitize(cut.reason)})`;
    case "cluster":
      return `cut off because ${sanitize(cut.reason)}`;
    case "interrupted":
      return cut.isBySpec ? "stopped by the spec" : "interrupted";
  }
}

/** Keeps the first `count` texts, and counts the others: `a`, `b`, `3 more`. A list of at most `most` stays whole. */
export function abridgeList(texts: readonly string[], count: number, most = count): readonly string[] {
  return texts.length <= most ? texts : [...texts.slice(0, count), `${texts.length - count} more`];
}
