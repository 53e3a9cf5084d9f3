import type { CheckResult, RenumberingAttempt } from "../../engine/result.js";
import { isCutByCaller, withUnfinished } from "../further/unfinished.js";
import type { InternalOptions, Pause } from "../options.js";
import { type Attempts, isComplete, type Renumbered } from "./attempts.js";
import { withDoubts } from "./doubts.js";
import { isOpen, joinClaims, listGained } from "./join.js";

/*
 * Decides the claims that growing numbers leave open, by a variant with renumbered stamps. It runs in the pauses of a
 * search that is shown to be endless, or after a search that constraints have cut. See docs/internals/stamps.md.
 */

const SMALL_BUDGET = 16_000;
const LARGE_BUDGET = 250_000;
/** A finite spec pays for the whole proof. The locks with a small variant need less than 0.2. */
const SMALL_EFFORT = 0.4;

/**
 * The variant may have `budget` states once the real search has `early` ones, or `late` ones if the last attempt was
 * far from its end. A state of the variant costs up to eight real ones. `effort` scales the proof of endlessness.
 */
const SCHEDULE = [
  { early: 10_000, late: 10_000, budget: SMALL_BUDGET, effort: SMALL_EFFORT },
  { early: 50_000, late: 2_000_000, budget: LARGE_BUDGET, effort: 1 },
  { early: 2_000_000, late: 20_000_000, budget: 1_000_000, effort: 10 },
  { early: 30_000_000, late: 200_000_000, budget: 10_000_000, effort: 10 },
];

/** A search with a larger share of its states in the queue is far from its end. */
const MAX_QUEUED_SHARE = 1 / 6;

/** The first states of the spec, among which a claim can get its trace. */
const MAX_TRACED_STATES = 50_000;

/** How far a search gets before its pause depends on the machine. So the result has a new one with this many states. */
const REPORTED_STATES = 1000;

/** If only *holds within* is open, the variant gets one more state for this many of the search. */
const STATES_PER_SPARE_STATE = 50;

/** The share of a time limit that all attempts in pauses may take. The real search may still find a bug. */
const TIME_SHARE = 1 / 2;

const SEARCH = "the search with renumbering";

/** Adds what renumbering has decided in a pause, or else what it decides beyond the constraints. */
export async function withRenumbering(first: CheckResult, attempts: Attempts): Promise<CheckResult> {
  if (attempts.decisive !== undefined) return withDoubts(first, attempts.decisive, attempts);
  return isSwitchedOff(attempts.options) ? first : decideBeyondConstraints(first, attempts);
}

function isSwitchedOff({ maxStates, maxDepth, induct }: InternalOptions): boolean {
  return Number.isFinite(maxStates) || Number.isFinite(maxDepth) || induct !== undefined;
}

/** Returns what rules out attempts in pauses. */
export function switchOf({ model, options }: Attempts): RenumberingAttempt["option"] {
  if (Number.isFinite(options.maxStates)) return "max-states";
  if (Number.isFinite(options.maxDepth)) return "max-depth";
  return model.chosen?.expectations.some((each) => "count" in each) ? "expected count" : undefined;
}

/**
 * A resumed search makes up for the earlier attempts, and so has the same result. One that ran out of time may then
 * take the whole slice. The checkpoint remembers that too, so later slices of that length go to the real search.
 */
