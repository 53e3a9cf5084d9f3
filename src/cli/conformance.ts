import { createReadStream } from "node:fs";
import { decide } from "../check/decide/decide.js";
import { isByEvents } from "../core/base/bounds.js";
import { requireWholeSteps } from "../core/base/whole-steps.js";
import type { Outline } from "../core/contracts/outline.js";
import { compileAnyFile, type FileCompilation, inputsOf, refuseTla, type SpecOptions } from "../node/compile-file.js";
import { checkLog } from "../node/conformance/check-log.js";
import { checkProgram, type ProgramOptions } from "../node/conformance/check-program.js";
import { formatDriverTypes, writeTypes } from "../node/conformance/driver-types.js";
import { type PathOptions, writePaths } from "../node/conformance/itf-paths.js";
import type { MatchOptions } from "../node/conformance/log-matcher.js";
import { type Conformance, wayOfTests } from "../node/conformance/verdict.js";
import { isIdleVariable } from "../node/data-variables.js";
import { errorCode, unreadable } from "../node/errors.js";
import { readError } from "../node/files.js";
import { onPrint, printDiagnostics } from "./compile-file.js";
import { type ExitStatus, exitStatusOf, status } from "./exit-status.js";
import { acceptSignal, endBySignal, SAME_PRESS_MS, SIGNALS } from "./supervisor/signals.js";
import { writeError, writeOut } from "./terminal.js";

interface ConformCommand extends SpecOptions, MatchOptions {
  readonly log: string;
  readonly ignore?: readonly string[];
  readonly format: "text" | "json";
}

const BY_EVENTS =
  "A test of a program ignores `bounded events`, `late` and `deliveries`. An endless model needs a `constraint`.\n";

/** Prints errors, and warnings about `--env` and misread input. The others are about a check. */
async function load(path: string, options: SpecOptions, format = "text"): Promise<FileCompilation<Outline>> {
  const compilation = await compileAnyFile(path, { ...options, onPrint });
  const { model, diagnostics, source } = compilation;
  printDiagnostics(
    {
      diagnostics: model ? diagnostics.filter((each) => each.misreading ?? isIdleVariable(each)) : diagnostics,
      source,
    },
    format,
  );
  if (model !== undefined) requireWholeSteps(model, "a test of a program");
  return compilation;
}

export async function runProgram(
  path: string,
  command: SpecOptions & ProgramOptions & Pick<ConformCommand, "format">,
): Promise<ExitStatus> {
  // Until the program starts, there is nothing to report, so other signals end the command.
  const onHangUp = (): void => void (acceptSignal("SIGHUP") && endBySignal("SIGHUP"));
  process.on("SIGHUP", onHangUp);
  const { model } = await load(path, command, command.format);
  if (model === undefined) return status.wrong;
  if (isByEvents(model.chosen?.bounds ?? {})) writeError(BY_EVENTS);
  const onBegin = (stop: () => void, kill: () => void): void => {
    watchSignals(stop, kill);
    process.off("SIGHUP", onHangUp);
  };
  return conclude(model, () => checkProgram(model, { ...command, onBegin }), command.format);
}

/** The first signal stops the test. A second one, or SIGQUIT, ends the program and this process at once. */
function watchSignals(stop: () => void, kill: () => void): void {
  let first: number | undefined;
  const onSignal = (signal: NodeJS.Signals): void => {
    if (!acceptSignal(signal)) return;
    if (signal === "SIGQUIT" || performance.now() - (first ?? Infinity) > SAME_PRESS_MS) {
      kill();
      endBySignal(signal);
    }
    first ??= performance.now();
    stop();
  };
  for (const signal of [...SIGNALS, "SIGQUIT"] as const) process.on(signal, onSignal);
}

export async function runConform(path: string, command: ConformCommand): Promise<ExitStatus> {
  const { log, ignore, format } = command;
  const { model } = await load(path, command, format);
  if (model === undefined) return status.wrong;
  const name = log === "-" ? "standard input" : log;
  return conclude(model, () => checkLog(model, { name, chunks: chunksOf(log), ignore }, command), format);
}

async function conclude(model: Outline, run: () => Promise<Conformance>, format: string): Promise<ExitStatus> {
  const decision = await decide({ model }, wayOfTests(), { run });
  const { result } = decision;
  writeOut(format === "json" ? `${JSON.stringify(result, undefined, 2)}\n` : result.report);
  return exitStatusOf(decision);
}

async function* chunksOf(path: string): AsyncGenerator<Uint8Array> {
  try {
    yield* path === "-" ? process.stdin : createReadStream(path);
  } catch (error) {
    throw errorCode(error) === "EISDIR" ? unreadable(path, "it is a folder") : readError(path, error);
  }
}

export async function runPaths(
  path: string,
  command: SpecOptions & PathOptions & { out: string },
): Promise<ExitStatus> {
  const compilation = await load(path, command);
  if (compilation.model === undefined) return status.wrong;
  const { report } = writePaths(compilation.model, path, command.out, { ...command, inputs: inputsOf(compilation) });
  writeOut(`${report}\n`);
  return status.done;
}

export async function runTypes(path: string, command: SpecOptions & { readonly out?: string }): Promise<ExitStatus> {
  refuseTla("types", path, "TLA+ declares no types; a driver needs none");
  const { out } = command;
  const { model } = await load(path, command);
  if (model === undefined) return status.wrong;
  if (out === undefined) writeOut(formatDriverTypes(model));
  else writeTypes(model, out);
  return status.done;
}
