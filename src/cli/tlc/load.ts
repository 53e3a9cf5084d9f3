import { existsSync } from "node:fs";
import { dirname, isAbsolute, join, resolve } from "node:path";
import { formatRemarkSentence } from "../../check/report/remarks/format.js";
import { quoteForShell } from "../../core/base/advised-command.js";
import { type Diagnostic, isError } from "../../core/base/diagnostic.js";
import { locationOf } from "../../core/base/module-location.js";
import type { Source } from "../../core/base/source.js";
import type { Outline } from "../../core/contracts/outline.js";
import { formatDiagnostic } from "../../core/report/diagnostics.js";
import { sanitize } from "../../core/report/printable-text.js";
import { plain } from "../../core/report/style.js";
import { type Additions, loadTla, type TlaCompilation, type TlcView } from "../../features/assembly/languages.js";
import { tlcHost } from "../../node/data-files.js";
import { orCallError } from "../../node/errors.js";
import { hasEnding, withActualEnding } from "../../node/file-names.js";
import { readWithin } from "../../node/text-memory.js";
import { javaClassFinder, readConfig } from "../../node/tla-files.js";
import { onLargeSpec, readSpec } from "../read-spec.js";
import { additionsOf } from "./additions.js";
import { type TlcFlags, unsupported } from "./flags.js";
import { withRoomBesideHeap } from "./heap-size.js";
import { codes, formatLocation, formatNow, type Messages } from "./messages.js";
import { refuseOutputs } from "./outputs.js";
import type { UserOutput } from "./user-output.js";

/** What the parts of the command share. */
export interface Job {
  readonly flags: TlcFlags;
  readonly out: Messages;
  readonly prints: UserOutput;
  readonly model: Outline;
  readonly view: TlcView;
  readonly additions: Additions;
  /** The paths of the files that the model reads. */
  readonly inputs: readonly string[];
}

type Refused = Pick<TlaCompilation, "diagnostics"> & Partial<TlaCompilation>;

/**
 * Compiles the model and checks its assumptions. Returns the exit status if there is nothing to search.
 *
 * @throws CallError if a file cannot be read or written
 */
export async function loadJob(flags: TlcFlags, out: Messages, prints: UserOutput): Promise<Job | number> {
  const { compileTla, statusOfRefusal, TlcView } = await loadTla();
  const readFitting = readWithin(flags.memory && withRoomBesideHeap(flags.memory), readSpec, onLargeSpec);
  const inputs: string[] = [];
  const read = (path: string): string => {
    inputs.push(path);
    return readFitting(path);
  };
  const { name, folders, folderHint, files, findModule } = moduleFinder(flags, read);
  const additions = additionsOf(flags);
  refuseOutputs(flags, []);
  const configName = configOf(name, flags.config);
  const config = readConfig(configName, read);
  const text = orCallError(() => read(name));
  if (typeof text !== "string") return refuse({ diagnostics: [text.diagnostic] }, 150, out);
  let hasStarted = false;
  const start = (refused?: Refused): void => {
    if (hasStarted) return;
    hasStarted = true;
    if (out.isFramed) printParsing(files, refused, out);
    out.note(codes.starting, `Starting... (${formatNow()})`);
  };
  const compile = (configText: string) =>
    compileTla(text, {
      name,
      config: { name: configName, text: configText },
      findModule,
      findJavaClass: javaClassFinder(folders),
      folders,
      folderHint,
      additions,
      host: tlcHost(flags, (path) => inputs.push(path)),
      // An assumption prints only after all modules have been read.
      onPrint: (line) => {
        start();
        prints.print(line);
      },
      seed: flags.seed,
      mode: flags.simulation === undefined ? "bfs" : "simulate",
      checksDeadlock: flags.switches.has("-deadlock") ? false : undefined,
      isNewestFirst: flags.simulation === undefined ? flags.isNewestFirst : undefined,
      countsWitnesses: true,
      isOmissionAnError: true,
      staysInConstraints: true,
      symmetry: "trusted",
      hasFlatKeys: true,
      pluscal: "tlc",
    });
  if (!out.isFramed) start();
  let compilation = compile(config);
  let wrong = syntaxErrorOf(compilation.diagnostics, config);
  // TLC stops reading at a character that is no token.
  if (wrong !== undefined && /[;?`]/.test(wrong.sign)) {
    const before = config.slice(0, wrong.offset);
    const line = before.split("\n").length;
    compilation = compile(before);
    start(compilation);
    out.caution(`As in TLC, all of ${configName} after the \`${wrong.sign}\` in line ${line} is ignored. Remove it.`);
    wrong = syntaxErrorOf(compilation.diagnostics, before);
  }
  start(compilation);
  refuseOutputs(flags, inputs);
  const { model, diagnostics, source } = compilation;
  // TLC takes a comma for a name.
  if (wrong !== undefined) return refuse(compilation, wrong.sign === "," ? 151 : 255, out);
  if (model === undefined) return refuse(compilation, statusOfRefusal(diagnostics), out);
  if (model.tla?.dataError !== undefined) throw model.tla.dataError;
  for (const each of diagnostics) out.warning(describe([each], source).replace(/^warning /, ""));
  for (const remark of model.tla?.moduleRemarks ?? []) out.note(codes.general, formatRemarkSentence(remark));
  return { flags, out, prints, model, view: new TlcView(model), additions, inputs };
}

