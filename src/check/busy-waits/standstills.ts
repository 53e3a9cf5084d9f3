import type { Counts } from "../../engine/result.js";

/** `SearchCounters.hasStandstill`, by the counts of a result. It is not stored, so a restored result has none. */
export const standstills = new WeakMap<Counts, boolean | undefined>();
