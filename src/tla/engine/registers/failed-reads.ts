import type { Truth } from "../../../core/contracts/transition-system.js";
import type { Value } from "../../values/index.js";
import type { State } from "../state.js";

type Read = readonly [site: number, key: Value, value: Value];

/** The values by key, and by the offset of the call. */
type Reads = Map<Value, Map<number, Value>>;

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
  #log: Read[] | undefined;
  #repeated: Reads | undefined;

  read(key: Value, get: () => Value): Value {
    const value = this.#repeated?.get(key)?.get(this.site) ?? get();
    this.#log?.push([this.site, key, value]);
    return value;
  }

  record(claim: number, state: State, evaluate: () => Truth): Truth {
    this.#log = [];
    const truth = evaluate();
    if (truth === false) this.#kept.getOrInsert(state, new Map()).getOrInsert(claim, repeatable(this.#log));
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

/** Leaves out a key if one call has given several values for it. Its other calls would not fit those of that call. */
function repeatable(log: readonly Read[]): Reads {
  const reads: Reads = new Map();
  const varying = log.filter(
    ([site, key, value]) => reads.getOrInsert(key, new Map()).getOrInsert(site, value) !== value,
  );
  for (const [, key] of varying) reads.delete(key);
  return reads;
}
