import { present } from "../core/base/present.js";
import type { Engine } from "../core/contracts/engine.js";
import { asUnsupported } from "../core/contracts/language/unsupported.js";
import type { FaultResult, InductionResult } from "../core/contracts/result.js";
import type { Induction, InductionCounterexample } from "../core/contracts/temporal.js";
import { inTimeSlices } from "../core/contracts/time-slices.js";
import type { Fault } from "../core/contracts/transition-system.js";
import { locationOf } from "../core/search/verdicts.js";
import { claimOf, hasNoViolation, type Outcome, undecidedOutcome } from "../core/verdict/claim-outcome.js";
import { coverageOf, cuttingConstraints, grantHolds } from "../core/verdict/grant-holds.js";
import { faultIn, traceOf } from "../core/verdict/trace.js";
import { languageOf } from "../speed/language.js";
import { CompiledInduction } from "../speed/search/induction/compiled-induction.js";
import { Random } from "../speed/search/walk/random-walk.js";
import { isFinished, type SearchResult } from "./outcome/search-result.js";
import type { ExploredCheck } from "./running/plan.js";
import type { TemporalOutcomes } from "./temporal/claims.js";

/*
 * The inductive steps of invariants, checked after a search that found no violation. The search is the base case, if it
 * has visited all initial states.
 */

/** Maximum number of choices for one claim in a check. `induct` has no limit. */
const MAX_CHOICES = 5_000_000;
const SAMPLES = 10_000;

/** Adds inductive steps: of `inductive invariant` claims, and with `induct` of all invariants. */
export async function checkInductiveSteps<S>(check: ExploredCheck<S>, progress: () => void): Promise<TemporalOutcomes> {
  const { request, engine, selected, searchResult: search, temporalOutcomes: temporal } = check;
  const outcomes = new Map(temporal.outcomes);
  const faults = [...temporal.faults];
  let { cut } = temporal;
  for (const [index, { kind }] of engine.model.claims.entries()) {
    const isInductive = kind === "inductive invariant" || (kind === "invariant" && request.induct !== undefined);
    if (!isInductive || !selected.includes(index) || !hasNoViolation(index, engine, search)) continue;
    if (cut !== undefined || !isFinished(search) || search.counters.states === 0) {
      outcomes.set(index, undecidedOutcome(engine, search));
      continue;
    }
    const found = await checkInductiveStep(index, check, progress);
    outcomes.set(index, found.outcome);
    if (found.fault !== undefined) faults.push(found.fault);
    if (found.isStopped) cut = "stopped";
  }
  return { ...temporal, outcomes, faults, cut };
}

/** True if the limit of states ended a search before it could decide the base case of some invariant. */
export function isBaseCaseCut<S>(engine: Engine<S>, search: SearchResult<S>): boolean {
  const { end, hasAllInitialStates } = search.counters;
  const isOpen = engine.invariants.some((claim) => hasNoViolation(claim, engine, search));
  return end === "max-states" && !hasAllInitialStates && isOpen;
}

interface InductiveOutcome {
  readonly outcome: Outcome;
  readonly fault?: FaultResult;
  readonly isStopped: boolean;
}

/** Checks the inductive step of a claim that the search found no violation of. */
async function checkInductiveStep<S>(
  claim: number,
  check: ExploredCheck<S>,
  onSlice: () => void,
): Promise<InductiveOutcome> {
  const { engine, searchResult: search, stop } = check;
  const { induct } = check.request;
  const semantics = engine.temporal();
  const seed = induct?.seed ?? 1;
  const random = new Random(seed);
  const sampling = (count: number) =>
    present(semantics.induction?.(claim, { samples: { count, below: (n) => random.below(n) } }));
  const whole = present(semantics.induction?.(claim, {}));
  const samples = induct?.samples ?? (whole.isEnumerable ? undefined : SAMPLES);
  const induction = samples === undefined ? compileIfSupported(whole, check, check.session.workers) : sampling(samples);
  const typeCorrect = Number.isFinite(whole.typeCorrect) ? whole.typeCorrect : undefined;
  const progress = (): void => {
    const { satisfying, steps } = induction;
    induct?.onProgress?.({ typeCorrect, samples, satisfying, steps });
    onSlice();
  };
  progress();
  const ended = await run(induction, induct === undefined ? MAX_CHOICES : Number.POSITIVE_INFINITY, stop, progress);
  const result: InductionResult = {
    initial: search.counters.initial,
    typeCorrect,
    satisfying: induction.satisfying,
    steps: induction.steps,
    sampled: samples === undefined ? undefined : { count: samples, seed },
    complete: ended === "complete",
    reachable:
      search.counters.end === "exhausted" && cuttingConstraints(engine.model, search).length === 0 ? false : undefined,
    error: undefined,
  };
  const isStopped = ended === "stopped";
  const { fault, found } = induction;
  if (fault !== undefined) {
    const outcome: Outcome = { status: "undecided", reason: "its evaluation ended in an error", induction: result };
    const path = [{ state: fault.state, branch: 0 }];
    return { outcome, fault: faultIn(engine, fault.fault, claimOf(claim, engine.model), path, true), isStopped };
  }
  if (found !== undefined) return { outcome: outcomeOfCounterexample(claim, engine, search, found, result), isStopped };
  if (!result.complete || samples !== undefined)
    return { outcome: { status: "undecided", reason: whyUndecided(result, ended), induction: result }, isStopped };
  const base = coverageOf(engine, search, claimOf(claim, engine.model).name);
  const stronger = await proveWithFewerConstraints(claim, base.assumed, check, onSlice);
  const { satisfying, steps } = stronger?.induction ?? induction;
  const granted = grantHolds({
    ...base,
    of: "induction",
    // Every state of the search satisfies the invariant, so the enumeration has to include it.
    isComplete: satisfying >= search.counters.states,
    assumed: stronger?.assumed ?? engine.model.constraints.map(({ name }) => name),
  });
  return { outcome: { ...granted, induction: { ...result, satisfying, steps } }, isStopped };
}

