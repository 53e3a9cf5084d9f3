import type { Bounds } from "../base/bounds.js";
import type { ClaimKind, FaultSubject } from "../base/claims.js";
import type { PlusCalUsed } from "../base/pluscal.js";
import type { Span } from "../base/source.js";
import type { AssumedFairness } from "./assumed.js";
import type { Cut } from "./cut.js";
import type { Count, Datum } from "./datum.js";
import type { History, Linearizable } from "./history.js";
import type { LanguageName } from "./notation.js";
import type { ReductionUsed, SymmetryUsed } from "./reduction.js";
import type { LogRejection } from "./rejection.js";
import type { HasRemarks } from "./remark.js";
import type { Gap } from "./remarks/gap.js";
import type { RenumberingAttempt } from "./remarks/renumbering-attempt.js";
import type { RunVerdict } from "./runs/run.js";
import type { HuntDetails, Standstill } from "./search-counters.js";
import type { AlgorithmProcess, MessageEvent, NamedValue, StepAccess, TraceStep, TraceVariable } from "./trace-step.js";
import type { Fault, Part } from "./transition-system.js";

export type { TraceVariable, VariableScope } from "./trace-step.js";
export type { AlgorithmProcess, Cut, LanguageName, MessageEvent, NamedValue, RenumberingAttempt, TraceStep };

/* The result of a run, as plain data that survives JSON and msgpack. The API returns it, and a report formats it. */

export interface CheckResult extends CheckVerdicts, HasRemarks {
  /** What the search behind `counts` has seen of states that have no successor but themselves. */
  readonly standstill?: Standstill | undefined;
}

/** The result of a check, apart from its remarks. */
export interface CheckVerdicts extends Subject, Extent, OfTla, OfHunt, OfRenumbering {
  readonly status: Status;
  /** Deadlock first, then in the order of declaration. */
  readonly claims: readonly ClaimResult[];
  /** Errors of the spec, the first one for each position in the text. */
  readonly faults: readonly FaultResult[];
  readonly counts: Counts;
  /** False if the search stopped at the first violation or was cut off. Then the counts are lower bounds. */
  readonly exact: boolean;
  /** Why even a complete search leaves selected claims, or the whole check, undecided. Omitted if nothing does. */
  readonly gaps?: readonly Gap[] | undefined;
  /** The conditions that rule out every initial state, if there is none. */
  readonly noStart?: readonly Wait[] | undefined;
  readonly seconds: number;
  readonly engine: EngineUsed;

  // Each of these features has one member.
  /** Present if the status covers several values of constants. Small ones come first. */
  readonly combinations?: readonly CombinationVerdict[] | undefined;
  /** Present if a `run` was followed in place of a search. One that fits makes no claim hold. */
  readonly run?: RunVerdict | undefined;
  /** Present if searches within bounds have shown something. No claim holds by them, unless the model has `bounded`. */
  readonly bounded?: Bounded | undefined;
  /** The random runs that followed the cut. Beside a failure, they are present only if one has found it. */
  readonly walks?: WalksAfterCut | undefined;
  /** Present if the search stopped at a deadlock, and a further one went on. Claims can then hold without `exact`. */
  readonly countsAfterDeadlock?: Counts | undefined;
  /** Undefined if no variable holds symmetric values. */
  readonly symmetry: SymmetryUsed | undefined;
  readonly reduction?: ReductionUsed | undefined;
}

/** What was checked. */
export interface Subject {
  /** Missing for a `.steps` spec. */
  readonly language?: LanguageName;
  readonly spec: string;
  /** Name of the source, usually its path. */
  readonly file: string;
  readonly model: string | undefined;
  readonly constants: readonly NamedValue[];
  /** Those of `constants` that the spec computes from others. Omitted if there are none. */
  readonly derivedConstants?: readonly string[] | undefined;
}

/** Where the search has ended, and what it has left out. */
interface Extent {
  readonly cut: Cut | undefined;
  /** Present if the search was cut off, and is proved to have no end. */
  readonly isEndless?: true | undefined;
  /** True if time, memory or an interrupt ended the search while it was listing the initial states. */
  readonly isCutAmongInitial?: boolean | undefined;
  readonly unexplored: Count;
  /** Constraints that exclude states, with the number of these states and one example. */
  readonly constraints: readonly {
    readonly name: string;
    readonly outside: Count;
    readonly example: Trace | undefined;
    /** For the constraint `memory`: the line with its value, such as `memory tso max 6`. */
    readonly bound?: string | undefined;
  }[];
  readonly spilled: Count;
}

