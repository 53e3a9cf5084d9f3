import { delimiter } from "node:path";
import { countCores } from "../../node/free-memory.js";
import { MAX_WORKERS } from "../option-values.js";

export const TRACE_FORMATS = ["json", "tla", "tlcplain", "dot"] as const;
export type TraceFormat = (typeof TRACE_FORMATS)[number];

export interface TlcFlags {
  module: string;
  config?: string;
  workers: number;
  /** Bytes. */
  memory?: number;
  seconds?: number;
  /** True if temporal properties are checked only after the search. */
  isTemporalAtEnd?: boolean;
  /** Folders with modules. */
  readonly library: string[];
  readonly allowWrite: string[];
  readonly classPath: string[];
  readonly switches: Set<Switch>;
  readonly suppressed: Set<number>;
  userFile?: string;
  /** `dot`: its options, if the graph is written. */
  dump?: { readonly file: string; readonly dot: readonly string[] | undefined };
  readonly traceFiles: { readonly format: TraceFormat; readonly file: string }[];
  /** `runs`: for each worker. `file`: the start of the file name of each run. */
  simulation?: { readonly runs: number | undefined; readonly file: string | undefined };
  /** The most steps of a simulated run. */
  depth: number;
  seed?: number;
  isNewestFirst?: boolean;
  /** True if `-continue` prints only the first violation of each claim, which needs less memory. */
  isFirstOnly?: boolean;
  readonly warnings: string[];
}

/** A command line that cannot be honoured. */
export class FlagError extends Error {}

const SWITCHES = ["-deadlock", "-continue", "-difftrace", "-nowarning", "-tool", "-view"] as const;
type Switch = (typeof SWITCHES)[number] | "-coverage";

/** These change no result. */
const IGNORED = /^(-modelcheck|-cleanup|-gzip|-terse|-debug|-noGenerateSpecTE(Bin)?|-noTE(Bin)?|tlc2\.TLC)$/i;
const IGNORED_OF_JAVA = /^(-X.+|-(ea|da)(:.*)?|-server|-client|-verbose:.+|--add-(opens|exports|modules)=.+)$/;
const IGNORED_WITH_TEXT = ["-metadir", "-teSpecOutDir", "-jar", "--add-opens", "--add-exports"];
const IGNORED_WITH_NUMBER = ["-fp", "-fpbits", "-fpmem", "-checkpoint", "-aril", "-maxSetSize"];

/** The flags of TLC that are refused, each with what to do instead. */
const REFUSED: ReadonlyMap<string, string> = new Map([
  ["-recover", "`everystep check --checkpoint FILE` saves and resumes a search"],
  ["-dfid", "`everystep check --max-depth N` limits the depth"],
  ["-generate", "use `-simulate`"],
  ["-generatespecte", "`-dumpTrace json FILE` writes the counterexample"],
  ["-loadtrace", "`everystep step --from RUN` replays a saved run"],
  ["-debugger", "`everystep step` walks through a spec"],
  ["-inv", "define the invariant in the module, and list it in the configuration"],
  ["-invlevel", "`everystep check --max-depth N` limits the depth"],
  ["-postcondition", "list it under `POSTCONDITION` in the configuration"],
  ["-messagesaserrors", "`everystep check --strict` fails on findings"],
  ["pcal.trans", "`everystep pcal` translates an algorithm"],
]);

const QUEUE = "tlc2.tool.queue.IStateQueue";

const DOT_OPTIONS = ["dot", "actionlabels", "colorize", "constrained", "strict", "snapshot"];

/** Like `parseFlags`, for a part of a command line. */
export function parseWords(args: readonly string[]): TlcFlags {
  const flags: TlcFlags = {
    module: "",
    workers: 1,
    library: [],
    allowWrite: [],
    classPath: [],
    switches: new Set(),
    suppressed: new Set(),
    traceFiles: [],
    depth: 100,
    warnings: [],
  };
  const rest = [...args];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) readWord(word, rest, flags);
  return flags;
}

