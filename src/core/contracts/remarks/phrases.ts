import type { Cut } from "../cut.js";
import type { FaultResult } from "../result.js";

/*
 * The phrases that messages of remarks share with reports, like `cut off at 1,000 states`. Names in them are as in the
 * spec. A report makes them safe to print.
 */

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

export function describeCut(cut: Cut): string {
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
      return `cut off by a disk error (${cut.reason})`;
    case "cluster":
      return `cut off because ${cut.reason}`;
    case "interrupted":
      return "interrupted";
    case "endless":
      return "stopped because the spec has infinitely many states";
    case "exit":
      return "stopped by the spec";
  }
}

/** Keeps the first `count` texts, and counts the others: `a`, `b`, `3 more`. A list of at most `most` stays whole. */
export function abridgeList(texts: readonly string[], count: number, most = count): readonly string[] {
  return texts.length <= most ? texts : [...texts.slice(0, count), `${texts.length - count} more`];
}

/** `an assertion in Add(1)`, `2 assertions`, `an error of the spec`. `placeOf` names what was evaluated. */
export function nameFaults(faults: readonly FaultResult[], placeOf: (fault: FaultResult) => string): string[] {
  const named = faults.filter(({ fault }) => fault.kind === "assert").map((each) => `an assertion in ${placeOf(each)}`);
  const errors = faults.length - named.length;
  const names = named.length > 1 ? [pluralize(named.length, "assertion")] : named;
  return errors === 0 ? names : [...names, errors === 1 ? "an error of the spec" : `${errors} errors of the spec`];
}

/** Returns source text on one line, without comments and with single spaces. */
export function withoutLayout(text: string): string {
  return text
    .replace(/\/\/[^\n]*/g, "")
    .replace(/\s+/g, " ")
    .trim();
}

/** Turns a sentence that does not begin with a name into the message of a remark. */
export function toClause(sentence: string): string {
  return sentence.charAt(0).toLowerCase() + sentence.slice(1).replace(/\.$/, "");
}
