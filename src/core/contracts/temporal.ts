import type { Span } from "../base/source.js";
import type { ArmSet } from "./arms.js";
import type { AssumedFairness } from "./assumed.js";
import type { Engine } from "./engine.js";
import type { Formula, Formulas } from "./ltl.js";
import type { Permutation } from "./permutations.js";
import type { AvoidedBranch, Explanation, NamedValue } from "./result.js";
import type { Atom, RefinedSpec, ViewPart } from "./spec-parts.js";
import type { Fault, Truth } from "./transition-system.js";

export type { Atom, RefinedSpec, ViewPart };

/** The semantics of temporal claims. Claims are indices into `Outline.claims`. */
export interface TemporalSemantics<S> {
  /** Enumerates steps with their actors. Branches that fail have an index, too. Stops if `visit` returns false. */
  steps(state: S, visit: (next: S, branch: number, actor: number) => boolean): void;
  /** False if `steps` repeats those of a search, and that has not expanded the state. */
  hasSteps?(state: S): boolean;
  /** Why no property can be decided, as a clause. */
  readonly doubt?: string | undefined;
  readonly fairness: Fairness;
  /** Missing if the language reports no forced branches. */
  readonly choices?: FairChoices<S>;
  /** Defined if formulas state the fairness. Each `Property` has the same. */
  readonly assumed?: { readonly formulas: Formulas; readonly assumptions: Assumptions };
  /** See `Assumed.fairness`. It may have repeats. */
  declaredFairness(): readonly AssumedFairness[];
  /** Missing if fairness is read from the graph, which then needs all steps. */
  readonly ofWalks?: WalkSemantics<S>;
  /** True if behaviours that leave a constraint do not count, as in TLC. */
  readonly staysInConstraints?: boolean | undefined;
  /** True if states that count as equal may differ. A step between them stutters only if its actor is 0. */
  readonly hasLoops?: boolean | undefined;
  /**
   * The first error in a condition of fairness that `steps` found, where the condition counts as false. An error in the
   * sets or arguments of a declaration has no state.
   */
  readonly fairnessFault: { readonly fault: Fault; readonly state: S | undefined } | undefined;
  /** Evaluates one of `Fairness.conditions` for the step to `next`. One about steps is false if nothing changes. */
  conditionIn(state: S, condition: number, next: S): Truth;
  /** `loop`: the states of a cycle, in order, and where its last step leads. Missing without named branches. */
  avoidedBranches?(loop: readonly S[], end: S): readonly AvoidedBranch[];
  /** See `Loop.idleWithoutFairness`. */
  idleWithoutFairness?(loop: readonly S[], end: S): readonly string[];
  stepInvariant(claim: number, before: S, after: S): Truth;
  /** Evaluates an invariant or the predicate of an `always possible` in a state. */
  holdsIn(claim: number, state: S): Truth;
  /** Returns the predicate of an `always possible`. Missing if the language has no such claims. */
  atomOf?(claim: number): Atom;
  /** Missing if `Language.compiling` is. */
  induction?(claim: number, options: InductionOptions<S>): Induction<S>;
  /** Returns the variables that the first false conjunct of an invariant reads. Missing if `induction` is. */
  slotsOfViolation?(claim: number, state: S): readonly number[] | undefined;
  /** Translates a `property` to a formula. Throws `TooManyCases` if it cannot be checked. */
  property(claim: number): Property<S>;
  /**
   * Translates a claim to a formula over its smallest predicates. They cannot be evaluated, because an atom may stand
   * for its negation. Undefined if there are too many, or if an error occurs.
   */
  finestFormula(claim: number): Pick<Property<S>, "formulas" | "conjuncts"> | undefined;
  /** Returns the refinement mapping of a `refines`; undefined if it is not known. */
  refinement?(claim: number): RefinementMapping<S> | undefined;
  /** Explains the value of a claim in a state, or on a step if `after` is given. */
  explain(claim: number, before: S, after: S | undefined): Explanation;
  /** Returns the parts that decide the value of an expression with bound names. */
  decidingParts(part: ViewPart, before: S, after: S | undefined): Explanation["parts"];
}

/** What it takes to check properties on some of the steps of a spec. */
export interface WalkSemantics<S> {
  /** These compare whole states, without regard to a view or symmetry. */
  hash(state: S): number;
  equals(left: S, right: S): boolean;
  actorOf(before: S, after: S): number;
  /** Returns why a loop of a walk could be a false counterexample, as a clause. */
  obstacleTo(claim: number): string | undefined;
}

/**
 * Fairness conditions. An actor is an action with arguments, or a member of a process, together with the groups to
 * which its steps belong in a state. Actors are numbered as they are found; those without fairness share one number.
 */
