import { present } from "../base/present.js";
import { FEW_ORDERS, PENDING } from "../engine/history.js";
import type { Monitored } from "../engine/language.js";
import type { ClaimOutline, Outline } from "../engine/outline.js";
import { withRemarks } from "../engine/remark.js";
import type { CheckResult } from "../engine/result.js";
import { checkAsItIs } from "./check-once.js";
import { PREVIEW } from "./further/budgets.js";
import { isReplacement, withPause } from "./further/pauses.js";
import { isCutByCaller, searchBeside } from "./further/search-beside.js";
import { SearchLog } from "./further/search-log.js";
import { budgetAfter } from "./further/variant-search.js";
import { withGrowthNotes, withoutLimitOnOrders } from "./monitor/growth.js";
import { joinResults, withBoundNoted, withUndecided } from "./monitor/join-results.js";
import { keepClaims, monitor, restateFailures, restateTrace, withoutLinearizable } from "./monitor/monitored.js";
import type { Check, InternalOptions, Pause, SearchSize } from "./options.js";
import { mapEvidence } from "./outcome/carry-remarks.js";
import { isGranted } from "./outcome/grant-holds.js";
import { isResumable, listUnrefuted, withUnfinished } from "./outcome/unfinished.js";
import { onlyFailures } from "./outcome/untraced.js";
import { type Clock, startClock, withTimeLimit } from "./progress.js";
import { selectClaims } from "./select-claims.js";

/*
 * A `linearizable` claim must not change the verdict of another claim. So if the search with the monitors leaves
 * anything open, a search without them follows. See docs/internals/linearizability.md.
 */

const NOT_ALL_VISITED = "not every state was visited";
const LATER_SEARCH = "the search for the other claims";

type CheckLater = (model: Outline, first: SearchSize, own: InternalOptions) => Promise<CheckResult>;

/**
 * Searches the states of a model, with monitors if its claims need them, and then for what these have left open.
 *
 * @param checkFirst a cluster runs the first search elsewhere
 */
export async function checkClaims(
  model: Outline,
  options: InternalOptions = {},
  checkFirst: Check = checkAsItIs,
): Promise<CheckResult> {
  const clock = startClock(options);
  const log = options.log ?? new SearchLog(model, options);
  const monitored = monitor(model, options.claims);
  if (monitored === undefined) return log.run(checkFirst, model, options);
  const selected = selectClaims(model, options.claims).map((index) => present(model.claims[index]));
  const plain = withoutLinearizable(model);
  if (options.induct !== undefined)
    return withUndecided(await checkFirst(plain, options), selected, "induction does not cover linearizability");

  const hasLeftOut = selectClaims(monitored.model, options.claims).length < selected.length;
  const objects = selected.filter(({ linearizable }) => linearizable);
  const alone = (object: ClaimOutline): Outline => keepClaims(model, (claim) => claim === object);
  const others = [...(objects.length > 1 ? objects.map(alone) : []), plain];
  const nameOf = (next: Outline): string => `${options.searchName ?? ""}/monitors ${others.indexOf(next)}`;
  const checkLater: CheckLater = async (next, size, later) => {
    const own = monitor(next, options.claims);
    const beside = { options, clock, size, activity: "checking the other claims" };
    const checkLogged: Check = (searched, each) => log.run(checkAsItIs, searched, each);
    const named = { ...later, searchName: nameOf(next), onDecided: onlyFailures(restating(options, own)) };
    const found = await searchBeside(checkLogged, own?.model ?? next, beside, named);
    return own ? restate(found, own) : found;
  };

  const preview = previewOf(others, PREVIEW[hasLeftOut ? "shared" : "alone"], options, clock, checkLater);
  const restateKnown = (known: CheckResult) => withUndecided(restate(known, monitored), selected, NOT_ALL_VISITED);
  const pauses = options.pauses?.map(
    (pause): Pause =>
      (search) =>
        pause({ ...search, result: () => restateKnown(search.result()) }),
  );
  const onDecided = restating(options, monitored);
  const first = await log.run(checkFirst, monitored.model, withPause({ ...options, pauses, onDecided }, preview));
  if (isReplacement(first)) return first;
  const isAtViolation = !first.exact && first.cut === undefined;
  const reason = isAtViolation ? "the search stopped at the first violation" : NOT_ALL_VISITED;
  let result = withUndecided(restate(first, monitored), selected, reason);
  const finished = (): CheckResult => ({ ...withTimeLimit(result, options.seconds), seconds: clock.totalSeconds() });
  const isBounded = first.constraints.some(({ name }) => name === PENDING || name === FEW_ORDERS);
  const isPartial = !first.exact || first.faults.length > 0 || isBounded;
  if (isAtViolation || !(isPartial || hasLeftOut)) return finished();

  const open = new Set<string>();
  for (const next of isPartial ? others : [plain]) {
    if (options.signal?.aborted && result.cut !== undefined && !log.has(nameOf(next))) continue;
    const known = withUnfinished(finished(), LATER_SEARCH, first.cut ? [] : listUnrefuted(result));
    // An error may lie beyond the bound, even if all claims are decided.
    const status = known.status === "fails" ? "fails" : "incomplete";
    options.onProvisional?.(isBounded ? { ...known, status, cut: known.cut ?? { kind: "interrupted" } } : known);
    await options.reclaimMemory?.();
    const later = limitsOfLater(next, first, options);
    const found = await checkLater(next, first, later);
    if (isOverBudget(found, later, options)) {
      result = withBoundNoted(result);
      continue;
    }
    result = joinResults(result, found);
    if (next === plain && found.exact) result = withGrowthNotes(result, found.counts.states);
    if (first.cut === undefined && isCutByCaller(found.cut, options))
      for (const name of listUnrefuted(found)) open.add(name);
  }
  // An earlier slice of the check may have reported nearly all states of the first search.
  if (isResumable(result) && result.counts.states < first.counts.states)
    result = { ...result, counts: first.counts, standstill: first.standstill };
  return withUnfinished(finished(), LATER_SEARCH, [...open]);
}

