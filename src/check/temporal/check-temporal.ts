import { isRefinement } from "../../core/base/claims.js";
import { present } from "../../core/base/present.js";
import type { Engine } from "../../core/contracts/engine.js";
import type { ClaimOutline } from "../../core/contracts/outline.js";
import type { TemporalSemantics } from "../../core/contracts/temporal.js";
import { inTimeSlices, isExhaustion, runSliced, type TimeSliced } from "../../core/contracts/time-slices.js";
import { cuttingConstraints } from "../../core/verdict/grant-holds.js";
import { reasonOf } from "../../speed/search/storage/memory-budget.js";
import { isFinished, type SearchResult } from "../outcome/search-result.js";
import { TemporalClaims, type TemporalOutcomes } from "./claims.js";
import { type EarlyRefutation, refutable } from "./early-refutation.js";
import { graphClaims } from "./graph-claims.js";
import { MappedInitialStates } from "./mapped-initial-states.js";
import { findRefutedRefinements } from "./searched-refinements.js";

/* Decides the temporal claims after the search, on the graph of the reachable states with their steps and actors. */

export function isTemporal({ kind }: ClaimOutline): boolean {
  return kind === "always possible" || kind === "property" || isRefinement(kind);
}

const NOTHING = { outcomes: new Map(), faults: [], remarks: [], cut: undefined };

export interface TemporalCheckOptions<S> {
  readonly stop?: (() => boolean) | undefined;
  /** What watched the search, if anything did. */
  readonly early: EarlyRefutation<S> | undefined;
  /** Has the results for initial states that were checked before the search. */
  readonly initialStates?: MappedInitialStates<S>;
  /** Replaces `MAX_LOOK_MS`, for tests. */
  readonly maxLookMs?: number | undefined;
  /** Receives the number of states that remain. */
  readonly progress: (waiting: number) => void;
}

/** Decides the selected temporal claims. If the search ended at a violation, most are undecided. */
export async function checkTemporalClaims<S>(
  engine: Engine<S>,
  search: SearchResult<S>,
  selected: readonly number[],
  given: TemporalCheckOptions<S>,
): Promise<TemporalOutcomes> {
  const isStopped = search.counters.end === "stopped";
  const options = isStopped ? { ...given, stop: stopAfter(given.maxLookMs ?? MAX_LOOK_MS) } : given;
  const { initialStates = new MappedInitialStates(engine), stop = () => false } = options;
  const { outcomes, faults, inconclusive, cut } = findRefutedRefinements(engine, search, initialStates, stop);
  if (inconclusive !== undefined) return { ...NOTHING, outcomes, faults, inconclusive };
  const { withoutGraph: reason } = search;
  for (const claim of reason === undefined ? [] : graphClaims(engine.model, selected))
    if (!outcomes.has(claim)) outcomes.set(claim, { status: "undecided", reason: present(reason) });
  const others = selected.filter((claim) => !outcomes.has(claim));
  const decided = await decideAfterSearch(engine, search, others, options);
  return {
    ...decided,
    // A wrong initial state of a refinement is a shorter counterexample than a lasso that was found early.
    outcomes: new Map([...decided.outcomes, ...outcomes]),
    faults: [...faults, ...decided.faults],
    cut: decided.cut ?? (isStopped ? undefined : cut),
  };
}

async function decideAfterSearch<S>(
  engine: Engine<S>,
  search: SearchResult<S>,
  selected: readonly number[],
  options: TemporalCheckOptions<S>,
): Promise<TemporalOutcomes> {
  const { early, progress } = options;
  if (early?.refutation !== undefined) return early.refutation;
  if (search.counters.end === "stopped") return refuteInPart(engine, search, selected, options);
  if (!isFinished(search)) return NOTHING;
  // Initial states outside the constraints are checked but not expanded. Of these claims, only refinements apply to
  // them.
  const isDecidable = search.counters.states > 0 ? isTemporal : ({ kind }: ClaimOutline): boolean => isRefinement(kind);
  const claims = engine.model.claims.flatMap((claim, index) =>
    isDecidable(claim) && selected.includes(index) ? [index] : [],
  );
  if (claims.length === 0) return NOTHING;
  let temporal: TemporalClaims<S> | undefined;
  try {
    temporal = new TemporalClaims(engine, semanticsOf(engine, search, early), claims, options.stop, search);
    const cut = await decideAll(temporal, cuttingConstraints(engine.model, search), options.stop, progress);
    if (cut === "memory") temporal.giveUp("there is not enough memory for the state graph");
    return { ...temporal.results, cut, forced: temporal.forced };
  } catch (error) {
    const failure = reasonOf(error);
    const reason = `the state graph cannot be kept on disk (${failure})`;
    temporal?.giveUp(reason);
    const outcomes = new Map(claims.map((claim) => [claim, { status: "undecided", reason } as const]));
    return { ...NOTHING, outcomes, ...temporal?.results, cut: "disk", failure };
  }
}

/** Milliseconds to look at what a stopped search has visited. The whole check has to end soon. */
export const MAX_LOOK_MS = 1500;

function stopAfter(milliseconds: number): () => boolean {
  const end = performance.now() + milliseconds;
  return () => performance.now() >= end;
}

/** Finds the claims that are refuted by the states that a stopped search has expanded. */
async function refuteInPart<S>(
  engine: Engine<S>,
  search: SearchResult<S>,
  selected: readonly number[],
  { early, stop, progress }: TemporalCheckOptions<S>,
): Promise<TemporalOutcomes> {
  const claims = refutable(engine.model, selected);
  // The reference interpreter would have to visit all states again.
  if (claims.length === 0 || (search.isInterpreted && !search.isRecorded) || search.counters.expanded === 0)
    return NOTHING;
  const temporal = new TemporalClaims(engine, semanticsOf(engine, search, early), claims, stop, search);
  // If the disk fails, the claims stay undecided, and the stop remains the reason.
  await decideAll(temporal, [], stop, progress).catch(reasonOf);
  return temporal.refutation ?? NOTHING;
}

/** Only with the same semantics can the graph of an early refutation be continued. */
function semanticsOf<S>(engine: Engine<S>, search: SearchResult<S>, early?: EarlyRefutation<S>): TemporalSemantics<S> {
  return early?.semantics ?? (search.symmetry?.eager ?? engine).temporal();
}

/** Returns what ended it early. `within`: the constraints that exclude states. */
async function decideAll<S>(
  temporal: TemporalClaims<S>,
  within: readonly string[],
  stop: (() => boolean) | undefined,
  progress: (waiting: number) => void,
): Promise<TemporalOutcomes["cut"]> {
  await inTimeSlices(temporal, () => progress(temporal.unexplored));
  return temporal.cut ?? (await runToEnd(temporal.decide(within), stop, () => progress(0)));
}

/** Does the work in time slices. Returns what ended it early. */
export async function runToEnd(
  work: TimeSliced<void>,
  stop: (() => boolean) | undefined,
  between: () => void,
): Promise<TemporalOutcomes["cut"]> {
  try {
    return (await runSliced(work, () => stop?.() === true, between)) ? undefined : "stopped";
  } catch (error) {
    if (!isExhaustion(error)) throw error;
    return "memory";
  }
}
