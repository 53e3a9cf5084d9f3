import type { Bounds } from "../../core/base/bounds.js";
import type { ChosenModel } from "../../core/base/claims.js";

/*
 * What to check, and how far: `{ claims: ["Mutex"], maxStates: 10_000, seconds: 60 }`. It is plain data. Only the
 * public option `induct` has a listener inside it.
 */

/** The members that the manual documents. */
export interface PublicRequest {
  /** Names of the claims to check. Default: those that the chosen model names, else all. Deadlock is always checked. */
  readonly claims?: readonly string[] | undefined;
  /** Continues after the first violation, so that every claim is decided and the counts are exact. */
  readonly continue?: boolean | undefined;
  /**
   * The engine that evaluates the spec: the compiled engine (`generated`), or the reference interpreter, which defines
   * the language and is many times slower. Default: `generated`, or `reference` for a spec that the compiled engine
   * does not support. `CheckResult.engine` has the one that was used.
   */
  readonly engine?: "reference" | "generated" | undefined;
  /** For each violation, finds the last state from which it could be avoided, and the alternatives before it. */
  readonly why?: boolean | undefined;
  /** Visits one state of each orbit of the symmetric values, if that is sufficient for the claims. Default true. */
  readonly symmetry?: boolean | undefined;
  /** Counts states that differ only in dead locals as one. Default: true if the model has the word `reduced`. */
  readonly reduce?: boolean | undefined;
  /**
   * Checks the base case and the inductive step of every selected invariant completely, however long that takes.
   * `maxStates` then does not apply to initial states.
   */
  readonly induct?: InductOptions | undefined;
  readonly maxStates?: number | undefined;
  /** Counted in states, as `Counts.depth` is. */
  readonly maxDepth?: number | undefined;
  readonly seconds?: number | undefined;
  /**
   * If given, a long search takes turns with the searches for deep bugs, as in the command. The lowest 32 bits
   * determine their random choices. The command has the seed 0.
   */
  readonly seed?: number | undefined;
  /**
   * Gives all the time to the searches for deep bugs, in one thread. It ends at the first violation, and no claim ever
   * holds. It ignores a `VIEW` and the `bounded` of a model. On a large model, give it `seconds` or `signal`.
   */
  readonly hunt?: boolean | undefined;
}

export interface Request extends PublicRequest {
  /** Searches only within these bounds, or within rising ones. Default: those of the chosen model. */
  readonly bounded?: Bounds | true | undefined;
  /** The expectations of a test. The search of an endless spec ends once it is known whether they are met. */
  readonly tested?: ChosenModel | undefined;
  /** True if other values of the constants wait. Then even `continue` stops an endless spec that fails. */
  readonly hasOtherValues?: boolean | undefined;
  /** True for the searches for bugs beside a long search, and for random runs after a cut-off. */
  readonly maySeekBugs?: boolean | undefined;
  /** Replaces `ENDLESS_BUDGET`, for tests. */
  readonly endlessBudget?: number | undefined;
  /** Stops the search like an interrupt, soon after it has taken more steps. */
  readonly maxSteps?: number | undefined;
  /** Gives a further search a budget of work, relative to that of its first so many states. See `WorkBudget`. */
  readonly knownStates?: number | undefined;
  /** True if no further search may decide the claims that a deadlock leaves undecided. */
  readonly endsAtDeadlock?: boolean | undefined;
  /** Looks for no violation of a temporal claim during the search. */
  readonly isTemporalAtEnd?: boolean | undefined;
  /** Looks for none after a search that a limit has ended. */
  readonly isTemporalOnlyIfComplete?: boolean | undefined;
  /** See `TemporalCheckOptions`. */
  readonly maxLookMs?: number | undefined;
}

/** What a further search inherits. */
export const KEPT_REQUEST = [
  ...(["claims", "continue", "engine", "symmetry", "reduce", "induct", "seed", "maxStates", "maxDepth"] as const),
  ...(["maxSteps", "knownStates", "maxLookMs", "isTemporalAtEnd", "isTemporalOnlyIfComplete"] as const),
];
export const REQUEST_NAMES = [
  ...KEPT_REQUEST,
  ...(["why", "seconds", "hunt", "bounded", "tested", "hasOtherValues", "maySeekBugs"] as const),
  ...(["endlessBudget", "endsAtDeadlock"] as const),
];

export interface InductOptions {
  /** Number of random states to check. Default: all type-correct states, or a sample if a type is too large. */
  readonly samples?: number | undefined;
  /** Seed of the samples, of which the lowest 32 bits count. Default 1. */
  readonly seed?: number | undefined;
  /** Called before the first type-correct state is built, and then about twenty times a second. */
  readonly onProgress?: ((progress: InductionProgress) => void) | undefined;
}

export interface InductionProgress {
  /** Number of states that the types allow; undefined if there are infinitely many. */
  readonly typeCorrect: number | undefined;
  readonly samples: number | undefined;
  readonly satisfying: number;
  readonly steps: number;
}
