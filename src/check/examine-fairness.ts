import { asUnsupported, type Unsupported } from "../core/contracts/language/unsupported.js";
import type { UnforcedCheck } from "../core/contracts/remarks/doubt.js";
import { claimOf } from "../core/verdict/claim-outcome.js";
import { isGranted } from "../core/verdict/grant-holds.js";
import { reasonOf } from "../speed/search/storage/memory-budget.js";
import type { ExploredCheck } from "./running/plan.js";
import { runToEnd } from "./temporal/check-temporal.js";

const ENDS = { stopped: "was stopped", memory: "ran out of memory", disk: "could not use the disk" };

/** Looks for forced branches. That changes no verdict. */
export async function examineFairness<S>(check: ExploredCheck<S>): Promise<UnforcedCheck | undefined> {
  const { model, role, progress, search, stop } = check;
  const { forced, outcomes, cut: earlierCut } = check.temporalOutcomes;
  if (forced === undefined || !role.examinesFairness) return undefined;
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
  const reason = refused
    ? `the compiled engine does not support ${refused.construct}`
    : `that check ${ENDS[cut ?? "stopped"]}`;
  const open = [...outcomes]
    .filter(([claim, outcome]) => forced.open.includes(claim) && isGranted(outcome))
    .map(([claim]) => claimOf(claim, model));
  return { failed: forced.failed, open, reason, isRefused: refused !== undefined };
}
