import type { Cut } from "../cut.js";
import type { Counters, Engine } from "../engine.js";
import type { StampVariant } from "../language.js";
import type { ClaimOutline, Outline } from "../outline.js";
import type { Remark, RemarkDetails } from "../remark.js";
import type { CheckResult, ClaimResult, EngineUsed, Trace, Wait } from "../result.js";
import type { SimulationResult } from "../simulation-result.js";
import type { Signal } from "../time-slices.js";

/**
 * A test of what a verdict rests on. It adds remarks, and changes no count or trace. Only the one about time changes
 * a status. Each member is one moment at which it may speak. See docs/internals/doubts.md.
 */
export interface Doubt<M extends Outline = Outline, E extends Engine<unknown> = Engine<unknown>> {
  /** Returns what the text assumes, as remarks on these claims. A check and a simulation ask. */
  assumptions?(model: M, claims: readonly string[]): readonly Remark[];
  /** Returns notes on what any check or simulation of the model leaves out. A result has them unless it fails. */
  omissions?(model: M): readonly Remark[];
  /** Returns what a search shows. It follows each search, also an incomplete one, and that of a variant. */
  find?(result: CheckResult, search: Searched<M, E>): readonly Remark[];
  /** Follows `find` of all doubts, and may change or withdraw their remarks. */
  review?(result: CheckResult, search: Searched<M, E>): CheckResult;
  /** Returns the further searches of a check. They follow a first one that is complete, or that a limit has ended. */
  questions?(first: CheckResult, model: M, context: QuestionContext): readonly Question[];
  /** What `questions` search for, as a plural noun. A report names it if they have not covered all runs. */
  readonly sought?: string;
  /** Returns the remarks on a simulation without a failure. `omitted`: the claims that are not selected. */
  afterSimulation?(model: M, omitted: readonly ClaimOutline[]): readonly Remark[];
  /** Returns sentences on the last state of a counterexample without a loop. */
  adviseOnViolation?(model: M, claim: string, trace: Trace): readonly string[];
  /** Returns the likely causes of the blocked steps of a counterexample, with their repairs. */
  adviseOnWaits?(model: M, blocked: readonly Wait[]): readonly Remark[];
  /** Returns those of the steps that are idle on purpose. No state enables them. Their names are those of `Calls`. */
  excuse?(model: M, idle: readonly string[]): readonly string[];
  readonly renumbered?: RenumberedDoubt<M>;
  readonly inProof?: DoubtInProof<M>;
}

/** What a doubt does if the verdict is that of a finite variant of an endless spec. */
interface RenumberedDoubt<M extends Outline> {
  /** Withdraws the remarks on the variant that need not be true of the spec. */
  carry?(found: CheckResult, variant: StampVariant): CheckResult;
  /** Replaces `Doubt.questions`. Without it, each model of these is renumbered too, before it is searched itself. */
  questions?(first: CheckResult, real: M, context: QuestionContext, variant: StampVariant): readonly Question[];
  /** Follows all answers. `first`: the result of the real search. */
  restate?(answered: CheckResult, real: M, first: CheckResult): CheckResult;
}

/** A proof asks no `questions`, unless a doubt requests a whole check at one size. */
interface DoubtInProof<M extends Outline> {
  /** `proved` is not empty. Freedom from deadlock has the name `deadlock`. */
  needsCheck(model: M, proved: readonly { readonly kind: string; readonly name: string }[]): boolean;
  /** Says what the budget of that check leaves open about these claims. */
  afterCheck?(result: CheckResult, model: M, unrefuted: readonly string[]): CheckResult;
}