/**
 * Repeats an inductive step that holds inside all constraints, with only the `needed` ones. Each counterexample adds a
 * constraint that excludes it. Returns undefined if all are needed, or if an attempt exceeds `MAX_CHOICES`.
 */
async function proveWithFewerConstraints<S>(
  claim: number,
  needed: readonly string[],
  check: ExploredCheck<S>,
  onSlice: () => void,
): Promise<{ readonly assumed: readonly string[]; readonly induction: Induction<S> } | undefined> {
  const { engine, stop } = check;
  const names = engine.model.constraints.map(({ name }) => name);
  const assumed = names.filter((name) => needed.includes(name));
  if (assumed.length === names.length) return undefined;
  const interpreted = present(engine.temporal().induction?.(claim, { assumed }));
  const induction = compileIfSupported(interpreted, check, 1);
  const ended = await run(induction, MAX_CHOICES, stop, onSlice);
  const state = induction.found?.before ?? induction.fault?.state;
  if (state === undefined) return ended === "complete" ? { assumed, induction } : undefined;
  const next = names.find((name, index) => !needed.includes(name) && engine.system.constraint(index, state) !== true);
  return next === undefined ? undefined : proveWithFewerConstraints(claim, [...needed, next], check, onSlice);
}

function compileIfSupported<S>(interpreted: Induction<S>, check: ExploredCheck<S>, workers = 1): Induction<S> {
  const [{ model }, { induct }, { threads }] = [check.engine, check.request, check.session];
  if (check.engineUsed.name !== "generated" || interpreted.choices === undefined) return interpreted;
  // Within `MAX_CHOICES` each, more workers would get further, and the verdict could depend on their number.
  const helpers = induct && threads && workers > 1 ? { threads, count: workers - 1 } : undefined;
  try {
    const code = present(languageOf(model).compiling?.compileInduction(model, interpreted.choices));
    return new CompiledInduction(interpreted, code, helpers);
  } catch (error) {
    if (asUnsupported(error) === undefined) throw error;
    return interpreted;
  }
}

type Ended = "complete" | "limit" | "stopped" | "found";

async function run<S>(
  induction: Induction<S>,
  maxChoices: number,
  stop: () => boolean,
  onSlice: () => void,
): Promise<Ended> {
  let left = maxChoices;
  let isStopped = false;
  let isUnfinished = true;
  const advance = (pieces: number): boolean => {
    isUnfinished = induction.advance(pieces);
    left -= pieces;
    isStopped = stop();
    return isUnfinished && !isStopped && left > 0;
  };
  await inTimeSlices({ advance }, onSlice).finally(() => induction.endThreads?.());
  if (!isUnfinished) return induction.found === undefined ? "complete" : "found";
  return isStopped ? "stopped" : "limit";
}

/** Describes the step that breaks the invariant as a trace of two states. */
function outcomeOfCounterexample<S>(
  claim: number,
  engine: Engine<S>,
  search: SearchResult<S>,
  { before, after, branch, fault }: InductionCounterexample<S>,
  result: InductionResult,
): Outcome {
  const first = { state: before, branch: 0 };
  if (after === undefined) {
    const error = { message: fault?.message ?? "", step: engine.describeStep(before, branch) };
    const reachable =
      fault && result.reachable === false ? isFaultReachable(fault, before, engine, search) : result.reachable;
    const trace = { ...traceOf(engine, [first]), arbitrary: true };
    return { status: "fails", trace, induction: { ...result, reachable, error } };
  }
  const trace = { ...traceOf(engine, [first, { state: after, branch }]), arbitrary: true };
  return { status: "fails", trace, why: engine.explain(claim, after), induction: result };
}

/** Undefined if the search found an error at the same place in another state: it keeps only the first one. */
function isFaultReachable<S>(fault: Fault, state: S, engine: Engine<S>, search: SearchResult<S>): boolean | undefined {
  const found = search.verdicts.faults.find((each) => locationOf(each.fault) === locationOf(fault));
  if (found === undefined) return false;
  const last = found.where === undefined ? undefined : search.path(found.where).at(-1);
  return last !== undefined && engine.system.equals(last.state, state) ? true : undefined;
}

function whyUndecided({ sampled, typeCorrect }: InductionResult, ended: Ended): string {
  if (ended === "stopped") return "not every type-correct state was visited";
  if (sampled !== undefined) {
    const some = typeCorrect === undefined ? "there are infinitely many type-correct states: " : "";
    return `${some}no step from the random states of seed ${sampled.seed} breaks it`;
  }
  const count = typeCorrect ?? "infinitely many";
  return `only some of the ${count} type-correct states were visited: \`everystep induct\` visits all`;
}