export interface Fairness {
  readonly groups: readonly FairGroup[];
  groupsOf(actor: number): readonly number[];
  /** What must be true of a step, or of the state before it, for the step to belong to some groups. */
  readonly conditions: readonly Condition[];
  /**
   * Returns the actor of a step of which exactly these conditions are true. `actor` is that of any step of the same
   * action instance or process.
   */
  actorWhere(actor: number, isTrue: (condition: number) => boolean): number;
  /** Returns the group with permuted arguments. It is added if it is new. */
  permuteGroup(group: number, by: Permutation): number;
  /** Missing if no channel is `fair lossy`. */
  readonly loss?: FairLoss | undefined;
}

/**
 * A message that is lost infinitely often is also received infinitely often. A message is a value in one mailbox of a
 * `fair lossy` channel. Messages are numbered as they are found. Steps with different transfers have different actors.
 */
export interface FairLoss {
  readonly channels: readonly string[];
  /** `name`: `2 in link[a]` */
  readonly messages: readonly { readonly channel: string; readonly name: string }[];
  transfersOf(actor: number): Transfers;
  /** Returns the message with a permuted value and mailbox. It is added if it is new. */
  permuteMessage(message: number, by: Permutation): number;
}

/** The messages of `FairLoss` that a step loses and receives. */
export interface Transfers {
  readonly lost: number | undefined;
  readonly received: readonly number[];
}

export const NO_TRANSFERS: Transfers = { lost: undefined, received: [] };

/** A choice is a state in which a fair group has both a stuttering and a changing branch. */
export interface FairChoices<S> {
  /** False if `Counters.arms` of a search show that no step with fairness has stuttered. */
  hasStuttered(arms: ArmSet): boolean;
  /** Returns the actor of each stuttering branch, in order. A branch that duplicates a message does not count. */
  stutteringActors(state: S): readonly number[];
  /** Returns the groups that have a stuttering branch. A group for an outcome has none. */
  stutteringIn(state: S): readonly number[];
  /** The same, from the actors of the state's stuttering steps, and the truths of `atoms` in it. */
  stutteringOf(actors: readonly number[], isTrue: (atom: number) => boolean): readonly number[];
  readonly atoms: readonly Atom[];
  /** Returns the actor of the same step outside these groups. */
  without(actor: number, groups: readonly number[]): number;
  /** Returns semantics with the same `fairness`, whose steps belong to no group that could stutter instead. */
  unforced(): TemporalSemantics<S>;
}

export interface Condition extends Atom {
  readonly about: "state" | "step";
}

export interface FairGroup {
  readonly strength: "weak" | "strong";
  /** The `fairness` declaration; undefined if the action or process itself is declared fair. */
  readonly declared?: Span | undefined;
  /** `P(2)`, `Read(John)`, `Send(1, _) or Retry(1)` */
  readonly name: string;
}

export interface InductionOptions<S> {
  /** Further invariants that are conjuncts of the claim. */
  readonly lemmas?: readonly number[] | undefined;
  /** Receives each state that satisfies the invariant. No step is checked then. */
  readonly visit?: ((state: S) => void) | undefined;
  /** Names of the constraints outside of which no state is expanded. Default: all. */
  readonly assumed?: readonly string[] | undefined;
  /** Random states to check in place of all type-correct ones. `below` returns an integer in 0..bound-1. */
  readonly samples?: { readonly count: number; below(bound: number): number } | undefined;
}

/** Checks every step from every type-correct state that satisfies an invariant: the next state must satisfy it, too. */
export interface Induction<S> {
  /** Number of type-correct states; infinite if a type has infinitely many values. */
  readonly typeCorrect: number;
  /** True if all type-correct states can be enumerated. */
  readonly isEnumerable: boolean;
  /** Number of states so far that satisfy the invariant, and of the steps out of them. */
  readonly satisfying: number;
  readonly steps: number;
  readonly found: InductionCounterexample<S> | undefined;
  readonly fault: { readonly fault: Fault; readonly state: S } | undefined;
  /** Makes this many more choices. Returns false at the end, or if something was found. */
  advance(choices: number): boolean;
  endThreads?(): void;
  /** How compiled code can make the same choices. Undefined for samples. */
  readonly choices?: InductionChoices | undefined;
}

/**
 * The choices that make a type-correct state: a value for each cell, in order. A choice is a list of indices, one for
 * each cell with a value so far.
 */
export interface InductionChoices<V = unknown> {
  readonly cells: readonly InductionCell<V>[];
  /** Continues at this complete choice, with the numbers counted before it. */
  continueAt(choice: readonly number[], counted: Pick<Induction<never>, "satisfying" | "steps">): void;
}

/** A variable, or the value of a function variable at one key. Only a cell of an enumerable state lists its values. */
export interface InductionCell<V> {
  readonly slot: number;
  readonly key: V | undefined;
  /** Number of possible values; infinite if the type has no bound. */
  readonly size: number;
  /** Returns the value with this index in canonical order. */
  valueAt(index: number): V;
  /** If the values are sets: returns all in canonical order, with bit r for the element of rank r. */
  masks?(): readonly number[];
}

