import { setFlagsFromString } from "node:v8";
import { isSwitchedOff } from "../../base/shortcuts.js";

/*
 * A check of TLA+ runs much JavaScript only for a moment: it makes closures, samples states and lowers the spec. By
 * default, optimising takes up to 40 % of the processor time of a check of a few seconds. A flag holds for the whole
 * process, so the library sets none. Less inlining would save more, but slows long searches by a tenth.
 */

/** The V8 of Node 20. Later ones have other flags. */
const TUNED_RELEASE = "11.3.";

const BUDGETS = {
  javascript: { flag: "--interrupt-budget", tuned: 500_000, usual: 67_584 },
  // Most of Z3's 35 MB never runs or runs briefly. By default, V8 optimises it for longer than a small proof takes.
  solver: { flag: "--wasm-tiering-budget", tuned: 100_000_000, usual: 1_800_000 },
};

/** Lets V8 optimise later during some work. Keeps the flags of a Node that was started with any. */
export async function withLessOptimising<T>(
  work: () => Promise<T>,
  code: keyof typeof BUDGETS = "javascript",
): Promise<T> {
  const isKnown = process.versions.v8.startsWith(TUNED_RELEASE) && process.execArgv.length === 0;
  if (!isKnown || isSwitchedOff("v8-flags")) return work();
  const { flag, tuned, usual } = BUDGETS[code];
  setFlagsFromString(`${flag}=${tuned}`);
  try {
    return await work();
  } finally {
    // The next run accepts only bytecode that was saved with the defaults.
    setFlagsFromString(`${flag}=${usual}`);
  }
}
