import { headOf } from "../../check/build-result.js";
import { forbiddenDeadlock, initialStates } from "../../check/point-of-no-return.js";
import { formatBlocked } from "../../check/report/blocked-steps.js";
import type { ClaimKind } from "../../core/base/claims.js";
import type { Diagnostic } from "../../core/base/diagnostic.js";
import { present } from "../../core/base/present.js";
import type { Span } from "../../core/base/source.js";
import type { Datum } from "../../core/contracts/datum.js";
import type { Branch, Engine } from "../../core/contracts/engine.js";
import { asLabelStep } from "../../core/contracts/label-step.js";
import { languageMember, type Outline } from "../../core/contracts/outline.js";
import type {
  Avoidable,
  CheckResult,
  Explanation,
  Trace,
  TraceState,
  TraceStep,
  TraceVariable,
  Wait,
} from "../../core/contracts/result.js";
import type { CompiledRun, DeclaredRun, MisfitReason } from "../../core/contracts/runs/run.js";
import { runSliced, type Signal } from "../../core/contracts/time-slices.js";
import type { Fault, Truth } from "../../core/contracts/transition-system.js";
import { isSameDatum } from "../../core/report/plain-data.js";
import { sanitize } from "../../core/report/printable-text.js";
import { formatStateLines } from "../../core/report/state.js";
import { describeChanges } from "../../core/report/state-changes.js";
import {
  formatCalls,
  formatChoices,
  formatKnown,
  formatMessageLines,
  formatMessages,
  formatSentence,
  formatStep,
  formatUnsaidAccesses,
} from "../../core/report/step.js";
import { formatArguments, formatDatum, inLanguage } from "../../core/report/values.js";
import { languageOf } from "../../speed/language.js";
import { Avoidance, type Forbidden } from "../../speed/search/avoidability.js";
import { engineOf, plainState } from "./engine-of.js";
import { findNearest } from "./find-nearest.js";
import { followLines } from "./runs/follow.js";
import { describeRefusal } from "./runs/refusals.js";
import type { Path } from "./runs/ways.js";
import { identify } from "./step-choices.js";
import { sameStepsAs } from "./step-effects.js";

/*
 * Walks through a model by hand. States and steps are plain data that survive JSON: a state that was stored can be
 * passed in again.
 */

/** A state: one value for each of `Stepper.variables`, and the values of the `show` declarations. */
export type StepperState = Pick<TraceState, "values" | "shows" | "refused">;

/** An enabled step, or one that ends in an error of the spec. */
export interface StepperStep {
  /** What happens, on one line: `P(1): ask → give`, `Send(1, 2) — 1 writes to 2`. */
  readonly description: string;
  /** The process or action that takes it: `P(1)`, `Send`, `lose road`. */
  readonly actor: string;
  /** What it changes beyond that, one line each: `flag[1]: false → true`, `sends Ack to road[2]`. */
  readonly changes: readonly string[];
  readonly step: TraceStep;
  /** The state after the step; undefined if the step ends in an error. */
  readonly state: StepperState | undefined;
  readonly fault: Fault | undefined;
  /** Names of the invariants that are false after the step, and of the step invariants that it violates. */
  readonly breaks: readonly string[];
}

/** A process or action without an enabled step. */
export interface BlockedStep extends Wait {
  /** The condition that blocks it: `P(1) at wait, line 20: when not flag[0] — flag[0] is true`. */
  readonly description: string;
}

/** The value of a claim about single states. */
export interface ClaimValue {
  readonly name: string;
  readonly kind: ClaimKind;
  /** Undefined if evaluation fails. */
  readonly value: boolean | undefined;
  /** The parts of the claim that decide its value. */
  readonly why: Explanation | undefined;
  readonly fault: Fault | undefined;
}

export type Evaluation =
  | { readonly kind: "value"; readonly value: Datum; readonly text: string }
  | { readonly kind: "fault"; readonly fault: Fault }
  /** The text is not an expression about the states of this spec. */
  | { readonly kind: "invalid"; readonly diagnostics: readonly Diagnostic[] };

