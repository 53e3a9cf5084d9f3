/* The options of the translator. */
import type { Diagnostic } from "../../core/base/diagnostic.js";
import { ignoredOptions } from "./errors.js";

export interface PlusCalOptions {
  /** From `-wf`, `-sf`, `-wfNext` or `-nof`. */
  readonly fairness?: "wf" | "sf" | "wfNext" | "nof";
  readonly termination?: boolean;
  /** Adds the missing labels. */
  readonly label?: boolean;
  /** Adds the missing labels, and lists them. */
  readonly reportLabels?: boolean;
  readonly labelRoot?: string;
  readonly lineWidth?: number;
  readonly noDoneDisjunct?: boolean;
  readonly nocfg?: boolean;
  /** Keeps no copy of the old file. */
  readonly noold?: boolean;
  readonly version?: string;
}

const FAIRNESS = ["wf", "sf", "wfNext", "nof"] as const;
const SWITCHES = ["termination", "label", "noDoneDisjunct"];

/** Returns the meaning of one option, or a hint if it is wrong. `next` reads its value. */
function readOption(word: string, next: () => string, earlier: PlusCalOptions): PlusCalOptions | string {
  const name = word.replace(/^-/, "");
  const fairness = FAIRNESS.find((each) => each === name);
  if (fairness !== undefined) return earlier.fairness ? `give only one of ${FAIRNESS.join(", ")}` : { fairness };
  if (SWITCHES.includes(name)) return { [name]: true };
  if (word === "-nocfg" || word === "-noold") return { [name]: true };
  const value = next();
  if (name === "labelRoot") return /^[a-z]\w*$/i.test(value) ? { labelRoot: value } : "write `labelRoot NAME`";
  if (name === "version") return /^\d\.\d+$/.test(value) ? { version: value } : "write a version such as `1.5`";
  if (word === "-lineWidth")
    return /^\d+$/.test(value) && Number(value) >= 60 ? { lineWidth: Number(value) } : "write a width of at least 60";
  return `the options are ${[...FAIRNESS, ...SWITCHES].join(", ")}, labelRoot, version, -lineWidth, -nocfg and -noold`;
}

function withDefaultFairness(options: PlusCalOptions): PlusCalOptions {
  return options.termination && options.fairness === undefined ? { ...options, fairness: "wf" } : options;
}

/** Adds the first `PlusCal options (…)` of a file to the given options. Like `pcal.trans`, it stops at a wrong one. */
export function readOptions(
  text: string,
  start: number,
  given: PlusCalOptions,
): { readonly options: PlusCalOptions; readonly warnings: readonly Diagnostic[] } {
  const outer = withDefaultFairness(given);
  const head = /(?<!\S)PlusCal\s+options\b\s*/.exec(text);
  if (head === null || text[head.index + head[0].length] !== "(") return { options: outer, warnings: [] };
  const pattern = /[^\s,)]+|\)/g;
  pattern.lastIndex = head.index + head[0].length + 1;
  const next = (): string => pattern.exec(text)?.[0] ?? ")";
  let own: PlusCalOptions = {};
  for (let word = next(); word !== ")"; word = next()) {
    const end = start + pattern.lastIndex;
    const option = readOption(word, next, own);
    if (typeof option === "string")
      return { options: { ...outer, ...own }, warnings: [ignoredOptions({ start: end - word.length, end }, option)] };
    own = { ...own, ...option };
  }
  return { options: withDefaultFairness({ ...outer, ...own }), warnings: [] };
}
