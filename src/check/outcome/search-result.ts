import type { NumberedStates, Symmetry } from "../../core/contracts/engine.js";
import type { Permutation, Permutations } from "../../core/contracts/permutations.js";
import type {
  FairChoices,
  FairGroup,
  Property,
  RefinedSpec,
  TemporalSemantics,
} from "../../core/contracts/temporal.js";
import type { TimeSliced } from "../../core/contracts/time-slices.js";
import type { Truth } from "../../core/contracts/transition-system.js";
import type { FoundStep } from "../../core/search/verdicts.js";
import type { Searched } from "../../core/verdict/searched.js";
import type { Labels } from "../liveness/orbit-product.js";
import type { PredicateTable } from "../liveness/product.js";
import type { GrowingGraph } from "../liveness/state-graph.js";

/** The predicates of claims, evaluated in the states and along the steps of a graph. */
export interface Predicates<S> {
  /** Returns the atomic predicates of a property. Look-ups throw `FaultAt` if evaluation fails. */
  tableFor(claim: number, property: Property<S>): PredicateTable;
  /** Evaluates the predicate of an `always possible` in a state. */
  holdsIn(claim: number, state: number): Truth;
  /** Visits at least the expanded states in which some fair group has a stuttering branch. */
  findStutteringGroups(choices: FairChoices<S>, visit: VisitGroups): TimeSliced<void>;
}

export type VisitGroups = (state: number, groups: readonly number[]) => void;

/** The graph of the reachable states, with the predicates of claims. */
export interface GraphWithPredicates<S, G = GrowingGraph<S>> {
  readonly graph: G;
  readonly predicates: Predicates<S>;
  /** Defined for a graph of orbits, whose steps have labels in place of actors. */
  readonly labels?: OrbitLabels<S> | undefined;
}

export interface OrbitLabels<S> extends Labels {
  readonly symmetry: Symmetry<S>;
  readonly permutations: Permutations;
  readonly groups: readonly FairGroup[];
  /** Returns a function that looks up a step predicate of the claim in a label. */
  truthsOf(claim: number): (atom: number, label: number) => boolean;
  /** True if a step predicate of the claim, or a condition of fairness, has an error on some step. */
  hasFault(claim: number): boolean;
  /** Returns the label of the same step outside these groups. */
  without(label: number, groups: readonly number[]): number;
}

/** The steps of an abstract spec between the mapped states of a search. */
export interface AbstractSteps {
  /** Returns the number of a state's mapped state, the same for equal ones. It is 0 if the mapping fails. */
  numberOf(state: number): number;
  /** The same for a permutation of the state. Only for a search of orbits. */
  numberOfPermuted(state: number, by: Permutation): number;
  /** Evaluates a condition of fairness for a step between mapped states; undefined for an error. */
  conditionIn(number: number, condition: number, successor: number): boolean | undefined;
  /** Returns the steps of a mapped state: two words each, the successor's number and the actor. */
  stepsOf(number: number): readonly number[];
}

/** The result of a search, whatever engine ran it. */
export interface SearchResult<S> extends Searched<S> {
  /** For each transition: not zero if it was ever taken, and if it ever changed the state. */
  readonly taken: ArrayLike<number>;
  readonly changed: ArrayLike<number>;
  /** Bytes written to disk. */
  readonly spilled?: number;
  /** Indices into `Outline.sites` for which the counters are inconclusive, because states stand for their orbits. */
  readonly orderDependentSites?: ReadonlySet<number>;
  /** Why the claims that need the state graph are undecided, if the search has none. */
  readonly withoutGraph?: string | undefined;
  /** True for a search of the reference interpreter. */
  readonly isInterpreted?: boolean | undefined;
  /** True if its graph repeats a record, and evaluates no step. */
  readonly isRecorded?: boolean | undefined;
  readonly effort?: Effort | undefined;
  /**
   * The refinements whose steps the search checks, by index into `Outline.claims`. Each has the first step that is not
   * one of its abstract spec, or on which the mapping fails.
   */
  readonly refinedSteps?: ReadonlyMap<number, FoundStep<number> | undefined> | undefined;
  /**
   * Returns the graph of the visited states with the predicates of the claims. It is available after the end, also at
   * a limit or a stop. If `stop` returns true, construction ends.
   */
  buildGraph?(
    claims: readonly number[],
    semantics: TemporalSemantics<S>,
    stop: (() => boolean) | undefined,
  ): GraphWithPredicates<S> | undefined;
  /** Undefined for the reference interpreter. */
  abstractSteps?(refined: RefinedSpec): AbstractSteps | undefined;
  /**
   * Returns some states of all depths, the same ones in each run and the nearest first. Each function makes one.
   *
   * @param isByNumber true for those of `sampledNumbers` only, which do not depend on the engine
   */
  sample(isByNumber?: boolean): readonly (() => S)[];
  /** Returns the states inside the constraints. Only for the reference interpreter. */
  insideStates?(): readonly S[];
  /** See `EndedSearch.numbered`. */
  numberedStates?(): NumberedStates | undefined;
}

/** True if the search visited every state, or reached its limit of states or depth. */
export function isFinished<S>({ counters: { end } }: SearchResult<S>): boolean {
  return end === "exhausted" || end === "max-states" || end === "max-depth";
}

/** Measurements of a search; times are in milliseconds. */
export interface Effort {
  readonly workers: readonly Readonly<Record<"expand" | "probe" | "accept", number>>[];
  /** One for each transition; undefined if costs were not measured. */
  readonly costs:
    | readonly { readonly tried: number; readonly taken: number; readonly time: number | undefined }[]
    | undefined;
}
