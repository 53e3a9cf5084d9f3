import { NO_PLACE } from "../../core/contracts/note.js";
import {
  hasRemark,
  listRemarks,
  type Remark,
  type RemarkDetails,
  remarkOn,
  withRemarks,
} from "../../core/contracts/remark.js";
import type { CheckResult, Cut } from "../../core/contracts/result.js";

/* A limit can end a later search of a check, although the result has no `cut`. */

/** True if a checkpoint has to stay. */
export function isUnfinished(result: CheckResult): boolean {
  return result.cut !== undefined || isResumable(result);
}

/** True if the same check may get further with more time or room. */
export function isResumable(result: CheckResult): boolean {
  if (result.cut !== undefined) return !isAtCount(result.cut);
  const isOpen = ({ details }: Remark) => (details?.cut ? !isAtCount(details.cut) : details?.isStopped);
  // The search for a label at a call has that remark if more time or room would help.
  const crashes = listRemarks("caveat", result).filter(({ code }) => code !== "hidden race undecided");
  return hasRemark(result, "variant unfinished") || crashes.some(isOpen);
}

/** True if time, memory, the disk or a signal has ended a search. On another machine, it may get further. */
export function isCutByMachine(cut: Cut | undefined): cut is Cut {
  return cut !== undefined && !isAtCount(cut) && cut.kind !== "exit";
}

function isAtCount({ kind }: Cut): boolean {
  return kind === "max-states" || kind === "max-depth";
}

export function listUnrefuted({ claims }: CheckResult): string[] {
  return claims.filter(({ status }) => status !== "fails" && status !== "not selected").map(({ name }) => name);
}

/** Stands for the remarks of an analysis that has exhausted the stack. */
export function remarkOnStack(claims: readonly string[]): Remark {
  const message =
    "the stack of this thread is too small to find all findings on the claims that did not fail: " +
    "use `everystep check`, or nest the spec less deeply";
  return remarkOn("stack too small", { claims, span: NO_PLACE, message });
}

export function withSmallStack(result: CheckResult): CheckResult {
  const remark = remarkOnStack(listUnrefuted(result));
  return withRemarks(result, hasRemark(result, "stack too small") || remark.claims.length === 0 ? [] : [remark]);
}

/** @param search a noun phrase */
export function withUnfinished(
  result: CheckResult,
  search: string,
  claims: readonly string[],
  details?: RemarkDetails,
): CheckResult {
  const message = `${search} did not finish`;
  const remark = remarkOn("variant unfinished", { claims, span: NO_PLACE, message, ...(details && { details }) });
  return withRemarks(result, claims.length === 0 ? [] : [remark]);
}
