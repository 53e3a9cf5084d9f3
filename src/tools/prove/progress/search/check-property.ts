import { isFaultOf } from "../../../../core/base/claims.js";
import type { CheckResult } from "../../../../core/contracts/result.js";
import type { Model } from "../../../../core/language/model.js";
import { grantProvedBySearch } from "../../check/grant-proved.js";
import type { Deadline } from "../../deadline.js";
import { BRIEF, type Budget, LONG, limitsOf, MEDIUM, measureGrowth } from "../../finite/budget.js";
import { checkUntil, seemsInfinite, type Unbounded } from "../../finite/complete-search.js";
import { unboundedSpec } from "../../finite/unbounded-spec.js";
import type { ProofVerdict } from "../../result.js";
import { spend } from "../../work.js";

/** A state costs this many times more if its steps are stored and searched for loops. */
const GRAPH_FACTOR = 3;

/** The last search of a model that seems infinite. A long countdown only seems so. */
const IF_INFINITE: Budget = { seconds: 3, states: 200_000, mebibytes: 256, mayGoDeep: true };

interface Checked {
  /** Undefined if the property is not decided. */
  readonly verdict?: ProofVerdict | undefined;
  readonly result?: CheckResult;
}

/** Tries to visit all states, with the budgets of the complete search for invariants. */
export async function checkCompletely(
  model: Model,
  name: string,
  deadline: Deadline,
): Promise<ProofVerdict | undefined> {
  for (const { budget } of [BRIEF, MEDIUM, LONG]) {
    const { verdict, result } = await checkUnbounded(model, name, budget, deadline);
    if (verdict !== undefined || result?.cut === undefined) return verdict;
    if (model.constraints.length > 0 || seemsInfinite(result))
      return (await checkUnbounded(model, name, IF_INFINITE, deadline)).verdict;
  }
  return undefined;
}

/**
 * Checks a property breadth first, without constraints, and without ending at a deadlock. A graph that is cut off can
 * still refute it.
 */
export async function checkUnbounded(given: Model, name: string, budget: Budget, deadline: Deadline): Promise<Checked> {
  const { model, probe, isLimit, isDoubtful } = unboundedSpec(given, []);
  const limits = limitsOf(budget, probe, deadline);
  if (limits === undefined) return {};
  const stepsPerState = GRAPH_FACTOR * limits.stepsPerState;
  const maxStates = Math.min(budget.states, Math.ceil(limits.options.maxSteps / stepsPerState));
  // By default, the clock limits the look at a search that has taken too many steps.
  const maxLookMs = deadline.stopTime - performance.now();
  const options = { ...limits.options, maxStates, maxLookMs, ...measureGrowth(), claims: [name] };
  const result = await checkUntil(deadline, model, options);
  // The counts at a limit of memory can differ between runs.
  const states = result.cut?.kind === "memory" ? maxStates : result.counts.states;
  spend("compilation");
  spend("compiledStep", stepsPerState * states);
  deadline.throwIfOutOfTime();
  const verdict = verdictOf(result, name, isLimit);
  return verdict?.trace && isDoubtful?.(name, verdict.trace) ? { result } : { verdict, result };
}

function verdictOf(result: CheckResult, name: string, isLimit: Unbounded["isLimit"]): ProofVerdict | undefined {
  // A branch with an error is missing from the graph, so its state could pass for a stop.
  const [fault] = result.faults;
  if (fault !== undefined) {
    const isOfClaim = isFaultOf(fault, { kind: "property", name }) && !isLimit(fault.fault);
    return isOfClaim ? { status: "fails", trace: fault.trace, fault } : undefined;
  }
  const failed = result.claims.find((each) => each.name === name && each.status === "fails");
  return failed ? { status: "fails", trace: failed.trace, why: failed.why } : grantProvedBySearch([result], [name]);
}
