import { NO_PLACE } from "../../engine/note.js";
import {
  type Caveat,
  hasRemark,
  listRemarks,
  type RemarkDetails,
  remarkOn,
  remarkOnStack,
  withRemarks,
} from "../../engine/remark.js";
import type { CheckResult, Cut } from "../../engine/result.js";

/* A limit can end a later search of a check, although the result has no `cut`. */

/** True if a checkpoint has to stay. */
export function isUnfinished(result: CheckResult): boolean {
  return result.cut !== undefined || isResumable(result);
}

/** True if the same check may get further with more time or room. */
export function isResumable(result: CheckResult): boolean {
  if (result.cut !== undefined) return !isAtCount(result.cut);
  const isOpen = ({ undecided, isStopped }: Caveat) => (undecided?.cut ? !isAtCount(undecided.cut) : isStopped);
  // The search for a label at a call has that remark if more time or room would help.
  const crashes = listRemarks("caveat", result).filter(({ code }) => code !== "label at a call");
  return hasRemark(result, "variant unfinished") || crashes.some(isOpen);
}

/** True if time, memory, the disk or a signal has ended a search. On another machine, it may get further. */
export function isCutByMachine(cut: Cut | undefined): cut is Cut {
  return cut !== undefined && !isAtCount(cut) && !(cut.kind === "interrupted" && cut.isBySpec);
}

function isAtCount({ kind }: Cut): boolean {
  return kind === "max-states" || kind === "max-depth";
}

export function listUnrefuted({ claims }: CheckResult): string[] {
  return claims.filter(({ status }) => status !== "fails" && status !== "not selected").map(({ name }) => name);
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
