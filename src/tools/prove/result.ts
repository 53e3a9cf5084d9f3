import type { ClaimKind } from "../../core/base/claims.js";
import type { Diagnostic } from "../../core/base/diagnostic.js";
import type { PlusCalUsed } from "../../core/base/pluscal.js";
import { present } from "../../core/base/present.js";
import type { Span } from "../../core/base/source.js";
import type { HasRemarks } from "../../core/contracts/remark.js";
import type { Cut, Explanation, FaultResult, NamedValue, Trace, TraceStep, Wait } from "../../core/contracts/result.js";
import type { Fault } from "../../core/contracts/transition-system.js";

/* The result of a proof, as plain data. Spans refer to the file table of the spec with the constants of the call. */

export type ProofStatus = "proved" | "fails" | "undecided";

export interface ProofResult extends HasRemarks {
  readonly spec: string;
  /** Name of the source, usually its path. */
  readonly file: string;
  /** Missing for a `.steps` spec. */
  readonly language?: "tla" | undefined;
  readonly model: string | undefined;
  /** What the verdicts on a TLA+ model rest on, besides the values of its constants. */
  readonly basis?: ProofBasis | undefined;
  /** As in the result of a check. */
  readonly pluscal?: readonly PlusCalUsed[] | undefined;
  /** The constants for which the verdicts count, without those of `every` and `derived`. */
  readonly constants: readonly NamedValue[];
  /** The constants that depend on those of `every`, with their values as written: `3 * T + 1`. */
  readonly derived?: readonly { readonly name: string; readonly text: string }[] | undefined;
  /** Undefined if the proof varies no integer. */
  readonly every: EveryRange | undefined;
  /** Present if the proof varies several constants, or a set. */
  readonly scope?: EveryScope | undefined;
  /** `fails` if any verdict is, and `proved` if all are. That includes `errors`. */
  readonly status: ProofStatus;
  /** The selected claims, in the order of declaration. Freedom from deadlock is a last invariant, named `deadlock`. */
  readonly claims: readonly ClaimProof[];
  /** The verdict on "no step ends in an error". It includes the initial states, but in TLA+ no unread value. */
  readonly errors: ProofVerdict;
  /** The invariants that undecided verdicts wait for, if they are not among `claims`. */
  readonly openLemmas?: readonly ClaimProof[] | undefined;
  /** The lemmas that were found and proved, even if they do not suffice for a claim. */
  readonly lemmas: FoundInvariant | undefined;
  /** Found lemmas that may be false: the absence of errors is undecided, or their text in TLA+ is not proved. */
  readonly conjectures?: FoundInvariant | undefined;
  /** What the proof leaves out: deadlock, the claims that are neither selected nor used, and those of other kinds. */
  readonly notProved: readonly { readonly kind: ClaimKind | "deadlock"; readonly name: string }[];
  /** Names of the spec's constraints. The verdicts also cover the states outside them. */
  readonly ignoredConstraints: readonly string[];
  /** The channels with a `max`, if there are any. A proof does not show whether a `send` ever waits. */
  readonly boundedChannels?: readonly string[] | undefined;
  /** Present if a search has visited all states of one size, or has a finding that needs only some. */
  readonly smallSearch?: SmallSearch | undefined;
  /** The time limit or an interrupt, if it left a verdict undecided. */
  readonly cut: Cut | undefined;
  readonly seconds: number;
  /** The stages that have had a turn. */
  readonly stages?: readonly StageWork[] | undefined;
  /** The obligations as a standalone SMT-LIB file, if the call requested them. */
  readonly smt?: string | undefined;
}

/** The findings and notes of a check that bear on the claims. They need not hold for other constants. */
export interface SmallSearch extends HasRemarks {
  /** The values that the constants of `every` had. */
  readonly constants: readonly NamedValue[];
  readonly states: number;
}

/** The result as the library has it: `remarks` includes those of the search. */
export interface ListedProof extends Omit<ProofResult, "smallSearch"> {
  readonly smallSearch?: Omit<SmallSearch, "remarks"> | undefined;
}

