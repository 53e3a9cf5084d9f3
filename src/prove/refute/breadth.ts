import { present } from "../../base/present.js";
import { check } from "../../check/check.js";
import type { Trace } from "../../engine/result.js";
import type { Model } from "../../steps/model.js";
import { Runner } from "../concrete/runner.js";
import type { Deadline } from "../deadline.js";
import { spend } from "../work.js";
import type { Goal, Goals } from "./replay.js";

/** Searches breadth first with the compiled engine, so its counterexamples are shortest ones. */
export async function searchBreadthFirst(goals: Goals, maxStates: number, deadline: Deadline): Promise<void> {
  const model = withSafetyOnly(goals.model);
  const nameOf = (claim: number): string => present(model.claims[claim]).name;
  // The first search ends at a violation. If claims remain, a second one continues past all violations.
  for (const mayContinue of [false, true]) {
    const options = { claims: goals.open.map(nameOf), continue: mayContinue, maxStates, maxDepth: maxStates / 20 };
    const { claims, faults, exact, status, counts } = await check(model, { ...options, seconds: deadline.secondsLeft });
    spend("compilation");
    spend("compiledStep", Number(counts.steps));
    const confirmed: boolean[] = [];
    for (const claim of goals.open) {
      const trace = claims.find(({ name }) => name === nameOf(claim))?.trace;
      if (trace !== undefined) confirmed.push(offerTrace(goals, claim, trace));
    }
    for (const { trace, step } of faults) {
      const isOfStep = step !== undefined || trace.states.length === 0;
      if (!isOfStep) confirmed.push(goals.open.filter((claim) => offerTrace(goals, claim, trace)).length > 0);
      else confirmed.push(goals.errors === undefined && offerTrace(goals, "errors", trace));
    }
    goals.isExhaustive = exact && !confirmed.includes(false);
    if (exact || status !== "fails" || goals.open.length === 0 || deadline.isOver) return;
  }
}

/** Returns the model without constraints, deadlocks and inductive steps. */
function withSafetyOnly(model: Model): Model {
  return {
    ...model,
    constraints: [],
    done: { kind: "literal", value: true, type: { kind: "bool" }, span: model.tree.spec.span },
    claims: model.claims.map((claim) =>
      claim.kind === "inductive invariant" ? { ...claim, kind: "invariant" } : claim,
    ),
  };
}

function offerTrace(goals: Goals, goal: Goal, trace: Trace): boolean {
  const runner = new Runner(goals.model);
  const states = trace.states.map(({ values }) => runner.engine.stateOf(values));
  return goals.offer(goal, states, runner);
}