export interface OfTla {
  /** The data files that a TLA+ module has read, by the paths that it gave. Omitted if there are none. */
  readonly dataFiles?: readonly string[] | undefined;
  /** The entries that were taken for a TLA+ module without a configuration, like `SPECIFICATION Spec`. */
  readonly defaultConfig?: readonly string[] | undefined;
  /** The TLA+ files whose translation of PlusCal is not current, and what was checked of them. */
  readonly pluscal?: readonly PlusCalUsed[] | undefined;
  /** The postconditions of a TLA+ model that were evaluated without an error. A false one is also among `faults`. */
  readonly postconditions?: readonly { readonly name: string; readonly status: "holds" | "fails" }[] | undefined;
  /** The predicates of `_POSSIBLE` in TLA+. One holds once it was true. One that fails is also among `faults`. */
  readonly possible?:
    | readonly { readonly name: string; readonly status: "holds" | "fails" | "undecided" }[]
    | undefined;
  /** Present if a TLA+ trace spec fails because it rejects its log. */
  readonly rejection?: LogRejection | undefined;
}

interface OfHunt {
  /** Present for a hunt. Its status is never `holds`. `counts` has its steps and its longest run, and no states. */
  readonly isHunt?: true | undefined;
  readonly hunt?: HuntDetails | undefined;
  /** The seed of a hunt. With one worker, it repeats the hunt. */
  readonly seed?: Count | undefined;
}

interface OfRenumbering {
  /** Present if renumbering has decided claims. If it has ended an endless search, they hold without `exact`. */
  readonly renumbering?: Renumbering | undefined;
  /** Present if the search was cut off, has numbers that grow, and renumbering has not decided its claims. */
  readonly renumberingAttempt?: RenumberingAttempt | undefined;
}

export interface Counts {
  /** Distinct reachable states, without those outside a constraint. */
  readonly states: Count;
  readonly initial: Count;
  /** Steps to new and known states. Initial states do not count. */
  readonly steps: Count;
  /** Number of states on the longest of the shortest paths from an initial state. */
  readonly depth: Count;
  /** Distinct states outside a constraint. They are checked but not expanded, and `states` does not include them. */
  readonly outside: Count;
}

/** `generated` is the compiled engine, `reference` the interpreter that defines the language. */
export interface EngineUsed {
  readonly name: "generated" | "reference";
  /** The unsupported construct, if the reference interpreter replaced the compiled engine for that reason. */
  readonly refused: string | undefined;
  /** True if a memoised result differed from a plain evaluation, so that the search was repeated without any. */
  readonly isUnmemoised?: boolean | undefined;
  /** True if a TLA+ model was lowered to compiled code. Otherwise the compiled engine calls its evaluator. */
  readonly isLowered?: boolean | undefined;
}

export type Status = "holds" | "fails" | "incomplete";

export interface CombinationVerdict {
  /** The values, as `--const` takes them. */
  readonly constants: { readonly [name: string]: string };
  readonly status: Status | "skipped" | "not checked";
  /** True for the one that the other members of the result are about. */
  readonly isShown?: true | undefined;
}

/** The search of a variant that keeps only the order and the small gaps of growing numbers, or merges repeats. */
export interface Renumbering {
  /** The variables that are shown to grow for ever. */
  readonly growing: readonly string[];
  readonly counts: Counts;
  /** The name of the variant, such as `renumbering`, `owners` or `repeats`. */
  readonly variant?: string | undefined;
  /** Those of `growing` that are channels in which the variant merges equal messages. */
  readonly channels?: readonly string[] | undefined;
}

export interface Bounded {
  /** The highest complete rung of the spec, and that of its renumbered variant. */
  readonly rung?: Rung | undefined;
  readonly renumbered?: Rung | undefined;
  /** True if the counts of the result are those of the last search within bounds. */
  readonly isAlone?: boolean | undefined;
  /** The conditions of that search, if it has failed or was cut off. */
  readonly last?: readonly string[] | undefined;
  /** The written bounds that have cut no state. */
  readonly idle?: Bounds | undefined;
  /** The complete searches by events. They check no deadlock and no loop. */
  readonly byEvents?: readonly Rung[] | undefined;
  /** The steps that are events in searches by events: they take no message out of a channel. */
  readonly events?: readonly string[] | undefined;
  /** True if a `receive` that leaves a copy in a `duplicating` channel counts as an event too. */
  readonly hasCopies?: boolean | undefined;
  /** The steps that have a `receive`. */
  readonly handlers?: readonly string[] | undefined;
}

