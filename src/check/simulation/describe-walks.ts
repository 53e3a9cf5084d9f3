import { present } from "../../core/base/present.js";
import { PLAIN_DRAW, withDraw } from "../../core/contracts/draws.js";
import type { Engine } from "../../core/contracts/engine.js";
import { languageMember } from "../../core/contracts/outline.js";
import type { ClaimResult, FaultResult, Trace, TraceState } from "../../core/contracts/result.js";
import type { SimulationResult } from "../../core/contracts/simulation-result.js";
import type { TimeSliced } from "../../core/contracts/time-slices.js";
import type { PathState } from "../../core/search/path.js";
import { locationOf, type Verdicts } from "../../core/search/verdicts.js";
import { claimResult, type Outcome, violatedInSearch } from "../../core/verdict/claim-outcome.js";
import { faultResult, traceStateOf } from "../../core/verdict/trace.js";
import { announce } from "../../core/verdict/untraced.js";
import { findStep } from "../../speed/search/orbit-system.js";
import { InterpretedWalker, type WalkState } from "../../speed/search/walk/interpreted-walker.js";
import { Walk, type WalkSettings } from "../../speed/search/walk/random-walk.js";
import type { Simulation, WalkSummary } from "../../speed/search/walk/simulation.js";
import { shortenWalk } from "./shorten-walk.js";
import type { CompiledRun } from "./shortening/by-likeness.js";
import { Grace } from "./shortening/grace.js";

/** The most steps in the sample, which are the first of its walk, and in a counterexample, which are the last. */
const SAMPLE_STEPS = 10_000;
const COUNTEREXAMPLE_STEPS = 100_000;

const DEADLOCK = -1;

export type WalkDescriptions = Pick<
  SimulationResult,
  "claims" | "faults" | "shortened" | "sample" | "sampleSteps" | "earlierSamples"
>;

/**
 * `failures`: only the shortened counterexamples, which are then in `claims` and `faults`. `report`: these, or else the
 * sample. `each`: like `report`, with the earlier samples. `unshortened`: only the counterexamples, as they were found,
 * and no trace of a mere error. A sample without states is always described.
 */
export type DescribedWalks = "all" | "report" | "each" | "failures" | "unshortened";

/** Repeats the failing walks and the last walk of a simulation with the engine, to describe them. */
export function* describeWalks<S>(
  engine: Engine<S>,
  { failing, first, runs, last: lastWalk }: Simulation,
  settings: WalkSettings,
  grace: Grace,
  described: DescribedWalks = "all",
): TimeSliced<WalkDescriptions> {
  const [asFound, shortened] = [new Failures(engine), new Failures(engine)];
  let isShortened = false;
  const restore = engine.system.save?.();
  engine.setReplaying?.(true);
  for (const walk of failing) {
    // This replay cannot be left out, but it uses up the grace.
    const whole = present(yield* grace.allow(replay(engine, walk, settings), Infinity));
    announce(engine, violatedInSearch(engine, whole));
    const short = described === "unshortened" ? whole : yield* shortenWalk(engine, whole, grace);
    const kept = described === "all" ? whole : short;
    const isTraced = described !== "unshortened" || !hasOnlyErrors(whole);
    const omitted = kept === whole ? walk.draws - whole.path.length : 0;
    const start = omitted > 0 ? yield* trueValuesAfter(omitted, engine, walk, settings) : undefined;
    yield* asFound.add(kept, omitted, isTraced, start);
    if (short === kept) shortened.addMissing(asFound);
    else yield* shortened.add(short, 0);
    isShortened ||= short !== kept;
  }
  const hasSample = described === "all" || ((described === "report" || described === "each") && failing.length === 0);
  const last = hasSample || lastWalk?.draws === 0 ? lastWalk : undefined;
  const isLong = last !== undefined && last.draws - 1 > SAMPLE_STEPS;
  const shown = isLong ? { ...last, draws: SAMPLE_STEPS + 1, ending: undefined } : last;
  const hasFewRuns = runs <= first.length && first.every(({ draws }) => draws - 1 <= SAMPLE_STEPS);
  const earlierSamples: Trace[] = [];
  for (const walk of described === "each" && hasSample && hasFewRuns ? first.slice(0, -1) : [])
    earlierSamples.push(yield* describe(engine, (yield* replay(engine, walk, settings)).path, 0));
  const sample = shown && (yield* describe(engine, (yield* replay(engine, shown, settings)).path, 0));
  engine.setReplaying?.(false);
  restore?.();
  return {
    ...asFound.results,
    ...(isShortened && { shortened: shortened.results }),
    sample,
    ...(earlierSamples.length > 0 && { earlierSamples }),
    ...(isLong && { sampleSteps: last.draws - 1 }),
  };
}

/** Shortens and describes a failing run that another search has replayed in `walker`. */
export function* describeRun<S>(
  engine: Engine<S>,
  walker: InterpretedWalker<S>,
  grace = new Grace(undefined),
  compiled?: CompiledRun,
): TimeSliced<Pick<SimulationResult, "claims" | "faults">> {
  announce(engine, violatedInSearch(engine, walker));
  const failures = new Failures(engine);
  engine.setReplaying?.(true);
  yield* failures.add(yield* shortenWalk(engine, walker, grace, compiled), 0);
  engine.setReplaying?.(false);
  return failures.results;
}

