import type { Refused } from "../../core/contracts/engine.js";
import type { UnforcedCheck } from "../../core/contracts/remarks/doubt.js";
import type { Cut, EngineUsed } from "../../core/contracts/result.js";
import type { BreadthOptions } from "../../core/search/breadth-first.js";
import type { Checkpoint } from "../../speed/search/packed/checkpoint.js";
import type { Profile } from "../outcome/profile.js";
import type { SearchResult } from "../outcome/search-result.js";
import type { PreparedCheck } from "../prepare.js";
import type { Search } from "../search.js";
import type { Reduction } from "../symmetry-reduction.js";
import type { TemporalOutcomes } from "../temporal/claims.js";
import type { EarlyRefutation } from "../temporal/early-refutation.js";

/*
 * The plan of one search, and the stages of a check. Each stage adds to the one before:
 *
 *   PreparedCheck + SearchPlan → runSearch → SearchedCheck → decideTemporalClaims → ExploredCheck
 */

/** Everything in which two searches of one check can differ. */
export interface SearchPlan<S> {
  /** If present, the interpreter searches. An error would hold on to the search that has thrown it. */
  readonly refused?: Refused;
  readonly reduction: Reduction<S>;
  readonly limits: Pick<BreadthOptions, "continueAfterViolation" | "maxStates" | "maxDepth">;
  readonly isUnmemoised: boolean;
  readonly dropsWrites?: boolean;
  readonly skipsTrial: boolean;
  /** Why the search must not be lowered, as a clause. */
  readonly notLowered?: string;
  readonly from: Checkpoint | undefined;
  /** True if it lists only the initial states, for an induction. */
  readonly isBaseCase?: boolean;
}

/** A check with a search that has ended. Its results may be invalid: see restarts.ts. */
export interface SearchedCheck<S> extends PreparedCheck<S> {
  readonly plan: SearchPlan<S>;
  readonly search: Search<S>;
  readonly engineUsed: EngineUsed;
  readonly early: EarlyRefutation<S> | undefined;
  /** See `Profile`. */
  readonly notLowered: string | undefined;
  /** Seconds until the search began, and those of an attempt to lower it. */
  readonly prepared: number;
  readonly lowering: Profile["lowering"];
  /** The seconds of the other searches in its pauses. */
  readonly waited: number;
}

/** A check with the outcomes of its search and of its temporal claims. */
export interface ExploredCheck<S> extends SearchedCheck<S> {
  /** The results of `search`, in states of the spec itself. */
  readonly searchResult: SearchResult<S>;
  readonly temporalOutcomes: TemporalOutcomes;
  /** Seconds until the search ended, without its pauses. */
  readonly searched: number;
}

/** A check whose verdicts are final. */
export interface DecidedCheck<S> extends ExploredCheck<S> {
  /** `temporalOutcomes` and those of the inductive steps. */
  readonly outcomes: TemporalOutcomes;
  readonly cut: Cut | undefined;
  readonly unforced: UnforcedCheck | undefined;
}
