import { endOfLoop } from "../../check/report/rising-loop.js";
import { present } from "../../core/base/present.js";
import { unlessThrown } from "../../core/base/unless-thrown.js";
import type { Outline } from "../../core/contracts/outline.js";
import type { Loop, Trace, TraceState, TraceStep } from "../../core/contracts/result.js";
import { groupDigits } from "../../core/report/phrases.js";
import { isSameDatum } from "../../core/report/plain-data.js";
import { sanitize } from "../../core/report/printable-text.js";
import { formatActor } from "../../core/report/step.js";
import { languageOf } from "../../speed/language.js";
import { engineOf, storedEngineOf } from "./engine-of.js";
import { type Mismatch, mismatch, StepMatcher } from "./match-step.js";
import type { RecordedStep } from "./other-branches.js";
import { checkReplay, type ReplayVerdict } from "./replay-verdict.js";
import { differencesOf, namedParts, type ValueDifference } from "./state-differences.js";
import type { Stepper, StepperState, StepperStep } from "./stepper.js";

/*
 * Replays the schedule of a trace on another model, or on an edited spec. All positions are indices of states. The step
 * that closes a loop or ends in an error has the index after the last state.
 */

export interface ReplayOptions {
  /** The invariant or step invariant that the trace violates, or `deadlock`. Other claims stay undecided. */
  readonly claim?: string | undefined;
  /** The step out of the last state that ends in an error: `FaultResult.step`. */
  readonly failingStep?: TraceStep | undefined;
  /** What has the error in which the trace ends, if that is no step: `FaultResult.during`. */
  readonly errorIn?: string | undefined;
  /** The model of the trace. Without it, an edited or blocked branch of an `either` often has no clear counterpart. */
  readonly of?: Outline | undefined;
}

/** A step of the trace, and the step of the replay that corresponds to it. */
export interface ReplayedStep {
  /** The state of the trace that it leads to; undefined for the step of an added label. */
  readonly original: number | undefined;
  /** Undefined if the label of the step was removed. */
  readonly step: StepperStep | undefined;
  /** How it differs from the step of the trace. Empty if it is the same step. */
  readonly notes: readonly string[];
  /** Present if the process arrives at another label than in the trace: where, and the values that it reads. */
  readonly turn?: string | undefined;
}

export interface Replay {
  readonly start: StepperState;
  /** How the first state was chosen, if the model does not have exactly one that agrees with the trace. */
  readonly startNote: string | undefined;
  /** The steps from `start` on, without one that closes a loop or follows the last state. */
  readonly steps: readonly StepperStep[];
  readonly pairs: readonly ReplayedStep[];
  /** The first step that could not be replayed; undefined if all were. */
  readonly stop: (Mismatch & { readonly original: number }) | undefined;
  /** The first state of the trace whose values differ, among the variables that both models have. */
  readonly difference: { readonly original: number; readonly values: readonly ValueDifference[] } | undefined;
  /** True if the replay has exactly the states of the trace, and ends in the same way. */
  readonly isIdentical: boolean;
  /** For a trace with a loop that was replayed to its end: true if it returns to the same state, or rises again. */
  readonly isLoopClosed: boolean | undefined;
  readonly claim: ReplayVerdict | undefined;
}

const MAX_INITIAL_STATES = 200_000;
/** Maximum number of steps in a row that a process takes at added labels. */
const MAX_ADDED_STEPS = 100;

/** Returns undefined if the model has no initial state, or no variable of the trace. */
export function replay(stepper: Stepper, trace: Trace, options: ReplayOptions = {}): Replay | undefined {
  const [first] = trace.states;
  const names = new Set(stepper.variables.map(({ name }) => name));
  if (first === undefined || (names.size > 0 && !trace.variables.some(({ name }) => names.has(name)))) return undefined;
  const start = findStart(stepper, trace, first);
  return start && new Replayer(stepper, trace, start.state, options.of).run(start.note, options);
}

class Replayer {
  readonly #matcher: StepMatcher;
  readonly #pairs: ReplayedStep[] = [];
  readonly #steps: StepperStep[] = [];
  /** The states of the replay that correspond to those of the trace. */
  readonly #states: StepperState[];
  /** By process: its last step, while it is blocked at an added label. */
  readonly #unfinished = new Map<string, { readonly step: TraceStep; readonly original: number }>();

  constructor(
    readonly stepper: Stepper,
    readonly trace: Trace,
    readonly start: StepperState,
    of: Outline | undefined,
  ) {
    this.#matcher = new StepMatcher(stepper, trace, of);
    this.#states = [start];
  }

