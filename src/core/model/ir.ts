import type { ChannelOrder } from "../base/channel-order.js";
import type { ChosenModel, ClaimKind, Site } from "../base/claims.js";
import type { Source, Span } from "../base/source.js";
import type { DeclaredLanes, Receiver } from "../contracts/lanes.js";
import type { Bound, Type } from "../contracts/types.js";
import type { Binder, Binding, Expr, Pattern, StepReference, Template } from "./expressions.js";
import type { Progress } from "./progress.js";
import type { SequentialObject } from "./sequential-object.js";

/*
 * The model: a spec with resolved names, inferred types and the values of its constants. Both engines read it.
 *
 * A state is a vector of values, one for each entry of `Model.variables`: declared variables, then channels, then for
 * each process its label (`pc`) and its locals. A name bound by a binder, a parameter, `let`, a pattern or a
 * definition's parameter has a *binding number*, unique in the whole model. An environment is therefore one array, and
 * no name is ever captured or renamed. Only a `recursiveCall` needs a second value for a number.
 *
 * Implicit parts of the language are explicit here: `check` where a value must belong to a declared type, and `require`
 * where a `T?` is used as a T. Indexing a sequence and applying a function are different nodes. A type's name as a set
 * is a `domain`. A definition used at two types occurs twice in `definitions`.
 */

export { type ChosenModel, type ClaimKind, type Expectation, isRefinement, type Site } from "../base/claims.js";
export type * from "../contracts/types.js";
export {
  ALL_INTS,
  componentsOf,
  fieldTypesOf,
  mapComponents,
  typeName,
  unwrapped,
  withAllInts,
} from "../contracts/types.js";
export type * from "./expressions.js";
export type * from "./progress.js";
export type * from "./sequential-object.js";

export interface Constant {
  readonly name: string;
  readonly type: Type;
  /** The default, or the value from the model or `--const`. It may use constants of smaller index. */
  readonly value: Expr;
  /** True if a bound of some type uses it. Types are concrete here, so no expression shows that. */
  readonly inTypes: boolean;
  /** Present if a proof is for every value of it in `type`. `value` is then only a sample. */
  readonly isSymbolic?: true;
  /** Present if it has its default, and that uses another constant. */
  readonly isDerived?: true;
  readonly span: Span;
}

export interface Assumption {
  readonly condition: Expr;
  readonly span: Span;
}

export type VariableRole =
  | { readonly kind: "variable" }
  | { readonly kind: "channel"; readonly channel: number }
  /** A value of the labels' type (see `Process`), or a function from the process's parameter to one. */
  | { readonly kind: "pc"; readonly process: number }
  /** A local, or a function from the process's parameter to it. */
  | { readonly kind: "local"; readonly process: number };

export interface Variable {
  readonly name: string;
  readonly doc: string | undefined;
  readonly role: VariableRole;
  /**
   * The type of the whole slot. For `pc` and `local` of a process with a parameter, only the members of `Process.set`
   * are keys.
   */
  readonly type: Type;
  /** Present if the text does not declare it as a variable or as a local of a process. */
  readonly scope?: Scope;
  /** True for the queue of a process's waiting writes: see core/contracts/memory/buffers.ts. */
  readonly isBuffer?: true;
  /** The part of it that a stuttering step may change: see bookkeeping.ts. */
  readonly bookkeeping?: "whole" | "countdowns";
  readonly span: Span;
}

/** Outside its scope, a variable has its initial value. Each step that enters the scope assigns it before any read. */
export interface Scope {
  /**
   * - `named`: a local or a stored parameter of a procedure, or the name of a `for` with labels.
   * - `hidden`: a key of a `var` argument, or the pending elements of such a `for`. No expression can name it.
   * - `temporary`: it is in use only within a step. These variables follow all others of the spec.
   */
  readonly kind: "named" | "hidden" | "temporary";
  /** The labels of its process at which it is in use. */
  readonly labels: readonly number[];
}

export type Initial =
  | { readonly kind: "value"; readonly value: Expr }
  /** Any value of the type. */
  | { readonly kind: "any" }
  | { readonly kind: "in"; readonly set: Expr };

/** Initial values are chosen in this order; variables of smaller slots already have one. */
export interface Initialisation {
  readonly slot: number;
  readonly initial: Initial;
  /**
   * The parameter of the process, for a local of a process with one. The initial value is chosen for each member
   * independently.
   */
  readonly parameter: Binding | undefined;
  readonly span: Span;
}

