import { limits } from "../../core/base/limits.js";
import { present } from "../../core/base/present.js";
import { FEW_ORDERS } from "../../core/contracts/history.js";
import { noteOn } from "../../core/contracts/note.js";
import { type Remark, withRemarks } from "../../core/contracts/remark.js";
import type { CheckResult, ClaimResult } from "../../core/contracts/result.js";
import { statusOfClaims } from "../../core/verdict/grant-holds.js";
import { withoutRemarksOnAllStates } from "../outcome/carry-remarks.js";

/* Names a monitor as the reason why a search did not finish. */

/** Withdraws the verdicts and findings that hold only within `FEW_ORDERS`, which is no constraint of the spec. */
export function withoutLimitOnOrders(result: CheckResult): CheckResult {
  const constraints = result.constraints.filter(({ name }) => name !== FEW_ORDERS);
  if (constraints.length === result.constraints.length) return result;
  const reason = `over ${limits.orders.value.toLocaleString("en-US")} orders of calls explain one history`;
  const claims = result.claims.map(
    (claim): ClaimResult =>
      claim.within.includes(FEW_ORDERS) ? { ...claim, status: "undecided", within: [], reason } : claim,
  );
  const status = statusOfClaims(claims, result.faults.length > 0);
  return { ...withoutRemarksOnAllStates(result), status, exact: false, claims, constraints };
}

/** @param states those of a complete search without monitors */
export function withGrowthNotes(result: CheckResult, states: number): CheckResult {
  if (result.exact || result.cut?.kind === "cluster") return result;
  const open = result.claims.filter(({ linearizable, status }) => linearizable && status === "undecided");
  const notes = open.map(({ name, span }): Remark => {
    const message =
      `the spec alone has ${states.toLocaleString("en-US")} states, but ${name} also keeps its object for each ` +
      "possible order of calls; fewer calls, clients or values end the search, but may miss a bug";
    return noteOn("orders of calls grow", { name, message, span: present(span) });
  });
  return withRemarks(result, notes);
}
