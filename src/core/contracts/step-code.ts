import type { Span } from "../base/source.js";
import type { Datum } from "./datum.js";
import type { Branch } from "./engine.js";
import type { Needs } from "./nearest-first.js";
import type { AlgorithmProcess, MessageEvent, TraceStep, Wait } from "./result.js";
import type { Fault } from "./transition-system.js";

/** What the statements of steps do, in a language that has statements. Diagrams and replays use it. */
export interface StepCode<S> {
  /** Describes the branches out of a state. They include all of the process or action instance that takes `like`. */
  branches(state: S, like: TraceStep): readonly ExecutedBranch<S>[];
  /** Like `branches`, but it may leave out `effects`, errors, and branches that take a message that is refused. */
  briefBranches(state: S, like: TraceStep, mayTake?: (event: MessageEvent) => boolean): readonly Branch<S>[];
  /** `Engine.blocked` for some branches. `isWanted` gets the step up to the point at which it is blocked. */
  waits(state: S, isWanted: (step: TraceStep) => boolean): readonly Wait[];
  /** Returns false if it has stopped early, after some thousand branches, or `maxWork` nodes of the interpreter. */
  eachBlocked(state: S, visit: (branch: BlockedBranch) => void, maxWork?: number): boolean;
  /** Returns the parameters of the action of a step, in order, and the names that its code picks. */
  choices(step: TraceStep): { readonly parameters: readonly ChosenName[]; readonly picks: readonly ChosenName[] };
  /** False for a step of an action with too many possible arguments to name its steps by them. */
  hasFewInstances(step: TraceStep): boolean;
  /** Returns the nodes that the interpreters of this thread have evaluated so far. */
  evaluatedNodes(): number;
  /** Returns undefined if the work needs more nodes. */
  withinNodes<T>(nodes: number, work: () => T): T | undefined;
}

/** What the formulas of steps do, in a language without statements. */
export interface ActionCode<S> extends Pick<StepCode<S>, "branches" | "briefBranches" | "eachBlocked"> {
  /** Returns the processes of PlusCal, in the order of the text. */
  positions(state: S): readonly ProcessPosition[];
  /** Adds to the fault in which a branch ends what the branch shows about its cause. */
  explainFault(fault: Fault, state: S, branch: number): Fault;
}

export interface ProcessPosition {
  readonly process: AlgorithmProcess;
  /** Its label in the algorithm; undefined if it is done. */
  readonly span: Span | undefined;
  /** The variables of the process, and of the procedure that it is in. */
  readonly locals: readonly string[];
}

/** A read or an assignment of a variable, by its index into `Engine.variables`. */
export interface Access {
  readonly kind: "read" | "write";
  readonly slot: number;
  /** The element; undefined for the whole variable. */
  readonly key: Datum | undefined;
  /** In TLA+, the keys that follow: `"term"` in `node[1].term`. */
  readonly innerKeys?: readonly Datum[];
  /** As in `StepAccess`. */
  readonly isAssumed?: true;
}

export interface ExecutedBranch<S> extends Branch<S> {
  /** Its messages and the labels of the process are not among them. */
  accesses(): readonly Access[];
  /** Returns the parts of the spec's text that ran. */
  executed(): readonly Span[];
}

/** A branch up to the point at which it is blocked. */
export interface BlockedBranch {
  /** True if it ends at an empty set, whose elements would lead to instances of this action. */
  readonly leadsTo?: (action: string) => boolean;
  readonly step: TraceStep;
  /** An index into `TransitionSystem.transitions`. */
  readonly transition: number;
  /** Identifies the condition, and the label of its step. */
  readonly point: string;
  /** True if constants and arguments alone block it. */
  readonly isImpossible: boolean;
  readonly needs: Needs;
  /** True if the spec has fairness, but none for this process or action instance. */
  readonly isUnfair: boolean;
  /**
   * Returns the condition with the values of this branch. Valid only during the visit. `listsCases`: a quantifier
   * without a witness may add the values of its first cases.
   */
  describe(listsCases?: boolean): Wait;
}

export interface ChosenName {
  readonly name: string;
  /** The set from which its value is chosen. */
  readonly set: Span;
}

/** The statements of a process or a procedure, for a picture that shows them. */
export interface Listing {
  readonly span: Span;
  /** Undefined for a process. */
  readonly procedure: string | undefined;
  /** The names of the labels. */
  readonly labels: readonly Span[];
  /** The nested blocks, without their braces. */
  readonly blocks: readonly Span[];
  /** In the order of the text. They do not overlap. */
  readonly rewordings: readonly Rewording[];
}

/** A piece of the text, as it reads once the constants have their values. */
export interface Rewording extends Span {
  readonly text: string;
  /** How it reads with the declared values, if the model changes that. */
  readonly usual?: string | undefined;
  /** The constants that a reader needs beside it: `Hasty = true`. */
  readonly settings: readonly string[];
}