export interface Definition {
  readonly name: string;
  readonly parameters: readonly Binding[];
  /**
   * Present if the definition is recursive. This type and those of the parameters then contain the values of all calls.
   * Such a definition reads one state: it reaches no prime, no `enabled` and no temporal operator.
   */
  readonly result?: Type;
  /**
   * Compiled code keeps its results, and a trace does not list what its arguments read. The body reads no variable, and
   * no recursive definition calls it.
   */
  readonly isOfMonitor?: true;
  /** Compiled code never inlines it, which keeps the stack frames of its callers small. */
  readonly isOutlined?: true;
  readonly body: Expr;
  readonly doc: string | undefined;
  readonly span: Span;
}

/** The bound after `within` or `delay`. */
export interface Deadline {
  /** Of the action, process, label or channel that has it in the text: `P`, or `P.write`. */
  readonly name: string;
  readonly ticks: number;
  /** Both are present if the bound depends on a symbolic constant. */
  readonly ticksBound?: Bound;
  readonly value?: Expr;
  readonly span: Span;
}

export interface Channel {
  readonly name: string;
  readonly slot: number;
  /** Undefined for a single mailbox. */
  readonly key: Type | undefined;
  readonly message: Type;
  readonly max: number | undefined;
  readonly maxBound?: Bound;
  readonly order: ChannelOrder;
  readonly lossy: boolean;
  /** True for `fair lossy`: see `FairLoss`. It changes no step. */
  readonly hasFairLoss?: true;
  readonly duplicating: boolean;
  /** After the rewriting for time, each message is a pair: the written one, and the ticks until it is overdue. */
  readonly delay?: Deadline;
}

export type Fairness = "none" | "weak" | "strong";

/** How traces describe a step. The texts are evaluated after the step, and never in a search. */
export interface Narration {
  readonly says: Template | undefined;
  /** Gives `TraceStep.mark`. */
  readonly marks?: Template | undefined;
  /** Gives `TraceStep.actor`. */
  readonly by?: Template | undefined;
}

/** A branch of `either`. Its clauses take precedence over those of its step. */
export interface NamedBranch extends Narration {
  readonly name: string | undefined;
  /** The name after the path of its copy: `charge.rpc.reply`. */
  readonly path?: string;
  /** The name of all copies: `rpc.reply`. */
  readonly writtenPath?: string;
}

export interface Action extends Narration {
  readonly name: string;
  readonly doc: string | undefined;
  readonly fairness: Fairness;
  /** Present if `memory` has added it, for the oldest waiting write of a process. */
  readonly ofBuffer?: { readonly process: number; readonly phase: "arrives" | "flickers" };
  readonly within?: Deadline;
  /** True for the step that lets time pass. It treats all symmetric values alike. */
  readonly isTick?: true;
  /** True if a step may change nothing but `Variable.bookkeeping`. Fairness does not count such a step. */
  readonly mayOnlyCount?: true;
  /** Every pattern of every binder is one parameter, in order. */
  readonly parameters: readonly Binder[];
  readonly body: Block;
  readonly span: Span;
}

/** One copy of a procedure in a process. It is only displayed. */
export interface CallSite {
  readonly procedure: string;
  /** Means this copy alone after `at`: `charge.rpc`. */
  readonly path: string;
  /** A value can be evaluated during the call. A `var` parameter has the text of its argument, and a `target`. */
  readonly parameters: readonly { readonly name: string; readonly value: Expr | string; readonly target?: Expr }[];
  /** The procedure in the text. */
  readonly declaration: Span;
  /** True for a procedure of `sync.steps`. Reports show the call in place of its statements. */
  readonly isBuiltIn?: boolean;
  /** The call in the text. */
  readonly span: Span;
}

/** A call follows the assignments of its arguments. At a return, the `let` binds the result, if there is one. */
export interface CallEvent {
  readonly kind: "call" | "return";
  readonly call: CallSite;
}

export interface Label extends Narration {
  /** Means this label alone after `at`: `charge.rpc.await`. */
  readonly name: string;
  /** Present in a procedure: the name of all copies, `rpc.await`, and the calls in progress, the outermost first. */
  readonly copyOf?: { readonly name: string; readonly calls: readonly CallSite[] };
  /** True in an `atomic procedure`: `memory` leaves the step whole. */
  readonly isAtomic?: true;
  /** Its own bound, or else that of its process. */
  readonly within?: Deadline;
  /**
   * The statements from the label to the next one. Every branch ends in `goto`. Empty for `done`, where no step starts.
   */
  readonly body: Block;
  readonly span: Span;
}

