import type { Truth } from "../../../core/contracts/transition-system.js";
import type { Value } from "../../values/index.js";
import type { State } from "../state.js";

/**
 * Keeps what `TLCGet` gave to a claim that failed. Its explanation comes later, when the counts and registers have
 * moved on, and evaluates each `TLCSet` of the claim several times.
 */
export class FailedReads {
  /** By the state, or the successor of the step, and by the claim: the last value of each key. */
  readonly #kept = new WeakMap<State, Map<number, ReadonlyMap<Value, Value>>>();
  readonly #reads = new Map<Value, Value>();
  #repeated: ReadonlyMap<Value, Value> | undefined;

  read(key: Value, get: () => Value): Value {
    const value = this.#repeated?.get(key) ?? get();
    this.#reads.set(key, value);
    return value;
  }

  record(claim: number, state: State, evaluate: () => Truth): Truth {
    this.#reads.clear();
    const truth = evaluate();
    if (truth === false) this.#kept.getOrInsert(state, new Map()).getOrInsert(claim, new Map(this.#reads));
    return truth;
  }

  repeat<T>(claim: number, state: State, explain: () => T): T {
    this.#repeated = this.#kept.get(state)?.get(claim);
    try {
      return explain();
    } finally {
      this.#repeated = undefined;
    }
  }
}
