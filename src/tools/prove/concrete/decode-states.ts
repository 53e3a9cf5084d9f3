import { unlessThrown } from "../../../core/base/unless-thrown.js";
import { State } from "../../../core/interpreter/semantics/frame.js";
import type { System } from "../encode/encode.js";
import type { SymbolicState } from "../encode/system.js";
import type { Solution } from "../solver/session.js";
import type { Term } from "../terms/term.js";

/** Returns undefined if a value is too large for the interpreter. */
export function decodeStates(
  system: System,
  states: readonly SymbolicState[],
  solution: Solution,
  integers: readonly number[],
): State[] | undefined {
  const valuation = { evaluate: (term: Term) => solution.value(term), integers };
  return unlessThrown([RangeError], () => states.map((state) => new State(system.decodeState(state, valuation))));
}
