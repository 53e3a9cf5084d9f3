import type { Diagnostic } from "../../../core/base/diagnostic.js";
import { NO_PLACE } from "../../../core/contracts/note.js";
import type { Remark, RemarkLevel } from "../../../core/contracts/remark.js";

export type Warning = Pick<Diagnostic, "code" | "message" | "span" | "source">;

/** The warnings that a verdict may be about something other than what the user meant. docs/verdicts.md lists them. */
const DOUBTS = /^W0(10[4-7]|11[46]|20[12]|22[0-2]|30[4-6])$/;
/**
 * These are guesses from familiar text, such as `N // 2`, whose documented meaning a right spec may intend: `max` of
 * sequences can pick the longest log. So they stand beside a verdict, but fail no build under `--strict`.
 */
const FAMILIAR_TEXT = /^W01(0[89]|15)$/;
const STALE_TRANSLATION = /^W0201$/;

/** Returns undefined if the warning does not bear on a verdict. */
export function levelOfWarning({ code }: Pick<Diagnostic, "code">): RemarkLevel | undefined {
  if (DOUBTS.test(code)) return "doubt";
  return FAMILIAR_TEXT.test(code) ? "caveat" : undefined;
}

/** A stale translation is no doubt if the user has chosen to check it. `pluscal`: the option of that name. */
export function withoutAccepted<W extends Warning>(warnings: readonly W[], pluscal: string | undefined): W[] {
  return warnings.filter(({ code }) => !(pluscal === "file" && STALE_TRANSLATION.test(code)));
}

export function remarksOnWarnings(warnings: readonly Warning[], claims: readonly string[]): Remark[] {
  return warnings.flatMap(({ code, message, source, span = NO_PLACE }) => {
    const level = levelOfWarning({ code });
    // The span of a warning with a source of its own is no span of the spec.
    return level === undefined ? [] : [{ code, level, claims, span: source ? NO_PLACE : span, message }];
  });
}
