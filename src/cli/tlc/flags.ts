import { delimiter } from "node:path";
import { quoteForShell } from "../../core/base/advised-command.js";
import { countCores } from "../../node/free-memory.js";
import { MAX_WORKERS } from "../option-values.js";
import { bytesOf } from "../supervisor/byte-size.js";

export const TRACE_FORMATS = ["json", "tlc", "tla", "tlcplain", "tlcaction", "tlctespec", "dot"] as const;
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
  /** Expressions. */
  readonly invariants: string[];
  readonly postconditions: { readonly module: string; readonly name: string }[];
  /** The file of `-loadTrace`. */
  loadedTrace?: string;
  userFile?: string;
  metadir?: string;
  /** `dot`: its options, if the graph is written. */
  dump?: { readonly file: string; readonly dot: readonly string[] | undefined };
  readonly traceFiles: { readonly format: TraceFormat; readonly file: string }[];
  /** `runs`: for each worker. `file`: the start of the file name of each run. */
  simulation?: { readonly runs: number | undefined; readonly file: string | undefined };
  /** True if a simulation checks only the successor that it takes. */
  isGenerating?: boolean;
  /** The most steps of a simulated run. */
  depth: number;
  seed?: number;
  isNewestFirst?: boolean;
  /** True if `-continue` prints only the first violation of each claim, which needs less memory. */
  isFirstOnly?: boolean;
  readonly warnings: string[];
  /** The first flag that is not supported. Its advice needs the files, which may come later. */
  refused?: { readonly flag: string; readonly instead: Instead };
}

/** A command line that cannot be honoured. */
export class FlagError extends Error {}

const SWITCHES = ["-deadlock", "-continue", "-difftrace", "-nowarning", "-tool", "-view"] as const;
type Switch = (typeof SWITCHES)[number] | "-coverage";

/** These change no result. */
const IGNORED = /^(-modelcheck|-cleanup|-gzip|-terse|-debug|-noGenerateSpecTE(Bin)?|-noTE(Bin)?|tlc2\.TLC)$/i;
const IGNORED_OF_JAVA = [
  /^-(X.+|(ms|ss)\d+\w?|server|client|d64|showversion|(verbose|[ed]s?a|(en|dis)able(system)?assertions)(:.*)?)$/,
  /^-(agentlib:|javaagent:|-add-(opens|exports|modules)=|-enable-|-illegal-|-sun-misc-)/,
];
const IGNORED_WITH_TEXT = ["-teSpecOutDir", "-jar", "--add-opens", "--add-exports", "--add-modules"];
const IGNORED_WITH_NUMBER = ["-fp", "-fpbits", "-fpmem", "-checkpoint", "-aril", "-maxSetSize"];

/** The other programs in tla2tools.jar, like `tla2tex.TLA`. */
const OTHER_CLASS = /^(tlc2|tla2tex|tla2sany|pcal)\.(?!tla$)[\w.]+$/;

/** A command of Everystep, its options, and what it does. */
type Instead = readonly [command: string, options: string, effect: string];

/** The flags of TLC that are refused, each with what to do instead, given its value. */
const REFUSED = new Map<string, (value: string) => Instead>([
  ["-recover", () => ["check", " --checkpoint search.checkpoint", "saves a search that `--resume` continues"]],
  ["-dfid", (depth) => ["check", ` --max-depth ${quoteForShell(depth)}`, "limits the depth"]],
  ["-debugger", () => ["step", "", "walks through the spec"]],
  ["-messagesaserrors", () => ["check", " --strict", "fails on findings"]],
]);
const DUMP_INSTEAD: Instead = ["graph", " --format json", "writes the states and steps"];

const QUEUE = "tlc2.tool.queue.IStateQueue";

const DOT_OPTIONS = ["dot", "actionlabels", "colorize", "constrained", "strict", "snapshot", "stuttering"];

/** Like `parseFlags`, for a part of a command line. It adds what Java takes from the environment. */
export function parseWords(args: readonly string[]): TlcFlags {
  const flags: TlcFlags = {
    module: "",
    workers: 1,
    library: [],
    allowWrite: [],
    classPath: [],
    switches: new Set(),
    suppressed: new Set(),
    invariants: [],
    postconditions: [],
    traceFiles: [],
    depth: 100,
    warnings: [],
  };
  const before = ["JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS"].flatMap(javaFlagsIn);
  for (const rest of [before, [...args], javaFlagsIn("_JAVA_OPTIONS")])
    for (let word = rest.shift(); word !== undefined; word = rest.shift()) readWord(word, rest, flags);
  if (flags.classPath.length === 0) flags.classPath.push(...(process.env.CLASSPATH?.split(delimiter) ?? []));
  return flags;
}

/** Returns the properties, the heap size and the class path in a variable that Java adds to its arguments. */
function javaFlagsIn(variable: string): string[] {
  const quoted = process.env[variable]?.match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? [];
  const words = quoted.map((word) => word.replace(/"([^"]*)"|'([^']*)'/g, "$1$2"));
  const isPathFlag = (word = ""): boolean => /^-(cp|classpath|-class-path)$/.test(word);
  return words.filter(
    (word, at) => /^-(D|Xmx|-class-path=)/.test(word) || isPathFlag(word) || isPathFlag(words[at - 1]),
  );
}

/** @throws FlagError */
export function parseFlags(args: readonly string[]): TlcFlags {
  const flags = parseWords(args);
  if (flags.module === "") throw new FlagError("the module is missing");
  if (flags.simulation !== undefined && flags.dump !== undefined) refuse(flags, "-dump with -simulate", DUMP_INSTEAD);
  if (flags.simulation !== undefined && flags.switches.has("-continue"))
    refuse(flags, "-continue with -simulate", ["check", " --continue", "goes on after a violation"]);
  if (flags.isGenerating && flags.simulation === undefined)
    throw new FlagError("`-Dtlc2.tool.impl.Tool.probabilistic=true` needs `-simulate`");
  return flags;
}

