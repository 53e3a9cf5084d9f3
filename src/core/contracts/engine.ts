import type { Diagnostic } from "../base/diagnostic.js";
import type { Span } from "../base/source.js";
import type { ArmSet } from "./arms.js";
import type { FullMailbox } from "./assumed.js";
import type { Calls } from "./calls.js";
import type { Datum } from "./datum.js";
import type { RepresentativeChoice } from "./language/representative-choice.js";
import type { Unsupported } from "./language/unsupported.js";
import type { LanguageCore } from "./language.js";
import type { Slowdown } from "./note.js";
import type { Outline } from "./outline.js";
import type { Permutation } from "./permutations.js";
import type { Gap } from "./remarks/gap.js";
import type { CheckResult, Explanation, TraceState, TraceStep, TraceVariable, Wait } from "./result.js";
import type { SearchCounters } from "./search-counters.js";
import type { ActionCode, Listing, StepCode } from "./step-code.js";
import type { TemporalSemantics } from "./temporal.js";
import type { Fault, TransitionSystem } from "./transition-system.js";
import type { Type } from "./types.js";

/** A model with some of its claims, ready to run. `system` is for the search; the rest describes its states. */
export interface Engine<S> {
  readonly model: Outline;
  readonly system: TransitionSystem<S>;
  /** Indices into `Outline.claims` of the invariants and inductive invariants that `system` evaluates. */
  readonly invariants: readonly number[];
  /** The same for `TransitionSystem.reachable` and `TransitionSystem.stepInvariant`. */
  readonly reachables: readonly number[];
  readonly stepInvariants: readonly number[];
  /** Values of `Outline.constants`, in the same order. */
  readonly constants: readonly Datum[];
  readonly variables: readonly TraceVariable[];
  /** Returns the value of each of `variables`. */
  values(state: S): readonly Datum[];
  /** The inverse of `values`. Throws a `RangeError` if they are not a state of this model. */
  stateOf(values: readonly Datum[]): S;
  /** Defined if the model can be lowered. Like those two, with a number for each value: see `StateStorage.idReader`. */
  readonly ids?: { of(state: S): Int32Array; stateOf(ids: Int32Array): S };
  /** `after`: the next state of a trace. */
  shows(state: S, after?: S): TraceState["shows"];
  /** Describes a branch, by its index among those of `TransitionSystem.successors`, up to an error if it fails. */
  describeStep(state: S, branch: number): TraceStep;
  /** Describes all branches of `TransitionSystem.successors`, in the same order. Brief ones may lack `effects`. */
  branches(state: S, isBrief?: boolean): readonly Branch<S>[];
  calls(): Calls<S>;
  /**
   * Compiles an expression about single states, which can use what the spec declares. The value of a `condition` is
   * true or false. Each diagnostic has the text as its source.
   */
  query(text: string, kind: "value" | "condition"): Query<S> | { readonly diagnostics: readonly Diagnostic[] };
  /** Missing if the language has no statements. */
  readonly code?: StepCode<S>;
  /** Present if `code` is missing. */
  readonly actions?: ActionCode<S>;
  /** Returns the code of the process or procedure that has a label. */
  listingAt?(label: Span): Listing | undefined;
  /** Explains the value of an invariant or reachable, by its index into `Outline.claims`. */
  explain(claim: number, state: S, isPassed?: IsPassed): Explanation;
  blocked(state: S): readonly Wait[];
  whyNoInitialState(): readonly Wait[];
  temporal(): TemporalSemantics<S>;
  /**
   * Returns the symmetry of the states; undefined if they hold no symmetric values, or only types with one value.
   *
   * @param selected all claims that are checked. Default: those of `system`
   * @param choice that of a stored search
   */
  symmetry(selected?: readonly number[], choice?: RepresentativeChoice): Symmetry<S> | undefined;
  /**
   * Defined if the spec has time, and states hold ages. Returns the engine for people, whose states have `now` and true
   * instants. Its `system` identifies those that this one stores alike. Each `stateOf` takes the values of both.
   */
  withRealNow?(): Engine<S>;
  /** Defined with `withRealNow`. Like `values`, but each instant is a text: `now + 2`, `now - 7 or earlier`. */
  agesOf?(state: S): readonly Datum[];
  /** Defined in a result of `withRealNow`. A tick changes it if it may change a comparison of `now` with an instant. */
  phaseOf?(state: S): string;
  /** Defined there too. Returns the processes and action instances whose deadlines keep time from passing. */
  dueIn?(state: S): readonly Due[];
  /** Defined if the states of `system` are the representatives of this symmetry. */
  readonly reducedBy?: Symmetry<S> | undefined;
  readonly counters: Counters;
  /** Returns what a complete search with these `Counters.arms` leaves undecided. */
  gaps?(arms: ArmSet): readonly Gap[];
  /** Returns the channels whose `max` made a `send` wait in the search with these `Counters.arms`. */
  fullMailboxes?(arms: ArmSet): readonly FullMailbox[];
  /** Returns what identifies the spec in a checkpoint. Default: all texts of the source, and the constants. */
  identity?(): readonly unknown[];
  /** Returns the `identity` from before a correction. `hasSameStates` is true only if that surely changed no step. */
  formerIdentity?(): { readonly identity: readonly unknown[]; readonly hasSameStates: boolean } | undefined;
  /** Receives the counters of a search of `system` before it starts, if the spec can read them or end the search. */
  watch?(counters: SearchCounters): void;
  /** Defined if the language has effects, such as output. */
  readonly effects?: EngineEffects;
  /** True if the steps, or the given claim, read more than the variables. Missing if the language cannot do that. */
  dependsOnPath?(claim?: number): boolean;
  /** False if the spec has no constraint of its own, or if a cap on a constrained variable would change a step. */
  mayCap?(): boolean;
  /** Sets the function that receives what the language finds to slow a search. */
  reportSlowdowns?(listener: (slowdown: Slowdown) => void): void;
  /** While it is on, steps are only taken again: they neither print nor write files. */
  setReplaying?(isOn: boolean): void;
  /**
   * Returns `system` for one search after which a graph is built. If a second evaluation could differ from that of the
   * search, it and `temporal` repeat what the search has found.
   */
  recordingSystem?(): TransitionSystem<S>;
  /**
   * Replaces `system` in a search that compiled code could run but for its order. It memoises, and packs its states.
   * The `counters` of findings miss what it evaluates.
   */
  orderedSystem?(isUnmemoised: boolean): TransitionSystem<S>;
  /** Completes the result of a check with what only the language evaluates. */
  conclude?(result: CheckResult, search?: EndedSearch<S>, isSymmetryBroken?: boolean): CheckResult;
}

