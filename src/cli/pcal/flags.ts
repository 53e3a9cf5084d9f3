import type { PlusCalOptions } from "../../features/assembly/languages.js";
import { type CallError, callError } from "../../node/errors.js";

export interface PcalFlags extends PlusCalOptions {
  /** The path of the module, without its ending. */
  readonly stem: string;
  readonly unixEOL?: boolean;
}

const FAIRNESS = ["wf", "sf", "wfNext", "nof"] as const;
const SWITCHES = [
  "-termination",
  "-noDoneDisjunct",
  "-nocfg",
  "-noold",
  "-label",
  "-reportLabels",
  "-unixEOL",
  "-debug",
];

/** @throws CallError */
export function parseFlags(args: readonly string[]): PcalFlags {
  const rest = [...args];
  const files: string[] = [];
  let flags: PlusCalOptions = {};
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    if (word.startsWith("-")) flags = { ...flags, ...parseFlag(word, rest, flags) };
    else files.push(word);
  }
  const [file] = files;
  if (file === undefined || files.length > 1) throw wrongCall("`everystep pcal` needs exactly one module");
  return { ...flags, ...(flags.reportLabels && { label: true }), stem: file.replace(/\.tla$/i, "") };
}

/** Removes the value of the flag from `rest`. */
function parseFlag(flag: string, rest: string[], earlier: PlusCalOptions): PlusCalOptions {
  const value = (form: RegExp, what: string): string => {
    const found = rest.shift() ?? "";
    if (!form.test(found)) throw wrongCall(`\`${flag}\` needs ${what}`);
    return found;
  };
  if (SWITCHES.includes(flag)) return { [flag.slice(1)]: true };
  if (flag === "-labelRoot") return { labelRoot: value(/^\w*[a-zA-Z]\w*$/, "a name") };
  if (flag === "-lineWidth") return { lineWidth: Number(value(/^([6-9]\d|[1-9]\d{2,8})$/, "a number from 60")) };
  if (flag === "-version") return { version: value(/^\d+(\.\d+)?$/, "a version of PlusCal, like 1.5") };
  const fairness = FAIRNESS.find((name) => flag === `-${name}`);
  if (fairness === undefined) throw wrongCall(`\`everystep pcal\` has no flag \`${flag}\``);
  if (earlier.fairness !== undefined) throw wrongCall(`\`-${earlier.fairness}\` and \`${flag}\` both choose fairness`);
  return { fairness };
}

function wrongCall(message: string): CallError {
  return callError("E1432", message, "`everystep pcal --help` lists the flags");
}
