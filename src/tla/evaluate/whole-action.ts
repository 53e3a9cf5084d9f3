import { isStackOverflow } from "../../core/base/limits.js";
import { EvaluationFault } from "../../core/contracts/transition-system.js";
import { type Branches, type Site, TooManyBranches } from "../memo/index.js";
import type { Step } from "./context.js";

/** The parts of an action whose successors are kept. */
export interface KeptCode {
  readonly branches: Branches;
  readonly site: Site;
  /** Compiles the code of the site, which gives its successors to `emit`. */
  compile(emit: Step): Step;
}

/** Enumerates the successors of one disjunct of `Next`. */
export class WholeAction {
  #emitted = 0;
  readonly #kept: KeptCode | undefined;
  readonly #code: Step;
  readonly #plain: Step;
  readonly #count: Step;

  constructor(
    private readonly mode: { readonly isPlain: boolean },
    emit: Step,
    compilePlain: (emit: Step) => Step,
    kept?: KeptCode,
  ) {
    this.#count = () => {
      const goesOn = emit();
      this.#emitted += 1;
      return goesOn;
    };
    this.#kept = kept;
    this.#plain = compilePlain(kept === undefined ? emit : () => this.#emitted-- > 0 || emit());
    this.#code = kept?.compile(this.#count) ?? this.#plain;
  }

  /** Calls `emit` with each successor of `now` in `next`, until it returns false. Returns false if it did. */
  run(): boolean {
    const kept = this.#kept;
    this.#emitted = 0;
    if (kept === undefined || this.mode.isPlain) return this.#plain();
    try {
      return kept.branches.runWhole(kept.site, this.#code, this.#count);
    } catch (error) {
      if (!(error instanceof EvaluationFault || error instanceof TooManyBranches || isStackOverflow(error)))
        throw error;
      // The plain code collects nothing, and finds an error at its place among the successors.
      return this.#plain();
    }
  }
}
