import { setFlagsFromString } from "node:v8";
import { isSwitchedOff } from "../../base/shortcuts.js";

/*
 * A check of TLA+ runs much JavaScript only for a moment: it makes closures, samples states and lowers the spec. By
 * default, optimising takes up to 40 % of the processor time of a check of a few seconds. The flags hold for the whole
 * process, so the library does not set them.
 */

/** The V8 of Node 20. Later ones have other flags. */
const TUNED_RELEASE = "11.3.";

const TUNED_FLAGS = "--interrupt-budget=300000 --max-inlined-bytecode-size-cumulative=300";
const DEFAULT_FLAGS = "--interrupt-budget=67584 --max-inlined-bytecode-size-cumulative=920";

/** Lets V8 optimise later and inline less during some work. Keeps the flags of a Node that was started with any. */
export async function withLessOptimising<T>(work: () => Promise<T>): Promise<T> {
  const isKnown = process.versions.v8.startsWith(TUNED_RELEASE) && process.execArgv.length === 0;
  if (!isKnown || isSwitchedOff("v8-flags")) return work();
  setFlagsFromString(TUNED_FLAGS);
  try {
    return await work();
  } finally {
    // The next run accepts only bytecode that was saved with the defaults.
    setFlagsFromString(DEFAULT_FLAGS);
  }
}
