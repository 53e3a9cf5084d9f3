import type { Diagnostic } from "../../core/base/diagnostic.js";
import { present } from "../../core/base/present.js";
import type { Datum } from "../../core/contracts/datum.js";
import type { Query } from "../../core/contracts/engine.js";
import type { Trace } from "../../core/contracts/result.js";
import { inTimeSlices } from "../../core/contracts/time-slices.js";
import { type Fault, type TransitionSystem, visitBranches } from "../../core/contracts/transition-system.js";
import { pathTo } from "../../core/search/path.js";
import { NOWHERE, VisitedSet } from "../../core/search/visited-set.js";
import { isInConstraints } from "../../speed/search/traversal.js";
import { engineOf, plainState } from "./engine-of.js";
import { isSameValue, valueKey } from "./state-differences.js";
import { type FindOptions, findStep, type Stepper, type StepperState, type StepperStep } from "./stepper.js";

/*
 * Two runs are indistinguishable to an observer if it has the same sequence of views in both. Repeats of a view count
 * once, because the observer has no clock. It knows a fact if the fact is true at the end of all runs that it cannot
 * distinguish (Halpern and Moses, "Knowledge and common knowledge in a distributed environment", 1990).
 *
 * The search is breadth first over pairs of a state and a position in the sequence of views. Neighbouring views differ,
 * so each step has at most one next position. It uses no symmetry reduction, because a view can name a symmetric value.
 */

export interface IndistinguishableOptions extends FindOptions {
  /** An expression: all that the observer sees of a state. */
  readonly view: string;
  /** What has to be true in the last state of the run that is searched for. */
  readonly condition: string;
  /** The model to search. Default: that of the trace. */
  readonly in?: Stepper | undefined;
}

/** A value of the view, and the index of the state from which on a run has it. */
export interface ViewChange {
  readonly value: Datum;
  readonly state: number;
}

/** `states` counts pairs of a state and a position in the sequence of views. */
export type Indistinguishable =
  /** A shortest such run. `changes`: for each of `views`, the index of the state from which on this run has it. */
  | {
      readonly kind: "found";
      readonly views: readonly ViewChange[];
      readonly start: StepperState;
      readonly steps: readonly StepperStep[];
      readonly changes: readonly number[];
    }
  /** The search was complete. `matched`: the length of the longest beginning of `views` that some run has. */
  | { readonly kind: "none"; readonly views: readonly ViewChange[]; readonly states: number; readonly matched: number }
  /** A limit, the signal, a constraint or an error of the spec kept the search from some runs. */
  | {
      readonly kind: "undecided";
      readonly views: readonly ViewChange[];
      readonly states: number;
      readonly reason: "limit" | "aborted" | "constraint" | "error";
      readonly fault: Fault | undefined;
    }
  /** The view or the condition is not an expression about the states of the spec. */
  | { readonly kind: "invalid"; readonly diagnostics: readonly Diagnostic[] }
  /** The view has no value in a state of the trace. */
  | { readonly kind: "fault"; readonly state: number; readonly fault: Fault };

const MAX_STATES = 200_000;

/**
 * Searches for a shortest run from an initial state that has the same views as a trace, and ends with a condition true.
 *
 * @throws RangeError if the trace is not one of the stepper's model, or if its first steps are left out
 */
