import type { Count, Datum } from "./datum.js";

/** Marks an invariant that is written as a `linearizable` claim. */
export interface Linearizable {
  /** The bound on abandoned calls. If it cuts the search, the claim holds within `pending`. */
  readonly maxPending: Count;
}

/** The name of that bound among the constraints. */
export const PENDING = "pending";

/** The name of the constraint for `limits.orders`. No name of a spec has a blank, and no result has this one. */
export const FEW_ORDERS = "few orders";

/** The calls along a trace that is not linearizable. */
export interface History {
  /** In the order of their first steps. Exactly one is `unexplained`, and it takes the last step of the trace. */
  readonly calls: readonly HistoryCall[];
  /** The results that some order would explain in place of the wrong one. Empty if the call could not return at all. */
  readonly possibleResults: readonly Datum[];
  /** Present if each arm of that procedure returns another variant, whatever the object is. */
  readonly isResultUnlisted?: true | undefined;
}

export interface HistoryCall {
  readonly process: string;
  /** The parameter of the process, if it has one. */
  readonly member?: Datum | undefined;
  readonly procedure: string;
  /** Without those that are `_` in all arms. */
  readonly arguments: readonly Datum[];
  /** Its steps, as the indices of the states to which they lead. The last one ends a call that is not `open`. */
  readonly steps: readonly Count[];
  /** `pending`: it returned the value after that word. Such a call, or a crashed one, can still take effect. */
  readonly status: "returned" | "unexplained" | "open" | "pending" | "crashed";
  /** Present if it returned a value. */
  readonly result?: Datum | undefined;
}
