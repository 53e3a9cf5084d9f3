import { present } from "../../core/base/present.js";
import type { Trace } from "../../core/contracts/result.js";
import type { Fault, Truth } from "../../core/contracts/transition-system.js";
import { isSameDatum } from "../../core/report/plain-data.js";
import { engineOf } from "./engine-of.js";
import type { Stepper, StepperState } from "./stepper.js";

/** What the states of a replay say about a claim. `state` is the first one that violates it, or has the error. */
export type ReplayVerdict =
  | { readonly name: string; readonly status: "violated"; readonly state: number }
  | { readonly name: string; readonly status: "error"; readonly state: number; readonly fault: Fault }
  /** `ruled out`: the invariant is false in the first state of a counterexample to induction. */
  | { readonly name: string; readonly status: "not violated" | "ruled out" | "undecided" };

/** Checks an invariant, a step invariant or `deadlock` on the states of the replay of a trace. */
export function checkReplay(
  stepper: Stepper,
  name: string,
  states: readonly StepperState[],
  trace: Trace,
): ReplayVerdict {
  const truths = truthsOf(stepper, name, states);
  if (truths === undefined) return { name, status: "undecided" };
  if (trace.arbitrary) {
    if (!isSameDatum(states[0]?.values, trace.states[0]?.values)) return { name, status: "undecided" };
    if (truths[0] === false) return { name, status: "ruled out" };
    // The step out of this state ends in an error, and is not in the trace.
    if (trace.states.length === 1) return { name, status: "undecided" };
  }
  const state = truths.findIndex((truth) => truth !== true);
  const truth = truths[state] ?? true;
  if (truth === true) return { name, status: "not violated" };
  return truth === false ? { name, status: "violated", state } : { name, status: "error", state, fault: truth };
}

/** Returns the value of the claim in each state; undefined if a finite run cannot decide it. */
function truthsOf(stepper: Stepper, name: string, states: readonly StepperState[]): readonly Truth[] | undefined {
  const { model } = stepper;
  if (name === "deadlock") {
    const ending = stepper.ending(present(states.at(-1)));
    if (typeof ending === "object" && "outside" in ending) return undefined;
    return [...states.slice(1).map(() => true), typeof ending === "object" ? ending.fault : ending !== "deadlock"];
  }
  const engine = engineOf(model);
  const { system } = engine;
  const indicesIn = (claims: readonly number[]): readonly number[] =>
    claims.flatMap((claim, index) => (model.claims[claim]?.name === name ? [index] : []));
  const [invariants, stepInvariants] = [indicesIn(engine.invariants), indicesIn(engine.stepInvariants)];
  const parts = invariants.length + stepInvariants.length;
  if (parts === 0) return undefined;
  const decoded = states.map(({ values }) => engine.stateOf(values));
  const truths = decoded.map((state, at) => {
    const ofState = invariants.map((index) => system.invariant(index, state));
    const ofStep = at === 0 ? [] : stepInvariants.map((index) => system.stepInvariant(index, decoded[at - 1], state));
    return [...ofState, ...ofStep].find((truth) => truth !== true) ?? true;
  });
  // Another part of the claim may be temporal.
  const isPartial = model.claims.filter((claim) => claim.name === name).length > parts;
  return isPartial && truths.every((truth) => truth === true) ? undefined : truths;
}
