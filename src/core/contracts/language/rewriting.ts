import type { History } from "../history.js";
import type { Outline } from "../outline.js";
import type { Remark } from "../remark.js";
import type { Trace } from "../result.js";
import type { Fault } from "../transition-system.js";

/*
 * The ability to rewrite a model, so that a plain search decides more, or needs fewer states. For example, `monitor`
 * turns a `linearizable` claim into an invariant.
 */

export interface Rewriting<M extends Outline> {
  /** Makes an invariant of each `selected` property that requires `always p`. TLA+ has such claims from the start. */
  alwaysInvariants(model: M, selected: readonly number[]): AlwaysInvariants;
  /** Makes `linearizable` claims invariants of added variables. */
  monitor(model: M, claims: readonly number[]): Monitored;
  /**
   * Returns models with `Outline.reduction` that leave out orders of steps, the smallest first. Each has the same
   * verdicts for the `selected` claims, but maybe longer traces. If its last claim is a proviso, that must hold.
   */
  partialOrders(model: M, selected: readonly number[], hasSymmetry: boolean): readonly M[];
}

/** A model with the steps of the original. Its claims keep their names and indices. */
export interface AlwaysInvariants {
  readonly model: Outline;
  /** The properties that require more than their invariants. */
  readonly partial: readonly number[];
}

/** A model with the steps of the original. Its added constraints are `PENDING` and `FEW_ORDERS`. */
export interface Monitored {
  readonly model: Outline;
  /** The number of the original's variables. The monitors follow them. */
  readonly variables: number;
  /** The claims that use `taken`. A step that stutters in the original can change a monitor. */
  readonly seeStuttering: readonly string[];
  /** @param trace a counterexample in `model` */
  historyOf(claim: string, trace: Trace): History;
  /** Gives an error in an arm its own hint. */
  restateFault(fault: Fault): Fault;
  /** Returns the suspicions that the text raises about a failure of a claim, or about its lack. */
  remarksOn(claim: string, isViolated: boolean): readonly Remark[];
}
