import type { Outline } from "../../core/contracts/outline.js";

/*
 * Why one search of a check runs, and what follows from that. It is plain data, and no user sets it. The first search
 * has `{ examinesFairness: true, stepsPerTurn: "rising" }`, and a copy that tests its verdict has
 * `{ isVariant: true, searchName: … }`.
 */

export interface Role {
  /** Its name in `Session.log`. Checkpoints store names. The first search has none. */
  readonly searchName?: string | undefined;
  /** Leaves out the traces to states outside a constraint, and the notes on variables that grow. */
  readonly isVariant?: boolean | undefined;
  /** True if this search runs in a pause of an earlier one. */
  readonly isPreview?: boolean | undefined;
  /** True for each worker of a hunt but the first. */
  readonly isFurtherWorker?: boolean | undefined;
  /** True if another version of the spec is checked too. No result of one may then be reported for both. */
  readonly hasOtherVersion?: boolean | undefined;
  /** Finds the claims that hold only because fairness forces a branch. */
  readonly examinesFairness?: boolean | undefined;
  /** True if a variant has to try its graph code, even if it builds no graph: its result names the engine. */
  readonly needsTrial?: boolean | undefined;
  /** The steps between two pauses. `rising` turns grow with the search. Without it, the search never pauses. */
  readonly stepsPerTurn?: number | "rising" | undefined;
  /** See `ReduceOptions`. */
  readonly reduced?: Outline | undefined;
}

/** What a further search inherits. */
export const KEPT_ROLE = ["searchName", "isVariant", "isPreview", "hasOtherVersion", "examinesFairness"] as const;
export const ROLE_NAMES = [...KEPT_ROLE, "isFurtherWorker", "needsTrial", "stepsPerTurn", "reduced"] as const;
