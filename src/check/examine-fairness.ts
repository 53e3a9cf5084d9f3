import { asUnsupported, type Unsupported } from "../engine/abi/unsupported.js";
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
  let refused: Unsupported | undefined;
  try {
    progress.announce(search.counters, activity);
    cut ??= await runToEnd(forced.find(), stop, () => progress.report(search.counters, { queue: 0, activity }));
  } catch (error) {
    refused = asUnsupported(error);
    if (refused === undefined) {
      // This throws any error but that of a disk.
      reasonOf(error);
      cut = "disk";
    }
  }
  // More time or room does not help after a refusal, so the check counts as finished.
  const code = refused ? "forced branch undecided" : "variant unfinished";
  const reason = refused
    ? `the compiled engine does not support ${refused.construct}`
    : `that check ${ENDS[cut ?? "stopped"]}`;
  const remarks = [...outcomes]
    .filter(([claim, outcome]) => forced.open.includes(claim) && isGranted(outcome))
    .map(([claim]) => {
      const { name, span } = claimOf(claim, model);
      const message = `it is not known whether ${name} holds only because fairness forces a branch: ${reason}`;
      return remarkOn(code, { claims: [name], span, message });
    });
  const findings = languageOf(model).forcedBranches?.(model, forced.failed) ?? [];
  return (result) => withRemarks(result, [...findings, ...remarks]);
}