export interface InductionCounterexample<S> {
  readonly before: S;
  readonly branch: number;
  /** Undefined if the branch ends in an error. */
  readonly after: S | undefined;
  readonly fault: Fault | undefined;
}

/** Maps the states of a spec to those of the abstract spec that it refines. */
export interface RefinementMapping<S> {
  /** Engine of the abstract spec, without its claims. */
  readonly engine: Engine<S>;
  readonly spec: RefinedSpec;
  /** The text of an `assume` of the abstract spec that is not true for the constants of this spec. */
  readonly falseAssumption: string | undefined;
  mapped(state: S): S | Fault;
  /** Names the abstract variable whose mapped value is outside its type; undefined for any other error. */
  outsideType(fault: Fault): string | undefined;
}

/** A step along which the values of some expressions, the view, change. Views are given by numbers. */
export interface ViewChange {
  /** Number of the state, and index of the step among the branches out of it that end in a successor. */
  readonly from: number;
  readonly branch: number;
  readonly before: number;
  readonly after: number;
  /** Index into `TransitionSystem.transitions`. */
  readonly transition: number;
  /** Number of the process or action instance that takes the step; 0 for some others. */
  readonly actor: number;
}

/** A `property` as formulas over numbered atomic predicates. */
export interface Property<S> {
  /** What to show in place of a formula that the user did not write. */
  readonly text?: string | undefined;
  readonly formulas: Formulas;
  readonly conjuncts: readonly Conjunct[];
  /** Left sides of `~>` and `=>` that are predicates of one state. The cases of a name have the same span. */
  readonly antecedents: readonly Antecedent[];
  readonly atoms: readonly Atom[];
  /** True if the predicate is about steps. Then `truth` needs the state after the step. */
  isStep(atom: number): boolean;
  truth(atom: number, before: S, after: S | undefined): Truth;
  /** Returns the atom that says the same about permuted members, if the property has it. */
  permuteAtom(atom: number, by: Permutation): number | undefined;
  /** Defined if formulas state the fairness, in place of `TemporalSemantics.fairness`. */
  readonly assumptions?: Assumptions | undefined;
}

/**
 * Formulas that all behaviours of a spec satisfy. They need not be machine closed. All properties of such a spec share
 * this object, their formulas and their atoms. An atom of steps is false on stuttering steps, and the actor of a step
 * decides its value.
 */
export interface Assumptions {
  /** The name of the specification. */
  readonly name: string;
  readonly conjuncts: readonly Assumption[];
  /** Atoms that are evaluated in every state for their warnings, and for their errors that are fatal. */
  readonly eager?: { readonly atoms: readonly number[]; isFatal(fault: Fault): boolean };
  /** Returns the value of an atom on the steps of an actor; undefined for an error. */
  truthOfActor(atom: number, actor: number): boolean | undefined;
}

export interface Assumption {
  readonly formula: Formula;
  readonly span: Span;
  /** The name of the fair group, if the formula is written as weak or strong fairness. */
  readonly name: string | undefined;
}

export interface Conjunct {
  readonly formula: Formula;
  /** The case of a `forall` that this conjunct stands for: `i = 2`. */
  readonly bindings: readonly NamedValue[];
  /** Returns the formula with its text, to explain a counterexample. It is built on demand. */
  clause(): Clause;
}

/** A formula as written. A `forall` or `exists` has its cases. */
export type Clause = { readonly text: string; readonly formula: Formula } & (
  | { readonly kind: "predicate"; readonly isOfStep: boolean; readonly part: ViewPart }
  | { readonly kind: "not" | "always" | "eventually"; readonly operand: Clause }
  | { readonly kind: "and" | "or" | "implies" | "until" | "leadsTo"; readonly left: Clause; readonly right: Clause }
  /** The condition is a predicate of states. */
  | { readonly kind: "if"; readonly condition: Clause; readonly then: Clause; readonly else: Clause }
  | { readonly kind: "forall" | "exists"; readonly cases: readonly Case[]; readonly omitted: number }
  | { readonly kind: "other" }
);

export interface Case {
  readonly bindings: Conjunct["bindings"];
  readonly clause: Clause;
}

export interface Antecedent {
  readonly operator: "leadsTo" | "implies";
  readonly span: Span;
  readonly atom: number;
}

/** A temporal formula that cannot be checked, because a part of it has too many cases. */
export class TooManyCases extends Error {
  constructor(
    readonly text: string,
    readonly limit: number,
  ) {
    super(`\`${text}\` has more than ${limit} values, and each would need its own formula`);
    this.name = "TooManyCases";
  }
}

export function withBindings(around: Conjunct["bindings"], inner: Conjunct["bindings"]): Conjunct["bindings"] {
  const names = new Set(around.map((each) => JSON.stringify(each)));
  return [...around, ...inner.filter((each) => !names.has(JSON.stringify(each)))];
}
