import { formatBlocked } from "../../check/report/blocked-steps.js";
import type { Datum } from "../../core/contracts/datum.js";
import type { Engine } from "../../core/contracts/engine.js";
import type { Outline } from "../../core/contracts/outline.js";
import type { Trace, TraceState, TraceStep, Wait } from "../../core/contracts/result.js";
import { groupBy, hasForm, isSameDatum } from "../../core/report/plain-data.js";
import { sanitize } from "../../core/report/printable-text.js";
import { formatActor, formatStep } from "../../core/report/step.js";
import { formatBrief, formatKey } from "../../core/report/values.js";
import { actionsOf, engineOf, waitsOf } from "./engine-of.js";
import { LabelMapping } from "./label-mapping.js";
import { countWaits, findOtherBranches, type RecordedStep, waitsBeyond } from "./other-branches.js";
import { differencesOf, namedParts, type Parts, valueKey } from "./state-differences.js";
import { ChoiceComparison, isSameActor } from "./step-choices.js";
import { cellsReadBy, isSameStep, sameStepsAs } from "./step-effects.js";
import type { Stepper, StepperState, StepperStep } from "./stepper.js";

/*
 * Finds the step of a model that corresponds to a step of another model. It has the same process or action, and the
 * same choices. A trace does not record the branch of an `either`, so their effects distinguish branches. Blocked
 * branches count too: an enabled branch never takes the place of one that a repair has blocked. The model of the trace
 * shows which branches the recorded step did not take.
 */

/** Why no step corresponds to a recorded one. */
export interface Mismatch {
  /**
   * `blocked`: it is not enabled. `missing`: the spec has no such process or action. `ambiguous`: it is not clear which
   * step corresponds to it, if any. `error`: it ends in an error of the spec.
   */
  readonly kind: "blocked" | "missing" | "ambiguous" | "error";
  /** One line each: `P(0) at wait, line 15: when turn == i — turn is 1`. */
  readonly reasons: readonly string[];
  /** The false conditions, with their values. */
  readonly waits: readonly Wait[];
  /** The enabled steps of the same process or action. */
  readonly instead: readonly StepperStep[];
}

export type Match = { readonly kind: "step"; readonly step: StepperStep; readonly notes: readonly string[] } | Mismatch;

const MAX_VALUE_LENGTH = 40;

export class StepMatcher {
  readonly labels: LabelMapping;
  readonly #engine: Engine<unknown>;
  readonly #choices: ChoiceComparison;

  /** `original`: the model of the trace, if it is known. */
  constructor(
    readonly stepper: Stepper,
    readonly trace: Trace,
    readonly original: Outline | undefined,
  ) {
    this.#engine = engineOf(stepper.model);
    this.#choices = new ChoiceComparison(stepper.model);
    this.labels = new LabelMapping(trace, stepper.model);
  }