/** Returns the choice of a queue from a variable that Java adds to its arguments. */
function queueFlagsIn(variable: string): readonly string[] {
  const words = (process.env[variable] ?? "").replace(/["']/g, "").split(/\s+/);
  return words.filter((word) => word.startsWith(`-D${QUEUE}=`));
}

/** @throws FlagError */
export function parseFlags(args: readonly string[]): TlcFlags {
  const flags = parseWords([...["JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS"].flatMap(queueFlagsIn), ...args]);
  for (const word of queueFlagsIn("_JAVA_OPTIONS")) readProperty(word, flags);
  if (flags.module === "") throw new FlagError("the module is missing");
  if (flags.simulation !== undefined && flags.dump !== undefined) throw unsupported("-dump with -simulate");
  if (flags.simulation !== undefined && flags.switches.has("-continue")) throw unsupported("-continue with -simulate");
  return flags;
}

export function unsupported(flag: string, hint?: string): FlagError {
  return new FlagError(`\`${flag}\` is not supported${hint === undefined ? "" : `: ${hint}`}`);
}

/** Reads a word, and takes its values from `rest`. */
function readWord(word: string, rest: string[], flags: TlcFlags): void {
  const text = (): string => {
    const value = rest.shift();
    if (value === undefined) throw new FlagError(`\`${word}\` needs a value`);
    return value;
  };
  const matching = (pattern: RegExp, what: string): string => {
    const value = text();
    if (!pattern.test(value)) throw new FlagError(`\`${word}\` needs ${what}, not \`${value}\``);
    return value;
  };
  const lowerCase = word.toLowerCase();
  const known = SWITCHES.find((each) => each === word);
  if (known !== undefined) flags.switches.add(known);
  else if (word === "-config") flags.config = text();
  else if (word === "--allow-write") flags.allowWrite.push(text());
  else if (word === "-workers") {
    const value = matching(/^(auto|[1-9]\d*)$/i, "a positive number or `auto`");
    flags.workers = Math.min(MAX_WORKERS, Number(value) || countCores());
  } else if (word === "-coverage") {
    matching(/^\d+$/, "a number of minutes");
    flags.switches.add("-coverage");
  } else if (word === "-suppressMessages") {
    for (const code of matching(/^\d+(,\d+)*$/, "codes").split(",")) flags.suppressed.add(Number(code));
  } else if (word === "-userFile") flags.userFile = text();
  else if (word === "-lncheck") flags.isTemporalAtEnd = /final/i.test(text());
  else if (word === "-depth") flags.depth = Number(matching(/^([1-9]\d*|-1)$/, "a positive number"));
  else if (word === "-seed") flags.seed = Number(BigInt.asUintN(32, BigInt(matching(/^-?\d+$/, "an integer"))));
  else if (word === "-simulate") flags.simulation = simulationOf(/^\w+=/.test(rest[0] ?? "") ? text() : "");
  else if (word === "-dump") flags.dump = dumpOf(/^(dot|class)(,|$)/.test(rest[0] ?? "") ? text() : undefined, text());
  else if (lowerCase === "-dumptrace") addTraceFile(text().toLowerCase(), text(), flags);
  else if (["-cp", "-classpath", "--class-path"].includes(word)) flags.classPath.push(...text().split(delimiter));
  else if (word.startsWith("-Xmx")) flags.memory = heapSizeOf(word);
  else if (word.startsWith("-D")) readProperty(word, flags);
  else if (IGNORED_WITH_TEXT.includes(word)) text();
  else if (IGNORED_WITH_NUMBER.includes(word)) matching(/^-?[\d.]+$/, "a number");
  else if (REFUSED.has(lowerCase)) throw unsupported(word, REFUSED.get(lowerCase));
  else if (IGNORED.test(word) || IGNORED_OF_JAVA.test(word)) return;
  else if (word.startsWith("-")) throw new FlagError(`unrecognized option: ${word}`);
  else if (flags.module !== "") throw new FlagError(`there are two modules, \`${flags.module}\` and \`${word}\``);
  else flags.module = word;
}

function simulationOf(options: string): NonNullable<TlcFlags["simulation"]> {
  const given = options.split(",").filter((option) => option !== "");
  const other = given.find((option) => !/^(num=[1-9]\d*|file=.+)$/.test(option));
  if (other !== undefined) throw unsupported(`-simulate ${other}`, "the options are `num=N` and `file=NAME`");
  const valueAfter = (key: string) => given.findLast((option) => option.startsWith(key))?.slice(key.length);
  const [runs, file] = [valueAfter("num="), valueAfter("file=")];
  if (file !== undefined && runs === undefined)
    throw new FlagError(`\`file=\` needs a number of runs: \`file=${file},num=10\``);
  return { runs: runs === undefined ? undefined : Number(runs), file };
}

function dumpOf(options: string | undefined, file: string): NonNullable<TlcFlags["dump"]> {
  const dot = options?.toLowerCase().split(",");
  const other = dot?.find((option) => !DOT_OPTIONS.includes(option));
  if (other !== undefined) throw unsupported(`-dump ${other}`, `the options are ${DOT_OPTIONS.join(", ")}`);
  const ending = dot === undefined ? ".dump" : ".dot";
  return { file: file.endsWith(ending) ? file : file + ending, dot };
}

function addTraceFile(name: string, file: string, flags: TlcFlags): void {
  const format = TRACE_FORMATS.find((each) => each === name);
  if (format !== undefined) flags.traceFiles.push({ format, file });
  // VS Code always passes this one. Only TLC can read such a file.
  else if (name === "tlc") flags.warnings.push("`-dumpTrace tlc` writes no file, because its format is that of Java.");
  else throw unsupported(`-dumpTrace ${name}`, `the formats are ${TRACE_FORMATS.join(", ")}`);
}

function heapSizeOf(word: string): number {
  const [, amount, unit = ""] = /^-xmx(\d{1,15})([kmgt]?)$/.exec(word.toLowerCase()) ?? [];
  if (amount === undefined) throw new FlagError(`\`${word}\` needs a size, as in \`-Xmx4g\``);
  return Math.min(Number.MAX_SAFE_INTEGER / 2, Number(amount) * 1024 ** ["", "k", "m", "g", "t"].indexOf(unit));
}

/** Most properties tune Java or the data structures of TLC. */
function readProperty(word: string, flags: TlcFlags): void {
  const [, name = "", value = ""] = /^-D([^=]*)=?(.*)$/s.exec(word) ?? [];
  if (name === "TLA-Library") flags.library.push(...value.split(delimiter).filter((folder) => folder !== ""));
  else if (name === QUEUE) flags.isNewestFirst = value === "StateDeque";
  else if (name === "tlc2.TLC.stopAfter" && Number(value) > 0) flags.seconds = Number(value);
  else if (name === "tlc2.tool.impl.Tool.probabilistic" && value === "true") throw unsupported(word);
  else if (name === "tlc2.overrides.TLCOverrides" && value !== name) throw unsupported(word, "no Java code is run");
}
