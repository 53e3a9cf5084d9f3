import type { Counts } from "../../engine/result.js";
import type { Standstill } from "../../engine/search-counters.js";

/** `SearchCounters.standstill`, by the counts of a result. `SearchLog` stores it beside the result. */
export const standstills = new WeakMap<Counts, Standstill>();
