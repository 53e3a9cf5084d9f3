import { NO_PLACE } from "../../engine/note.js";
import { remarkOn, remarkOnStack, withRemarks } from "../../engine/remark.js";
import type { CheckResult, Cut } from "../../engine/result.js";
import type { CheckOptions } from "../options.js";

/* A limit can end a later search of a check, although the result has no `cut`. */

/** The reason in a result that is reported because a later search never returned. */
export const STOPPED = "that search was stopped";

/** True if a checkpoint has to stay. */
export function isUnfinished(result: CheckResult): boolean {
  return result.cut !== undefined || isResumable(result);
}

/** True if the same check may get further with more time or room. */
export function isResumable({ cut, ownRemarks = [], crashCaveats = [] }: CheckResult): boolean {
  if (cut !== undefined) return !isAtCount(cut);
  return (
    ownRemarks.some(({ code }) => code === "variant unfinished") ||
    crashCaveats.some(({ undecided }) => (undecided?.cut ? !isAtCount(undecided.cut) : undecided?.reason === STOPPED))
  );
}

function isAtCount({ kind }: Cut): boolean {
  return kind === "max-states" || kind === "max-depth";
}

/** False if only the budget of a later search has ended it. */
export function isCutByCaller(cut: Cut | undefined, { maxStates, maxDepth, memory }: CheckOptions): boolean {
  if (cut?.kind === "max-states") return cut.limit === maxStates;
  if (cut?.kind === "max-depth") return cut.limit === maxDepth;
  if (cut?.kind === "memory") return cut.limit === undefined || memory !== undefined;
  return cut !== undefined;
}

export function listUnrefuted({ claims }: CheckResult): string[] {
  return claims.filter(({ status }) => status !== "fails" && status !== "not selected").map(({ name }) => name);
}

export function withSmallStack(result: CheckResult): CheckResult {
  const remark = remarkOnStack(listUnrefuted(result));
  const isKnown = result.ownRemarks?.some(({ code }) => code === remark.code);
  return withRemarks(result, isKnown || remark.claims.length === 0 ? [] : [remark]);
}

/** @param search a noun phrase */
export function withUnfinished(result: CheckResult, search: string, claims: readonly string[]): CheckResult {
  const remark = remarkOn("variant unfinished", { claims, span: NO_PLACE, message: `${search} did not finish` });
  return withRemarks(result, claims.length === 0 ? [] : [remark]);
}
