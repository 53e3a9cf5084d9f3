import type { Engine } from "../../engine/engine.js";
import type { FaultResult } from "../../engine/result.js";
import { NODES_PER_SLICE, type TimeSliced } from "../../engine/time-slices.js";
import { findStep } from "../../search/orbit-system.js";
import { present } from "../../values/value.js";
import { claimOf, type Outcome } from "../outcome/claim-outcome.js";
import type { SearchResult } from "../outcome/search-result.js";
import { faultIn } from "../outcome/trace.js";
import type { FoundError } from "./properties.js";
import { type RefinementCheck, refinementChecks } from "./refinement.js";

/* The search checks the steps of refinements. The interpreter checks their initial states, and explains failures. */

/** The refinements that an initial state or a step of the search refutes, and those whose mapping fails. */
export class RefutedRefinements<S> {
  readonly outcomes = new Map<number, Outcome>();
  readonly faults: FaultResult[] = [];
  /** True if `stop` ended the check of the initial states. */
  isStopped = false;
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

  /** If it does not end, the refinements that were not checked are undecided. */
  *find(): TimeSliced<void> {
    const engine = this.#engine;
    const { refinedSteps } = this.#search;
    const claims = [...(refinedSteps?.keys() ?? [])];
    for (const claim of claims) this.outcomes.set(claim, NOT_DECIDED);
    for (const check of refinementChecks(engine, claims)) {
      const initial = this.#checkInitialStates(check);
      if (this.isStopped) return;
      yield;
      const step = refinedSteps?.get(check.claim);
      const found = initial ?? (step && this.#explainStep(check, step.from));
      if (found === undefined) this.outcomes.delete(check.claim);
      else this.outcomes.set(check.claim, "status" in found ? found : this.#addFault(check.claim, found));
    }
  }

  /** Explains the first wrong step of a state. In a search of orbits, an error may be that of another state. */
  #explainStep(check: RefinementCheck<S>, from: number): Outcome | FoundError<S> {
    const path = this.#search.path(from);
    const { state } = present(path.at(-1));
    const step = findStep(this.#engine.system, state, (next) => !check.isStep(state, next));
    const found = step && check.explain([...path, step]);
    const isReduced = this.#search.symmetry !== undefined;
    if (isReduced && (found === undefined || "fault" in found)) this.inconclusive ??= check.claim;
    else if (found === undefined) throw new Error("internal error: a step that only the search finds to be wrong");
    return found ?? NOT_DECIDED;
  }

  #addFault(claim: number, { fault, path }: FoundError<S>): Outcome {
    const { kind, name } = claimOf(claim, this.#engine.model);
    this.faults.push(faultIn(this.#engine, fault, `${kind} ${name}`, path));
    return { status: "undecided", reason: "its evaluation ended in an error" };
  }

  /** Returns the first violation, else an error. The engine cannot pause here, so this calls `stop` itself. */
  #checkInitialStates(check: RefinementCheck<S>): Outcome | FoundError<S> | undefined {
    let found: Outcome | FoundError<S> | undefined;
    let branch = 0;
    this.#engine.system.initial({
      state: (state) => {
        if (!check.isInitial(state)) found = check.explain([{ state, branch }]);
        branch += 1;
        this.isStopped ||= branch % NODES_PER_SLICE === 0 && this.#stop();
        return (found === undefined || "fault" in found) && !this.isStopped;
      },
      fault: () => branch++ >= 0,
    });
    return found;
  }
}

const NOT_DECIDED: Outcome = { status: "undecided", reason: "the check was stopped before it was decided" };