export interface Process {
  readonly name: string;
  readonly doc: string | undefined;
  readonly fairness: Fairness;
  /** True if it has `on crash`. */
  readonly mayCrash?: true;
  /** See `Action.mayOnlyCount`. */
  readonly mayOnlyCount?: true;
  /** Undefined for a single process. */
  readonly parameter: Binding | undefined;
  /** The members of the process; uses only constants. Undefined exactly if `parameter` is. */
  readonly set: Expr | undefined;
  readonly pc: number;
  /** Slots of the locals in the order of declaration. */
  readonly locals: readonly number[];
  /** In source order. The first is the initial one, the last is always `done`. */
  readonly labels: readonly Label[];
  /** A predicate of the state and `parameter`. If it is true of any member, only the first such member has branches. */
  readonly runsAlone?: Expr | undefined;
  readonly span: Span;
}

/**
 * A source of steps, in the order in which successors are enumerated: actions and processes as declared, then message
 * loss for each lossy channel. Within one, parameter values or members are in canonical order, then branches in source
 * order.
 */
export type Stepper =
  | { readonly kind: "action"; readonly action: number }
  | { readonly kind: "process"; readonly process: number }
  | { readonly kind: "lose"; readonly channel: number };

export interface Claim<M = Model> {
  readonly kind: ClaimKind;
  readonly name: string;
  readonly doc: string | undefined;
  /** Undefined for refinements, and for a `linearizable` claim until its monitor is added. */
  readonly predicate: Expr | undefined;
  /** Present for a `linearizable` claim, whose kind is `invariant`. */
  readonly linearizable?: SequentialObject | undefined;
  /** The mapping of a refinement. Undefined if it contains nothing that can be checked. */
  readonly refinement?: Refinement<M> | undefined;
  /** True if every model of the spec names claims or counts, and none names this claim. */
  readonly unnamed?: boolean | undefined;
  /** Present if the prover has made this claim: the property, or `deadlock`, whose argument needs it. */
  readonly premiseOf?: string;
  readonly span: Span;
}

/** The abstract spec, and its variables as functions of the state of this one. */
export interface Refinement<M = Model> {
  readonly abstract: M;
  /** The parts, for each variable of the abstract spec. */
  readonly parts: readonly MappedPart[];
  /** For each constant of the abstract spec, the one of the same name. */
  readonly constants: readonly MappedValue[];
}

/** The constants of an abstract spec as values of `model`, which refines it. */
export interface GivenConstants {
  readonly model: Model;
  readonly constants: readonly MappedValue[];
}

/** A function from values of one spec to those of another. It ends in an error if a value has no counterpart. */
export interface Conversion {
  readonly parameter: Binding;
  readonly body: Expr;
}

export interface MappedValue {
  /** An expression of this spec. */
  readonly value: Expr;
  /** Makes its value one of the abstract spec. Undefined if it always is one. */
  readonly conversion: Conversion | undefined;
}

export interface MappedPart extends MappedValue {
  /** Defined for a label or local of a process with a parameter. The value is then that of each member. */
  readonly member: MappedMember | undefined;
}

export interface MappedMember {
  /** Index into the processes of the abstract model. */
  readonly process: number;
  readonly parameter: Binding;
  /** Makes a member of that process a value of the parameter. */
  readonly conversion: Conversion;
  /** The process of this spec that must have the member, if the part has no written mapping. */
  readonly namesake: number | undefined;
}

export interface Constraint {
  readonly name: string;
  /** For the constraint `memory`: the line with its value, such as `memory tso max 6`. */
  readonly bound?: string;
  readonly doc: string | undefined;
  readonly predicate: Expr;
  readonly span: Span;
}

/** Has either a value or a sentence. */
export interface Show {
  readonly name: string;
  /** They range over constant sets, so each state has the same lines. */
  readonly parameters: readonly Binder[];
  readonly value: Expr | undefined;
  readonly says: Template | undefined;
  readonly span: Span;
}

export interface FairnessGroup {
  readonly strength: "weak" | "strong";
  readonly binders: readonly Binder[];
  readonly group: readonly StepReference[];
  /** Steps count from states in which it is true. With a prime or `taken`, the steps of which it is true count. */
  readonly condition: Expr | undefined;
  /** What follows `when` in the text. `condition` also limits the steps to the parts that the group names. */
  readonly writtenCondition: Expr | undefined;
  readonly span: Span;
}

