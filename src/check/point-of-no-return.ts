import type { Engine } from "../core/contracts/engine.js";
import type { Avoidable, Choices, OtherChoice, StateChoices, TraceStep } from "../core/contracts/result.js";
import { runSliced } from "../core/contracts/time-slices.js";
import { type Fault, type TransitionSystem, visitBranches } from "../core/contracts/transition-system.js";
import { type PathState, stepTo } from "../core/search/path.js";
import { type During, locationOf } from "../core/search/verdicts.js";
import { NOWHERE, VisitedSet } from "../core/search/visited-set.js";
import { pathOfStep } from "../core/verdict/trace.js";
import { Avoidance, type Forbidden } from "../speed/search/avoidability.js";
import type { SearchResult } from "./outcome/search-result.js";

/*
 * Finds the point of no return of a trace that ends in a violation: the last state from which the violation could be
 * avoided. Also finds the alternatives in each state. speed/search/avoidability.ts defines what avoiding means.
 */

export const MAX_STATES = 200_000;
const MAX_ALTERNATIVES = 100;

/** The choices for each violated claim (an index into `Outline.claims`), for deadlock, and for each error. */
export interface FailureChoices {
  readonly claims: ReadonlyMap<number | "deadlock", Choices>;
  /** In the order of `Verdicts.faults`. */
  readonly faults: readonly (Choices | undefined)[];
}

export const NO_CHOICES: FailureChoices = { claims: new Map(), faults: [] };

/**
 * Analyses the violations of a search. `engine` has counters of its own, because those of the search are reported.
 */
export async function findPointsOfNoReturn<S>(
  engine: Engine<S>,
  search: SearchResult<S>,
  stop: () => boolean,
): Promise<FailureChoices> {
  const { verdicts } = search;
  const claims = new Map<number | "deadlock", Choices>();
  const analysePath = async (path: readonly PathState<S>[], forbidden: Forbidden<S>, failing?: number) => {
    const analysis = new ChoiceAnalysis(engine, path, forbidden, failing);
    await runSliced(analysis.advance(), stop);
    return analysis.choices;
  };
  if (verdicts.deadlock !== undefined)
    claims.set("deadlock", await analysePath(search.path(verdicts.deadlock), forbiddenDeadlock(engine)));
  for (const [index, found] of verdicts.violations.entries()) {
    const claim = engine.invariants[index];
    if (found === undefined || claim === undefined) continue;
    const state = (each: S): boolean => engine.system.invariant(index, each) === false;
    claims.set(claim, await analysePath(search.path(found), { state }));
  }
  for (const [index, found] of verdicts.violatingSteps.entries()) {
    const claim = engine.stepInvariants[index];
    if (found === undefined || claim === undefined) continue;
    const step = (before: S, after: S): boolean => engine.system.stepInvariant(index, before, after) === false;
    claims.set(claim, await analysePath(pathOfStep(engine, search.path(found.from), found.branch), { step }));
  }
  const faults: (Choices | undefined)[] = [];
  for (const { fault, during, where } of verdicts.faults) {
    const forbidden = where === undefined ? undefined : forbiddenError(engine, fault, during);
    if (where === undefined || forbidden === undefined) faults.push(undefined);
    else
      faults.push(await analysePath(search.path(where), forbidden, during.kind === "step" ? during.branch : undefined));
  }
  return { claims, faults };
}

export function forbiddenDeadlock<S>({ system }: Engine<S>): Forbidden<S> {
  return {
    state: (state) =>
      (system.hasCrashes || stepTo(system, state, 0) === undefined) && system.mayTerminate(state) === false,
  };
}

function forbiddenError<S>({ system }: Engine<S>, fault: Fault, during: During): Forbidden<S> | undefined {
  const isSameError = (value: boolean | Fault): boolean =>
    typeof value !== "boolean" && locationOf(value) === locationOf(fault);
  switch (during.kind) {
    case "step":
      return { error: isSameError };
    case "invariant":
    case "reachable":
    case "constraint":
      return { state: (state) => isSameError(system[during.kind](during.index, state)) };
    case "step invariant":
      return { step: (before, after) => isSameError(system.stepInvariant(during.index, before, after)) };
    case "end":
      return { state: (state) => isSameError(system.mayTerminate(state)) };
    case "init":
      return undefined;
  }
}

/** An alternative to the step that the trace takes. It changes the state. */
interface Alternative<S> {
  readonly branch: number;
  readonly after: S;
}

class ChoiceAnalysis<S> {
  readonly #engine: Engine<S>;
  readonly #avoidance: Avoidance<S>;
  readonly #forbidden: Forbidden<S>;
  /** The states in which there was a choice, with the branch that was taken. */
  readonly #chosen: readonly { readonly state: S; readonly taken: number }[];
  readonly #alternatives: readonly (readonly Alternative<S>[])[];
  /** All initial states, if the violation cannot be avoided from the first one. */
  #initial: readonly S[] = [];

