import { checkClaims } from "../../../check/check-claims.js";
import type { InternalOptions } from "../../../check/options.js";
import { present } from "../../../core/base/present.js";
import { asUnsupported } from "../../../core/contracts/language/unsupported.js";
import { asPlainInvariant, type Outline } from "../../../core/contracts/outline.js";
import type { CheckResult, Trace } from "../../../core/contracts/result.js";
import type { Model } from "../../../core/language/model.js";
import { Runner } from "../concrete/runner.js";
import type { Deadline } from "../deadline.js";
import { PRICES, SECOND, spend } from "../work.js";
import { probe } from "./probe.js";
import type { Goal, Goals } from "./replay.js";

/** The interpreter visits this many times fewer states than compiled code. */
const INTERPRETER_FACTOR = 40;

/**
 * Searches breadth first with the compiled engine, so its counterexamples are shortest ones. Compiled code counts only
 * states and steps, so a probe turns the work left into limits on the states and the depth.
 */
export async function searchBreadthFirst(goals: Goals, mostStates: number, deadline: Deadline): Promise<void> {
  const budget = SECOND * deadline.secondsLeft;
  const cost = probe(new Runner(goals.model), goals.open, mostStates / 20, deadline.share(0.1, 0.5));
  if (cost === undefined) return;
  const price = cost.steps * PRICES.compiledStep + cost.nodes * PRICES.compiledNode;
  const limits = { maxStates: Math.min(mostStates, Math.floor(budget / price) + 1), maxDepth: cost.maxDepth };
  const model = withSafetyOnly(goals.model);
  const nameOf = (claim: number): string => present(model.claims[claim]).name;
  // The first search ends at a violation. If claims remain, a second one continues past all violations.
  for (const mayContinue of [false, true]) {
    const options = { claims: goals.open.map(nameOf), continue: mayContinue, ...limits };
    goals.searched = await checkUntil(deadline, model, options);
    const { claims, faults, exact, status, counts } = goals.searched;
    deadline.throwIfOutOfTime();
    spend("compilation");
    spend("compiledStep", counts.steps);
    spend("compiledNode", counts.states * cost.nodes);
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
    goals.states = counts.states;
    goals.isExhaustive = exact && !confirmed.includes(false);
    if (exact || status !== "fails" || goals.open.length === 0) return;
  }
}

/** Checks with compiled code, or with the interpreter and fewer states if the compiler refuses the spec. */
export async function checkUntil(
  { stopTime }: Deadline,
  model: Outline,
  options: InternalOptions & { readonly maxStates: number },
  check = checkClaims,
): Promise<CheckResult> {
  const seconds = (stopTime - performance.now()) / 1000;
  try {
    return await check(model, { ...options, seconds, engine: "generated" });
  } catch (error) {
    if (asUnsupported(error) === undefined) throw error;
    const maxStates = Math.ceil(options.maxStates / INTERPRETER_FACTOR);
    return check(model, { ...options, seconds, maxStates, engine: "reference" });
  }
}

/** Returns the model without constraints, deadlocks and inductive steps. */
export function withSafetyOnly(model: Model): Model {
  return {
    ...model,
    constraints: [],
    done: { kind: "literal", value: true, type: { kind: "bool" }, span: model.tree.spec.span },
    claims: model.claims.map(asPlainInvariant),
  };
}

function offerTrace(goals: Goals, goal: Goal, trace: Trace): boolean {
  const runner = new Runner(goals.model);
  const states = trace.states.map(({ values }) => runner.engine.stateOf(values));
  return goals.offer(goal, states, runner);
}
