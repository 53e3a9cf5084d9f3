import type { Span } from "../../../core/base/source.js";

/** Sentences that say what to do, with code in backquotes. */
export interface Suggestion {
  readonly text: string;
  readonly repair?: Repair | undefined;
  readonly followUp?: FollowUp | undefined;
}

/** What a terminal does with another command, and the page with a button. */
export interface FollowUp {
  readonly kind: "check" | "bounds" | "no deadlock";
}

/** The edit that a suggestion describes. */
export interface Repair {
  /** The text of a button. */
  readonly label: string;
  /** What it replaces in the spec. Without a span, the text is a line for the configuration. */
  readonly span?: Span;
  readonly text: string;
  /** The model to check after the edit. The text is empty if the spec has that model already. */
  readonly model?: string;
  /** True if only a check of all claims, which continues after the first failure, shows this one. */
  readonly isLaterFailure?: boolean;
}

/** Returns the text of the spec, or of the configuration, after a repair. */
export function applyRepair(old: string, { span, text }: Repair): string {
  if (span !== undefined) return old.slice(0, span.start) + text + old.slice(span.end);
  return `${old.replace(/\bCHECK_DEADLOCK\s+TRUE\b/g, "").trimEnd()}\n${text}\n`;
}