/** A complete search within bounds. */
export interface Rung {
  /** Only those that have cut a state. */
  readonly bounds: Bounds;
  /** The same as phrases, such as "at most 3 messages in flight". */
  readonly conditions: readonly string[];
  /** The constraints of the spec that have cut states too. */
  readonly within?: readonly string[] | undefined;
  /** The variables whose numbers may have any size. */
  readonly renumbered?: readonly string[] | undefined;
  readonly counts: Counts;
  /** The claims without a violation, first `deadlock`. */
  readonly claims: readonly string[];
  /** The properties that some fair run within the bounds puts to the test, and that no such run breaks. */
  readonly loops: readonly string[];
  /** The `reachable` claims that have a witness in it. */
  readonly reached: readonly string[];
  /** Those whose witnesses are all one step outside. */
  readonly reachedOutside?: readonly string[] | undefined;
  /** What it lacks: steps that never end inside, clauses about untaken branches, and `reachable` claims. */
  readonly untaken: readonly string[];
  readonly branches: readonly string[];
  readonly unreached: readonly string[];
  /** The steps that exceed the bound on messages whenever another message is in flight. */
  readonly crowded?: readonly string[] | undefined;
}

export interface WalksAfterCut {
  readonly runs: Count;
  readonly steps: Count;
  /** The claims that the runs have checked in full, besides deadlock. If it is missing: all kinds of invariants. */
  readonly checked?: readonly string[] | undefined;
  /** The steps of the longest run. Present if all runs end, and their lengths suggest that the model is finite. */
  readonly endWithin?: Count | undefined;
  /** True if a run had a violation, but memory or an interrupt ended its replay. */
  readonly isUnconfirmed?: boolean | undefined;
}

export type ClaimStatus =
  | "holds"
  /** Holds in every state inside the constraints named in `within`. */
  | "holds within"
  | "fails"
  | "undecided"
  /** This version cannot check the claim; `reason` says why. */
  | "not checked yet"
  /** Neither the model nor `--claim` names it. */
  | "not selected";

export interface ClaimResult {
  readonly kind: ClaimKind | "deadlock";
  /** `deadlock` for the claim that every spec makes. */
  readonly name: string;
  readonly doc: string | undefined;
  readonly span: Span | undefined;
  readonly status: ClaimStatus;
  /** In a walk of `step` that goes on after this trace: present if the claim is false in its last state too. */
  readonly isFalseAtEnd?: true | undefined;
  /** Constraints that exclude states, for a claim that has no violation inside them. */
  readonly within: readonly string[];
  /** The constraints that exclude states, if renumbering has shown that the claim also holds without them. */
  readonly holdsWithout?: readonly string[] | undefined;
  readonly reason: string | undefined;
  /** Present if it is undecided only because some behaviours leave the constraints. JSON leaves it out. */
  readonly isUnrefutedInside?: true | undefined;
  /** Present if it is undecided because the search stopped at the first violation. JSON leaves it out. */
  readonly isLeftAtViolation?: true | undefined;
  /** The shortest counterexample, or the witness of a `reachable`. */
  readonly trace: Trace | undefined;
  /** Present if a search for bugs has found the violation, so a shorter one may exist. A phrase: `a random run`. */
  readonly finder?: string | undefined;
  readonly why: Explanation | undefined;
  readonly linearizable?: Linearizable | undefined;
  /** Explains the failure of a `linearizable` claim, in place of `why`. */
  readonly history?: History | undefined;
  /** The inductive step of an invariant, if it was checked. */
  readonly induction?: InductionResult | undefined;
  /** The choices along the trace of a violation, if the call requested them. */
  readonly choices?: Choices | undefined;
  /** For a deadlock: the conditions that block each process and action. */
  readonly waits?: readonly Wait[] | undefined;
}

