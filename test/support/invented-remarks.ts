import type { Span } from "../../src/core/base/source.js";
import type { Remark } from "../../src/core/contracts/remark.js";

/** Each level, and one that a later release might add, with the exit status of `--strict`. */
export const STRICT_STATUSES = { doubt: 1, open: 3, caveat: 0, assumption: 0, note: 0, omen: 0 } as const;

/** Returns a remark with a code that no part of the source knows. */
export function inventRemark(level: string, claims: readonly string[], span: Span = { start: 0, end: 1 }): Remark {
  // No command changes the case of code, so a test can look for the whole message.
  return { code: `invented ${level}`, level, claims, span, message: `\`moon\` casts an invented ${level}` };
}

export function inventRemarks(claims: readonly string[], span?: Span): Remark[] {
  return Object.keys(STRICT_STATUSES).map((level) => inventRemark(level, claims, span));
}