export type Found =
  /** The steps to a nearest state; none if the condition is true in the first one. */
  | { readonly kind: "found"; readonly steps: readonly StepperStep[] }
  /**
   * No reachable state satisfies the condition. `outside`: how many of the states are outside a constraint, so that the
   * search takes no steps from there. `fault`: why the condition cannot be evaluated in some states.
   */
  | { readonly kind: "nowhere"; readonly states: number; readonly outside: number; readonly fault: Fault | undefined }
  /** The search reached its limit or was aborted. */
  | { readonly kind: "unknown"; readonly states: number }
  | Extract<Evaluation, { kind: "invalid" }>;

/** Whether the lines of a run fit the model. `start` and `steps` are one way that fits, as far as any does. */
export type Followed =
  /** `states`: how many fit all lines. With a `duplicating` channel, it can be a lower bound. */
  | {
      readonly kind: "fits";
      readonly start: StepperState;
      readonly steps: readonly StepperStep[];
      readonly states: number;
    }
  | {
      readonly kind: "fails";
      /** Undefined if the initial states are at fault. */
      readonly start: StepperState | undefined;
      /** The last one may end in an error. */
      readonly steps: readonly StepperStep[];
      readonly line: { readonly text: string; readonly span: Span };
      /** After `limit`, it is not known whether the run fits. */
      readonly reason: MisfitReason;
      readonly message: string;
      /** The false guards or the values that decide, one line each. */
      readonly details: readonly string[];
    }
  | Extract<Evaluation, { kind: "invalid" }>;

export interface RunOptions {
  /** The most states that may fit one line, or that one `until` may visit. Default 200,000. */
  readonly maxStates?: number | undefined;
  /** It is read before each step. */
  readonly signal?: { readonly aborted: boolean } | undefined;
}

export interface FindOptions {
  /** Number of states after which the search gives up. Default 200,000. */
  readonly maxStates?: number | undefined;
  readonly signal?: Signal | undefined;
}

/**
 * Why no step leaves a state: the run may stop there, it is a deadlock, `done when` cannot be evaluated, or a
 * constraint ends the search there.
 */
export type Ending = "done" | "deadlock" | { readonly fault: Fault } | { readonly outside: string };

export interface Stepper<M extends Outline = Outline> {
  readonly model: M;
  /** The names of the spec, its file and its model, and the values of its constants. */
  readonly about: Pick<CheckResult, "language" | "spec" | "file" | "model" | "constants">;
  readonly variables: readonly TraceVariable[];
  /** The runs that the spec declares for this model. */
  readonly runs: readonly DeclaredRun[];
  /**
   * Follows one of `runs`, or lines as a `run` has them. Lines that begin `from` a state may break any claim.
   *
   * @throws RangeError if the model has no run of this name, or its language has no runs
   */
  follow(
    run: string | { readonly lines: string; readonly from?: StepperState | undefined },
    options?: RunOptions,
  ): Promise<Followed>;
  /** The initial states in their fixed order, at most `limit` of them. */
  initialStates(limit?: number): readonly StepperState[];
  /** The steps out of a state, in their fixed order. Those with the same description and effect appear once. */
  steps(state: StepperState): readonly StepperStep[];
  blocked(state: StepperState): readonly BlockedStep[];
  ending(state: StepperState): Ending | undefined;
  /** The invariants and `reachable` claims of the spec. */
  claims(state: StepperState): readonly ClaimValue[];
  /** Evaluates an expression. It can use everything that the spec declares, and claims about single states. */
  evaluate(state: StepperState, expression: string): Evaluation;
  /** Searches for a nearest state in which a condition is true, breadth first. */
  find(from: StepperState, condition: string, options?: FindOptions): Promise<Found>;
  /**
   * Returns whether the violation of an invariant, or with `deadlock` a deadlock, can still be avoided from a state.
   *
   * @throws RangeError if the spec has no invariant of this name
   */
  avoidable(state: StepperState, invariant: string, options?: FindOptions): Promise<Avoidable>;
  /** Returns the lines of a state: `turn = 0`, `P(1), P(2) at ask`. A line that differs from `before` is `changed`. */
  describe(state: StepperState, before?: StepperState): readonly { readonly text: string; readonly changed: boolean }[];
  /** Returns a walk as a trace, which the reports take. */
  trace(start: StepperState, steps: readonly StepperStep[]): Trace;
}