  get #here(): StepperState {
    return this.#steps.at(-1)?.state ?? this.start;
  }

  run(startNote: string | undefined, { claim: violated, failingStep, errorIn }: ReplayOptions): Replay {
    const { stepper, start, trace } = this;
    const claim = violated ?? errorIn?.replace(/^(step |inductive )?invariant /, "");
    const { states, loop } = trace;
    let stop: Replay["stop"];
    for (let at = 1; at < states.length && stop === undefined; at++) {
      const after = present(states[at]);
      stop = this.#take({ step: present(after.step), before: present(states[at - 1]), after }, at);
    }
    stop ??= this.#finishAdded();
    const steps = [...this.#steps];
    const isSame = stop === undefined && steps.length + 1 === states.length && this.#hasSameStates();
    const closing = failingStep ?? loop?.back;
    const [before, after] = [present(states.at(-1)), endOfLoop(trace)];
    if (closing !== undefined)
      stop ??= this.#take({ step: closing, before, after }, states.length) ?? this.#finishAdded();
    const visited = [start, ...this.#steps.flatMap(({ state }) => state ?? [])];
    const isLoopClosed = loop && (stop ? undefined : this.#closes(loop, visited, claim));
    const endsAlike = failingStep === undefined ? stop === undefined && isLoopClosed !== false : stop?.kind === "error";
    return {
      ...{ start, startNote, steps, pairs: this.#pairs, stop, isLoopClosed },
      difference: this.#findDifference(),
      isIdentical: isSame && endsAlike,
      claim: claim === undefined ? undefined : checkReplay(stepper, claim, visited, trace),
    };
  }

  /** Other constants can end the repetition of a rising loop in a later round, although its first round replays. */
  #closes({ start, rising }: Loop, visited: readonly StepperState[], claim: string | undefined): boolean {
    const first = present(this.#states[start]);
    if (isSameDatum(this.#here.values, first.values)) return true;
    const { model } = this.stepper;
    const stored = storedEngineOf(model);
    if (model.time && stored.system.equals(stored.stateOf(this.#here.values), stored.stateOf(first.values)))
      return true;
    const claims = model.claims.flatMap(({ name }, at) => (name === claim ? at : []));
    const rule = rising && languageOf(model).bounding?.risingRule(model, claims);
    if (rule === undefined) return false;
    const states = visited.map(({ values }) => stored.stateOf(values));
    return rule.risingOf({ states, start: visited.indexOf(first) }) !== undefined;
  }

  /** Gives each process that is blocked at an added label a last turn. */
  #finishAdded(): Replay["stop"] {
    for (const { step, original } of this.#unfinished.values()) {
      const reason = this.#takeAdded(step, step);
      if (reason !== undefined) return { ...reason, original };
    }
    this.#unfinished.clear();
    return undefined;
  }

  #take(recorded: RecordedStep, original: number): Replay["stop"] {
    const { step: old } = recorded;
    const { labels } = this.#matcher;
    const isProcess = this.#matcher.labelOf(old, this.#here) !== undefined;
    if (isProcess && labels.counterpart(old.name, old.from) === undefined) {
      this.#pairs.push({
        original,
        step: undefined,
        notes: [`left out: there is no label ${sanitize(old.from ?? "")}`],
      });
      this.#states.push(this.#here);
      return undefined;
    }
    const unfinished = isProcess ? this.#unfinished.get(formatActor(old))?.step : undefined;
    const waiting = this.#takeAdded(old, unfinished);
    if (waiting !== undefined) return { ...waiting, original };
    const [label, expected] = [this.#matcher.labelOf(old, this.#here), labels.counterpart(old.name, old.from)];
    const elsewhere =
      isProcess && label !== expected
        ? [`${formatActor(old)} is at ${sanitize(label ?? "")}, not at ${sanitize(expected ?? "")}`]
        : [];
    const match = this.#matcher.match(recorded, this.#here);
    if (match.kind !== "step") return { ...match, reasons: [...elsewhere, ...match.reasons], original };
    const notes =
      elsewhere.length > 0 ? [`another step: ${elsewhere}`] : isProcess ? this.#compareLabels(old, match.step) : [];
    const { step } = match;
    this.#add({ original, step, notes: [...match.notes, ...notes] }, old);
    // The steps of added labels follow at once, as far as they are enabled: the trace has them in one step.
    if (isProcess) this.#unfinished.delete(formatActor(old));
    const rest = this.#takeAdded(old, old);
    if (rest?.kind === "error") return { ...rest, original };
    if (rest !== undefined) this.#unfinished.set(formatActor(old), { step: old, original });
    this.#states.push(this.#here);
    return undefined;
  }

  /**
   * Takes the steps of a process until it is at a label that the trace knows. Returns the reason if that fails.
   * `finished`: the step of the trace that they complete.
   */
  #takeAdded(of: TraceStep, finished: TraceStep | undefined): Mismatch | undefined {
    const matcher = this.#matcher;
    const seen = new Set<string>();
    while (matcher.labels.isAdded(of.name, matcher.labelOf(of, this.#here))) {
      const match = matcher.onlyStep(of, this.#here);
      if (match.kind !== "step") return match;
      const { step } = match;
      const label = sanitize(step.step.from ?? "");
      seen.add(JSON.stringify(this.#here.values));
      if (seen.has(JSON.stringify(step.state?.values)))
        return mismatch("blocked", [`${step.actor} loops at the added label ${label}${this.#because(step)}`], [step]);
      if (seen.size > MAX_ADDED_STEPS)
        return mismatch("ambiguous", [`${step.actor} takes over ${MAX_ADDED_STEPS} steps at added labels`], [step]);
      this.#add({ original: undefined, step, notes: [`added: the first run has no label ${label}`] }, finished);
    }
    return undefined;
  }

  /** Takes a step, and notes if it does not go where the step of the trace goes. */
  #add(pair: ReplayedStep & { readonly step: StepperStep }, old: TraceStep | undefined): void {
    const { labels } = this.#matcher;
    const { step } = pair;
    const { name, to = "" } = step.step;
    const expected = old && labels.counterpart(name, old.to);
    const isExpected = expected === undefined || to === expected || labels.isAdded(name, to);
    const turn = isExpected
      ? undefined
      : `${step.actor} goes to ${sanitize(to)}, not to ${sanitize(expected)}${this.#because(step)}`;
    this.#pairs.push(turn === undefined ? pair : { ...pair, notes: [...pair.notes, turn], turn });
    this.#steps.push(step);
  }

  #compareLabels(old: TraceStep, { step }: StepperStep): string[] {
    const { labels } = this.#matcher;
    const from = sanitize(step.from ?? "");
    const isRemoved = old.to !== undefined && labels.counterpart(step.name, old.to) === undefined;
    return [
      ...(step.from === old.from ? [] : [`a guess: ${from} stands for ${sanitize(old.from ?? "")}`]),
      ...(isRemoved ? [`goes to ${sanitize(step.to ?? "")}: there is no label ${sanitize(old.to ?? "")}`] : []),
    ];
  }

  #because(step: StepperStep): string {
    const reads = this.#matcher.describeReads(step, this.#here);
    return reads === "" ? "" : ` — ${reads}`;
  }

  #hasSameStates(): boolean {
    return this.trace.states.every(({ values }, at) => isSameDatum(values, this.#states[at]?.values));
  }

  #findDifference(): Replay["difference"] {
    for (const [original, old] of this.trace.states.entries()) {
      const state = this.#states[original];
      if (state === undefined) break;
      const values = differencesOf(namedParts(this.trace.variables, old), namedParts(this.stepper.variables, state));
      if (values.length > 0) return { original, values };
    }
    return undefined;
  }
}

/** Returns the initial state with the fewest differences from the first state of a trace. */
function findStart(
  stepper: Stepper,
  trace: Trace,
  first: TraceState,
): { state: StepperState; note: string | undefined } | undefined {
  const engine = engineOf(stepper.model);
  const plain = (values: TraceState["values"]): StepperState => ({
    values,
    shows: engine.shows(engine.stateOf(values)),
  });
  if (trace.arbitrary || trace.omitted) {
    const state = unlessThrown([RangeError], () => plain(first.values));
    if (state !== undefined) return { state, note: "that of the first run, and need not be an initial state" };
  }
  const wanted = namedParts(trace.variables, first);
  const nearest = new Map<string, TraceState["values"]>();
  let [distance, count, isExact] = [Number.POSITIVE_INFINITY, 0, false];
  engine.system.initial({
    fault: () => true,
    state: (state) => {
      const values = engine.values(state);
      const { length } = differencesOf(wanted, namedParts(stepper.variables, { values }));
      isExact = isSameDatum(values, first.values);
      if (length < distance || isExact) nearest.clear();
      distance = Math.min(distance, length);
      if (length === distance && nearest.size < 2) nearest.set(JSON.stringify(values), values);
      return !isExact && ++count < MAX_INITIAL_STATES;
    },
  });
  const [values] = nearest.values();
  if (values === undefined) return undefined;
  const notes = [
    ...(distance > 0 ? ["the nearest initial state: none has the values of the first run"] : []),
    ...(nearest.size > 1 ? ["a guess: other initial states are as near"] : []),
    ...(count < MAX_INITIAL_STATES ? [] : [`chosen among the first ${groupDigits(MAX_INITIAL_STATES)} initial states`]),
  ];
  return { state: plain(values), note: notes.length === 0 ? undefined : notes.join("; ") };
}