export interface ProofBasis {
  /** `Spec`, or `Init and Next`. */
  readonly specification: string;
  /** Clauses: `Nil is a model value`. The `ASSUME`s in use are among the conditions of `every` and `scope`. */
  readonly assumptions: readonly string[];
  /** The replacements of the configuration that the proof keeps: `Ballot <- MCBallot`. */
  readonly replaced: readonly string[];
  /** The entries of the configuration that it leaves out: `CONSTRAINT Small`, `Nat <- MCNat`. */
  readonly ignored: readonly string[];
}

/** The values of a constant for which a proof counts: those from `from` on that satisfy all `conditions`. */
export interface EveryRange {
  readonly name: string;
  readonly from: number;
  /** The `assume`s that exclude further values, as written: `N mod 2 == 1`. */
  readonly conditions: readonly string[];
  /** All values, if the conditions leave only a few. */
  readonly only?: readonly number[] | undefined;
  /** The further integers that the proof varies. */
  readonly others?: readonly { readonly name: string; readonly from: number }[] | undefined;
}

/** A proof counts for all values of these constants that satisfy all `conditions`. */
export interface EveryScope {
  readonly integers: readonly string[];
  /** `type` is as written: `set of Proc`. */
  readonly sets: readonly { readonly name: string; readonly type: string }[];
  /** All that the proof assumes about them: `T >= 0`, `N > 3 * T`, `size(Traitors) <= T`. */
  readonly conditions: readonly string[];
  /** For TLA+, the scope as a phrase: `every N >= 1 and every set Value`. */
  readonly text?: string | undefined;
}

export interface ProofVerdict {
  readonly status: ProofStatus;
  /** If proved without the option `every`, which leaves only induction: what the proof rests on. */
  readonly method?: "induction" | "search" | undefined;
  /** If proved by a search: the number of reachable states, summed over the cases of any open `CHOOSE`. */
  readonly states?: number | undefined;
  /** If proved: the other invariants of the spec that the proof uses. They are proved too. */
  readonly uses?: readonly string[] | undefined;
  /** If proved: true if the proof uses `ProofResult.lemmas`. */
  readonly usesLemmas?: boolean | undefined;
  /** If proved: the steps and claims for which the self-check reached a limit; for TLA+, also expressions and sizes. */
  readonly unconfirmed?: readonly string[] | undefined;
  /** If proved: true if the prover could not tell whether all values of `every` have an initial state. */
  readonly mayBeEmpty?: boolean | undefined;
  /** If undecided because some values of `every` have no initial state. */
  readonly noInitialState?: NoInitialState | undefined;
  /** If it fails: a trace from an initial state, which the interpreter has replayed. */
  readonly trace?: Trace | undefined;
  readonly why?: Explanation | undefined;
  /** For a deadlock: the conditions that block each process and action. */
  readonly waits?: readonly Wait[] | undefined;
  /** If it fails by an error of a step or of the claim. Its trace is `trace`. */
  readonly fault?: FaultResult | undefined;
  /** If it fails: the value of the constant of `every` in the trace. */
  readonly size?: number | undefined;
  /** If it fails: the values of the constants of `scope` in the trace. */
  readonly constants?: readonly NamedValue[] | undefined;
  /** If undecided: why, as a clause. */
  readonly reason?: string | undefined;
  /** If undecided: the kind of its `reason`, if it is one of these. */
  readonly cause?: "unfinished" | "no answer" | "no bound" | "error" | "other choice" | undefined;
  /** If undecided: what fails although all invariants of the spec are assumed before the step. */
  readonly obstacle?: ProofObstacle | undefined;
  /** If undecided without an `obstacle`: the invariants with one, on which its proof rests. */
  readonly waitsFor?: readonly string[] | undefined;
  /** If undecided because the claim cannot be encoded: the construct, at its place. It has no `source`. */
  readonly refusal?: Diagnostic | undefined;
  /** If undecided: one that all proved invariants and lemmas allow. If proved with lemmas: one without them. */
  readonly counterexample?: CounterexampleToInduction | undefined;
}

export interface ProofObstacle {
  /** Undefined for the initial states. */
  readonly step: string | undefined;
  /** The first part of the claim that fails. Undefined if it has only one, or if no part was found to fail alone. */
  readonly conjunct: { readonly text: string; readonly span: Span } | undefined;
}

