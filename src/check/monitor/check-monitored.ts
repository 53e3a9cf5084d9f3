import { present } from "../../base/present.js";
import { FEW_ORDERS, PENDING } from "../../engine/history.js";
import type { Monitored } from "../../engine/language.js";
import type { ClaimOutline, Outline } from "../../engine/outline.js";
import { withRemarks } from "../../engine/remark.js";
import type { CheckResult } from "../../engine/result.js";
import type { InternalOptions } from "../check.js";
import { mapEvidence } from "../outcome/carry-remarks.js";
import { isGranted } from "../outcome/grant-holds.js";
import { startClock } from "../progress.js";
import { selectClaims } from "../select-claims.js";
import { type Check, optionsAfter, withoutListeners } from "../variant-search.js";
import { withGrowthNotes, withoutLimitOnOrders } from "./growth.js";
import { joinResults, withBoundNoted, withUndecided } from "./join-results.js";
import { keepClaims, monitor, restateFailures, restateTrace, withoutLinearizable } from "./monitored.js";

/*
 * A `linearizable` claim must not change the verdict of another claim. So if the search with the monitors leaves
 * anything open, a search without them follows. See docs/internals/linearizability.md.
 */

/** The share of a time limit that the first search gets. It leaves more if some claim is left to the second one. */
const TIME_SHARE = { alone: 0.9, shared: 0.5 };

/** Runs `checkFirst`, with monitors if the claims need them, and then `check` for what these have left open. */
export async function checkMonitored(
  model: Outline,
  options: InternalOptions,
  checkFirst: Check,
  check = checkFirst,
): Promise<CheckResult> {
  const clock = startClock(options);
  const monitored = monitor(model, options.claims);
  if (monitored === undefined) return checkFirst(model, options);
  const selected = selectClaims(model, options.claims).map((index) => present(model.claims[index]));
  const plain = withoutLinearizable(model);
  if (options.induct !== undefined)
    return withUndecided(await checkFirst(plain, options), selected, "induction does not cover linearizability");

  const hasLeftOut = selectClaims(monitored.model, options.claims).length < selected.length;
  const seconds = options.seconds && options.seconds * TIME_SHARE[hasLeftOut ? "shared" : "alone"];
  const first = await checkFirst(monitored.model, { ...options, seconds });
  const isAtViolation = !first.exact && first.cut === undefined;
  const reason = isAtViolation ? "the search stopped at the first violation" : "not every state was visited";
  let result = withUndecided(restate(first, monitored), selected, reason);
  const finished = (): CheckResult => {
    const cut = result.cut?.kind === "time" ? { ...result.cut, seconds: present(options.seconds) } : result.cut;
    return { ...result, cut, seconds: clock.totalSeconds() };
  };
  const isBounded = first.constraints.some(({ name }) => name === PENDING || name === FEW_ORDERS);
  const isPartial = !first.exact || first.faults.length > 0 || isBounded;
  if (isAtViolation || !(isPartial || hasLeftOut)) return finished();

  const objects = selected.filter(({ linearizable }) => linearizable);
  const alone = (object: ClaimOutline): Outline => keepClaims(model, (claim) => claim === object);
  for (const next of [...(isPartial && objects.length > 1 ? objects.map(alone) : []), plain]) {
    if (options.signal?.aborted) break;
    options.onProvisional?.(finished());
    await options.reclaimMemory?.();
    const own = monitor(next, options.claims);
    const later = laterOptions(next, first, options, clock.elapsed());
    const found = await check(own?.model ?? next, later);
    if (isOverBudget(found, later, options)) result = withBoundNoted(result);
    else result = joinResults(result, own ? restate(found, own) : found);
    if (next === plain && found.exact) result = withGrowthNotes(result, found.counts.states);
  }
  return finished();
}

/** True if a limit that the caller has not set ended the search. */
function isOverBudget({ status, cut, counts }: CheckResult, later: InternalOptions, given: InternalOptions): boolean {
  if (status !== "incomplete") return false;
  if (cut?.kind === "max-states") return later.maxStates !== given.maxStates;
  return later.maxSteps !== given.maxSteps && counts.steps > present(later.maxSteps);
}

/** The bound may be all that makes the spec finite. So a search only for deadlocks and errors has a budget. */
function laterOptions(model: Outline, first: CheckResult, options: InternalOptions, spent: number): InternalOptions {
  const hasClaims = selectClaims(model, options.claims).length > 0;
  const { states, steps, depth } = first.counts;
  const activity = "checking the other claims";
  return {
    ...(hasClaims ? withoutListeners(options) : optionsAfter(first, options)),
    maxDepth: options.maxDepth,
    continue: options.continue,
    why: options.why,
    seconds: options.seconds && Math.max(0, options.seconds - spent),
    onProgress: ({ queue, seconds }) =>
      options.onProgress?.({ states, steps, depth, queue, activity, seconds: spent + seconds }),
  };
}

function restate(result: CheckResult, monitored: Monitored): CheckResult {
  const constraints = result.constraints.map((each) => ({
    ...each,
    example: each.example && restateTrace(each.example, monitored),
  }));
  const { claims, faults } = restateFailures(result, monitored);
  // An error in an arm removes the step that may have broken the claim.
  const withheld = { status: "undecided", within: [], reason: "a step ends in an error" } as const;
  const judged = claims.map((claim) =>
    faults.length > 0 && claim.linearizable && isGranted(claim) ? { ...claim, ...withheld } : claim,
  );
  const remarked = mapEvidence(result, (evidence) => restateFailures(evidence, monitored));
  const remarks = judged.flatMap((claim) =>
    claim.status === "fails" || isGranted(claim) ? monitored.remarksOn(claim.name, claim.status === "fails") : [],
  );
  return withRemarks(withoutLimitOnOrders({ ...remarked, claims: judged, faults, constraints }), remarks);
}
