import { type Remark, remarkOn } from "../../../core/contracts/remark.js";
import type { Gap } from "../../../core/contracts/remarks/gap.js";
import type { CheckResult, ClaimResult } from "../../../core/contracts/result.js";
import { faultsOf } from "../../shared/doubts/claims.js";

export const IF_DISCRETE =
  "Only if the real system does all its steps on the ticks of one clock, say so in the model: `holds I within ticks`.";
export const ADVICE_ON_TICKS = `If time is continuous, this is a bug of the design. ${IF_DISCRETE}`;
const ADVICE_ON_STATE = `If time is continuous, the real system can reach it. ${IF_DISCRETE}`;

export interface Violation {
  /** Has the traces. */
  readonly remark: Remark;
  readonly gap: Gap;
}

/** Returns what a search with `parts` ticks for each whole one has found against the verdicts of these claims. */
export function findViolation(
  found: CheckResult,
  names: readonly string[],
  span: Remark["span"],
  parts: number,
): Violation | undefined {
  const asked = found.claims.filter(({ name }) => names.includes(name));
  const broken = asked.filter((claim) => hasWitness(claim) || faultsOf(claim, found).length > 0);
  if (broken.length === 0) return undefined;
  const claims = broken.map(({ name }) => name);
  const isReached = broken.every(({ kind }) => kind === "reachable");
  const [sought, repair] = isReached ? ["such state", ADVICE_ON_STATE] : ["violation", ADVICE_ON_TICKS];
  const reason = `whole ticks show no ${sought}, but ${parts === 2 ? "half" : "shorter"} ticks do`;
  const faults = broken.flatMap((claim) => faultsOf(claim, found));
  const premise = `with ticks of ${parts === 2 ? "half" : `1/${parts} of`} the length`;
  const evidence = { claims: broken.filter(hasWitness), faults, premise };
  const remark = remarkOn("fails between ticks", { claims, span, message: reason, evidence });
  return { remark, gap: { code: remark.code, reason, repair, claims } };
}

function hasWitness({ kind, status, trace }: ClaimResult): boolean {
  return kind === "reachable" ? trace !== undefined : status === "fails";
}