export interface NoInitialState {
  /** A few of these values, the smallest first. Each list has all constants that the proof varies. */
  readonly values: readonly (readonly NamedValue[])[];
  /** A condition that excludes them, in the language of the spec: `N <= 5`. It is guessed from samples. */
  readonly assume?: string | undefined;
}

export interface ClaimProof extends ProofVerdict {
  readonly kind: ClaimKind;
  readonly name: string;
  readonly doc: string | undefined;
  readonly span: Span;
  /** For a property with a `progress` block, and for `deadlock`: what the argument has to show, in its order. */
  readonly lines?: readonly LineProof[] | undefined;
  /** If a property is proved: the fairness that the proof assumes, such as `weak fairness of each P(i)`. */
  readonly fairness?: readonly string[] | undefined;
  /** For a property without a block: one to start from. */
  readonly draft?: string | undefined;
}

/** The verdict on a line of an argument. If it `fails`, its trace refutes the line, and the claim may still be true. */
export interface LineProof extends ProofVerdict {
  /** `while` has two entries, `start` and `wait`. The `end` says that the lines leave no way to wait for ever. */
  readonly kind: "start" | "wait" | "decreases" | "helpful" | "fairness" | "end";
  /** As written, or a sentence for what has no line. */
  readonly text: string;
  readonly span: Span;
  /** What the trace or the counterexample shows, as a clause: "`draw` raises this measure from 0 to 1". */
  readonly flaw?: string | undefined;
  /** A sentence on what may repair the flaw. */
  readonly advice?: string | undefined;
}

/** A step that breaks a claim, out of a state that satisfies it. The state need not be reachable. */
export interface CounterexampleToInduction {
  /** Has `arbitrary` set. Two states, or one if the step ends in `error`. The interpreter has replayed the step. */
  readonly trace: Trace;
  /** Indices into `trace.variables` of those that matter. The step breaks the claim whatever the others are. */
  readonly relevant: readonly number[];
  /** Why an invariant is false in the second state. */
  readonly why: Explanation | undefined;
  readonly error: { readonly fault: Fault; readonly step: TraceStep } | undefined;
  /** The value of the constant of `every` in the trace. */
  readonly size: number | undefined;
  /** The values of the constants of `scope` in the trace. */
  readonly constants?: readonly NamedValue[] | undefined;
}

export interface StageWork {
  /** Such as "written invariants" or "lemmas". Another release may have other stages. */
  readonly name: string;
  readonly turns: number;
  /** Counted work, which is the same on every machine. A unit takes roughly a millisecond. */
  readonly work: number;
}

export interface FoundInvariant {
  readonly name: string;
  readonly count: number;
  /** A declaration to paste into the spec: `invariant Reason: …`. */
  readonly text: string;
}

export interface ProofProgress<Result = ProofResult> {
  /** The current work: "searching for lemmas at N = 3". */
  readonly activity: string;
  /** True while the prover checks the inductive step, or searches for lemmas or checks them. */
  readonly isInduction?: boolean | undefined;
  /** What is known so far. A caller that stops the proof sets `cut` and `seconds`, and reports it. */
  readonly result: Result;
}

export function provedIn({ claims }: { readonly claims: readonly Pick<ClaimProof, "name" | "status">[] }): string[] {
  return claims.filter(({ status }) => status === "proved").map(({ name }) => name);
}

/** Returns the verdict that gives a list its status. */
export function worstOf(verdicts: readonly ProofVerdict[]): ProofVerdict {
  const first = (status: string) => verdicts.find((each) => each.status === status);
  return first("fails") ?? first("undecided") ?? present(verdicts[0]);
}

export const NO_ANSWER = "the solver gave no answer";
/** Each reason about the room begins with this. */
export const UNBOUNDED = "no bound was proved for a sequence or mailbox";
export const NO_BOUND = `${UNBOUNDED}: state its bound as an invariant`;

export const AFTER_ERROR: ProofVerdict = { status: "undecided", reason: "a step ends in an error", cause: "error" };
