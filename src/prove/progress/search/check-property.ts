import type { Model } from "../../../steps/model.js";
import { grantProvedBySearch } from "../../check/grant-proved.js";
import type { Deadline } from "../../deadline.js";
import { type Budget, limitsOf, measureGrowth } from "../../finite/budget.js";
import { checkUntil } from "../../finite/complete-search.js";
import { unboundedSpec } from "../../finite/unbounded-spec.js";
import type { ProofVerdict } from "../../result.js";
import { spend } from "../../work.js";

/** A state costs this many times more if its steps are stored and searched for loops. */
const GRAPH_FACTOR = 3;

/**
 * Checks a property breadth first, without constraints, and without ending at a deadlock. A graph that is cut off can
 * still refute it. Returns undefined if it is not decided.
 */
export async function checkUnbounded(
  given: Model,
  name: string,
  budget: Budget,
  deadline: Deadline,
): Promise<ProofVerdict | undefined> {
  const { model, probe, isLimit } = unboundedSpec(given, []);
  const limits = limitsOf(budget, probe, deadline);
  if (limits === undefined) return undefined;
  const maxStates = Math.ceil(limits.options.maxStates / GRAPH_FACTOR);
  // By default, the clock limits the look at a search that has taken too many steps.
  const maxLookMs = deadline.stopTime - performance.now();
  const options = { ...limits.options, maxStates, maxLookMs, resident: measureGrowth(), claims: [name] };
  const result = await checkUntil(deadline, model, options);
  // The counts at a limit of memory can differ between runs.
  const states = result.cut?.kind === "memory" ? maxStates : result.counts.states;
  spend("compilation");
  spend("compiledStep", GRAPH_FACTOR * limits.stepsPerState * states);
  deadline.throwIfOutOfTime();

  // A branch with an error is missing from the graph, so its state could pass for a stop.
  const [fault] = result.faults;
  if (fault !== undefined) {
    const isOfClaim = fault.during === `property ${name}` && !isLimit(fault.fault);
    return isOfClaim ? { status: "fails", trace: fault.trace, fault } : undefined;
  }
  const failed = result.claims.find((each) => each.name === name && each.status === "fails");
  return failed ? { status: "fails", trace: failed.trace, why: failed.why } : grantProvedBySearch([result], [name]);
}
