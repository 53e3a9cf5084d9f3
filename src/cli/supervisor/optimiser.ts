import { setFlagsFromString } from "node:v8";
import { isSwitchedOff } from "../../base/shortcuts.js";

/*
 * A check of TLA+ runs much JavaScript only for a moment: it makes closures, samples states and lowers the spec. By
 * default, optimising takes up to 40 % of the processor time of a check of a few seconds. A flag holds for the whole
 * process, so the library sets none. Less inlining would save more, but slows long searches by a tenth.
 */

/** The V8 of Node 20. Later ones have other flags. */
const TUNED_RELEASE = "11.3.";

const TUNED_FLAG = "--interrupt-budget=500000";
const DEFAULT_FLAG = "--interrupt-budget=67584";

/** Lets V8 optimise later during some work. Keeps the flags of a Node that was started with any. */
export async function withLessOptimising<T>(work: () => Promise<T>): Promise<T> {
  const isKnown = process.versions.v8.startsWith(TUNED_RELEASE) && process.execArgv.length === 0;
  if (!isKnown || isSwitchedOff("v8-flags")) return work();
  setFlagsFromString(TUNED_FLAG);
  try {
    return await work();
  } finally {
    // The next run accepts only bytecode that was saved with the defaults.
    setFlagsFromString(DEFAULT_FLAG);
  }
}