export interface Wait {
  /** `start` if there is no initial state, because of an initial value or of `init`. */
  readonly kind: "action" | "label" | "start";
  /** Name of the action, process or variable, or `init`. */
  readonly name: string;
  readonly from: string | undefined;
  /** The guard is false, the mailbox is full, no message in the mailbox matches, or the set to choose from is empty. */
  readonly reason: "false" | "full" | "no message" | "empty";
  /** Line of the condition, counted from 1, and its text with arguments for `var` parameters: `when not chosen[2]`. */
  readonly line: Count;
  readonly text: string;
  /** The name of the file that has the line, if it is an imported one. */
  readonly file?: string | undefined;
  /** The process of PlusCal that waits there, and its label. */
  readonly process?: (AlgorithmProcess & { readonly from: string }) | undefined;
  /** A variable that the action both changes and has under `UNCHANGED`. */
  readonly contradicted?: string | undefined;
  /** `Nat`, `Int` or `Seq`, if the configuration replaces it and the condition depends on it. */
  readonly replaced?: string | undefined;
  /** The nearest branches that are blocked there. `untold` counts the others. */
  readonly ways: readonly WaitingWay[];
  readonly untold: Count;
  /** True if a simulation has tried only some values of a wide range, so that `untold` counts its tries. */
  readonly isSampled?: boolean | undefined;
}

export interface WaitingWay {
  readonly arguments: readonly Datum[];
  readonly bindings: readonly NamedValue[];
  readonly parts: readonly Part[];
  /** Orders the branches of one list of waits: a lower one is nearer to being enabled. */
  readonly rank?: Count | undefined;
  /** Only in `Loop.idle`: the arguments that have names. */
  readonly parameters?: readonly NamedValue[] | undefined;
}

/**
 * Whether the violation at the end of a trace can still be avoided from a state. `yes`: some behaviour from there never
 * reaches it, and does not stop while a step is enabled that changes the state. `open`: it can be avoided, if at all,
 * only through states outside a constraint. `unknown`: this was not decided.
 */
export type Avoidable = "yes" | "open" | "no" | "unknown";

/** The alternatives along a trace, and which of them would have avoided the violation at its end. */
export interface Choices {
  /** Index of the last state from which the violation could be avoided; undefined if none is known. */
  readonly pointOfNoReturn: Count | undefined;
  /** One for each state out of which a step was taken. */
  readonly states: readonly StateChoices[];
  /**
   * Present if the violation cannot be avoided from the first state: the number of initial states, of those from which
   * it can be avoided, and of those from which it can be avoided only outside a constraint, if at all. `unknown`: the
   * number of those for which this was not decided.
   */
  readonly initial:
    | { readonly states: Count; readonly avoidable: Count; readonly open: Count; readonly unknown?: Count | undefined }
    | undefined;
}

export interface StateChoices {
  readonly avoidable: Avoidable;
  /** The other enabled steps that change the state, and whether the violation can be avoided after them. */
  readonly others: readonly OtherChoice[];
  readonly untold: Count;
}

export interface OtherChoice {
  readonly step: TraceStep;
  readonly avoidable: Avoidable;
  /** The successor, like `TraceState.values`, if another step out of the same state has the same description. */
  readonly values?: readonly Datum[] | undefined;
}

/** The result of an inductive step: the type-correct states that satisfy an invariant, and the steps out of them. */
export interface InductionResult {
  /** Distinct initial states. The invariant is true in all of them: the base case. */
  readonly initial: Count;
  /** Number of states that the types allow; undefined if there are infinitely many. */
  readonly typeCorrect: number | undefined;
  /** Type-correct states that satisfy the invariant, and the steps out of them, as far as visited. */
  readonly satisfying: Count;
  readonly steps: Count;
  /** Number and seed of the random states that were checked in place of all type-correct ones. */
  readonly sampled: { readonly count: Count; readonly seed: Count } | undefined;
  /** True if all states were visited, or all samples drawn. */
  readonly complete: boolean;
  /** True if the first state of the counterexample is reachable; undefined if this is not known. */
  readonly reachable: boolean | undefined;
  readonly error: { readonly message: string; readonly step: TraceStep } | undefined;
}

export interface FaultResult {
  readonly fault: Fault;
  /** The step, claim or constraint that was evaluated, or `init`. */
  readonly during: string;
  readonly subject?: FaultSubject | undefined;
  /** The step in which evaluation failed, up to the error; undefined if the error was not in a step. */
  readonly step: TraceStep | undefined;
  /** The trace to the state in which evaluation failed. Empty if it failed in `init`. */
  readonly trace: Trace;
  /** As for a claim. */
  readonly finder?: string | undefined;
  readonly choices?: Choices | undefined;
}

