import { isRefinement } from "../../core/base/claims.js";
import type { Engine } from "../../core/contracts/engine.js";
import { hasAbstractFairness } from "../../core/contracts/outline.js";
import type { Trace, TraceState, TraceStep } from "../../core/contracts/result.js";
import { withoutInternal } from "../../core/contracts/scopes.js";
import type { RefinementMapping } from "../../core/contracts/temporal.js";
import type { Fault } from "../../core/contracts/transition-system.js";
import type { PathState } from "../../core/search/path.js";
import { VisitedSet } from "../../core/search/visited-set.js";
import { claimOf, type Outcome } from "../../core/verdict/claim-outcome.js";
import { stepName, traceOf } from "../../core/verdict/trace.js";
import { findStep } from "../../speed/search/orbit-system.js";
import { describeNearestStep } from "./nearest-step.js";
import type { FoundError } from "./properties.js";

/*
 * Checks refinement (Abadi and Lamport, "The existence of refinement mappings", Theoretical Computer Science 82(2),
 * 1991). Every initial state must map to an initial state of the abstract spec, and every step to a step of it or to a
 * stuttering step. Fair behaviours must map to fair ones (abstract-fairness.ts).
 */

/** Maximum number of alternatives in a message, or one more if that lists them all. */
const MAX_NAMES = 4;

/** Returns the checks of the refinements among some claims, if their abstract specs are available. */
export function refinementChecks<S>(engine: Engine<S>, claims: readonly number[]): RefinementCheck<S>[] {
  return claims.flatMap((claim) => {
    const mapping = isRefinement(claimOf(claim, engine.model).kind) ? engine.temporal().refinement?.(claim) : undefined;
    return mapping === undefined ? [] : [new RefinementCheck(claim, engine, mapping)];
  });
}

/** Checks one refinement in the interpreter. Abstract states are numbered in the order in which they are found. */
export class RefinementCheck<S> {
  readonly claim: number;
  readonly name: string;
  readonly mapping: RefinementMapping<S>;
  /** True if the fairness of the abstract spec counts, and it has some. */
  readonly isFair: boolean;
  readonly #engine: Engine<S>;
  readonly #store: VisitedSet<S>;
  readonly #successors = new Map<number, ReadonlySet<number>>();
  /** The first error among the initial states of the abstract spec. */
  #initialFault: Fault | undefined;
  /** The source of the latest step, with its mapped state. */
  #source: { readonly state: S; readonly mapped: number | Fault } | undefined;

  constructor(claim: number, engine: Engine<S>, mapping: RefinementMapping<S>) {
    this.claim = claim;
    this.name = claimOf(claim, engine.model).name;
    this.mapping = mapping;
    this.isFair = hasAbstractFairness(claim, engine.model);
    this.#engine = engine;
    this.#store = new VisitedSet(mapping.engine.system);
  }

