import { existsSync } from "node:fs";
import { resolve } from "node:path";
import type { Diagnostic } from "../../core/base/diagnostic.js";
import { locationOf } from "../../core/base/module-location.js";
import type { Source } from "../../core/base/source.js";
import { loadTla } from "../../features/assembly/languages.js";
import { orCallError } from "../../node/errors.js";
import { readVersion } from "../../node/version.js";
import { readSpec } from "../read-spec.js";
import { FlagError, parseWords, type TlcFlags, unsupported } from "./flags.js";
import { describe, moduleFinder } from "./load.js";
import { formatLocation, type Messages } from "./messages.js";

/* `everystep tlc tla2sany.SANY`: reads modules, with the lines and exit statuses of SANY. */

export const SANY = /^tla2sany\.(drivers\.)?SANY$/;

const FATAL = 255;
const SEMANTIC_ERROR = 4;

/** The first three turn off the semantic analysis, the check of levels, and linting. */
const SWITCHES = ["-s", "-l", "-g", "-stat", "-error-codes"];

interface SanyFlags {
  readonly java: TlcFlags;
  readonly switches: ReadonlySet<string>;
  readonly files: readonly string[];
}

export async function runSany(args: readonly string[], out: Messages): Promise<number> {
  try {
    const flags = parseSanyFlags(args);
    for (const file of flags.files) {
      out.line(`\n****** SANY2 replaced by Everystep ${readVersion()}\n`);
      const status = await analyse(file, flags, out);
      if (status !== 0) return status;
    }
    return 0;
  } catch (error) {
    if (!(error instanceof FlagError)) throw error;
    out.line(`Error: ${error.message}\n\`everystep tlc --help\` lists the flags.`);
    return FATAL;
  }
}

function parseSanyFlags(args: readonly string[]): SanyFlags {
  const at = args.findIndex((word) => SANY.test(word));
  const java = parseWords(args.slice(0, at));
  if (java.module !== "") throw new FlagError(`\`${java.module}\` must come after \`${args[at]}\``);
  const rest = args.slice(at + 1);
  const switches = new Set<string>();
  while (rest[0]?.startsWith("-")) {
    const word = rest.shift() ?? "";
    const name = word.toLowerCase();
    if (SWITCHES.includes(name)) switches.add(name);
    else if (name === "-suppressmessages") rest.shift();
    else throw unsupported(word);
  }
  if (rest.length === 0) throw new FlagError("the module is missing");
  return { java, switches, files: rest };
}

/** Prints the analysis of one file, and returns its exit status. */
async function analyse(module: string, { java, switches }: SanyFlags, out: Messages): Promise<number> {
  const { analyseModule } = await loadTla();
  const finder = moduleFinder({ ...java, module }, readSpec);
  const { name } = finder;
  if (!existsSync(name)) {
    out.line(`Cannot find the specified file ${module}.`);
    return FATAL;
  }
  const text = orCallError(() => readSpec(name));
  if (typeof text !== "string") return printFatal(module, [text.diagnostic], undefined, out);
  const analysis = analyseModule({ name, text }, finder, !switches.has("-l"));
  const { modules, syntaxErrors, fileErrors, semanticErrors, source } = analysis;
  for (const file of finder.files) out.line(`Parsing file ${resolve(file)}`);
  for (const error of syntaxErrors) out.line(formatParseError(error, source));
  const fatal = [...syntaxErrors, ...fileErrors];
  if (fatal.length > 0) return printFatal(module, fatal, source, out);
  if (switches.has("-s")) return 0;
  for (const each of modules) out.line(`Semantic processing of module ${each.name}`);
  if (semanticErrors.length > 0) {
    out.line(`Semantic errors:\n\n*** Errors: ${semanticErrors.length}\n`);
    for (const error of semanticErrors) out.line(formatSemanticError(error, source));
    return switches.has("-error-codes") ? SEMANTIC_ERROR : 0;
  }
  if (switches.has("-l") || switches.has("-g")) return 0;
  for (const each of modules) if (!each.isBuiltIn) out.line(`Linting of module ${each.name}`);
  return 0;
}

function printFatal(file: string, errors: readonly Diagnostic[], source: Source | undefined, out: Messages): number {
  out.line(`\nFatal errors while parsing TLA+ spec in file ${file}\n`);
  out.line(`*** Errors: ${errors.length}\n\n${describe(errors, source)}\n`);
  return FATAL;
}

function formatParseError({ span = { start: 0, end: 0 } }: Diagnostic, source: Source): string {
  const { beginLine, beginColumn, module } = locationOf(source, span);
  const [token] = source.slice(span).split("\n");
  const place = `Encountered "${token}" at line ${beginLine}, column ${beginColumn}`;
  return `***Parse Error***\n${place}\n\nCould not parse module ${module} from file ${module}.tla`;
}

/** Scripts look for the first words of the most common errors. */
function formatSemanticError(error: Diagnostic, source: Source): string {
  const { code, span = { start: 0, end: 0 } } = error;
  const heads: Readonly<Record<string, string>> = {
    E0902: `Unknown operator: \`${source.slice(span)}'.\n`,
    E0903: `Multiply-defined symbol '${source.slice(span)}':\n`,
    E0905: "Level error:\n",
  };
  return `${formatLocation(source, span)}\n\n${heads[code] ?? ""}${describe([error], source)}\n\n`;
}
