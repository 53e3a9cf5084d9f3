import type { Trace } from "../../../core/contracts/result.js";
import type { State } from "../../../core/interpreter/semantics/frame.js";

/** The states before those that a very long trace describes. */
export const omittedStates = new WeakMap<Trace["states"], readonly State[]>();