/** `name` is the file of the root module. `files` grows by those that `findModule` finds. */
export function moduleFinder(flags: TlcFlags, read: (path: string) => string) {
  const name = hasEnding(flags.module, ".tla") ? flags.module : `${flags.module}.tla`;
  const near = isAbsolute(name) ? [dirname(name)] : [".", dirname(name)];
  const ofClassPath = flags.classPath.filter((each) => !/\.jar$|\*$|^$/.test(each));
  const folders = [...new Set([...near, ...flags.library, ...ofClassPath])];
  const folderHint = "add the folder that has the file with `-DTLA-Library=DIR`. Jars are not read, so unpack them";
  const files = new Set([name]);
  const findModule = (module: string) => {
    const found = folders.map((folder) => join(folder, `${module}.tla`)).find((each) => existsSync(each));
    if (found !== undefined) files.add(found);
    return found === undefined ? undefined : { name: found, text: read(found) };
  };
  return { name, folders, folderHint, files, findModule };
}

/** @throws FlagError if a flag is not supported. It names a command for the same files. */
export function refuseUnsupported(flags: TlcFlags): void {
  if (flags.refused === undefined) return;
  const [command, options, effect] = flags.refused.instead;
  const { name, folders } = moduleFinder(flags, readSpec);
  const config = flags.config === undefined ? [] : ["--config", configOf(name, flags.config)];
  const others = folders.filter((folder) => existsSync(folder) && resolve(folder) !== resolve(dirname(name)));
  const words = [name, ...config, ...others.flatMap((folder) => ["--library", folder])];
  if (command === "check" && flags.switches.has("-deadlock")) words.push("--no-deadlock");
  const call = `everystep ${command} ${words.map((word) => quoteForShell(word)).join(" ")}${options}`;
  throw unsupported(flags.refused.flag, `\`${call}\` ${effect}`);
}

/** Prints the lines of SANY from which an editor takes the file of each module, and the places of errors. */
function printParsing(files: ReadonlySet<string>, refused: Refused | undefined, out: Messages): void {
  out.note(codes.parsing, "Reading the modules...");
  for (const file of files) out.line(`Parsing file ${sanitize(resolve(file))}`);
  const errors = refused?.assumption === undefined ? (refused?.diagnostics.filter(isError) ?? []) : [];
  for (const { code, message, span, source = refused?.source } of errors) {
    if (span === undefined || source === undefined || !files.has(source.name)) continue;
    out.line(`Semantic processing of module ${locationOf(source, span).module}`);
    out.line(`Semantic errors:\n\n*** Errors: 1\n\n${formatLocation(source, span)}\n\n${code}: ${sanitize(message)}\n`);
  }
  // The extension for VS Code takes any other text for a part of the last error.
  out.note(codes.parsed, "SANY finished.");
}

function configOf(module: string, given: string | undefined): string {
  if (given === undefined) return withActualEnding(module.replace(/tla$/i, "cfg"));
  const name = /\.(cfg|tla)$/i.test(given) ? given : `${given}.cfg`;
  const beside = join(dirname(module), name);
  return isAbsolute(name) || !existsSync(beside) || (!isAbsolute(module) && existsSync(name)) ? name : beside;
}

/** Returns the character of the configuration at which its syntax is wrong. */
function syntaxErrorOf([first]: readonly Diagnostic[], config: string): { offset: number; sign: string } | undefined {
  if (first?.span === undefined || first.source?.text !== config || !/^E085[13]/.test(first.code)) return undefined;
  return { offset: first.span.start, sign: config[first.span.start] ?? "" };
}

export function describe(diagnostics: readonly Diagnostic[], source: Source | undefined): string {
  return diagnostics.map((each) => formatDiagnostic(each, source, plain)).join("\n\n");
}

function refuse(
  { diagnostics, source, assumption, isAssumptionFalse }: Refused,
  status: number,
  out: Messages,
): number {
  const text = describe(diagnostics, source);
  const place = source && assumption && formatLocation(source, assumption);
  if (isAssumptionFalse) out.error(codes.assumptionFalse, `Assumption ${place} is false.\n${text}`);
  else if (place !== undefined) out.error(codes.assumptionError, `Evaluating assumption ${place} failed.\n${text}`);
  else if (status === 150) out.error(codes.parsingFailed, `Parsing or semantic analysis failed.\n${text}`);
  else out.error(codes.general, `The model cannot be checked.\n${text}`);
  return status;
}
