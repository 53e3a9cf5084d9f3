import { remarkOn, withRemarks } from "../engine/remark.js";
import type { CheckResult } from "../engine/result.js";
import { languageOf } from "../languages.js";
import { reasonOf } from "../search/storage/memory-budget.js";
import { claimOf } from "./outcome/claim-outcome.js";
import { isGranted } from "./outcome/grant-holds.js";
import type { ExploredCheck } from "./run-search.js";
import { runToEnd } from "./temporal/check-temporal.js";

const ENDS = { stopped: "was stopped", memory: "ran out of memory", disk: "could not use the disk" };

/** Looks for forced branches. Returns a function that adds the answer to a result, and changes no verdict. */
export async function examineFairness<S>(check: ExploredCheck<S>): Promise<(result: CheckResult) => CheckResult> {
  const { model, options, progress, search, stop } = check;
  const { forced, outcomes, cut: earlierCut } = check.temporalOutcomes;
  if (forced === undefined || !options.examinesFairness) return (result) => result;
  const activity = "checking with weaker fairness";
  let cut = earlierCut;
  try {
    progress.announce(search.counters, activity);
    cut ??= await runToEnd(forced.find(), stop, () => progress.report(search.counters, { queue: 0, activity }));
  } catch (error) {
    // This throws any error but that of a disk.
    reasonOf(error);
    cut = "disk";
  }
  const end = ENDS[cut ?? "stopped"];
  const remarks = [...outcomes]
    .filter(([claim, outcome]) => forced.open.includes(claim) && isGranted(outcome))
    .map(([claim]) => {
      const { name, span } = claimOf(claim, model);
      const message = `it is not known whether ${name} holds only because fairness forces a branch: that check ${end}`;
      return remarkOn("variant unfinished", { claims: [name], span, message });
    });
  const findings = languageOf(model).forcedBranches?.(model, forced.failed) ?? [];
  return (result) => withRemarks({ ...result, findings: [...result.findings, ...findings] }, remarks);
}