export interface Model {
  readonly name: string;
  readonly doc: string | undefined;
  readonly source: Source;
  /** Undefined if the spec has no models or is checked without one. */
  readonly chosen: ChosenModel | undefined;
  readonly constants: readonly Constant[];
  readonly assumptions: readonly Assumption[];
  readonly variables: readonly Variable[];
  readonly initialisations: readonly Initialisation[];
  /** Runs on the initial values; empty if the spec has none. */
  readonly init: Block;
  readonly definitions: readonly Definition[];
  readonly channels: readonly Channel[];
  /** See `Outline`. */
  readonly allReceivers?: readonly Receiver[];
  /** Only diagrams use them. */
  readonly lanes?: DeclaredLanes;
  readonly actions: readonly Action[];
  readonly processes: readonly Process[];
  readonly steppers: readonly Stepper[];
  readonly fairness: readonly FairnessGroup[];
  readonly claims: readonly Claim[];
  readonly done: Expr | undefined;
  /** True in a variant that may stop only where `done` is true, even if all processes are at `done`. */
  readonly isDoneRequired?: boolean;
  readonly constraints: readonly Constraint[];
  readonly shows: readonly Show[];
  /** Names of types declared `symmetric`. */
  readonly symmetric: readonly string[];
  /** Implications and quantifiers of claims, by site number. */
  readonly sites: readonly Site[];
  /** By number: see core/contracts/arms.ts. */
  readonly arms?: readonly WrittenArm[];
  /** The greatest binding number plus one. */
  readonly bindings: number;
  /** The names under which files are imported: `Q` of `Q.yes`. */
  readonly aliases?: readonly string[];
  /** Names that may have become any expression, such as the argument of a parameter. Explanations show them whole. */
  readonly standIns?: readonly Span[];
  /** The uses of the `var` parameters of macros and procedures. */
  readonly varParameters?: readonly Span[];
  /** Present if each access of a shared cell is a step. `hidden` has the slots of the logs and queues. */
  readonly memory?: {
    readonly hidden: readonly number[];
    readonly views?: readonly ProcessView[];
    /** The model before its steps were split. */
    readonly original?: Model;
  };
  /** Present in a model for proofs, but not in those that it refines. */
  readonly proof?: ProofParts;
}

export interface ProofParts {
  /** The names of the symbolic constants. */
  readonly every: readonly string[];
  /** The spec compiles only if these are true: no range is empty, and each `max` or `symmetric` is at least 1. */
  readonly conditions: readonly BoundCondition[];
  readonly sets?: SymbolicSets;
  /** Present if the spec has time: the bounds that a proof assumes, and the model without ticks, for lemmas. */
  readonly deadlines?: readonly Deadline[];
  readonly written?: Model;
  /** Absent if the spec has no such block. */
  readonly progress?: readonly Progress[];
  /** In a proof, a `the` that binds this name is any element of its set. Its condition selects one for the engines. */
  readonly freeChoice?: string;
  /** The operations that seem bounded only because this model gives values to symbolic constants. */
  readonly unbounded?: ReadonlySet<Span>;
}

/** The symbolic constants that are sets. They are the last variables, are initialised first, and never change. */
export interface SymbolicSets {
  readonly slots: readonly number[];
  /** Those that depend on the sets. They are true in all initial states, and are not in `Model.assumptions`. */
  readonly assumptions: readonly Assumption[];
  /** The constants that depend on the sets. The model has them as definitions. */
  readonly derived: readonly Constant[];
  /** The `fairness` declarations. `Model.fairness` is empty, because a search needs constant binders. */
  readonly fairness: readonly FairnessGroup[];
}

/** `low <= high` */
export interface BoundCondition {
  readonly low: Bound;
  readonly high: Bound;
  readonly span: Span;
  readonly source: Source;
}

export type Block = readonly Statement[];

/** The statements that a branch reached, and the blocks that it entered. */
export type Executed = Statement | Block;

export interface WrittenArm {
  readonly kind: "if" | "else" | "while" | "either" | "match" | "label" | "crash";
  /** Its condition or pattern, or else its block. */
  readonly span: Span;
}

export interface Forking {
  /** For each block of the statement, the numbers of the arms that it stands for. */
  readonly marks?: readonly (readonly number[])[];
}

/**
 * - `replayed`: all before it belongs to earlier parts of the step.
 * - `kept`: a pause does not undo what precedes it.
 * - `pause`, `retry`: the part ends before a second access, or at a wait that has to read again.
 */
export type MilestoneKind = "replayed" | "kept" | "pause" | "retry";

/** A global as a process sees it under `memory`. */
export interface ProcessView {
  readonly process: number;
  readonly slot: number;
  /** Includes the waiting writes of the member. */
  readonly seen: Expr;
  /** True if only this process assigns it, and each member only its own entry. */
  readonly isOwn: boolean;
}

/** What a split step has read or written, for its sentence. `lost`: an earlier part has used values that no log has. */
export type Sighting =
  | { readonly kind: "read" | "write"; readonly slot: number; readonly path: readonly Access[]; readonly value: Expr }
  | { readonly kind: "lost"; readonly slot: number };

