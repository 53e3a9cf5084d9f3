import type { Diagnostic } from "../../base/diagnostic.js";
import type { Source } from "../../base/source.js";
import type { Fault } from "../transition-system.js";

/**
 * A reason why even a complete search does not decide a claim: the input was not read as it is written, or the search
 * has left out states that no bound excludes. `grantHolds` leaves such a claim undecided.
 */
export interface Gap {
  /** The code of a warning or a remark, such as `W0116` or `random sample`. */
  readonly code: string;
  /** A clause without a full stop, with code in backquotes. */
  readonly reason: string;
  /** What to change. One or more sentences. */
  readonly repair: string;
  /** The names of the claims that it concerns. If it is missing: all claims, deadlock and errors. */
  readonly claims?: readonly string[] | undefined;
}

/** The code of a gap for an operator with two meanings, the written one and TLC's. Not even a violation is certain. */
export const EDITED_OVERRIDE = "own module";

/** Returns a gap for each warning that the input is not read as it is written. */
export function gapsOfWarnings(warnings: readonly Diagnostic[]): readonly Gap[] {
  const gaps = warnings.flatMap(({ code, misreading, hint }): Gap | [] => {
    if (misreading === undefined) return [];
    const repair = `Mend the warning ${code}${hint === undefined ? "" : `: ${hint}`}${hint?.endsWith("?") ? "" : "."}`;
    return { ...misreading, code, repair };
  });
  return [...new Map(gaps.map((gap) => [JSON.stringify(gap), gap])).values()];
}

/** Returns the gap for a fault with `isAtLimit`. Without `claim`, it concerns all claims. */
export function gapOfLimit({ message, span }: Fault, source: Source, claim?: string): Gap {
  const place = `${source.locate(span).source.name}:${source.position(span.start).line}`;
  const reason = `Everystep has reached a limit at ${place}: ${message.split("; ")[0]}`;
  const repair = "Check the spec with smaller constants, which can miss a bug that needs larger ones.";
  return { code: "limit", reason, repair, ...(claim !== undefined && { claims: [claim] }) };
}

/** Returns the gaps that concern a claim. Without a claim, returns those that concern the whole check. */
export function gapsOf(claim: string | undefined, gaps: readonly Gap[] = []): readonly Gap[] {
  return gaps.filter(({ claims }) => claims === undefined || (claim !== undefined && claims.includes(claim)));
}
