import { existsSync } from "node:fs";
import { dirname, isAbsolute, join } from "node:path";
import { type Diagnostic, isError } from "../../diagnostic.js";
import type { Outline } from "../../engine/outline.js";
import { loadTla, type TlcView } from "../../languages.js";
import { cannotWrite, orCallError } from "../../node/errors.js";
import { isSameFile, refuseUnwritable } from "../../node/files.js";
import { readConfig } from "../../node/tla-files.js";
import { formatDiagnostics } from "../../report/diagnostics.js";
import { plain } from "../../report/style.js";
import type { Source } from "../../source.js";
import { readSpec } from "../read-spec.js";
import type { TlcFlags } from "./flags.js";
import { codes, formatLocation, formatNow, type Messages } from "./messages.js";

/** What the parts of the command share. */
export interface Job {
  readonly flags: TlcFlags;
  readonly out: Messages;
  readonly model: Outline;
  readonly view: TlcView;
}

/**
 * Compiles the model and checks its assumptions. Returns the exit status if there is nothing to search.
 *
 * @throws CallError if a file cannot be read or written
 */
export async function loadJob(flags: TlcFlags, out: Messages, onPrint: (text: string) => void): Promise<Job | number> {
  const { compileTla, statusOfRefusal, TlcView } = await loadTla();
  const name = flags.module.endsWith(".tla") ? flags.module : `${flags.module}.tla`;
  const near = isAbsolute(name) ? [dirname(name)] : [".", dirname(name)];
  const folders = [...new Set([...near, ...flags.library, ...flags.classPath.filter((each) => !/\.jar$|\*$/.test(each))])];
  const read = (path: string): string => {
    refuseOverwriting(path, flags);
    return readSpec(path);
  };
  const findModule = (module: string) => {
    const found = folders.map((folder) => join(folder, `${module}.tla`)).find((each) => existsSync(each));
    return found === undefined ? undefined : { name: found, text: read(found) };
  };
  for (const file of outputsOf(flags)) refuseUnwritable(file);
  const configName = configOf(name, flags.config);
  const config = readConfig(configName, read);
  const text = orCallError(() => read(name));
  if (typeof text !== "string") return refuse([text.diagnostic], undefined, 150, out);
  const compile = (configText: string) =>
    compileTla(text, {
      name,
      config: { name: configName, text: configText },
      findModule,
      folders,
      onPrint,
      seed: flags.seed,
      mode: flags.simulation === undefined ? "bfs" : "simulate",
      checksDeadlock: flags.switches.has("-deadlock") ? false : undefined,
      countsWitnesses: true,
      staysInConstraints: true,
      symmetry: "trusted",
    });
  if (out.isFramed) out.note(codes.parsing, "Reading the modules...");
  if (out.isFramed) out.note(codes.parsed, "Finished reading the modules.");
  out.note(codes.starting, `Starting... (${formatNow()})`);
  let compilation = compile(config);
  const end = endOfConfig(compilation.diagnostics, config);
  if (end !== undefined) {
    const line = config.slice(0, end).split("\n").length;
    out.caution(`As in TLC, all of ${configName} after the \`${config[end]}\` in line ${line} is ignored. Remove it.`);
    compilation = compile(config.slice(0, end));
  }
  const { model, diagnostics, source } = compilation;
  if (model === undefined) return refuse(diagnostics, source, statusOfRefusal(diagnostics), out);
  for (const each of diagnostics) out.warning(describe([each], source).replace(/^warning\S* /, ""));
  return { flags, out, model, view: new TlcView(model) };
}

function outputsOf({ dump, traceFiles, userFile }: TlcFlags): readonly string[] {
  return [dump?.file, userFile, ...traceFiles.map(({ file }) => file)].filter((file) => file !== undefined);
}

function refuseOverwriting(input: string, flags: TlcFlags): void {
  const same = outputsOf(flags).find((file) => isSameFile(file, input));
  if (same !== undefined) throw cannotWrite(same, "it is a file of the model");
}

function configOf(module: string, given: string | undefined): string {
  if (given === undefined) return module.replace(/tla$/, "cfg");
  const name = /\.(cfg|tla)$/.test(given) ? given : `${given}.cfg`;
  const beside = join(dirname(module), name);
  return isAbsolute(name) || !existsSync(beside) || (!isAbsolute(module) && existsSync(name)) ? name : beside;
}

/** Returns the offset of a character that is no token, at which TLC stops reading a configuration. */
function endOfConfig([first]: readonly Diagnostic[], config: string): number | undefined {
  const place = first?.span && first.source?.locate(first.span);
  if (first === undefined || !isError(first) || place?.source.text !== config) return undefined;
  return first.code === "E0853" && /[;?`]/.test(config[place.span.start] ?? "") ? place.span.start : undefined;
}

export function describe(diagnostics: readonly Diagnostic[], source: Source | undefined): string {
  return formatDiagnostics(diagnostics, source, plain).trimEnd();
}

function refuse(diagnostics: readonly Diagnostic[], source: Source | undefined, status: number, out: Messages): number {
  const [first] = diagnostics;
  const text = describe(diagnostics, source);
  const own = first?.source ?? source;
  const span = first?.notes?.find(({ message }) => message === "the assumption is here")?.span ?? first?.span;
  const place = own && span && formatLocation(own, span);
  if (first?.code === "E1004") out.error(codes.assumptionFalse, `Assumption ${place} is false.\n${text}`);
  else if (status === 10) out.error(codes.assumptionError, `Evaluating assumption ${place} failed.\n${text}`);
  else if (status === 150) out.error(codes.parsingFailed, `Parsing or semantic analysis failed.\n${text}`);
  else out.error(codes.general, `The model cannot be checked.\n${text}`);
  return status;
}