  /** Returns the step out of a state that corresponds to a recorded one. Steps come in the order of the trace. */
  match(recorded: RecordedStep, state: StepperState): Match {
    const match = this.#find(recorded, state);
    if (match.kind !== "step") return match;
    const { step } = match;
    if (step.state === undefined) return mismatch("error", [sanitize(step.fault?.message ?? "")]);
    const notes = [...match.notes, ...this.#choices.describeSubstitutes(recorded.step, step.step)];
    const old = differencesOf(this.#oldParts(recorded.before), this.#oldParts(recorded.after ?? recorded.before));
    this.#choices.record(recorded.step, step.step, old, differencesOf(this.#parts(state), this.#parts(step.state)));
    return { kind: "step", step, notes };
  }

  /** Returns the only step of the process that takes a recorded step. */
  onlyStep(of: TraceStep, state: StepperState): Match {
    const own = distinct(this.stepper.steps(state).filter(({ step }) => isSameActor(step, of)));
    const [step] = own;
    if (step === undefined) return blocked(this.#waits(state, (each) => isSameActor(each, of)));
    if (own.length > 1)
      return mismatch("ambiguous", [`the added label ${sanitize(step.step.from ?? "")} has several steps`], own);
    return step.fault === undefined
      ? { kind: "step", step, notes: [] }
      : mismatch("error", [sanitize(step.fault.message)]);
  }

  /** Returns the label of the process that takes a recorded step; undefined if the model has no such process. */
  labelOf({ kind, name, arguments: [member] }: TraceStep, state: StepperState): string | undefined {
    const process = kind === "label" ? this.stepper.model.processes?.find((each) => each.name === name) : undefined;
    const labels = process && state.values[process.pc];
    const label = member === undefined ? labels : entryOf(labels, member);
    return hasForm(label, "variant") ? label.variant : undefined;
  }

  /** Describes the values that a step reads, which decide where it goes: `turn is 1`. */
  describeReads({ step }: StepperStep, state: StepperState): string {
    const { code, variables } = this.#engine;
    const branches = code?.branches(this.#engine.stateOf(state.values), step) ?? [];
    const accesses = branches.find((branch) => isSameStep(branch.step, step))?.accesses() ?? [];
    const reads = accesses.flatMap(({ kind, slot, key }) => {
      const value = key === undefined ? state.values[slot] : entryOf(state.values[slot], key);
      if (kind !== "read" || value === undefined) return [];
      const index = key === undefined ? "" : `[${formatKey(key)}]`;
      return [`${sanitize(variables[slot]?.name ?? "")}${index} is ${formatBrief(value, MAX_VALUE_LENGTH)}`];
    });
    return [...new Set(reads)].join(", ");
  }

  #find(recorded: RecordedStep, state: StepperState): Match {
    const { step: old } = recorded;
    const all = this.stepper.steps(state);
    if (!this.#isDeclared(old, state)) return this.#findRenamed(recorded, state, all);
    const own = all.filter(({ step }) => isSameActor(step, old));
    const agreeing = preferSameReads(
      old,
      own.filter(({ step }) => this.#choices.agree(old, step)),
    );
    const candidates = distinct([...sameStepsAs(old, agreeing), ...agreeing]);
    const same = this.#withSameEffect(recorded, state, candidates);
    if (same[0] !== undefined && same.length === 1) return { kind: "step", step: same[0], notes: [] };
    if (same.length > 1) return mismatch("ambiguous", ["several steps make its choices and have its effect"], same);

    const allWaits = this.#waits(state, (step) => isSameActor(step, old) && this.#choices.agree(old, step));
    const others = (this.original && findOtherBranches(this.original, recorded)) ?? { enabled: [], waits: [] };
    // A condition that blocked another branch in the trace does not block the recorded one.
    const waits = waitsBeyond(allWaits, others.waits);
    const [first] = candidates;
    if (first === undefined) {
      const shown = waits.length > 0 ? waits : allWaits;
      return shown.length > 0 ? blocked(shown, own) : mismatch("blocked", [this.#whyNone(old, state, own)], own);
    }
    const unblocked = countWaits(others.waits, allWaits);
    const branches = own.filter(({ step }) => isSameDatum(step.arguments, first.step.arguments));
    const isOnly = candidates.length === 1 && waits.length + unblocked + others.enabled.length === 0;
    if (isOnly && (branches.length === 1 || this.#choices.covers(old, first.step)))
      return { kind: "step", step: first, notes: [] };

    const isLike = (one: RecordedStep, each: StepperStep, by: "paths" | "values"): boolean =>
      this.#goesAlike(one.step, each.step) && this.#effect(one, state, each)[by] === this.#effect(one, state)[by];
    const isOther = (each: StepperStep, by: "paths" | "values") => others.enabled.some((one) => isLike(one, each, by));
    const similar = candidates.filter((each) => isLike(recorded, each, "paths") && !isOther(each, "values"));
    // From equal states, a branch that was not edited has the same effect. So a blocked branch may be the recorded one.
    const mayGuess =
      waits.length === 0 || differencesOf(this.#oldParts(recorded.before), this.#parts(state)).length > 0;
    if (similar[0] !== undefined && similar.length === 1 && mayGuess)
      return { kind: "step", step: similar[0], notes: ["a guess: the only branch that changes the same variables"] };
    // An enabled branch that the other branches do not account for may be the recorded one, with another effect.
    const unknown = candidates.filter((each) => !isOther(each, "paths"));
    if (waits.length > 0 && similar.length === 0 && unknown.length <= unblocked) return blocked(waits, own);
    const reasons = ["no enabled branch has its effect", ...formatBlocked(waits)];
    return { kind: "ambiguous", reasons, waits, instead: candidates };
  }

  /** An action that the trace never takes stands for one that the spec lacks, if it alone has the same effect. */
  #findRenamed(recorded: RecordedStep, state: StepperState, all: readonly StepperStep[]): Match {
    const { step: old } = recorded;
    const taken = new Set(this.trace.states.map(({ step }) => step?.name));
    const others = all.filter(
      ({ step }) =>
        step.kind === "action" && old.kind === "action" && !taken.has(step.name) && this.#choices.agree(old, step),
    );
    const [step, ...more] = this.#withSameEffect(recorded, state, others);
    const name = old.kind === "label" ? formatActor(old) : sanitize(old.name);
    if (step !== undefined && more.length === 0)
      return { kind: "step", step, notes: [`a guess: there is no ${name}, and ${step.actor} has the same effect`] };
    const what = { action: "action", label: "process", lose: "channel" }[old.kind];
    return mismatch("missing", [`this model has no ${what} ${name}`]);
  }

  #isDeclared(step: TraceStep, state: StepperState): boolean {
    // In TLA+, any definition can name a step.
    if (this.#engine.code === undefined) return true;
    const { model, variables } = this.stepper;
    if (step.kind === "label") return this.labelOf(step, state) !== undefined;
    const declared = step.kind === "action" ? actionsOf(model) : variables.filter(({ role }) => role === "channel");
    return declared.some(({ name }) => name === step.name);
  }

  /** Returns the steps that lead to the recorded state, or else those that make the recorded changes. */
  #withSameEffect(recorded: RecordedStep, state: StepperState, steps: readonly StepperStep[]): readonly StepperStep[] {
    const { after } = recorded;
    if (after === undefined) return steps.filter(({ fault }) => fault !== undefined).slice(0, 1);
    const exact = steps.filter((step) => isSameDatum(step.state?.values, after.values));
    if (exact.length > 0) return exact.slice(0, 1);
    const { values } = this.#effect(recorded, state);
    return steps.filter(
      (each) =>
        each.state &&
        this.#goesAlike(recorded.step, each.step) &&
        this.#effect(recorded, state, each).values === values,
    );
  }

  #goesAlike(old: TraceStep, { name, to }: TraceStep): boolean {
    const expected = this.labels.counterpart(name, old.to);
    return expected === undefined || expected === to || this.labels.isAdded(name, to);
  }

  /** Summarises what a step, or without one the recorded step, does to the variables that both models have. */
  #effect(recorded: RecordedStep, state: StepperState, step?: StepperStep): { paths: string; values: string } {
    const [old, now] = [this.#oldParts(recorded.before), this.#parts(state)];
    const shared: Parts = new Map([...(step ? now : old)].filter(([path]) => old.has(path) && now.has(path)));
    const after = step ? this.#parts(step.state ?? state) : this.#oldParts(recorded.after ?? recorded.before);
    const changes = differencesOf(shared, after).map(({ path, first, second }) => {
      // The other messages of a mailbox are no part of the effect.
      if (!shared.get(path)?.isMailbox || !hasForm(first, "seq") || !hasForm(second, "seq"))
        return { path, value: valueKey(second) };
      return { path: `${path} ${second.seq.length - first.seq.length}`, value: "" };
    });
    const sent = (step ?? recorded).step.messages.flatMap(({ kind, message }) =>
      kind === "send" ? [valueKey(message)] : [],
    );
    return {
      paths: String(changes.map(({ path }) => path).sort()),
      values: String([...changes.map(({ path, value }) => `${path}=${value}`).sort(), ...sent]),
    };
  }

  /** Explains why a step is not enabled, if no condition blocks it. */
  #whyNone(old: TraceStep, state: StepperState, own: readonly StepperStep[]): string {
    const branches = own.map(({ step }) => step);
    // Blocked branches also show which values there are to choose from.
    this.#waits(state, (step) => isSameActor(step, old) && branches.push(step) < 0);
    const unavailable = this.#choices.describeUnavailable(old, branches);
    if (unavailable !== undefined) return unavailable;
    if (old.kind === "action" && this.#engine.code === undefined) return `${formatStep(old)} is not enabled`;
    if (old.isCrash) return `${formatActor(old)} cannot crash here`;
    return old.kind === "lose" ? `${sanitize(old.name)} cannot lose this message here` : `${formatActor(old)} is done`;
  }

  #waits(state: StepperState, isWanted: (step: TraceStep) => boolean): readonly Wait[] {
    return waitsOf(this.#engine, this.#engine.stateOf(state.values), isWanted);
  }

  #parts(state: StepperState): Parts {
    return namedParts(this.stepper.variables, state, true);
  }

  #oldParts(state: Pick<TraceState, "values">): Parts {
    return namedParts(this.trace.variables, state, true);
  }
}

export function mismatch(
  kind: Mismatch["kind"],
  reasons: readonly string[],
  instead: readonly StepperStep[] = [],
): Mismatch {
  return { kind, reasons, waits: [], instead };
}

function blocked(waits: readonly Wait[], instead: readonly StepperStep[] = []): Mismatch {
  return { kind: "blocked", reasons: formatBlocked(waits), waits, instead };
}

/** Under `memory`, the cell that a step reads next is one of its choices. */
function preferSameReads(old: TraceStep, steps: readonly StepperStep[]): readonly StepperStep[] {
  const same = steps.filter(({ step }) => isSameDatum(cellsReadBy(step), cellsReadBy(old)));
  return same.length > 0 ? same : steps;
}

/** Keeps the first of the steps that lead to the same state. */
function distinct(steps: readonly StepperStep[]): readonly StepperStep[] {
  return [...groupBy(steps, ({ state }) => JSON.stringify(state?.values ?? null)).values()].map(([first]) => first);
}

function entryOf(value: Datum | undefined, key: Datum): Datum | undefined {
  const wanted = valueKey(key);
  if (!hasForm(value, "function")) return undefined;
  const entry = value.function.find(([each]) => valueKey(each) === wanted);
  return entry === undefined && value.sparse ? null : entry?.[1];
}
