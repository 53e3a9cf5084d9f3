import { findIdleActors } from "../../check/outcome/idle-actors.js";
import { cycleOf } from "../../check/outcome/loop-survey.js";
import { present } from "../../core/base/present.js";
import { unlessThrown } from "../../core/base/unless-thrown.js";
import { isSame } from "../../core/contracts/datum.js";
import type { Branch, Engine } from "../../core/contracts/engine.js";
import type { Outline } from "../../core/contracts/outline.js";
import type { Remark } from "../../core/contracts/remark.js";
import type {
  CheckResult,
  Choices,
  ClaimResult,
  Explanation,
  FaultResult,
  Loop,
  Rise,
  Trace,
  TraceState,
  TraceStep,
} from "../../core/contracts/result.js";
import type { SimulationResult } from "../../core/contracts/simulation-result.js";
import type { Clause } from "../../core/contracts/temporal.js";
import type { Fault } from "../../core/contracts/transition-system.js";
import { timedModels } from "../../core/verdict/trace.js";
import { engineFactoryOf } from "../../speed/language.js";
import { findStep } from "../../speed/search/orbit-system.js";

/*
 * A search of a timed spec stores ages, and forgets those beyond a floor. This replays its traces with a real `now`,
 * and evaluates their explanations again. It is the last stage of a check, so every format gets true instants.
 *
 *     heard = 0, Tick, heard = -1, Tick, heard = -1     →     now = 0, Tick, now = 1, Tick, now = 2, with heard = 0
 */

type Failures = Pick<CheckResult, "claims" | "faults">;

export function checkInRealTime(result: CheckResult, model: Outline): CheckResult {
  if (!model.time) return result;
  const replay = new RealTime(model);
  const constraints = result.constraints.map((each) => ({
    ...each,
    example: each.example && replay.trace(each.example),
  }));
  return {
    ...result,
    ...replay.failures(result),
    constraints,
    remarks: result.remarks.map((each) => replay.remark(each)),
  };
}

export function evidenceInRealTime(remark: Remark, model: Outline): Remark {
  return new RealTime(model).remark(remark);
}

export function simulationInRealTime(result: SimulationResult, model: Outline): SimulationResult {
  const replay = new RealTime(model);
  const { shortened, sample, earlierSamples } = result;
  return {
    ...result,
    ...replay.failures(result),
    ...(shortened && { shortened: replay.failures(shortened) }),
    sample: sample && replay.trace(sample),
    ...(earlierSamples && { earlierSamples: earlierSamples.map((each) => replay.trace(each)) }),
  };
}

/** The model with a real `now` lacks a step of the trace. */
class NoCounterpart extends Error {
  constructor() {
    super("internal error: a step that only the model with ages has");
  }
}

/** A trace with a real `now`. `states` ends with the one to which a loop leads. */
interface Replayed {
  readonly trace: Trace;
  readonly states: readonly unknown[];
}

class RealTime {
  readonly #stored: Engine<unknown>;

  constructor(readonly model: Outline) {
    this.#stored = engineFactoryOf(model)(model, []);
  }

  get #real(): Engine<unknown> {
    return present(this.#stored.withRealNow?.());
  }

