import { isSameDatum } from "../../src/core/report/plain-data.js";
import type { Session } from "../page/session/session.js";
import type { Outcome, Weakness } from "../worker/check.js";

/** Returns the counterexample to induction in whose first state the walk starts, also after steps by hand. */
export function weaknessOf({ shown, run }: Session): Weakness | undefined {
  const [latest, { outcome, walk } = {}] = [run.value, shown.value];
  if (outcome !== undefined || latest.kind !== "done" || latest.report.errors !== undefined) return outcome?.weakness;
  const isStart = ({ weakness, trace }: Outcome) =>
    weakness && isSameDatum(trace?.states[0]?.values, walk?.start.values);
  return latest.report.outcomes.find(isStart)?.weakness;
}