export async function findIndistinguishable(
  stepper: Stepper,
  trace: Trace,
  options: IndistinguishableOptions,
): Promise<Indistinguishable> {
  if (trace.omitted || trace.states.length === 0) throw new RangeError("the beginning of the trace is left out");
  const views: ViewChange[] = [];
  for (const [state, plain] of trace.states.entries()) {
    const result = stepper.evaluate(plain, options.view);
    if (result.kind !== "value") return result.kind === "invalid" ? result : { ...result, state };
    const last = views.at(-1);
    if (last === undefined || !isSameValue(last.value, result.value)) views.push({ value: result.value, state });
  }
  const other = options.in ?? stepper;
  const engine = engineOf(other.model);
  const [view, condition] = [engine.query(options.view, "value"), engine.query(options.condition, "condition")];
  if ("diagnostics" in view) return { kind: "invalid", diagnostics: view.diagnostics };
  if ("diagnostics" in condition) return { kind: "invalid", diagnostics: condition.diagnostics };

  const search = new PairSearch(
    engine.system,
    views.map(({ value }) => valueKey(value)),
    view,
    condition,
    options,
  );
  await inTimeSlices(search, () => {});
  const { store, found, fault, matched } = search;
  if (found === undefined) {
    const reason = search.cut ?? (fault && "error") ?? (search.isConstrained ? "constraint" : undefined);
    const states = store.size;
    return reason === undefined
      ? { kind: "none", views, states, matched }
      : { kind: "undecided", views, states, reason, fault };
  }
  const path = pathTo(store, found);
  const first = present(path[0]).state.state;
  const start = plainState(engine, first);
  const steps: StepperStep[] = [];
  for (const [at, { state, branch }] of path.slice(1).entries()) {
    const step = engine.describeStep(present(path[at]).state.state, branch);
    const next = { step, values: engine.values(state.state), shows: [] };
    steps.push(present(findStep(other, steps.at(-1)?.state ?? start, next)));
  }
  const changes = path.flatMap(({ state }, at) => (state.position === path[at - 1]?.state.position ? [] : [at]));
  return { kind: "found", views, start, steps, changes };
}

interface Pair<S> {
  readonly state: S;
  readonly position: number;
}

class PairSearch<S> {
  readonly store = new VisitedSet<Pair<S>>({
    hash: ({ state, position }) => this.system.hash(state) + Math.imul(position, 0x85ebca6b),
    equals: (one, other) => one.position === other.position && this.system.equals(one.state, other.state),
  });
  found: number | undefined;
  matched = 0;
  fault: Fault | undefined;
  cut: "limit" | "aborted" | undefined;
  /** True if a state outside a constraint has a step that agrees with the views. */
  isConstrained = false;
  /** The pair to expand next. The initial states come first. */
  #next = NOWHERE;

  constructor(
    readonly system: TransitionSystem<S>,
    readonly views: readonly string[],
    readonly view: Query<S>,
    readonly condition: Query<S>,
    readonly options: FindOptions,
  ) {}

  advance(count: number): boolean {
    for (let left = count; left > 0; left--) {
      if (this.found !== undefined || this.cut !== undefined || this.#next === this.store.size) return false;
      if (this.options.signal?.aborted) this.cut = "aborted";
      else this.#expand(this.#next++);
    }
    return true;
  }

  #expand(id: number): void {
    const from = id === NOWHERE ? undefined : this.store.state(id);
    const isOutside = from !== undefined && !isInConstraints(from.state, this.system);
    const step = (state: S, branch: number): boolean => {
      const position = this.#positionOf(state, from?.position);
      if (position !== undefined && isOutside) this.isConstrained = true;
      else if (position !== undefined) this.#add({ state, position }, id, branch);
      return this.found === undefined && this.cut === undefined;
    };
    const fault = (error: Fault): boolean => {
      this.fault ??= error;
      return true;
    };
    visitBranches(this.system, from?.state, step, fault);
  }

  /** Returns undefined if the observer sees a difference. `before` is undefined for an initial state. */
  #positionOf(state: S, before = -1): number | undefined {
    const result = this.view.valueIn(state);
    if ("fault" in result) {
      this.fault ??= result.fault;
      return undefined;
    }
    const key = valueKey(result.value);
    return [before, before + 1].find((position) => this.views[position] === key);
  }

  #add(pair: Pair<S>, predecessor: number, branch: number): void {
    const known = this.store.size;
    if (this.store.add(pair, predecessor, branch) !== known) return;
    this.matched = Math.max(this.matched, pair.position + 1);
    if (pair.position === this.views.length - 1) {
      const result = this.condition.valueIn(pair.state);
      if ("fault" in result) this.fault ??= result.fault;
      else if (result.value === true) this.found = known;
    }
    if (this.store.size > (this.options.maxStates ?? MAX_STATES)) this.cut = "limit";
  }
}