  failures({ claims, faults }: Failures): Failures {
    return { claims: claims.map((each) => this.#claim(each)), faults: faults.map((each) => this.#fault(each)) };
  }

  trace(stored: Trace): Trace {
    return this.#replay(stored).trace;
  }

  /** A variant that has changed the rewritten model cannot be replayed. Its remark then has no trace. */
  remark({ evidence, ...remark }: Remark): Remark {
    if (evidence === undefined) return remark;
    const [trace] = [...evidence.claims, ...evidence.faults].flatMap((each) => each.trace ?? []);
    const variant = evidence.premise !== undefined && trace && timedModels.get(trace.variables);
    const replay = () => (variant ? new RealTime(variant) : this).failures(evidence);
    const failures = unlessThrown([NoCounterpart, RangeError], replay);
    return failures ? { ...remark, evidence: { ...evidence, ...failures } } : remark;
  }

  #claim(claim: ClaimResult): ClaimResult {
    if (claim.trace === undefined) return claim;
    const replayed = this.#replay(claim.trace);
    const { trace, states } = replayed;
    const why = claim.why && this.#why(claim, claim.why, replayed);
    const cycle = () => cycleOf(trace, (at) => states[at]);
    const loop = trace.loop?.idle && { ...trace.loop, ...findIdleActors(this.#real, cycle(), why) };
    return {
      ...claim,
      trace: loop ? { ...trace, loop } : trace,
      why,
      ...(claim.waits && { waits: this.#real.blocked(states.at(-1)) }),
      ...(claim.choices && { choices: this.#choices(claim.choices, replayed) }),
    };
  }

  #why({ name, kind }: ClaimResult, why: Explanation, { states }: Replayed): Explanation {
    const [real, claim] = [this.#real, this.model.claims.findIndex((each) => each.name === name)];
    if (kind === "invariant" || kind === "reachable") return real.explain(claim, states.at(-1));
    if (kind === "always possible") return real.temporal().explain(claim, states.at(-1), undefined);
    if (kind === "step invariant") return real.temporal().explain(claim, states.at(-2), states.at(-1));
    if (kind !== "property" || why.parts.length === 0) return why;
    // An explanation does not name its predicate. It is the one that has these parts in the stored state.
    const { state = states.length - 1, step = false } = why.partsOf ?? {};
    const shown = [states[state], states[state + 1] ?? states[state]].slice(0, step ? 2 : 1);
    const listParts = (engine: Engine<unknown>) => {
      const [before, after] = shown.map((each) => engine.stateOf(real.values(each)));
      const semantics = engine.temporal();
      const predicates = semantics.property(claim).conjuncts.flatMap(({ clause }) => predicatesOf(clause()));
      return predicates
        .filter(({ isOfStep }) => isOfStep === step)
        .map(
          ({ part }) =>
            () =>
              semantics.decidingParts(part, before, after),
        );
    };
    const at = listParts(this.#stored).findIndex((parts) => isSame(parts(), why.parts));
    return { ...why, parts: listParts(real)[at]?.() ?? [] };
  }

  #fault(found: FaultResult): FaultResult {
    const replayed = this.#replay(found.trace);
    const { trace, states } = replayed;
    const choices = found.choices && { choices: this.#choices(found.choices, replayed) };
    if (states.length === 0) return { ...found, trace };
    const isAlike = (fault: Fault | boolean | undefined): fault is Fault =>
      typeof fault === "object" && isSame(fault.span, found.fault.span);
    const last = states.at(-1);
    if (found.step) {
      const { step, fault } = this.#find(last, found.step, (branch) => isAlike(branch.fault));
      return { ...found, trace, step, fault: present(fault), ...choices };
    }
    const { system } = this.#real;
    const [semantics, claim] = [
      this.#real.temporal(),
      this.model.claims.findIndex(({ name }) => name === found.subject?.name),
    ];
    const { kind } = this.model.claims[claim] ?? {};
    const truths = [
      (kind === "invariant" || kind === "reachable" || kind === "always possible") && semantics.holdsIn(claim, last),
      kind === "step invariant" && semantics.stepInvariant(claim, states.at(-2), last),
      ...this.model.constraints.map((_, index) => system.constraint(index, last)),
      system.mayTerminate(last),
    ];
    return { ...found, trace, fault: truths.find(isAlike) ?? { ...found.fault, parts: [] }, ...choices };
  }

  #choices(choices: Choices, { states }: Replayed): Choices {
    const [real, stored] = [this.#real, this.#stored];
    const atStates = choices.states.map((here, at) => {
      const branches = stored.branches(stored.stateOf(real.values(states[at])));
      const others = here.others.map((other) => {
        const values =
          other.values ?? stored.values(present(branches.find(({ step }) => isSame(step, other.step))?.next));
        const { step, next } = this.#take(states[at], other.step, values);
        return { ...other, step, ...(other.values && { values: real.values(next) }) };
      });
      return { ...here, others };
    });
    return { ...choices, states: atStates };
  }

  #replay(stored: Trace): Replayed {
    if (stored.states.length === 0) return { trace: stored, states: [] };
    const real = this.#real;
    const states: unknown[] = [];
    const retell = (row: TraceState): TraceState => {
      const taken = row.step && states.length > 0 ? this.#take(states.at(-1), row.step, row.values) : undefined;
      const state = taken?.next ?? (stored.omitted ? real.stateOf(row.values) : this.#start(row.values));
      states.push(state);
      const shows = real.shows(state);
      // The variables of a mapped state follow the lines of the spec.
      return {
        ...row,
        step: taken?.step,
        values: real.values(state),
        shows: [...shows, ...row.shows.slice(shows.length)],
      };
    };
    const trace = { ...stored, variables: real.variables, states: stored.states.map(retell) };
    const { loop } = stored;
    if (loop?.back === undefined) return { trace, states };
    const to = retell({ ...(loop.rising?.to ?? present(stored.states[loop.start])), step: loop.back, seen: loop.seen });
    const { values } = present(trace.states[loop.start]);
    const time: Rise = { variables: ["now"], by: Number(to.values[0]) - Number(values[0]), isTime: true };
    const rises = [...(loop.rising?.rises ?? []), time];
    const rising: Loop["rising"] = isSame(values, to.values) ? undefined : { ...loop.rising, to, rises };
    return { trace: { ...trace, loop: { ...loop, back: to.step, ...(rising && { rising }) } }, states };
  }

  /** An initial instant can lie below its floor. */
  #start(values: TraceState["values"]): unknown {
    const { system } = this.#real;
    const wanted = this.#real.stateOf(values);
    return findStep(system, undefined, (state) => system.equals(state, wanted))?.state ?? wanted;
  }

  /** Returns the counterpart of a step that leads to these stored values. */
  #take(state: unknown, step: TraceStep, values: TraceState["values"]): Branch<unknown> {
    const real = this.#real;
    const wanted = real.stateOf(values);
    return this.#find(state, step, ({ next }) => next !== undefined && real.system.equals(next, wanted));
  }

  /** Several branches can have the same effect. Instants differ, so it prefers the one with most equal members. */
  #find(state: unknown, old: TraceStep, isWanted: (branch: Branch<unknown>) => boolean): Branch<unknown> {
    const likeness = ({ step }: Branch<unknown>): number =>
      (["arguments", "isCrash", "branches", "bindings"] as const).reduce(
        (sum, key) => 2 * sum + Number(isSame(step[key], old[key])),
        0,
      );
    const [branch] = present(this.#real.code)
      .branches(state, { ...old, arguments: [] })
      .filter((each) => each.step.kind === old.kind && each.step.name === old.name && isWanted(each))
      .sort((one, other) => likeness(other) - likeness(one));
    if (branch === undefined) throw new NoCounterpart();
    return branch;
  }
}

function predicatesOf(clause: Clause): readonly Extract<Clause, { kind: "predicate" }>[] {
  if (clause.kind === "predicate") return [clause];
  if ("cases" in clause) return clause.cases.flatMap((each) => predicatesOf(each.clause));
  if ("operand" in clause) return predicatesOf(clause.operand);
  if ("left" in clause) return [clause.left, clause.right].flatMap(predicatesOf);
  return "condition" in clause ? [clause.condition, clause.then, clause.else].flatMap(predicatesOf) : [];
}
