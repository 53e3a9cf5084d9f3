import type { Trace } from "../../engine/result.js";
import type { State } from "../../typed/interpreter/semantics/frame.js";

/** The states before those that a very long trace describes. */
export const omittedStates = new WeakMap<Trace["states"], readonly State[]>();