/** Returns the pause for the first search. The log keeps what the others find. */
function previewOf(
  others: readonly Outline[],
  { from, to }: typeof PREVIEW.alone,
  options: InternalOptions,
  clock: Clock,
  check: CheckLater,
): Pause | undefined {
  const { seconds: limit } = options;
  if (limit === undefined) return undefined;
  let hasPaused = false;
  return async (first) => {
    if (hasPaused || clock.elapsed() < from * limit) return undefined;
    hasPaused = true;
    // The first search keeps its threads, and the guard of its memory.
    const beside = { isPreview: true, threads: options.threads?.fork?.(), onMemoryLimit: undefined };
    for (const next of others.toReversed()) {
      const seconds = to * limit - clock.elapsed();
      if (seconds <= 0) break;
      await check(next, first, { ...limitsOfLater(next, first, options), ...beside, seconds });
      await options.reclaimMemory?.();
    }
    return undefined;
  };
}

/** True if a limit that the caller has not set ended the search. */
function isOverBudget({ status, cut, counts }: CheckResult, later: InternalOptions, given: InternalOptions): boolean {
  if (status !== "incomplete") return false;
  if (cut?.kind === "max-states") return later.maxStates !== given.maxStates;
  return later.maxSteps !== given.maxSteps && counts.steps > present(later.maxSteps);
}

/** The bound may be all that makes the spec finite. So a search only for deadlocks and errors has a budget. */
function limitsOfLater(model: Outline, first: SearchSize, options: InternalOptions): InternalOptions {
  const { maxStates, maxSteps, maxDepth, why } = options;
  const hasClaims = selectClaims(model, options.claims).length > 0;
  const budget = hasClaims ? { maxStates, maxSteps } : budgetAfter(first, options);
  return { ...budget, maxDepth, continue: options.continue, why };
}

function restating({ onDecided }: InternalOptions, monitored: Monitored | undefined): InternalOptions["onDecided"] {
  return onDecided && ((found) => onDecided(found && monitored ? restateFailures(found, monitored) : found));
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
