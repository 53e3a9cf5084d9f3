import { EvaluationFault } from "../../../engine/transition-system.js";
import type { Heap, Value } from "../../values/index.js";
import type { Cell, Step } from "../context.js";
import type { Term } from "../scope.js";
import type { WideSets } from "../walks/wide-sets.js";

/** An action whose quantified names are in cells. It stands for all instances that differ only in their values. */
export interface Template {
  readonly term: Term;
  readonly cells: readonly Cell[];
}

export interface TemplateUse {
  readonly template: Template;
  /** One for each cell. */
  readonly values: readonly { readonly value: Value }[];
}

/** The runs and the `Heap.effort` of an instance that cost about as much as making its own code. */
const MAX_WORK = 1000;

/** Plain code for all instances of a template. An instance leaves it once memoised code of its own is worth making. */
export class SharedAction {
  #emit: Step = () => true;
  readonly #code: Step;

  constructor(
    private readonly mode: { readonly heap: Heap; readonly wideSets: WideSets },
    compile: (emit: Step) => Step,
  ) {
    this.#code = compile(() => this.#emit());
  }

  /** Returns the code of an instance. That returns undefined if its own code has to start again, and after an error. */
  instance({ template: { cells }, values }: TemplateUse, emit: Step): () => boolean | undefined {
    const { heap, wideSets } = this.mode;
    let work = 0;
    return () => {
      if (work > MAX_WORK || wideSets.draws !== undefined) return undefined;
      for (let at = 0; at < cells.length; at++) (cells[at] as Cell).value = (values[at] as Cell).value;
      this.#emit = emit;
      const { effort } = heap;
      try {
        return this.#code();
      } catch (error) {
        if (!(error instanceof EvaluationFault)) throw error;
        // More of its own code is constant, and so evaluated more lazily.
        work = MAX_WORK;
        return undefined;
      } finally {
        work += 1 + heap.effort - effort;
      }
    };
  }
}