export interface Due extends Pick<TraceStep, "name" | "arguments"> {
  readonly bound: "within" | "delay";
}

export interface EndedSearch<S> {
  /** Returns the states found inside the constraints. Undefined if the search has kept them in another form. */
  readonly states: (() => readonly S[]) | undefined;
  /** Defined for a complete search by code that `dropsWrites`. */
  readonly numbered?: NumberedStates | undefined;
  /** True ends any further work. */
  stop(): boolean;
}

/** All states of a search, in the order in which one worker finds them. */
export interface NumberedStates {
  readonly length: number;
  values(number: number): readonly Datum[];
  isInside(number: number): boolean;
  /** Returns the step that has found the state. `from` is undefined for an initial one. */
  arrival(number: number): { readonly from: number | undefined; readonly branch: number };
}

/** A branch out of a state. It ends either in a successor or in an error. */
export interface Branch<S> {
  readonly step: TraceStep;
  readonly next: S | undefined;
  readonly fault: Fault | undefined;
}

/** An expression about a state that the spec does not contain, for example one that the user types. */
export interface Query<S> {
  /** Missing in TLA+. */
  readonly type?: Type;
  /** Returns the value, or the error in evaluating it. */
  valueIn(state: S): { readonly value: Datum } | { readonly fault: Fault };
}

export interface Symmetry<S> {
  readonly types: readonly { readonly name: string; readonly size: number }[];
  /** Number of permutations, which is the maximum size of an orbit. */
  readonly permutations: number;
  /** Defined if it selects other representatives than `USUAL_LABELLING_LIMIT`. A stored search has to keep it. */
  readonly labellingLimit?: number | undefined;
  /** The same, if it does not compare the variables in the order of their declarations. */
  readonly variableOrder?: readonly number[] | undefined;
  /** The reason why permuted states are not equivalent, as a clause; undefined if they are. */
  readonly obstacle: string | undefined;
  /** Searches orbits if errors may depend on the order of symmetric values. Counts only without an error. */
  readonly eager: Engine<S> | undefined;
  /**
   * Defined if `eager` verifies the symmetry in every state that it evaluates, and has an error where it is broken.
   * Returns the reason as a clause for such an error, and undefined for any other. If its kind is not `assert`, an
   * image of the state has an error of the spec, and this returns the text of that place.
   */
  asymmetryOf?(fault: Fault): string | undefined;
  /** True if checkpoints without `SearchHead.reduced` are of a search of orbits. */
  isReducedInFirstRelease(): boolean;
  /** True if such checkpoints have other representatives. */
  hasOtherRepresentativesInFirstRelease?(): boolean;
  readonly orderDependentSites: ReadonlySet<number>;
  /** Returns the representative of the state's orbit: the same for all states of the orbit. */
  representative(state: S): S;
  /** Returns a permutation that maps the state to its representative. */
  toRepresentative(state: S): Permutation;
  permute(state: S, by: Permutation): S;
}

export interface Counters {
  /**
   * For each transition: not zero if a process was at the label, the action had parameter values, or the mailbox a
   * message, whether or not a step resulted. The reference interpreter counts how often.
   */
  readonly tried: ArrayLike<number>;
  /** For each of `Outline.sites`: not zero if the implication or quantifier was ever evaluated. */
  readonly evaluated: ArrayLike<number>;
  /** For each of `Outline.sites`: not zero if the left side was ever true, or the quantifier ever had an element. */
  readonly witnessed: ArrayLike<number>;
  /** Undefined if they are not known. */
  readonly arms?: ArmSet | undefined;
}

/** `claims`: indices into `Outline.claims` of the claims about single states and steps to evaluate. */
export type EngineFactory<S> = LanguageCore<Outline, S>["engine"];

/** A construct that compiled code does not run. */
export type Refused = Pick<Unsupported, "construct" | "span">;

export interface EngineEffects {
  /** Begins a search by compiled code. Until `Engine.watch` is called, the system has no effects. */
  mute(): void;
  /**
   * Evaluates with effects, as a part of the search with these counters.
   *
   * @param refuse called before a read of a count that lags behind in a batch, or a write that must not be repeated
   */
  run<T>(counters: SearchCounters, evaluate: () => T, refuse: () => never): T;
  /** True if all effects are writes that compiled code can leave out: see `CompiledModel.dropsWrites`. */
  mayDropWrites?(): boolean;
  /** Describes the effect at an offset of the source, or else the first one. */
  refusalAt(offset: number | undefined): Refused;
}

/** True for a case of a quantifier that an explanation must not take as its witness. */
export type IsPassed = (bindings: Explanation["bindings"]) => boolean;