  /** `failing`: the branch out of the last state that fails; undefined if that state is the violation. */
  constructor(engine: Engine<S>, path: readonly PathState<S>[], forbidden: Forbidden<S>, failing: number | undefined) {
    this.#engine = engine;
    this.#forbidden = forbidden;
    this.#avoidance = new Avoidance(engine.system, forbidden, MAX_STATES);
    this.#chosen = path.flatMap(({ state }, at) => {
      const taken = path[at + 1]?.branch ?? failing;
      return taken === undefined ? [] : [{ state, taken }];
    });
    this.#alternatives = this.#chosen.map(({ state, taken }) => this.#alternativesTo(taken, state));
  }

  /** Computes everything that `choices` needs. If it stops early, the rest is `unknown`. */
  *advance(): Generator<undefined, void> {
    for (const { state } of this.#chosen.toReversed()) {
      // If the violation can be avoided from a state, it can also be avoided from all earlier ones.
      if ((yield* this.#avoidance.advance(state)) === "yes") break;
    }
    for (const others of this.#alternatives) {
      for (const { after } of others) yield* this.#avoidance.advance(after);
    }
    if (!this.#isUnavoidable) return;
    this.#initial = initialStates(this.#engine.system);
    for (const state of this.#initial) yield* this.#avoidance.advance(state);
  }

  get choices(): Choices {
    const verdicts = this.#verdicts;
    const last = verdicts.findLastIndex((verdict) => verdict === "yes" || verdict === "open");
    const isKnown = verdicts.every((verdict) => verdict !== "unknown");
    const states = this.#chosen.map(({ state }, at) => this.#describe(state, verdicts[at] ?? "unknown", at));
    return {
      pointOfNoReturn: last >= 0 && isKnown ? last : undefined,
      states,
      initial: this.#isUnavoidable ? this.#initialCounts : undefined,
    };
  }

  /** True if the violation cannot be avoided from the first state, or is in that state. */
  get #isUnavoidable(): boolean {
    return this.#chosen.length === 0 || this.#verdicts[0] === "no";
  }

  get #verdicts(): readonly Avoidable[] {
    const verdicts = this.#chosen.map(({ state }) => this.#avoidance.of(state));
    const sure = verdicts.lastIndexOf("yes");
    return verdicts.map((verdict, at) => (at < sure ? "yes" : verdict));
  }

  #describe(state: S, avoidable: Avoidable, at: number): StateChoices {
    const others = this.#alternatives[at] ?? [];
    const described = others.slice(0, MAX_ALTERNATIVES).map(({ branch, after }) => {
      const isForbidden = this.#forbidden.step?.(state, after) === true;
      const verdict: Avoidable = isForbidden ? "no" : this.#avoidance.of(after);
      return { step: this.#engine.describeStep(state, branch), avoidable: verdict, after };
    });
    const taken = this.#chosen[at]?.taken;
    const branch = taken === undefined ? [] : [this.#engine.describeStep(state, taken)];
    const ambiguous = ambiguousSteps([...branch, ...described.map(({ step }) => step)]);
    return {
      avoidable,
      others: described.map(({ after, ...other }): OtherChoice => {
        return ambiguous.has(other.step) ? { ...other, values: this.#engine.values(after) } : other;
      }),
      untold: Math.max(0, others.length - MAX_ALTERNATIVES),
    };
  }

  #alternativesTo(taken: number, state: S): readonly Alternative<S>[] {
    const { system } = this.#engine;
    const others: Alternative<S>[] = [];
    visitBranches(system, state, (after, branch) => {
      if (branch !== taken && !system.equals(state, after)) others.push({ branch, after });
      return true;
    });
    return others;
  }

  get #initialCounts(): Choices["initial"] {
    const verdicts = this.#initial.map((state) => this.#avoidance.of(state));
    const count = (wanted: Avoidable): number => verdicts.filter((verdict) => verdict === wanted).length;
    const unknown = count("unknown");
    const known = { states: verdicts.length, avoidable: count("yes"), open: count("open") };
    return unknown === 0 ? known : { ...known, unknown };
  }
}

/** Returns the distinct initial states. */
export function initialStates<S>(system: TransitionSystem<S>, limit = Number.POSITIVE_INFINITY): readonly S[] {
  const store = new VisitedSet(system);
  system.initial({ state: (state) => store.size < limit && store.add(state, NOWHERE, 0) >= 0, fault: () => true });
  return Array.from({ length: store.size }, (_, number) => store.state(number));
}

function ambiguousSteps(steps: readonly TraceStep[]): ReadonlySet<TraceStep> {
  const groups = Map.groupBy(steps, (step) =>
    JSON.stringify([step.kind, step.name, step.arguments, step.from, step.to, step.bindings]),
  );
  return new Set([...groups.values()].flatMap((group) => (group.length > 1 ? group : [])));
}
