import { locationOf } from "../../core/base/module-location.js";
import type { Source, Span } from "../../core/base/source.js";
import { sanitize } from "../../core/report/printable-text.js";
import type { TlcFlags } from "./flags.js";

/** The codes by which `-tool` identifies messages. */
export const codes = {
  general: 1000,
  assumptionFalse: 2104,
  assumptionError: 2105,
  initialInvariant: 2107,
  initialProperty: 2108,
  invariant: 2110,
  invariantError: 2111,
  actionProperty: 2112,
  actionPropertyError: 2113,
  deadlock: 2114,
  temporalProperty: 2116,
  behaviour: 2121,
  backToState: 2122,
  assertion: 2132,
  starting: 2185,
  finished: 2186,
  searchMode: 2187,
  simulationMode: 2188,
  computingInitial: 2189,
  initial: 2190,
  initialWithRepetitions: 2191,
  checkingTemporal: 2192,
  success: 2193,
  depth: 2194,
  counts: 2199,
  progress: 2200,
  coverageStart: 2201,
  coverageEnd: 2202,
  simulationProgress: 2209,
  simulationCounts: 2210,
  state: 2217,
  stuttering: 2218,
  parsed: 2219,
  parsing: 2220,
  tautology: 2253,
  version: 2262,
  counterexample: 2264,
  checkedTemporal: 2267,
  initialProgress: 2269,
  postconditionFalse: 2404,
  postconditionError: 2405,
  actionCoverage: 2772,
  initialCoverage: 2773,
  parsingFailed: 3002,
} as const;

const CLASSES = { note: 0, error: 1, warning: 3, state: 4 } as const;
const PREFIXES = { note: "", error: "Error: ", warning: "Warning: ", state: "" } as const;

/** Writes messages in the form of TLC. */
export class Messages {
  readonly isFramed: boolean;

  constructor(
    private write: (text: string) => void,
    readonly flags: Pick<TlcFlags, "switches" | "suppressed">,
  ) {
    this.isFramed = flags.switches.has("-tool");
  }

  print(kind: keyof typeof CLASSES, code: number, text: string): void {
    if (kind !== "error" && this.flags.suppressed.has(code)) return;
    const lines = printable(text);
    if (!this.isFramed) this.write(`${PREFIXES[kind]}${lines}\n`);
    else this.write(`@!@!@STARTMSG ${code}:${CLASSES[kind]} @!@!@\n${lines}\n@!@!@ENDMSG ${code} @!@!@\n`);
  }

  /** Writes the messages of `print` at once, because each write is a message to the main thread. */
  together(print: () => void): void {
    const { write } = this;
    const parts: string[] = [];
    this.write = (text) => parts.push(text);
    try {
      print();
    } finally {
      this.write = write;
      write(parts.join(""));
    }
  }

  note(code: number, text: string): void {
    this.print("note", code, text);
  }

  error(code: number, text: string): void {
    this.print("error", code, text);
  }

  /** A warning that qualifies the verdict or the files. `-nowarning` does not hide it. */
  caution(text: string): void {
    this.print("warning", codes.general, text);
  }

  warning(text: string): void {
    if (!this.flags.switches.has("-nowarning")) this.caution(text);
  }

  /** A line outside all messages, like the output of `Print`. */
  line(text: string): void {
    this.write(`${printable(text)}\n`);
  }
}

/** The text of a spec can neither control a terminal nor forge a frame. */
function printable(text: string): string {
  return text.split("\n").map(sanitize).join("\n").replaceAll("@!@!@", "@!@ !@");
}

export function formatLocation(source: Source, span: Span): string {
  const { beginLine, beginColumn, endLine, endColumn, module } = locationOf(source, span);
  return `line ${beginLine}, col ${beginColumn} to line ${endLine}, col ${endColumn} of module ${module}`;
}

/** The local time, like `2026-01-31 12:15:00`. */
export function formatNow(): string {
  const now = new Date();
  return new Date(now.getTime() - 60_000 * now.getTimezoneOffset()).toISOString().slice(0, 19).replace("T", " ");
}

/** `03s`, `01min 05s`, `02h 07min` */
export function formatElapsed(milliseconds: number): string {
  const seconds = Math.floor(milliseconds / 1000);
  const two = (count: number): string => String(Math.floor(count)).padStart(2, "0");
  if (seconds < 60) return `${two(seconds)}s`;
  if (seconds < 3600) return `${two(seconds / 60)}min ${two(seconds % 60)}s`;
  return `${two(seconds / 3600)}h ${two((seconds / 60) % 60)}min`;
}
