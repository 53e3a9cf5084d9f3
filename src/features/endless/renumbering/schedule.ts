import { present } from "../../../core/base/present.js";
import type { Stage, StampVariant } from "../../../core/contracts/language.js";
import type { CheckResult } from "../../../core/contracts/result.js";
import { type Attempts, isComplete } from "./attempts.js";
import { listFilling, type Renumbered, type Trial } from "./trial.js";

/* Chooses the next attempt. Their order depends only on their results, and not on when the search pauses. */

/** A search with a larger share of its states in the queue is far from its end. */
export const MAX_QUEUED_SHARE = 1 / 6;

/** Returns the reach of the first search at which the next stage is due. */
export function nextMoment({ trials }: Attempts): number {
  return Math.min(...trials.map(momentOf));
}

/** Removes and returns the earliest stage. Among equals, the first row wins. */
export function takeDue(attempts: Attempts): { trial: Trial; stage: Stage } {
  const trial = present(attempts.trials.find((each) => momentOf(each) === nextMoment(attempts)));
  return { trial, stage: present(trial.left.shift()) };
}

function momentOf({ left: [next], last }: Trial): number {
  return next?.[isPromising(last) ? "early" : "late"] ?? Infinity;
}

/** Makes the variant of a trial, unless what other rows have shown rules out a verdict. */
export function isWorthTrying(trial: Trial, { effort }: Stage, attempts: Attempts): boolean {
  const { trials, options } = attempts;
  const earlier = trials.slice(0, trials.indexOf(trial));
  // Later rows have more behaviours. So they fail too, unless they refuse the claim.
  const failed = options.request.continue
    ? []
    : earlier.flatMap(({ isFiner, last }) => (isFiner && last ? last.found : []));
  if (failed.some(hasSafetyFailure)) return false;
  const variant = trial.make(effort);
  if (variant === undefined) return false;
  if (variant.hasSets) {
    if (earlier.some(({ last }) => last && hasGrowingNumbers(last))) return false;
  } else if (failed.some(({ status }) => status === "fails") || !mayEndSearch(variant, attempts)) return false;
  if (variant.channels.length === 0 && trials.some(({ made }) => listFilling(made).length > 0)) return false;
  return !earlier.some(
    ({ last }) =>
      last?.found.status === "holds" && isComplete(last.found) && last.variant.claims.length >= variant.claims.length,
  );
}

function hasSafetyFailure({ claims, faults }: CheckResult): boolean {
  return faults.length > 0 || claims.some(({ kind, status }) => status === "fails" && kind !== "property");
}

function hasGrowingNumbers({ growing, variant }: Renumbered): boolean {
  return growing.some((name) => !variant.channels.includes(name));
}

/** A constraint on stamps may make the search finite. Only a trace can decide a claim that the variant refuses. */
export function mayEndSearch({ real, refused }: StampVariant, { model, options }: Attempts): boolean {
  if (real !== model) return false;
  return options.request.continue === true || refused.every(({ claim }) => model.claims[claim]?.kind === "reachable");
}

export function isPromising(last: Pick<Renumbered, "found"> | undefined): boolean {
  const found = last?.found;
  return found !== undefined && (found.exact || found.unexplored <= MAX_QUEUED_SHARE * found.counts.states);
}

/** True if a larger budget can give more than the last attempt. */
export function needsSearch({ last }: Trial, { budget }: Stage): boolean {
  if (last === undefined) return true;
  return budget > last.budget && isAtBudget(last.finer ?? last.found);
}

function isAtBudget({ cut, faults, constraints }: CheckResult): boolean {
  return cut !== undefined && cut.kind !== "memory" && cut.kind !== "time" && faults.length + constraints.length === 0;
}