/** A failed assertion is more than an error. */
function hasOnlyErrors<S>({ verdicts }: InterpretedWalker<S>): boolean {
  const { deadlock, violations, violatingSteps, faults } = verdicts;
  const hasViolation = [deadlock, ...violations, ...violatingSteps].some(Boolean);
  return !hasViolation && faults.every(({ fault }) => fault.kind !== "assert");
}

/** The violated claims and the errors, each with the first walk that has it. */
class Failures<S> {
  readonly claims = new Map<number, ClaimResult>();
  readonly faults = new Map<string, FaultResult>();

  constructor(readonly engine: Engine<S>) {}

  get results(): Pick<SimulationResult, "claims" | "faults"> {
    const claims = [...this.claims].sort(([one], [other]) => one - other).map(([, result]) => result);
    return { claims, faults: [...this.faults.values()] };
  }

  *add(walker: InterpretedWalker<S>, omitted: number, isTraced = true, start?: TraceState["values"]): TimeSliced<void> {
    const { engine, claims, faults } = this;
    const { path, verdicts, draws } = walker;
    const trace = yield* describe(engine, isTraced ? path : [], omitted, start);
    for (const [claim, reasons] of explainViolations(engine, verdicts, path)) {
      if (claims.has(claim)) continue;
      claims.set(claim, claimResult(engine.model.claims[claim] ?? "deadlock", { status: "fails", trace, ...reasons }));
    }
    for (const found of verdicts.faults) {
      const where = found.during.kind === "step invariant" ? path.slice(-2, -1) : path.slice(-1);
      const key = locationOf(found.fault);
      if (faults.has(key)) continue;
      faults.set(key, { ...withDraw(engine.system, draws.last, () => faultResult(engine, found, where)), trace });
    }
  }

  addMissing({ claims, faults }: Failures<S>): void {
    for (const [claim, result] of claims) this.claims.getOrInsert(claim, result);
    for (const [place, result] of faults) this.faults.getOrInsert(place, result);
  }
}

function* replay<S>(engine: Engine<S>, { start, draws, ending, rewind, run }: WalkSummary, settings: WalkSettings) {
  rewind?.();
  const walker = InterpretedWalker.of(engine, COUNTEREXAMPLE_STEPS + 1);
  const walk = new Walk(walker, settings, start, run);
  for (let left = ending === undefined ? draws : draws + 1; left > 0; left--) {
    walk.advance(1);
    yield undefined;
  }
  if (walk.ending !== ending || walk.draws !== draws)
    throw new Error(`internal error: a run to ${ending} after ${draws - 1} steps that the interpreter does not take`);
  return walker;
}

/** Returns the values with a real `now` after the first steps of a walk; undefined if the spec has no time. */
function* trueValuesAfter<S>(steps: number, engine: Engine<S>, { start }: WalkSummary, settings: WalkSettings) {
  const real = engine.withRealNow?.();
  if (real === undefined) return undefined;
  const walker = InterpretedWalker.of(engine, 2);
  const walk = new Walk(walker, settings, start);
  let state: S | undefined;
  for (let left = steps + 1; left > 0; left--) {
    walk.advance(1);
    const wanted = real.stateOf(engine.values(present(walker.path.at(-1)).state));
    state = present(findStep(real.system, state, (next) => real.system.equals(next, wanted))).state;
    yield undefined;
  }
  return real.values(present(state));
}

/** `start` replaces the values of the first state. */
function* describe<S>(
  engine: Engine<S>,
  path: readonly WalkState<S>[],
  omitted: number,
  start?: TraceState["values"],
): TimeSliced<Trace> {
  const states: TraceState[] = [];
  for (const [at, state] of path.entries()) {
    states.push(withDraw(engine.system, state.draw, () => traceStateOf(engine, state, path[at - 1], path[at + 1])));
    yield undefined;
  }
  if (start && states[0]) states[0] = { ...states[0], values: start };
  return {
    ...languageMember(engine.model),
    states,
    variables: engine.variables,
    ...(omitted > 0 && { omitted }),
  };
}

/** Yields the claims that the end of a path violates, as indices into `Outline.claims`, with the reasons. */
function* explainViolations<S>(
  engine: Engine<S>,
  { deadlock, violations, violatingSteps }: Verdicts<S, "last">,
  path: readonly PathState<S>[],
): Generator<readonly [number, Pick<Outcome, "why" | "waits">]> {
  const stateAt = (at: number): S => present(path.at(at)).state;
  if (deadlock) yield [DEADLOCK, { waits: withDraw(engine.system, PLAIN_DRAW, () => engine.blocked(stateAt(-1))) }];
  for (const [index, claim] of engine.invariants.entries()) {
    if (violations[index]) yield [claim, { why: engine.explain(claim, stateAt(-1)) }];
  }
  for (const [index, claim] of engine.stepInvariants.entries()) {
    if (violatingSteps[index]) yield [claim, { why: engine.temporal().explain(claim, stateAt(-2), stateAt(-1)) }];
  }
}
