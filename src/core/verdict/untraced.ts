import type { Engine } from "../contracts/engine.js";
import type { CheckResult, FaultResult } from "../contracts/result.js";

/*
 * A trace can take far more time and memory than the search that has found it. So each search announces its failures
 * before it describes them. A check that is stopped in between reports these, without their traces.
 */

/** Its claims have no trace, and its errors an empty one. */
export type Untraced = Pick<CheckResult, "claims" | "faults">;

const listeners = new WeakMap<object, ((found: Untraced) => void) | undefined>();

/** Sets the listener for the failures that this engine is about to describe. They must be those of the spec itself. */
export function watchFailures<S>(engine: Engine<S>, listener: ((found: Untraced) => void) | undefined): void {
  listeners.set(engine, listener);
}

export function announce<S>(engine: Engine<S>, found: Untraced | undefined): void {
  if (found !== undefined) listeners.get(engine)?.(found);
}

/** Returns the `onDecided` of a search whose failures count, but whose end is not that of the check. */
export function onlyFailures(onDecided: ((found?: Untraced) => void) | undefined): typeof onDecided {
  return onDecided && ((found) => found && onDecided(found));
}

/** False also for an error in `Init` or in a postcondition, whose trace is described and has no state. */
export function isUntraced({ trace }: FaultResult): boolean {
  return trace.variables.length === 0 && trace.states.length === 0 && trace.language === undefined;
}
