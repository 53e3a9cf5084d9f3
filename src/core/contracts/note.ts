import type { Span } from "../base/source.js";
import { type CodeOf, type Remark, type RemarkDetails, remarkOn, rowOf } from "./remark.js";

/*
 * Makes the remarks of the group `note`. They change no exit status, even with `--strict`:
 *
 *     noteOn("branch never taken", { name: "Send", span, message: "Send never takes its `else`" })
 */

/** The span of a remark about the whole spec. */
export const NO_PLACE: Span = { start: 0, end: 0 };

interface NoteFacts extends RemarkDetails, Pick<Remark, "span" | "message"> {
  readonly name: string;
}

export function noteOn(code: CodeOf<"note">, { span, message, ...details }: NoteFacts): Remark {
  const claims = rowOf({ code })?.about === "one claim" ? [details.name] : [];
  return remarkOn(code, { claims, span, message, details });
}

/** Something that costs a search its speed, its workers or its disk. `span` is the expression that causes it. */
export interface Slowdown extends Pick<NoteFacts, "name" | "message"> {
  readonly span?: Span | undefined;
  /** True if it depends on the workers, the memory or a profile. Then the result has no note of it. */
  readonly mayVary?: boolean;
}

/** The name of the slowdown for a `WideStep`. */
export const WIDE_STEP = "branches";

/** True for a note on a variable or a monitor that keeps a search from ending. */
export function isGrowth({ code }: { readonly code: string }): boolean {
  return code === "variable grows" || code === "orders of calls grow";
}
