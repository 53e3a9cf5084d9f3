import type { Truth } from "../../../core/contracts/transition-system.js";
import type { Value } from "../../values/index.js";
import type { State } from "../state.js";

/** By the offset of a call and its key: the value, or undefined if the call has given several. */
type Reads = Map<string, Value | undefined>;

/**
 * Keeps what `TLCGet` gave to a claim that failed. Its explanation comes later, when the counts and registers have
 * moved on, and evaluates each `TLCSet` of the claim several times.
 */
export class FailedReads {
  /** The offset of the call that is being evaluated. */
  site = 0;
  /** By the state, or the successor of the step, and by the claim. */
  readonly #kept = new WeakMap<State, Map<number, Reads>>();
  /** The reads of the claim that is being evaluated, in their order. */
  #log: [site: number, key: Value, value: Value][] | undefined;
  #repeated: Reads | undefined;

  read(key: Value, get: () => Value): Value {
    const value = this.#repeated?.get(`${this.site} ${key}`) ?? get();
    this.#log?.push([this.site, key, value]);
    return value;
  }

  record(claim: number, state: State, evaluate: () => Truth): Truth {
    this.#log = [];
    const truth = evaluate();
    if (truth === false) {
      const reads: Reads = new Map();
      for (const [site, key, value] of this.#log)
        if (reads.getOrInsert(`${site} ${key}`, value) !== value) reads.set(`${site} ${key}`, undefined);
      this.#kept.getOrInsert(state, new Map()).getOrInsert(claim, reads);
    }
    this.#log = undefined;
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
