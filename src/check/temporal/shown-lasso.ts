import type { Explanation, Failing } from "../../core/contracts/result.js";
import type { TemporalSemantics } from "../../core/contracts/temporal.js";
import type { TransitionSystem } from "../../core/contracts/transition-system.js";
import { transfersIn, unreceivedOn } from "../liveness/fair-loss.js";
import type { Lasso } from "../liveness/lasso.js";
import { STOPPING } from "../liveness/product.js";
import type { StateGraph } from "../liveness/state-graph.js";

/*
 * A loop of the graph may be fair only because a stuttering step can receive a lost message in one of its states.
 * Formulas do not see that step, but a trace has to show it.
 */

/** A lasso that may have stuttering steps inside its loop. Their numbers are below 0. */
export interface ShownLasso extends Lasso {
  /** By position: the branch of the stuttering step out of it. */
  readonly stuttering?: ReadonlyMap<number, number>;
}

/** Inserts stuttering steps until the loop receives each message that it loses. */
export function withReceptions<S>(
  lasso: Lasso,
  graph: StateGraph<S>,
  system: TransitionSystem<S>,
  semantics: TemporalSemantics<S>,
): ShownLasso {
  const { loss } = semantics.fairness;
  const transfersOf = transfersIn(graph, semantics.fairness);
  if (loss === undefined || transfersOf === undefined) return lasso;
  const missing = new Set(unreceivedOn(lasso.steps.slice(lasso.start).map(transfersOf)));
  if (missing.size === 0) return lasso;
  const [states, steps] = [lasso.states.slice(0, lasso.start), lasso.steps.slice(0, lasso.start)];
  const stuttering = new Map<number, number>();
  for (const [at, number] of lasso.states.slice(lasso.start).entries()) {
    const state = graph.state(number);
    semantics.steps(state, (next, branch, actor) => {
      const { received } = loss.transfersOf(actor);
      if (!received.some((message) => missing.has(message)) || !system.equals(state, next)) return true;
      for (const message of received) missing.delete(message);
      stuttering.set(states.length, branch);
      states.push(number);
      steps.push(STOPPING);
      return true;
    });
    states.push(number);
    steps.push(lasso.steps[lasso.start + at] ?? STOPPING);
  }
  if (missing.size > 0) throw new Error("internal error: a loop that never receives a lost message");
  return { states, steps, start: lasso.start, stuttering };
}

/** Moves the positions in the explanation of a lasso to where `shown` has the same states and steps. */
export function alignExplanation(why: Explanation, { states, stuttering }: ShownLasso): Explanation {
  if (stuttering === undefined) return why;
  const ofSteps = [...states.keys()].filter((at) => !stuttering.has(at));
  const ofStates = [...states.keys()].filter((at) => !stuttering.has(at - 1));
  const move = (at: number, isOfStep: boolean): number => (isOfStep ? ofSteps : ofStates)[at] ?? at;
  const align = (each: Failing): Failing => ({
    ...each,
    ...("state" in each && { state: move(each.state, each.kind.endsWith("of step")) }),
    ...("from" in each && { from: move(each.from, false) }),
  });
  const { failing, partsOf } = why;
  return {
    ...why,
    failing: failing?.map(align),
    ...(partsOf && { partsOf: { ...partsOf, state: move(partsOf.state, partsOf.step) } }),
  };
}