/** Returns a stepper that uses the reference interpreter, which defines the language. */
export function createStepper<M extends Outline>(model: M): Stepper<M> {
  return new EngineStepper(model, engineOf(model));
}

/** Number of states after which a search gives up. */
const MAX_STATES = 200_000;

class EngineStepper<M extends Outline, S> implements Stepper<M> {
  readonly #engine: Engine<S>;
  /** The engine's state of each state that this stepper returned. */
  readonly #states = new WeakMap<StepperState, S>();

  constructor(
    readonly model: M,
    engine: Engine<S>,
  ) {
    this.#engine = engine;
  }

  get about(): Stepper["about"] {
    return headOf(this.#engine);
  }

  get variables(): readonly TraceVariable[] {
    return this.#engine.variables;
  }

  get runs(): readonly DeclaredRun[] {
    return languageOf(this.model).runs?.declared(this.model) ?? [];
  }

  async follow(run: Parameters<Stepper["follow"]>[0], options: RunOptions = {}): Promise<Followed> {
    const wanted = typeof run === "string" ? this.runs.find(({ name }) => name === run) : run;
    if (wanted === undefined) throw new RangeError(`this model of ${this.model.name} has no run named ${run}`);
    const compiled = languageOf(this.#engine.model).runs?.compile(this.#engine.model, wanted);
    if (compiled === undefined) throw new RangeError("only a `.steps` spec has runs");
    if ("diagnostics" in compiled) return { kind: "invalid", diagnostics: compiled.diagnostics };
    const from = typeof run === "string" || run.from === undefined ? undefined : this.#stateOf(run.from);
    const outcome = await followLines(this.#engine, compiled as CompiledRun<S>, {
      ...options,
      from,
      model: this.model,
    });
    if ("path" in outcome) return { kind: "fits", ...this.#describePath(outcome.path), states: outcome.states };
    const { path, ...misfit } = outcome.misfit;
    const whole = "name" in wanted ? { text: `run ${wanted.name}`, span: wanted.span } : undefined;
    const { text, span } = outcome.line ?? whole ?? { text: "", span: { start: 0, end: 0 } };
    const taken = path === undefined ? { start: undefined, steps: [] } : this.#describePath(path);
    return { kind: "fails", ...taken, line: { text, span }, ...misfit };
  }

  initialStates(limit?: number): readonly StepperState[] {
    return initialStates(this.#engine.system, limit).map((state) => this.#toPlain(state));
  }

  steps(state: StepperState): readonly StepperStep[] {
    const from = this.#stateOf(state);
    const distinct = new Map<string, StepperStep>();
    for (const branch of this.#engine.branches(from)) {
      const step = this.#format(() => this.#describeStep(state, from, branch));
      const key = JSON.stringify([this.#format(() => identify(step.step)), step.changes, step.state?.values]);
      distinct.getOrInsert(key, step);
    }
    return [...distinct.values()];
  }

  blocked(state: StepperState): readonly BlockedStep[] {
    const from = this.#stateOf(state);
    const enabled = new Set(
      this.#engine
        .branches(from, true)
        .flatMap(({ step }) => (step.isCrash ? [] : [step, asLabelStep(step)].map(actorKey))),
    );
    return this.#engine
      .blocked(from)
      .filter((wait) => !enabled.has(actorKey(actorOfWait(wait))))
      .map((wait) => ({ ...wait, description: this.#format(() => formatBlocked([wait]).join("; ")) }));
  }

  ending(state: StepperState): Ending | undefined {
    const { system, model } = this.#engine;
    const from = this.#stateOf(state);
    const outside = model.constraints.find((_, index) => system.constraint(index, from) === false);
    if (outside !== undefined) return { outside: outside.name };
    if (this.#engine.branches(from, true).some(({ step }) => !step.isCrash)) return undefined;
    const mayTerminate = system.mayTerminate(from);
    if (typeof mayTerminate !== "boolean") return { fault: mayTerminate };
    return mayTerminate ? "done" : "deadlock";
  }

  claims(state: StepperState): readonly ClaimValue[] {
    const { system, invariants, reachables } = this.#engine;
    const from = this.#stateOf(state);
    const isPart = ({ name }: ClaimValue): boolean => this.model.claims.filter((each) => each.name === name).length > 1;
    const values = [
      ...invariants.map((claim, index) => this.#describeClaim(claim, from, system.invariant(index, from))),
      ...reachables.map((claim, index) => this.#describeClaim(claim, from, system.reachable(index, from))),
    ];
    // A true part of a property says nothing about the whole.
    return values.filter((claim) => claim.value !== true || !isPart(claim));
  }

  evaluate(state: StepperState, expression: string): Evaluation {
    const query = this.#engine.query(expression, "value");
    if ("diagnostics" in query) return { kind: "invalid", diagnostics: query.diagnostics };
    const result = query.valueIn(this.#stateOf(state));
    if ("fault" in result) return { kind: "fault", fault: result.fault };
    const { value } = result;
    return { kind: "value", value, text: this.#format(() => formatDatum(value)) };
  }

  async find(from: StepperState, condition: string, options: FindOptions = {}): Promise<Found> {
    const query = this.#engine.query(condition, "condition");
    if ("diagnostics" in query) return { kind: "invalid", diagnostics: query.diagnostics };
    const { maxStates = MAX_STATES, signal } = options;
    const found = await findNearest(this.#engine.system, [this.#stateOf(from)], query, maxStates, signal);
    if (found.kind !== "found") return found;
    const branches = found.path
      .slice(1)
      .map(({ branch }, at) => present(this.#engine.branches(present(found.path[at]).state)[branch]));
    return { kind: "found", steps: this.#describePath({ start: this.#stateOf(from), branches, refused: [] }).steps };
  }

  async avoidable(state: StepperState, invariant: string, options: FindOptions = {}): Promise<Avoidable> {
    const { maxStates = MAX_STATES, signal } = options;
    const avoidance = new Avoidance(this.#engine.system, this.#forbidden(invariant), maxStates);
    const from = this.#stateOf(state);
    await runSliced(avoidance.advance(from), () => signal?.aborted === true);
    return avoidance.of(from);
  }

  describe(state: StepperState, before = state): ReturnType<Stepper["describe"]> {
    return this.#format(() => formatStateLines(this.trace(state, []), state.values, before.values));
  }

  trace(start: StepperState, steps: readonly StepperStep[]): Trace {
    const after = steps.flatMap(({ step, state }) => (state === undefined ? [] : [{ step, ...state }]));
    return {
      ...languageMember(this.model),
      variables: this.variables,
      states: [{ step: undefined, ...start }, ...after],
    };
  }

  #format<Text>(format: () => Text): Text {
    return inLanguage(languageOf(this.model).name, format);
  }

  #toPlain(state: S): StepperState {
    const plain = plainState(this.#engine, state);
    this.#states.set(plain, state);
    return plain;
  }

  #stateOf(state: StepperState): S {
    return this.#states.getOrInsertComputed(state, () => this.#engine.stateOf(state.values));
  }

  #describePath(path: Path<S>): { readonly start: StepperState; readonly steps: readonly StepperStep[] } {
    const withRefused = (plain: StepperState, at: number): StepperState => {
      const describe = () => path.refused[at]?.map((line) => describeRefusal(line, this.#stateOf(plain), this.#engine));
      const refused = this.#format(describe);
      return refused === undefined ? plain : { ...plain, refused };
    };
    const start = withRefused(this.#toPlain(path.start), 0);
    let state = start;
    const steps = path.branches.map((branch, at) => {
      const step = this.#format(() => this.#describeStep(state, this.#stateOf(state), branch));
      if (step.state === undefined) return step;
      state = withRefused(step.state, at + 1);
      return { ...step, state };
    });
    return { start, steps };
  }

  #describeStep(before: StepperState, from: S, { step, next, fault }: Branch<S>): StepperStep {
    const state = next === undefined ? undefined : this.#toPlain(next);
    const description = formatStep(asLabelStep(step)) + formatChoices(step) + formatSentence(step);
    return {
      description,
      actor: actorOf(step),
      changes: state === undefined ? formatMessages(step) : this.#describeChanges(before, state, step),
      step,
      state,
      fault,
      breaks: next === undefined ? [] : this.#findViolations(from, next),
    };
  }

  #describeChanges(before: StepperState, after: StepperState, step: TraceStep): readonly string[] {
    const trace = this.trace(before, []);
    const messages = formatMessageLines(trace, { step: undefined, ...before }, { step, ...after }, step);
    const changed = describeChanges(trace, before, { ...after, step });
    const lines = [...formatUnsaidAccesses(step), ...messages, ...formatCalls(step), ...changed];
    // The access of such a part writes the value that its cell already has.
    if (step.isUnfinished && !step.readSpans && lines.length === 0) lines.push(...(step.effects ?? []).map(sanitize));
    return [...lines, ...formatKnown(step)];
  }

  #findViolations(before: S, after: S): readonly string[] {
    const { system, invariants, stepInvariants } = this.#engine;
    const violated = [
      ...invariants.filter((_, index) => system.invariant(index, after) === false),
      ...stepInvariants.filter((_, index) => system.stepInvariant(index, before, after) === false),
    ];
    return [...new Set(this.model.claims.filter((_, claim) => violated.includes(claim)).map(({ name }) => name))];
  }

  #describeClaim(claim: number, state: S, truth: Truth): ClaimValue {
    const { name, kind } = present(this.model.claims[claim]);
    if (typeof truth !== "boolean") return { name, kind, value: undefined, why: undefined, fault: truth };
    return { name, kind, value: truth, why: this.#engine.explain(claim, state), fault: undefined };
  }

  #forbidden(name: string): Forbidden<S> {
    const { system, invariants } = this.#engine;
    if (name === "deadlock") return forbiddenDeadlock(this.#engine);
    const index = invariants.findIndex((claim) => this.model.claims[claim]?.name === name);
    if (index < 0) throw new RangeError(`the spec ${this.model.name} has no invariant named ${name}`);
    return { state: (state) => system.invariant(index, state) === false };
  }
}

/** `P(1)`, `Send`, `lose road` */
function actorOf({ kind, name, arguments: values }: TraceStep): string {
  if (kind === "lose") return `lose ${sanitize(name)}`;
  return sanitize(name) + (kind === "label" ? formatArguments(values) : "");
}

/** Identifies a process or an action. All instances of an action count as one. */
function actorKey({ kind, name, arguments: values }: Pick<TraceStep, "name" | "arguments"> & { kind: string }): string {
  return JSON.stringify([kind, name, kind === "label" ? values : []]);
}

/** Returns the step from a state to the next one of a trace; undefined if the spec does not take it. */
export function findStep(stepper: Stepper, from: StepperState, next: TraceState): StepperStep | undefined {
  const leading = stepper.steps(from).filter(({ state }) => isSameDatum(state?.values, next.values));
  // Several steps can lead to the same state.
  return (next.step && sameStepsAs(next.step, leading)[0]) ?? leading[0];
}

function actorOfWait({ kind, name, ways, process }: Wait): Pick<Wait, "kind" | "name"> & Pick<TraceStep, "arguments"> {
  return process ? { kind: "label", ...process } : { kind, name, arguments: ways[0]?.arguments ?? [] };
}