export interface Transfer {
  readonly channel: number;
  readonly key: Expr | undefined;
  /**
   * Only in a variant, for a channel with neither `fifo` nor `max`: `send` stores no second copy, and `receive` removes
   * nothing.
   */
  readonly isOfSet?: true;
}

export interface StatementOf {
  /**
   * `variables[slot]` at the path := value. The value is already `check`ed. A path through a missing key is a fault.
   * `implicit`: the text has no `:=` for it. It fills or blanks a variable that has a `Scope`.
   */
  assign: {
    readonly slot: number;
    readonly path: readonly Access[];
    readonly value: Expr;
    readonly implicit?: "fill" | "blank";
    /** For the reset of a dead local: the next label, from which nothing reads the value. */
    readonly deadAt?: number;
    /** At the end of a temporary: traces and sentences have its last value under this name. */
    readonly shownAs?: Binding | undefined;
  };
  /** `isFence`: it waits until the buffer of the process is empty. `isSilent`: reports omit it. */
  when: { readonly condition: Expr; readonly isFence?: true; readonly isSilent?: true };
  /** The sentence is evaluated only after a failure, by the interpreter. An added assertion has a `message`. */
  assert: {
    readonly condition: Expr;
    readonly says?: Template | undefined;
    readonly message?: string;
    readonly hint?: string;
    /** See `Fault.isOverlap`. */
    readonly isOverlap?: true;
  };
  /** `isParameter`: binds a parameter of a macro or the name of a `for`, which a trace does not list. */
  let: {
    readonly pattern: Pattern;
    readonly value: Expr;
    readonly isParameter?: boolean;
    readonly event?: CallEvent;
    /** Present if it only marks a point of a split step for traces. */
    readonly milestone?: MilestoneKind;
    /** It binds a name of an earlier part of a split step again, which a sentence may use. */
    readonly isRecalled?: true;
    /** Only a silent `if` reads its name, so descriptions skip it too. */
    readonly isSilent?: true;
    /** Only descriptions evaluate these, after the pattern is bound. */
    readonly sightings?: readonly Sighting[];
  };
  /** `isNextIteration`: `then` repeats a `for` with labels. `isSilent`: it only has marks, and descriptions skip it. */
  if: Forking & {
    readonly condition: Expr;
    readonly then: Block;
    readonly else: Block;
    readonly isNextIteration?: true;
    /** The condition is `true`, and `then` is the body of an `atomic def`: one access under `memory`. */
    readonly isAtomic?: true;
    readonly isSilent?: true;
    /** The text lacks the condition, so descriptions omit what it reads. */
    readonly hasHiddenReads?: true;
  };
  /** `hasCrash`: it is the whole body of a label, and its second branch is `on crash`. See crashes.ts. */
  either: Forking & {
    readonly branches: readonly Block[];
    readonly names?: readonly (NamedBranch | undefined)[];
    readonly hasCrash?: true;
  };
  /**
   * One branch for each choice of all binders. Later statements of the surrounding block follow each branch.
   * `isOfLoop`: it chooses the next element of a `for` with labels, from a set that is not empty.
   * `isOfWhen`: the text has `when x is V(r)`, which reports quote. Its set has at most one element.
   */
  pick: {
    readonly binders: readonly Binder[];
    readonly body: Block;
    readonly isOfLoop?: true;
    readonly isOfWhen?: true;
  };
  for: { readonly binders: readonly Binder[]; readonly body: Block };
  match: Forking & {
    readonly subject: Expr;
    readonly arms: readonly { readonly pattern: Pattern; readonly body: Block }[];
  };
  /** `isSilent`: it only puts back a message that has aged, and traces omit it. */
  send: Transfer & { readonly message: Expr; readonly isSilent?: true };
  /** `only`: compiled code has no other branch, even if the channel is `duplicating`. */
  receive: Transfer & { readonly pattern: Pattern; readonly only?: "removal" | "copy" };
  /** Ends the step with the running process at this label, an index into `Process.labels`. */
  goto: { readonly label: number };
}

export type Statement = {
  [K in keyof StatementOf]: { readonly kind: K; readonly span: Span } & StatementOf[K];
}[keyof StatementOf];
export type StatementNode<K extends Statement["kind"]> = Extract<Statement, { kind: K }>;

export type Access =
  | { readonly kind: "key"; readonly key: Expr; readonly span: Span }
  | { readonly kind: "element"; readonly index: Expr; readonly span: Span }
  | { readonly kind: "field"; readonly field: number; readonly span: Span };