function refuse(flags: TlcFlags, flag: string, instead: Instead): void {
  flags.refused ??= { flag, instead };
}

/** The invariant that TLC makes of `-invlevel`. */
function levelBelow(limit: number): string {
  return `LET _T == INSTANCE TLC _N == INSTANCE Naturals IN _N!<(_T!TLCGet("level"), ${limit})`;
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
  const instead = REFUSED.get(lowerCase);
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
  else if (word === "-simulate" || word === "-generate") {
    flags.simulation = simulationOf(/^\w+=/.test(rest[0] ?? "") ? text() : "", flags.warnings);
    flags.isGenerating ||= word === "-generate";
  } else if (word === "-inv") flags.invariants.push(text());
  else if (word === "-invlevel") flags.invariants.push(levelBelow(Number(matching(/^\d+$/, "a number of states"))));
  else if (lowerCase === "-postcondition") {
    const [module = "", name = ""] = matching(/^\w+!\w+$/, "the form `Module!Operator`").split("!");
    flags.postconditions.push({ module, name });
  } else if (lowerCase === "-loadtrace") {
    matching(/^(json|tlc)$/i, "the format `json` or `tlc`");
    flags.loadedTrace = text();
  } else if (word === "-generateSpecTE") {
    if (rest[0] === "nomonolith") text();
    flags.warnings.push("`-generateSpecTE` writes no module. `-dumpTrace tlcTESpec FILE` writes a simpler one.");
  } else if (word === "-metadir") flags.metadir = text();
  else if (word === "-dump" && rest[0]?.startsWith("class,")) refuse(flags, `-dump ${text()}`, DUMP_INSTEAD);
  else if (word === "-dump") flags.dump = dumpOf(/^dot(,|$)/.test(rest[0] ?? "") ? text() : undefined, text());
  else if (lowerCase === "-dumptrace") addTraceFile(text().toLowerCase(), text(), flags);
  else if (["-cp", "-classpath", "--class-path"].includes(word)) flags.classPath.unshift(...text().split(delimiter));
  else if (word.startsWith("--class-path=")) rest.unshift("-cp", word.slice(word.indexOf("=") + 1));
  else if (/^-X?mx/.test(word)) flags.memory = heapSizeOf(word);
  else if (word.startsWith("-D")) readProperty(word, flags);
  else if (IGNORED_WITH_TEXT.includes(word)) text();
  else if (IGNORED_WITH_NUMBER.includes(word)) matching(/^-?[\d.]+$/, "a number");
  else if (instead !== undefined) {
    const hasValue = word !== "-debugger" || /port=|suspend|halt/.test(rest[0] ?? "");
    refuse(flags, word, instead(hasValue ? text() : ""));
  } else if ([IGNORED, ...IGNORED_OF_JAVA].some((pattern) => pattern.test(word))) return;
  else if (OTHER_CLASS.test(word)) throw unsupported(word, "run this class with Java itself");
  else if (word.startsWith("-")) throw new FlagError(`unrecognized option: ${word}`);
  else if (flags.module !== "") throw new FlagError(`there are two modules, \`${flags.module}\` and \`${word}\``);
  else flags.module = word;
}

function simulationOf(options: string, warnings: string[]): NonNullable<TlcFlags["simulation"]> {
  const given = options.split(",").filter((option) => option !== "");
  const other = given.find((option) => !/^(num=[1-9]\d*|file=.+|stats=(basic|full)|sched=\w+)$/.test(option));
  if (other !== undefined) throw unsupported(`-simulate ${other}`, "the options are `num=N` and `file=NAME`");
  const valueAfter = (key: string) => given.findLast((option) => option.startsWith(key))?.slice(key.length);
  if (valueAfter("stats=")) warnings.push("`stats=` writes no graph of the actions. `-coverage 1` counts them.");
  if (valueAfter("sched=")?.startsWith("rl")) warnings.push("`sched=` is ignored: each action is drawn at random.");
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
  if (format === undefined) throw unsupported(`-dumpTrace ${name}`, `the formats are ${TRACE_FORMATS.join(", ")}`);
  flags.traceFiles.push({ format, file });
}

function heapSizeOf(word: string): number {
  const [, amount, unit = ""] = /^-x?mx(\d{1,15})([kmgt]?)$/.exec(word.toLowerCase()) ?? [];
  if (amount === undefined) throw new FlagError(`\`${word}\` needs a size, as in \`-Xmx4g\``);
  return Math.min(Number.MAX_SAFE_INTEGER / 2, bytesOf(amount, unit));
}

/** Most properties tune Java or the data structures of TLC. */
function readProperty(word: string, flags: TlcFlags): void {
  const [, name = "", value = ""] = /^-D([^=]*)=?(.*)$/s.exec(word) ?? [];
  if (name === "TLA-Library") flags.library.unshift(...value.split(delimiter).filter((folder) => folder !== ""));
  else if (name === QUEUE) flags.isNewestFirst = value === "StateDeque";
  else if (name === "tlc2.TLC.stopAfter" && Number(value) > 0) flags.seconds = Number(value);
  else if (name === "tlc2.tool.impl.Tool.probabilistic") flags.isGenerating ||= value === "true";
  else if (name === "tlc2.overrides.TLCOverrides" && value !== name) throw unsupported(word, "no Java code is run");
}
