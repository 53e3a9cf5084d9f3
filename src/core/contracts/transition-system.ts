import type { Span } from "../base/source.js";
import type { Datum } from "./datum.js";
import type { Draws } from "./draws.js";
import type { WithWords } from "./language/bit-words.js";

/*
 * The interface between the engines and the searches. An engine provides a `TransitionSystem` for a search.
 * States are opaque: the search uses only `hash` and `equals`.
 */

/** An error of the spec during evaluation. It is reported with a trace, like a violation. */
export interface Fault {
  readonly message: string;
  readonly kind: FaultKind;
  readonly span: Span;
  /** Sub-expressions of the failing one with their values. */
  readonly parts: readonly Part[];
  /** What to write instead. */
  readonly hint?: string | undefined;
  /** Present if two writes of one safe register overlap. JSON leaves it out. */
  readonly isOverlap?: true | undefined;
  /** Present if TLA+ has reached a limit of Everystep, which is no error of the spec. Only `tlc` reports it as one. */
  readonly isAtLimit?: true | undefined;
  /** Present if a TLA+ postcondition is false, or a predicate of `_POSSIBLE` never true. JSON leaves it out. */
  readonly isUnmet?: true | undefined;
  /** Present if the message ends with the sentence of an `assert`. JSON leaves it out. */
  readonly hasSentence?: true | undefined;
}

/** A sub-expression as written, with its value. */
export interface Part extends WithWords {
  readonly text: string;
  readonly value: Datum;
}

export type FaultKind =
  | "range" // a value outside its declared type
  | "overflow" // arithmetic left ±2^53
  | "key" // a key outside a function's domain, an index outside a sequence
  | "empty" // head, tail, last, min, max of nothing
  | "division" // div or mod by zero or less
  | "none" // `none` used as a value
  | "the" // not exactly one
  | "match" // a `let` whose pattern does not match
  | "function" // a function that does not cover its keys
  | "assert"
  | "unassigned" // a TLA+ variable without a value
  | "type" // in TLA+, a value of the wrong kind
  | "recursion" // more recursive calls in progress than the limit
  | "limit"; // a set too large to enumerate

/** Thrown and caught inside an engine. */
export class EvaluationFault extends Error {
  constructor(readonly fault: Fault) {
    super(fault.message);
    this.name = "EvaluationFault";
  }
}

/** Returns the result of `evaluate`, or that of `onFault` if it ends in an error of the spec. */
export function catchFault<T, U>(evaluate: () => T, onFault: (fault: Fault) => U): T | U {
  try {
    return evaluate();
  } catch (error) {
    if (error instanceof EvaluationFault) return onFault(error.fault);
    throw error;
  }
}

/** Returns the result of `evaluate`, or the error of the spec in which it ends. */
export function resultOrFault<T>(evaluate: () => T): T | Fault {
  return catchFault(evaluate, (fault) => fault);
}

/** An error in evaluating a predicate in a state, given by its number, or along the step from there to `next`. */
export class FaultAt extends Error {
  constructor(
    readonly fault: Fault,
    readonly state: number,
    readonly next: number | undefined = undefined,
  ) {
    super(fault.message);
    this.name = "FaultAt";
  }
}

export type Truth = boolean | Fault;

/** Receives the successors of one state in their fixed order. */
export interface StepVisitor<S> {
  /** True to leave out crashes. A system of orbits ignores it. */
  readonly omitsCrashes?: boolean;
  /**
   * Receives a step by an index into `TransitionSystem.transitions`. If states stand for orbits, `next` is the
   * representative of `successor`. Returns false to stop.
   */
  step(next: S, transition: number, successor?: S): boolean;
  /** Receives a branch that ends in an error. It has a branch index like any other. Returns false to stop. */
  fault(fault: Fault, transition: number): boolean;
}

/** A kind of step with its own counters: an action, a label of a process, or a loss from a channel. */
export interface Transition {
  readonly kind: "action" | "label" | "lose";
  /** `Read`, `P.Li3`, `lose road` */
  readonly name: string;
  /** For a label of a procedure, its name in all calls and processes: `rpc.await`. */
  readonly copyOf?: string;
  /** True for a step of a write buffer, which the text does not have. */
  readonly isOfBuffer?: true;
  readonly span: Span;
}

