import type { Engine } from "../../core/contracts/engine.js";
import { isExhaustion, NODES_PER_SLICE, type Work } from "../../core/contracts/time-slices.js";
import { visitBranches } from "../../core/contracts/transition-system.js";
import type { Outcome } from "../../core/verdict/claim-outcome.js";
import type { SearchResult } from "../outcome/search-result.js";
import type { PausableSearch } from "./early-refutation.js";
import type { FoundError } from "./properties.js";
import { type RefinementCheck, refinementChecks } from "./refinement.js";

/** The first violation among the initial states, else an error. Otherwise `right`, or what ended the check early. */
type InitialResult<S> = Outcome | FoundError<S> | "right" | "stopped" | "memory";

/** Checks in the interpreter that initial states map to initial states. It visits all of them, not only orbits. */
export class MappedInitialStates<S> {
  readonly #engine: Engine<S>;
  /** By claim. */
  readonly #results = new Map<number, InitialResult<S>>();

  constructor(engine: Engine<S>) {
    this.#engine = engine;
  }

  /** Lets a search find its initial states, and ends it there if one of them refutes a refinement. */
  endIfWrong(search: SearchResult<S> & Work & { readonly pausable?: PausableSearch<S> }, stop: () => boolean): void {
    const checks = refinementChecks(this.#engine, [...(search.refinedSteps?.keys() ?? [])]);
    if (checks.length === 0 || !search.advance(0)) return;
    if (checks.every((check) => typeof this.resultOf(check, stop) === "string")) return;
    if (search.pausable === undefined) search.counters.end = "violation";
    else search.pausable.endAtViolation();
  }

  resultOf(check: RefinementCheck<S>, stop: () => boolean): InitialResult<S> {
    let result = this.#results.get(check.claim);
    try {
      result ??= this.#check(check, stop);
    } catch (error) {
      if (!isExhaustion(error)) throw error;
      result = "memory";
    }
    this.#results.set(check.claim, result);
    return result;
  }

  /** The engine cannot pause here, so this calls `stop` itself. */
  #check(check: RefinementCheck<S>, stop: () => boolean): InitialResult<S> {
    let visited = 0;
    let isStopped = false;
    const mayContinue = (): boolean => {
      isStopped ||= ++visited % NODES_PER_SLICE === 0 && stop();
      return !isStopped;
    };
    const isInitial = check.findInitialStates(mayContinue);
    if (isStopped) return "stopped";
    let found: Outcome | FoundError<S> | undefined;
    const onState = (state: S, branch: number): boolean => {
      if (!isInitial(state)) found = check.explain([{ state, branch }]);
      return (found === undefined || "fault" in found) && mayContinue();
    };
    visitBranches(this.#engine.system, undefined, onState, mayContinue);
    return found ?? (isStopped ? "stopped" : "right");
  }
}
