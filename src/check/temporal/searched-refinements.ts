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

/** The refinements that an initial state or a step of the search refutes, and those whose mapping fails. */
export class RefutedRefinements<S> {
  readonly outcomes = new Map<number, Outcome>();
  readonly faults: FaultResult[] = [];
  /** What ended the check of the initial states early. */
  cut: "stopped" | "memory" | undefined;
  /** See `TemporalOutcomes`. */
  inconclusive: number | undefined;
  readonly #engine: Engine<S>;
  readonly #search: SearchResult<S>;
  readonly #stop: () => boolean;

  constructor(engine: Engine<S>, search: SearchResult<S>, stop: () => boolean) {
    this.#engine = engine;
    this.#search = search;
    this.#stop = stop;
  }

  /** A refinement whose initial states are not all checked is undecided, unless a step refutes it. */
  find(initialStates: MappedInitialStates<S>): void {
    const engine = this.#engine;
    const { refinedSteps } = this.#search;
    const claims = [...(refinedSteps?.keys() ?? [])];
    for (const claim of claims) this.outcomes.set(claim, NOT_DECIDED);
    for (const check of refinementChecks(engine, claims)) {
      const initial = initialStates.resultOf(check, this.#stop);
      const step = refinedSteps?.get(check.claim);
      const found = typeof initial === "string" ? step && this.#explainStep(check, step.from) : initial;
      if (found !== undefined)
        this.outcomes.set(check.claim, "status" in found ? found : this.#addFault(check.claim, found));
      else if (initial === "right") this.outcomes.delete(check.claim);
      else this.cut ??= initial === "memory" ? "memory" : "stopped";
    }
  }

  /** Explains the first wrong step of a state. In a search of orbits, an error may be that of another state. */
  #explainStep(check: RefinementCheck<S>, from: number): Outcome | FoundError<S> {
    const path = this.#search.path(from);
    const { state } = present(path.at(-1));
    const step = findStep(this.#engine.system, state, (next) => !check.isStep(state, next));
    // A mapping that fails may be an error, which is no violation of this claim.
    if (step !== undefined && check.isMapped(state) && check.isMapped(step.state))
      announceViolation(this.#engine, check.claim);
    const found = step && check.explain([...path, step]);
    const isReduced = this.#search.symmetry !== undefined;
    if (isReduced && (found === undefined || "fault" in found)) this.inconclusive ??= check.claim;
    else if (found === undefined) throw new Error("internal error: a step that only the search finds to be wrong");
    return found ?? NOT_DECIDED;
  }

  #addFault(claim: number, { fault, path }: FoundError<S>): Outcome {
    const { kind, name } = claimOf(claim, this.#engine.model);
    this.faults.push(faultIn(this.#engine, fault, { kind, name }, path));
    return { status: "undecided", reason: "its evaluation ended in an error" };
  }
}

const NOT_DECIDED: Outcome = { status: "undecided", reason: "the check was stopped before it was decided" };