/** Returns each step of the text once, with the indices of the transitions that stand for it. */
export function writtenTransitions(all: readonly Transition[]): (Transition & { readonly copies: number[] })[] {
  const written = new Map<string | number, Transition & { readonly copies: number[] }>();
  for (const [index, { kind, name, copyOf, span }] of all.entries())
    written.getOrInsert(copyOf ?? index, { kind, name: copyOf ?? name, span, copies: [] }).copies.push(index);
  return [...written.values()];
}

export interface TransitionSystem<S> {
  readonly transitions: readonly Transition[];
  readonly invariants: number;
  readonly reachables: number;
  readonly constraints: number;
  readonly stepInvariants: number;
  /** Enumerates initial states in their fixed order, with repetitions, and branches of `init` that fail. */
  initial(visitor: { state(state: S): boolean; fault(fault: Fault): boolean }): void;
  successors(state: S, visitor: StepVisitor<S>): void;
  hash(state: S): number;
  equals(left: S, right: S): boolean;
  /** True if a variable differs. Under a `VIEW`, such states can be equal. */
  haveOtherValues?(left: S, right: S): boolean;
  /** Evaluate a predicate by its index, from 0 to one less than the number above. */
  invariant(index: number, state: S): Truth;
  reachable(index: number, state: S): Truth;
  constraint(index: number, state: S): Truth;
  /** The same for a step invariant, on a step between two states. */
  stepInvariant(index: number, before: S, after: S): Truth;
  /** True if the run may stop in this state: `done when` is true, or all processes are at `done`. */
  mayTerminate(state: S): Truth;
  /**
   * True if a state with successors can be a deadlock, because they are all crashes. Each expanded state must then pass
   * `mayTerminate`, which is also true if the state has any other branch.
   */
  readonly hasCrashes?: boolean | undefined;
  /** True if the spec has asked to end the search after the state that is being expanded. */
  isExitRequested?(): boolean;
  /** True once an invariant has depended on more than its state, so that another visit may give another result. */
  readonly hasVolatileInvariants?: boolean;
  /** True if a state that is known as inside is now too deep for a constraint, and an invariant may notice that. */
  isOutsideNow?(state: S): boolean;
  /** True if the reference search must expand the state that it has found last. */
  readonly isNewestFirst?: boolean;
  /** True if it keeps results between states. Its spec then has no effects. */
  readonly isMemoised?: boolean;
  /** See `SearchCounters`. */
  readonly hasWrongMemo?: boolean;
  /** Returns an empty list that keeps states in less memory than an array. */
  createList?(): StateList<S>;
  /** True if evaluating a state again can have another result. */
  readonly hasEffects?: boolean;
  /** While it is set, the system may leave branches out, and so do the descriptions of its engine. */
  draws?: Draws | undefined;
  /** Returns a function that undoes the later effects of the spec, so that a walk can be taken again. */
  save?(): () => void;
}

export interface StateList<S> {
  readonly length: number;
  push(state: S): void;
  /** May return a new object each time. */
  at(index: number): S | undefined;
  /** Compares like `TransitionSystem.equals`, but makes no object. */
  isAt?(index: number, state: S): boolean;
}

/** Receives the end of a branch with its index and its transition. Returns false to stop. */
type OnEnd<End> = (end: End, branch: number, transition: number) => boolean;

/** Numbers the branches of `from`. If that is undefined, those of the initial states. */
export function visitBranches<S>(
  system: TransitionSystem<S>,
  from: S | undefined,
  onState: OnEnd<S>,
  onFault: OnEnd<Fault> = () => true,
): void {
  let branch = 0;
  const state = (reached: S, transition = 0): boolean => onState(reached, branch++, transition);
  const fault = (error: Fault, transition = 0): boolean => onFault(error, branch++, transition);
  if (from === undefined) system.initial({ state, fault });
  else system.successors(from, { step: state, fault });
}

/** A crash does not prevent a deadlock. */
export function hasStep<S>(system: TransitionSystem<S>, state: S): boolean {
  let isFound = false;
  const stop = (): boolean => {
    isFound = true;
    return false;
  };
  system.successors(state, { omitsCrashes: true, step: stop, fault: stop });
  return isFound;
}