/** What one search has counted. */
export interface Searched<M extends Outline = Outline, E extends Engine<unknown> = Engine<unknown>> {
  /** The model of `engine`, and the same before `Language.reduce`. */
  readonly model: M;
  readonly original: M;
  readonly engine: E;
  /** True if the caller has selected the claims. */
  readonly hasNamedClaims: boolean;
  /** True if a step or a claim of the search has ended in an error. */
  readonly hasErrors: boolean;
  /** For each transition: not zero if it was ever taken, and if it ever changed the state. */
  readonly taken: ArrayLike<number>;
  readonly changed: ArrayLike<number>;
  readonly counters: Counters;
  /** Indices into `Outline.sites` for which the counters are inconclusive, because states stand for their orbits. */
  readonly orderDependentSites: ReadonlySet<number> | undefined;
  /** Indices of the claims of `engine` that no state or step has decided, so that each was evaluated everywhere. */
  readonly undecided: ReadonlySet<number>;
  /** What the check of temporal claims has seen in the state graph: unmet premises, and fairness without effect. */
  readonly ofGraph: readonly Remark[];
  /** Present if claims were checked again with fairness that forces no branch. */
  readonly unforced: UnforcedCheck | undefined;
}

export interface UnforcedCheck {
  readonly failed: readonly Pick<ClaimResult, "name" | "trace">[];
  /** The claims that hold, but that it has not examined, and the reason as a clause. */
  readonly open: readonly ClaimOutline[];
  readonly reason: string;
  /** True if more time or room would not help. */
  readonly isRefused: boolean;
}

export type CheckVariant = (
  variant: Outline,
  claims: readonly string[],
  options?: VariantOptions,
) => Promise<CheckResult>;

export type Amendment = (result: CheckResult) => CheckResult;

/** Whether some verdicts depend on a rule of the language. */
export interface Question {
  /** Names its searches in checkpoints. */
  readonly name: string;
  /**
   * Required if the answer can be a finding about these claims: `--strict` is then incomplete if a limit of the caller
   * ends a search. `search` is a noun phrase.
   */
  readonly doubt?: { readonly search: string; readonly claims: readonly string[]; readonly details?: RemarkDetails };
  /** Present if verdicts stand only with its answer. `known`: that needs no search, so `leaveOpen` gives it too. */
  readonly decides?: "known" | "by search";
  /** A search may end at its budget. The answer itself has to say what that leaves open. */
  answer(check: CheckVariant): Promise<Amendment>;
  /** Stands in for `answer` if no engine supports a variant, or a search never returns. `reason` is a clause. */
  leaveOpen(reason: string, isStopped?: boolean): Amendment;
}

/** These replace the budget of a variant, and the `CheckOptions` that it inherits. */
export interface VariantOptions {
  readonly continue?: boolean | undefined;
  readonly engine?: EngineUsed["name"] | undefined;
  readonly reduce?: boolean | undefined;
  readonly workers?: number | undefined;
  readonly maxStates?: number | undefined;
  readonly maxSteps?: number | undefined;
  readonly maxDepth?: number | undefined;
  /** Present if checkpoints store nothing of the search. */
  readonly log?: undefined;
  /** A part of the search's name in checkpoints. Stored results of another purpose do not answer it. */
  readonly purpose?: string;
}

/** The check that asks a question. */
export interface QuestionContext {
  readonly signal: Signal | undefined;
  /** Those of the caller. */
  readonly limits: Pick<VariantOptions, "maxStates" | "maxSteps" | "maxDepth">;
  secondsLeft(): number | undefined;
  /** False if only the budget of a variant has ended its search. */
  isCutByCaller(cut: Cut | undefined): boolean;
  /** Makes an engine without claims. */
  engineOf(model: Outline): Engine<unknown>;
  simulate(model: Outline, options: VariantWalks): Promise<SimulationResult>;
}

/** Options of `simulate`. */
interface VariantWalks extends Pick<VariantOptions, "engine"> {
  readonly claims: readonly string[];
  readonly runs: number;
  readonly steps: number;
  readonly mix?: boolean;
  readonly maxWork?: number;
  readonly seconds?: number | undefined;
  readonly isEndedByViolation: boolean;
  readonly described: "failures" | "unshortened";
}
