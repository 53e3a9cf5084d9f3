import { present } from "../../../core/base/present.js";
import type { StateStorage } from "../../abi/abi.js";
import { nodesOf } from "./interned-nodes.js";
import { type Expansion, MAX_SAMPLED_BRANCHES, type SampledState } from "./search-listener.js";
import type { SearchContext } from "./slow-path.js";
import { own } from "./worker/memory-map.js";

/** The largest distance of two sampled states. A prime, as regular models repeat with short periods. */
const MAX_DISTANCE = 65521;
const GOLDEN_RATIO = 0.6180339887;

/**
 * Expands some states again, with the code of the search, for `SearchListener.onSample`. The sample has states at
 * growing distances, and one of each level that the listener wants. For a state outside a constraint, it also has the
 * nearest one inside.
 */
export class SampledExpansions {
  readonly #context: SearchContext;
  readonly #storage: StateStorage;
  #next = 0;
  /** A state of each level that is not expanded yet, with the size of that level. */
  #due: { readonly number: number; readonly states: number }[] = [];
  readonly #idsOf: (state: Uint32Array) => Int32Array;

  constructor(context: SearchContext, storage: StateStorage) {
    this.#context = context;
    this.#storage = storage;
    this.#idsOf = present(storage.idReader?.(nodesOf(context.workers)));
  }

  /** Must be called before the level of the states from `first` up to `end` is expanded. */
  onLevel(first: number, end: number): void {
    const states = end - first;
    if (states > 0) this.#due.push({ number: first + Math.floor(((end * GOLDEN_RATIO) % 1) * states), states });
  }

  /** Must be called after the batch of the states from `first` up to `end`, before they are dropped. */
  afterBatch(first: number, end: number): void {
    const { foundStates, listener } = this.#context;
    const taken = new Set<number>();
    const take = (number: number): void => {
      if (number < first || taken.size === taken.add(number).size) return;
      const state = this.#describe(foundStates.wordsOf(number));
      const isExcluded = this.#isExcluded(number);
      listener.onSample?.({ ...state, successors: isExcluded ? undefined : this.#successorsOf(number) });
      let inside = number;
      while (inside > first && this.#isExcluded(inside)) inside--;
      take(inside);
    };
    for (const { number, states } of this.#due) if (number < end && listener.wantsSample?.(states)) take(number);
    this.#due = this.#due.filter(({ number }) => number >= end);
    for (; this.#next < end; this.#next += Math.min(7 * this.#next + 1, MAX_DISTANCE)) take(this.#next);
  }

  #isExcluded(number: number): boolean {
    const row = new Uint8Array(1);
    this.#context.foundStates.excluded?.read(number, row);
    return row[0] !== 0;
  }

  #describe(state: Uint32Array): SampledState {
    const hasWrongKey = this.#storage.hasRightKey?.(state, nodesOf(this.#context.workers)) === false;
    return { ids: this.#idsOf(state), hasWrongKey };
  }

  #successorsOf(number: number): Expansion["successors"] {
    const { workers, batch } = this.#context;
    const { plan, worker, area } = workers;
    const { views } = worker;
    batch.load(number, 1);
    batch.resetOutput(true);
    views.put(area.start + own.state, plan.states);
    views.put(area.start + own.isOnSlowPath, 1);
    worker.call.expand(plan.states);
    views.put(area.start + own.isOnSlowPath, 0);
    const count = ((views.get(area.start + own.outBuffers) >>> 0) - area.out) / plan.record;
    const excluded = workers.readExcluded();
    const successors = Array.from({ length: Math.min(count, MAX_SAMPLED_BRANCHES) }, (_, branch) => {
      const record = area.out + branch * plan.record;
      const state = this.#describe(new Uint32Array(views.words.subarray(record >>> 2, (record + plan.state) >>> 2)));
      return { ...state, isInside: plan.constraints === 0 || worker.call.checkState(record, 0) !== 0 };
    });
    workers.restoreExcluded(excluded);
    return successors;
  }
}
