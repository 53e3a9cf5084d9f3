import { present } from "../../core/base/present.js";
import type { Engine } from "../../core/contracts/engine.js";
import type { FaultResult } from "../../core/contracts/result.js";
import { announceViolation, claimOf, type Outcome } from "../../core/verdict/claim-outcome.js";
import { faultIn } from "../../core/verdict/trace.js";
import { findStep } from "../../speed/search/orbit-system.js";
import type { SearchResult } from "../outcome/search-result.js";
import type { MappedInitialStates } from "./mapped-initial-states.js";
import type { FoundError } from "./properties.js";
import { type RefinementCheck, refinementChecks } from "./refinement.js";

/* The search checks the steps of refinements. The interpreter checks their initial states, and explains failures. */

const NOT_DECIDED: Outcome = { status: "undecided", reason: "the check was stopped before it was decided" };

/**
 * Finds the refinements that an initial state or a step of the search refutes, and those whose mapping fails. A
 * refinement whose initial states are not all checked is undecided, unless a step refutes it.
 */
export function findRefutedRefinements<S>(
  engine: Engine<S>,
  search: SearchResult<S>,
  initialStates: MappedInitialStates<S>,
  stop: () => boolean,
) {
  const claims = [...(search.refinedSteps?.keys() ?? [])];
  const outcomes = new Map(claims.map((claim): [number, Outcome] => [claim, NOT_DECIDED]));
  const faults: FaultResult[] = [];
  /** What ended the check of the initial states early. */
  let cut: "stopped" | "memory" | undefined;
  /** See `TemporalOutcomes`. */
  let inconclusive: number | undefined;

  /** Explains the first wrong step of a state. In a search of orbits, an error may be that of another state. */
  const explainStep = (check: RefinementCheck<S>, from: number): Outcome | FoundError<S> => {
    const path = search.path(from);
    const { state } = present(path.at(-1));
    const step = findStep(engine.system, state, (next) => !check.isStep(state, next));
    // A mapping that fails may be an error, which is no violation of this claim.
    if (step !== undefined && check.isMapped(state) && check.isMapped(step.state))
      announceViolation(engine, check.claim);
    const found = step && check.explain([...path, step]);
    const isReduced = search.symmetry !== undefined;
    if (isReduced && (found === undefined || "fault" in found)) inconclusive ??= check.claim;
    else if (found === undefined) throw new Error("internal error: a step that only the search finds to be wrong");
    return found ?? NOT_DECIDED;
  };
  const addFault = (claim: number, { fault, path }: FoundError<S>): Outcome => {
    faults.push(faultIn(engine, fault, claimOf(claim, engine.model), path));
    return { status: "undecided", reason: "its evaluation ended in an error" };
  };

  for (const check of refinementChecks(engine, claims)) {
    const initial = initialStates.resultOf(check, stop);
    const step = search.refinedSteps?.get(check.claim);
    const found = typeof initial === "string" ? step && explainStep(check, step.from) : initial;
    if (found !== undefined) outcomes.set(check.claim, "status" in found ? found : addFault(check.claim, found));
    else if (initial === "right") outcomes.delete(check.claim);
    else cut ??= initial === "memory" ? "memory" : "stopped";
  }
  return { outcomes, faults, inconclusive, cut };
}