  /** Finds the abstract initial states while `mayContinue` is true. Returns a test for states that map to one. */
  findInitialStates(mayContinue: () => boolean): (state: S) => boolean {
    const initial = new Set<number | Fault>();
    this.mapping.engine.system.initial({
      state: (state) => initial.add(this.#number(state)).size > 0 && mayContinue(),
      fault: (fault) => {
        this.#initialFault ??= fault;
        return mayContinue();
      },
    });
    return (state) => initial.has(this.#map(state));
  }

  /** True if the step maps to a step of the abstract spec, or to a stuttering step. */
  isStep(before: S, after: S): boolean {
    if (this.#source === undefined || this.#source.state !== before)
      this.#source = { state: before, mapped: this.#map(before) };
    const [first, second] = [this.#source.mapped, this.#map(after)];
    return !isFault(first) && !isFault(second) && (first === second || this.#successorsOf(first).has(second));
  }

  isMapped(state: S): boolean {
    return !isFault(this.#map(state));
  }

  /** Explains a path that is a wrong initial state, or that ends with a wrong step. */
  explain(path: readonly PathState<S>[]): Outcome | FoundError<S> {
    const { name } = this;
    const trace = this.withMappedStates(traceOf(this.#engine, path), path);
    const fail = (reason: string): Outcome => ({ status: "fails", trace, reason });
    const mapped = path.slice(-2).map(({ state }) => this.#map(state));
    const fault = mapped.find(isFault);
    if (fault !== undefined) {
      // A mapped value outside the type of an abstract variable is a violation. Anything else is an error.
      const variable = this.mapping.outsideType(fault);
      if (variable === undefined) return { fault, path };
      return fail(`state ${path.length - 1} maps to no state of ${name}: for ${variable}, ${fault.message}`);
    }
    const [first = 0, second] = mapped.filter((each) => typeof each === "number");
    if (second === undefined)
      return fail(`the initial state maps to no initial state of ${name}${this.#describeFault(this.#initialFault)}`);
    const changes = `this step changes the mapped state of ${name}, but no step of ${name} does that`;
    const error = this.#describeFault(this.#firstFaultIn(first));
    return fail(`${changes}: ${this.#describeAlternatives(first, second, trace.states.at(-1)?.step)}${error}`);
  }

  /** A branch of the abstract spec that ends in an error is no step and no initial state. */
  #describeFault(fault: Fault | undefined): string {
    return fault === undefined ? "" : `. A branch of ${this.name} ends in an error there: ${fault.message}`;
  }

  #firstFaultIn(number: number): Fault | undefined {
    const faults: Fault[] = [];
    const { system } = this.mapping.engine;
    system.successors(this.#store.state(number), { step: () => true, fault: (fault) => faults.push(fault) === 0 });
    return faults[0];
  }

  #map(state: S): number | Fault {
    const mapped = this.mapping.mapped(state);
    return isFault(mapped) ? mapped : this.#number(mapped);
  }

  #number(state: S): number {
    return this.#store.add(state, 0, 0);
  }

  #successorsOf(number: number): ReadonlySet<number> {
    const existing = this.#successors.get(number);
    if (existing !== undefined) return existing;
    const after = new Set<number>();
    this.mapping.engine.system.successors(this.#store.state(number), {
      step: (next) => after.add(this.#number(next)).size > 0,
      fault: () => true,
    });
    this.#successors.set(number, after);
    return after;
  }

  withMappedStates(trace: Trace, path: readonly PathState<S>[]): Trace {
    const { variables, values } = this.mapping.engine;
    const mappedStates = path.map(({ state }) => this.mapping.mapped(state));
    const stepTo = (before: S | Fault | undefined, after: S | Fault | undefined): Pick<TraceState, "seen"> => {
      if (before === undefined || after === undefined || isFault(before) || isFault(after)) return {};
      const step = this.#stepBetween(before, after);
      return step === undefined ? {} : { seen: { name: this.name, step } };
    };
    const states = trace.states.map((state, at): TraceState => {
      const mapped = mappedStates[at];
      if (mapped === undefined || isFault(mapped)) return state;
      const mappedValues = values(mapped);
      const shown = variables.map(({ name }, slot) => ({
        name: `${this.name}.${name}`,
        value: mappedValues[slot] ?? null,
      }));
      return {
        ...state,
        shows: [...state.shows, ...withoutInternal(shown, { variables })],
        ...stepTo(mappedStates[at - 1], mapped),
      };
    });
    const { loop } = trace;
    if (loop?.back === undefined) return { ...trace, states };
    return { ...trace, states, loop: { ...loop, ...stepTo(mappedStates.at(-1), mappedStates[loop.start]) } };
  }

  /** Finds the first abstract step from one state to another; undefined if there is none, or if nothing changes. */
  #stepBetween(before: S, after: S): TraceStep | undefined {
    const { system, describeStep } = this.mapping.engine;
    if (system.equals(before, after)) return undefined;
    const found = findStep(system, before, (next) => system.equals(next, after));
    return found && describeStep(before, found.branch);
  }

  /** Lists the steps that the abstract spec could take in place of `taken`, and compares the nearest one with it. */
  #describeAlternatives(from: number, to: number, taken: TraceStep | undefined): string {
    const { system, variables, values, branches } = this.mapping.engine;
    const [before, after] = [this.#store.state(from), this.#store.state(to)];
    const moves = branches(before, true).flatMap(({ step, next }) => (next === undefined ? [] : { step, next }));
    const nearest = describeNearestStep(
      { spec: this.name, variables, before: values(before) },
      { step: taken, after: values(after) },
      moves.map(({ step, next }) => ({ step, after: values(next) })),
    );
    const comparison = nearest === undefined ? "" : `. ${nearest}`;
    const names = new Set(moves.filter(({ next }) => !system.equals(before, next)).map(({ step }) => stepName(step)));
    if (names.size === 0) return `it has no step there that changes anything${comparison}`;
    const listed = [...names].slice(0, names.size > MAX_NAMES + 1 ? MAX_NAMES : names.size);
    const rest = names.size > listed.length ? ` or one of ${names.size - listed.length} more` : "";
    return `there it can only take ${listed.join(" or ")}${rest}${comparison}`;
  }
}

/** An engine's states have no member `message`, so they are never mistaken for errors. */
export function isFault<S>(mapped: S | Fault): mapped is Fault {
  return typeof mapped === "object" && mapped !== null && "message" in mapped && "span" in mapped;
}
