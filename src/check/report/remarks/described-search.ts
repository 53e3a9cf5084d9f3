import { listAxes, MODEL_BOUNDS } from "../../../core/base/bounds.js";
import { gapsOf } from "../../../core/contracts/remarks/gap.js";
import type { CheckResult, ClaimResult, Rung } from "../../../core/contracts/result.js";

/* Chooses the complete search within bounds that a report describes, and finds what that search lacks. */

/** The names that a search has left idle. */
export interface Lacks {
  readonly untaken: readonly string[];
  readonly unreached: readonly string[];
  /** The properties that no fair run within the bounds puts to the test. */
  readonly untested: readonly string[];
  /** True if the bound on messages leaves no room for a late one. */
  readonly isCrowded: boolean;
  /** True if it is renumbered, and so has not looked for the witness of a `reachable`. */
  readonly isUnwitnessed: boolean;
  /** The claims that no search of this kind decides. */
  readonly uncovered: readonly ClaimResult[];
}

/** A rung has a bound on messages, numbers or lists. A search by events may have no bound left that cuts a run. */
export function isOfEvents({ bounds }: Rung): boolean {
  return listAxes(bounds).length === 0;
}

/**
 * Returns the search that lacks the least, and of those the one with the most states. One whose runs receive nothing
 * would read like a strong result, so it counts only if the user has written its bounds.
 */
export function findDescribed(result: CheckResult): Rung | undefined {
  const { rung = [], renumbered = [], byEvents = [], handlers = [], isAlone } = result.bounded ?? {};
  const isWritten = isAlone && result.cut === undefined;
  const receives = ({ untaken }: Rung): boolean =>
    handlers.length === 0 || handlers.some((name) => !untaken.includes(name));
  const costOf = (search: Rung): number => countLacks(lacksOf(search, result));
  const withoutGaps = (names: readonly string[]) => names.filter((name) => !hasGap(name, result));
  return [renumbered, rung, byEvents]
    .flat()
    .filter((each) => isWritten || receives(each))
    .map((each) => (result.gaps ? { ...each, claims: withoutGaps(each.claims), loops: withoutGaps(each.loops) } : each))
    .sort((one, other) => costOf(one) - costOf(other) || other.counts.states - one.counts.states)[0];
}

/** Returns the claims about which only a search within bounds, or a random run, says anything. */
export function listOpen({ claims }: CheckResult): readonly ClaimResult[] {
  return claims.filter(({ status, within }) => status === "undecided" || within.includes(MODEL_BOUNDS));
}

export function lacksOf(search: Rung, result: CheckResult): Lacks {
  const { bounds, claims, loops, untaken, unreached, reachedOutside = [], crowded, renumbered } = search;
  const left = listOpen(result).filter(({ name }) => ![...claims, ...loops, ...unreached].includes(name));
  // A renumbered variant may have left the property out.
  const isProbed = ({ kind, name }: ClaimResult): boolean =>
    kind === "property" && !isOfEvents(search) && !renumbered && !hasGap(name, result);
  return {
    untaken,
    unreached: [...unreached, ...reachedOutside],
    untested: left.filter(isProbed).map(({ name }) => name),
    isCrowded: crowded !== undefined || (bounds.messages ?? Infinity) <= 1,
    // Plain rungs within the same bounds follow a renumbered one that runs alone.
    isUnwitnessed: renumbered !== undefined && result.cut !== undefined && result.claims.some(isSought),
    uncovered: left.filter((claim) => !isProbed(claim)),
  };
}

/** A claim with a gap may fail within the bounds, for example between two ticks. */
function hasGap(name: string, { gaps }: CheckResult): boolean {
  return gapsOf(name, gaps).length > 0;
}

function isSought({ kind, status }: ClaimResult): boolean {
  return kind === "reachable" && status !== "not selected";
}

function countLacks({ untaken, unreached, untested, isCrowded, isUnwitnessed, uncovered }: Lacks): number {
  return [...untaken, ...unreached, ...untested, ...uncovered].length + Number(isCrowded) + Number(isUnwitnessed);
}
