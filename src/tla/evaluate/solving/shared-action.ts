import { EvaluationFault } from "../../../core/contracts/transition-system.js";
import type { Value } from "../../values/index.js";
import type { Cell, Runtime, Step, Test } from "../context.js";
import { is, part, type Term } from "../scope.js";
import { Level } from "../summary.js";
import { isRecursiveCall, unfold } from "../unfold.js";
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
/** The share of a run that it takes to find the first guard known to be false. */
const WORK_OF_SKIP = 1 / 8;

interface Owner {
  readonly wideSets: WideSets;
  /** Changes whenever the actions run in another state. */
  readonly expansions: number;
}

/** Plain code for all instances of a template. An instance leaves it once memoised code of its own is worth making. */
export class SharedAction {
  #emit: Step = () => true;
  readonly #code: Step;
  readonly #guard: Test | undefined;
  readonly #guardCells = new Set<Cell>();
  /** The truth of the first guard in one expansion, by the values of its cells. */
  readonly #truths = new Map<string, { expansion: number; isTrue: boolean }>();

  constructor(
    private readonly owner: Owner,
    private readonly run: Runtime,
    { term }: Template,
    compile: { action(emit: Step): Step; guard(term: Term): Test },
  ) {
    this.#code = compile.action(() => this.#emit());
    const guard = firstGuardOf(term, run);
    this.#guard = guard && compile.guard(guard);
    if (guard !== undefined) run.analysis.addFree(guard, new Set(), this.#guardCells);
  }

  /** Returns the code of an instance. That returns undefined if its own code has to start again, and after an error. */
  instance({ template: { cells }, values }: TemplateUse, emit: Step): () => boolean | undefined {
    const { owner } = this;
    const { heap } = this.run;
    let key = "";
    for (const [at, cell] of cells.entries()) if (this.#guardCells.has(cell)) key += `${values[at]?.value} `;
    const known = this.#truths.getOrInsert(key, { expansion: -1, isTrue: true });
    let work = 0;
    return () => {
      if (work > MAX_WORK || owner.wideSets.draws !== undefined) return undefined;
      if (known.expansion === owner.expansions && !known.isTrue) {
        work += WORK_OF_SKIP;
        return true;
      }
      for (let at = 0; at < cells.length; at++) (cells[at] as Cell).value = (values[at] as Cell).value;
      this.#emit = emit;
      const { effort } = heap;
      try {
        if (known.expansion !== owner.expansions) known.isTrue = this.#guard?.() ?? true;
        known.expansion = owner.expansions;
        return !known.isTrue || this.#code();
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

/** Returns the conjunct that an action evaluates first, if it has no prime. */
function firstGuardOf(term: Term, run: Runtime): Term | undefined {
  const [first] = is(term, "and") ? term.expr.items : [];
  if (first !== undefined) return firstGuardOf(part(term, first), run);
  if (run.analysis.facts(term).level < Level.action) return term;
  const inner = isRecursiveCall(term, run) ? undefined : unfold(term, run)?.term;
  return inner && firstGuardOf(inner, run);
}