/** Explains why a claim is false, or a witness true, in the last state. */
export interface Explanation {
  readonly text: string;
  readonly value: boolean;
  /** Witnesses of quantifiers: `i = 1, j = 2`. */
  readonly bindings: readonly NamedValue[];
  /** The sub-expressions that decide the value, outermost first, as written. */
  readonly parts: readonly Part[];
  /** For a temporal claim: the state in which the parts have these values, or with `step` the step out of it. */
  readonly partsOf?: { readonly state: Count; readonly step: boolean } | undefined;
  readonly failing?: readonly Failing[] | undefined;
  /** The parts of a state that the whole claim can read. Missing for a claim about behaviours. */
  readonly reads?: readonly Pick<StepAccess, "variable" | "keys">[] | undefined;
}

/**
 * How a temporal formula fails along an infinite behaviour. States are given by index. A kind that ends in `of step` is
 * about the step out of the state. `bindings`: the case of an `exists` or `forall`. `again`: only in the next
 * iteration of the loop.
 */
export type Failing =
  /** `left ~> right`: left is true here, and right never is from there on. For steps, each has its own entry. */
  | FailingOf<"leads to nothing", "state" | "left" | "right">
  /**
   * `text` in one state, or from one state on (`from here`). `never true`: for `eventually p`, p is never true from
   * this state on. `false again`: for `eventually always p`, p is false in this state of the loop, so infinitely often.
   */
  | FailingOf<
      | ("false" | "false of step" | "never true" | "never true of step" | "false again" | "false again of step")
      | ("true" | "true of step" | "true from here" | "false from here"),
      "state" | "text"
    >
  /** `always eventually p`: p is never true in the loop. */
  | FailingOf<"no more" | "no more of step", "text">
  /** `left until right`: left is false in `state`, and right is not true between `from` and `state`. */
  | FailingOf<"not until", "from" | "state" | "left" | "right">
  /** The same for the right side alone. An entry about the left side precedes it. */
  | FailingOf<"not before" | "not before of step", "from" | "state" | "text">
  | FailingOf<"and so on", "count">;

interface FailingParts {
  readonly from: Count;
  readonly state: Count;
  readonly count: Count;
  readonly text: string;
  readonly left: string;
  readonly right: string;
}

/** @internal */
export type FailingOf<Kind extends string, Parts extends keyof FailingParts> = Pick<FailingParts, Parts> & {
  readonly kind: Kind;
  readonly bindings?: readonly NamedValue[] | undefined;
  readonly again?: boolean | undefined;
};

export interface Trace {
  readonly language?: LanguageName;
  /** Starts in an initial state, or in any type-correct state if `arbitrary` is true. */
  readonly states: readonly TraceState[];
  readonly arbitrary?: boolean | undefined;
  /** Steps before the first state that are left out. Only a very long trace of a simulation has any. */
  readonly omitted?: Count | undefined;
  readonly loop?: Loop | undefined;
  /** Present if these steps violate a property whatever follows, and were cut from a lasso: the length of that. */
  readonly lassoSteps?: Count | undefined;
  /** Names, roles and types of the variables, the same for all states. */
  readonly variables: readonly TraceVariable[];
}

/** Each round of a loop raises some numbers in these variables by this amount. */
export interface Rise {
  readonly variables: readonly string[];
  readonly by: Count;
  /** Present if the variable is `now`. The instants that a round assigns rise with it. */
  readonly isTime?: true | undefined;
}

export interface Rising {
  /** The state to which the last step of the loop leads. */
  readonly to: TraceState;
  readonly rises: readonly Rise[];
  /** The constraints on these numbers that later rounds may leave. */
  readonly leaves?: readonly string[] | undefined;
}

export interface Loop {
  /** Index of the state to which the loop returns. It is the last state if the behaviour stays there for ever. */
  readonly start: Count;
  /** The step from the last state back; undefined if no further step is taken. */
  readonly back: TraceStep | undefined;
  /** Present if `back` leads to a state like `start`, with higher numbers. */
  readonly rising?: Rising | undefined;
  /** The step of the refined spec that `back` maps to, if the mapped state changes. */
  readonly seen?: MappedStep | undefined;
  /** For each fair group, why the loop is fair to it. */
  readonly fairness: readonly LoopFairness[];
  /** All fairness of the spec, as declared. Only a loop of the search for hangs has it. */
  readonly assumed?: readonly AssumedFairness[] | undefined;
  /** For each `fair lossy` channel, the messages that the loop loses, and so also receives: `2 in link[a]`. */
  readonly fairLoss?: readonly { readonly channel: string; readonly lost: readonly string[] }[] | undefined;
  /** Named branches of steps with fairness that the loop could take, and never does. */
  readonly avoidedBranches?: readonly AvoidedBranch[] | undefined;
  /** In a spec with fairness: the actions and processes without any that stay enabled in the loop, and take no step. */
  readonly idleWithoutFairness?: readonly string[] | undefined;
  /**
   * Why processes and action instances take no step in the loop. Those for which the property is false come first.
   * Missing if the states of the loop have too many branches to try them all.
   */
  readonly idle?: readonly IdleActor[] | undefined;
  /** True if `idle` leaves some out. */
  readonly hasMoreIdle?: boolean | undefined;
  /** True if the behaviour stops where the spec says that it may, and no step could change the state. */
  readonly isIntendedStop?: boolean | undefined;
}

