import type { Turn } from "./finite/budget.js";
import { CompleteSearch, ERRORS } from "./finite/complete-search.js";
import { settle } from "./finite/settle.js";
import { unboundedSpec } from "./finite/unbounded-spec.js";
import type { ProverOptions } from "./options.js";
import { announce, type ProofState, possiblyFalse } from "./proof-state.js";
import { AFTER_ERROR, type ProofResult } from "./result.js";
import type { Stage } from "./schedule.js";
import type { Subject } from "./verdicts.js";

/** The default of `ProverOptions.spareSeconds`. */
const SPARE_SECONDS = 30;

/** The search of the TLA+ module whose translation is being proved. */
export interface ModuleSearch {
  readonly search: CompleteSearch;
  /** Returns the name in the module of a claim of the translation. */
  nameOf(id: string): string;
}

export function maySearch({ every = [], isInductionOnly }: ProverOptions): boolean {
  return !isInductionOnly && [every].flat().length === 0;
}

/** Gives turns to the complete search. A translation is searched only if its module cannot be. */
export class SearchStage {
  readonly #own: CompleteSearch | undefined;

  constructor(
    private readonly state: ProofState,
    private readonly module: ModuleSearch | undefined,
  ) {
    const { options, problem, verdicts } = state;
    const names = verdicts.selected.map((claim) => verdicts.nameOf(claim));
    // An engine takes only one element of a free choice.
    if (maySearch(options) && problem.input.freeChoice === undefined)
      this.#own = new CompleteSearch(names, () => unboundedSpec(problem.model, verdicts.selected));
  }

  stage(turn: Turn): Stage {
    const isDue = () => this.#isDue(turn);
    return { name: turn.name, seconds: turn.budget.seconds, maxTurns: 1, isDue, run: () => this.#run(turn) };
  }

  /** Adds the verdicts of the search of this spec. Those on a module are for the caller to add. */
  settle(result: ProofResult): ProofResult {
    return this.#own ? settle(result, this.#own.verdicts) : result;
  }

  #searchFor(turn: Turn): CompleteSearch | undefined {
    const search = this.module?.search;
    return search && (!search.isFinished || search.isDue(turn)) ? search : this.#own;
  }

  #isDue(turn: Turn): boolean {
    const isNeeded = this.state.verdicts.open.some((subject) => this.#verdictOn(subject) === undefined);
    return isNeeded && this.#verdictOn("errors")?.status !== "fails" && this.#searchFor(turn)?.isDue(turn) === true;
  }

  #verdictOn(subject: Subject) {
    const { module, state } = this;
    const id = subject === "errors" ? ERRORS : state.verdicts.nameOf(subject);
    return module?.search.verdicts.get(id === ERRORS ? id : module.nameOf(id)) ?? this.#own?.verdicts.get(id);
  }

  async #run(turn: Turn): Promise<void> {
    const { state } = this;
    const { verdicts, problem, options } = state;
    while (this.#isDue(turn)) {
      announce(state, "searching all states");
      await this.#searchFor(turn)?.run(turn, state.deadline);
    }
    state.smallSearch ??= this.#own?.smallSearch;
    for (const subject of possiblyFalse(state)) {
      const verdict = this.#verdictOn(subject);
      if (verdict?.status === "fails") verdicts.set(subject, verdict);
    }
    if (verdicts.of("errors").status === "fails") for (const claim of verdicts.open) verdicts.set(claim, AFTER_ERROR);
    announce(state, "searching all states");
    state.deadline.throwIfOutOfTime();

    state.isSearched = verdicts.open.every((subject) => this.#verdictOn(subject)?.status === "proved");
    const needsInduction = verdicts.open.some(
      (subject) => subject !== "errors" && problem.model.claims[subject]?.kind === "inductive invariant",
    );
    if (state.isSearched && !needsInduction)
      state.deadline = state.deadline.stoppedAfter(options.spareSeconds ?? SPARE_SECONDS);
  }
}