export function renumberInPauses(attempts: Attempts): Pause | undefined {
  const { options, clock } = attempts;
  if (isSwitchedOff(options) || switchOf(attempts) !== undefined) return undefined;
  const left = [...SCHEDULE];
  let allowed = (options.from ? 1 : TIME_SHARE) * (options.seconds ?? Infinity);
  let renumbered: Renumbered | undefined;
  return async (size) => {
    for (const { early, late, budget, effort } of [...left]) {
      if (size.counts.states < (isPromising(renumbered) ? early : late)) break;
      left.shift();
      if (!mayEndSearch(attempts)) break;
      if (allowed > 0 && (renumbered === undefined || isAtBudget(renumbered.finer ?? renumbered.found))) {
        const seconds = options.seconds && Math.min(allowed, clock.secondsLeft() ?? 0);
        renumbered = await attempts.searchVariant(size, budget, { continue: options.continue, seconds }, effort);
        if (renumbered === undefined) continue;
        const ended = renumbered.finer ?? renumbered.found;
        const isCutShort = ended.cut?.kind === "time" || attempts.isStopped;
        allowed = isCutShort ? 0 : allowed - ended.seconds;
        attempts.last = renumbered;
        attempts.isFar = !isPromising(renumbered) && (attempts.isFar || !isCutShort);
      }
      if (renumbered === undefined || !isComplete(renumbered.found)) continue;
      const { found, variant } = renumbered;
      if (found.status !== "holds" && !options.continue) continue;
      const needsTraces = found.status !== "holds" || variant.refused.length > 0;
      const states = needsTraces ? Math.min(early, MAX_TRACED_STATES) : REPORTED_STATES;
      const first = await attempts.searchStart(size, states, needsTraces);
      attempts.start = first;
      if (first.cut?.kind !== "max-states" || joinClaims(first, renumbered).some(isOpen)) continue;
      // The searches for doubts may be stopped. A resumed check then finds this attempt in its checkpoint.
      size.save();
      attempts.decisive = renumbered;
      return first;
    }
    return undefined;
  };
}

/** A constraint on stamps may make the search finite. Only a trace can decide a claim that the variant refuses. */
function mayEndSearch({ model, options, variant }: Attempts): boolean {
  if (variant?.real !== model) return false;
  return options.continue === true || variant.refused.every(({ claim }) => model.claims[claim]?.kind === "reachable");
}

function isPromising(last: Renumbered | undefined): boolean {
  const found = last?.found;
  return found !== undefined && (found.exact || found.unexplored <= MAX_QUEUED_SHARE * found.counts.states);
}

function isAtBudget({ cut, faults, constraints }: CheckResult): boolean {
  return cut !== undefined && cut.kind !== "memory" && faults.length + constraints.length === 0;
}

async function decideBeyondConstraints(first: CheckResult, attempts: Attempts): Promise<CheckResult> {
  const { options, clock } = attempts;
  const { exact, cut, counts, faults, constraints } = first;
  if (!exact || cut !== undefined || counts.states === 0 || counts.outside === 0 || faults.length > 0) return first;
  const { variant } = attempts;
  const isCutting = ({ name }: { name: string }): boolean => constraints.some((each) => each.name === name);
  if (variant === undefined || variant.real.constraints.some(isCutting)) return first;
  const undecided = first.claims
    .filter(({ status }, at) => status === "undecided" && variant.claims.includes(at - 1))
    .map(({ name }) => name);
  if (first.status === "fails" && !(options.continue && undecided.length > 0)) return first;

  const unfinished = withUnfinished(first, SEARCH, undecided);
  options.onProvisional?.(unfinished);
  await options.reclaimMemory?.();
  const spare = Math.floor(counts.states / STATES_PER_SPARE_STATE);
  const budget = undecided.length > 0 ? LARGE_BUDGET + counts.states : SMALL_BUDGET + spare;
  const effort = undecided.length > 0 ? 1 : SMALL_EFFORT;
  const renumbered = await attempts.searchVariant(first, budget, { continue: true }, effort);
  if (renumbered !== undefined && isComplete(renumbered.found) && listGained(first, renumbered).length > 0)
    return withDoubts(first, renumbered, attempts);
  const ended = renumbered?.found.cut;
  const isStopped = attempts.isStopped || (ended?.kind === "memory" && isCutByCaller(ended, options));
  return { ...(isStopped ? unfinished : first), seconds: clock.totalSeconds() };
}