/** A process or an action instance. Its crashes do not count as steps. */
export interface IdleActor {
  /** One of its steps, which the loop does not take. A blocked one ends at its condition. */
  readonly step: TraceStep;
  /**
   * - `blocked`: it has no step in any state of the loop.
   * - `stuttering`: it has only steps that change nothing.
   * - `interrupted`: its `groups` are weakly fair, and no step of them changes `state`.
   * - `unfair`: no fairness covers its enabled steps.
   * - `overtaken`: other steps of the loop satisfy its `groups`.
   * - `unforced`: its fairness covers only some of its enabled steps.
   * - `branch`: the process does take steps, but one branch is blocked whenever it is at this label.
   */
  readonly cause: "blocked" | "stuttering" | "interrupted" | "unfair" | "overtaken" | "unforced" | "branch";
  /** Index of the state in which `waits` have their values. */
  readonly state: Count;
  readonly waits: readonly Wait[];
  /** Index of a state that it can change, if that is true of only some states of the loop. */
  readonly enabledIn?: Count | undefined;
  /** Names as in `Loop.fairness`. */
  readonly groups?: readonly string[] | undefined;
  /** Present if it is blocked, and the spec has fairness only for other steps. Texts and pictures leave it out. */
  readonly lacksFairness?: true | undefined;
}

export interface AvoidedBranch {
  /** `Clock.fire`, `P(2).rpc.reply` */
  readonly name: string;
  /** True if it can change every state of the loop. */
  readonly isAlwaysEnabled: boolean;
  /** The `fairness` declaration that rules the loop out. */
  readonly declaration: string;
}

export interface LoopFairness {
  readonly strength: "weak" | "strong";
  /** `P(2)`, `Read(John)`, `Send(1, _) or Retry(1)` */
  readonly name: string;
  /**
   * It takes a step in the loop; no step of it that changes anything is enabled in the state with index `state`, or in
   * any state of the loop.
   */
  readonly treatment: "taken" | "impossible" | "never possible";
  readonly state: Count | undefined;
}

export interface TraceState {
  readonly step: TraceStep | undefined;
  /** One for each of `Trace.variables`. */
  readonly values: readonly Datum[];
  /** Values of the `show` declarations, and the variables of the mapped state: `Mutex.inside`. */
  readonly shows: readonly ShowLine[];
  /** The step of the refined spec that this step maps to, if the mapped state changes. */
  readonly seen?: MappedStep | undefined;
  /** In a run: a sentence for each `refused` line at this state, with the guard that is false. */
  readonly refused?: readonly string[] | undefined;
}

/** `name`: the `refines` claim. */
export interface MappedStep {
  readonly name: string;
  readonly step: TraceStep;
}

/** A `show` with parameters has a line for each of their values. */
export interface ShowLine {
  /** With the values of the parameters: `clock(1)`. */
  readonly name: string;
  /** The value of the parameter, or a tuple for several. Missing without parameters. */
  readonly key?: Datum;
  readonly value: Shown;
  /** Present for a field of an `ALIAS` of TLA+. It is `variable` if it has the name and the value of one. */
  readonly alias?: "field" | "variable" | undefined;
}

/** A value, a sentence, or the error in evaluating the value. A sentence is empty while its condition is false. */
export type Shown = Datum | { readonly said: string } | { readonly fault: string };

/** Returns the names of the claims that a check has taken, without deadlock. */
export function listSelected({ claims }: Pick<CheckResult, "claims">): readonly string[] {
  return claims.flatMap(({ kind, name, status }) => (kind === "deadlock" || status === "not selected" ? [] : name));
}
