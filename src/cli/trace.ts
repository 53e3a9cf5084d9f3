import { recall } from "../check/decide/recall.js";
import { formatResult, selectionOf } from "../check/report/formats/format-result.js";
import { type FigureFormat, type Format, isFigureFormat, isOfKind } from "../check/report/formats/formats.js";
import { listTraces } from "../check/report/titled-traces.js";
import type { TraceDisplay } from "../check/report/trace.js";
import { isStackOverflow } from "../core/base/limits.js";
import type { Outline } from "../core/contracts/outline.js";
import { useLanguage } from "../core/report/values.js";
import { damagedRun, noTrace, replayOfSteps } from "../node/errors.js";
import { loadRun, type Run } from "../node/saved-run.js";
import { needsModel } from "../tools/pictures/figures.js";
import { printDiagnostics } from "./compile-file.js";
import { type ExitStatus, status } from "./exit-status.js";
import { type ColumnOptions, columnsForText, printFigure } from "./figures.js";
import { formatHtml } from "./format-html.js";
import { compileAnySaved, compileSaved } from "./saved-model.js";
import { styleFor, writeOut } from "./terminal.js";

export interface TraceCommand extends TraceDisplay, ColumnOptions {
  readonly format: Format;
}

/**
 * Runs `everystep trace FILE`: prints a saved run in any format. The exit status only says if that succeeded.
 *
 * @throws CallError if the file is no saved run, or has no trace
 */
export async function runTrace(path: string, { format, ...display }: TraceCommand): Promise<ExitStatus> {
  const run = loadRun(path);
  const [result, source] = [run.result, run.source];
  useLanguage(result.language);
  if (format === "html") return printPage(run);
  if (format === "tlc") return printRunReplay(path, run);
  if (isFigureFormat(format)) return printRunFigure(path, run, format, display);
  // The evidence for a remark does not count: scripts take E0723 to mean that no verdict has a trace.
  if (isOfKind(format, "trace") && listTraces(result).length === 0) throw noTrace(path);
  const hasAdvice = result.claims.some(({ kind, trace }) => trace && (kind === "deadlock" || trace.loop));
  const hasChannels = listTraces(result).some(({ trace }) => trace.variables.some(({ role }) => role === "channel"));
  const isWorded = format === "text" || format === "mermaid";
  const hasModel = isWorded && result.language !== "tla" && (result.model !== undefined || hasAdvice || hasChannels);
  const { chosenColumns, isRight } = await withModel(path, run, { isNeeded: display.column !== undefined }, (load) =>
    columnsForText(result, { ...display, format }, load),
  );
  if (!isRight) return status.wrong;
  const options = {
    chosenColumns,
    style: styleFor(process.stdout),
    ...display,
    source,
    ...selectionOf(hasModel ? compileSaved(source.name, run).compilation.model : undefined, undefined),
    hasWitnesses: true,
    warnings: run.warnings,
  };
  const report = formatResult(recall(result), source, format, { ...options, hasCommands: true });
  if (report === undefined) throw noTrace(path);
  writeOut(report);
  return status.done;
}

async function printPage(run: Run): Promise<ExitStatus> {
  // A run of 0.2.0 has no other files. Those that its spec refines are read where it was.
  const { compilation, options } = await compileAnySaved(run.source.name, run);
  if (compilation.model === undefined) printDiagnostics(compilation, "text");
  if (compilation.model === undefined) return status.wrong;
  writeOut(await formatHtml(run.source.name, compilation, options, run.result));
  return status.done;
}

async function printRunReplay(path: string, run: Run): Promise<ExitStatus> {
  if (run.result.language !== "tla") throw replayOfSteps();
  const { model } = (await compileAnySaved(run.source.name, run)).compilation;
  if (model === undefined) throw damagedRun(path, "its spec has errors");
  if (!(await (await import("./tlc/replay.js")).printReplay(run.result, model))) throw noTrace(path);
  return status.done;
}

async function printRunFigure(
  path: string,
  run: Run,
  format: FigureFormat,
  columns: ColumnOptions,
): Promise<ExitStatus> {
  const [figure] = listTraces(run.result);
  if (figure === undefined) throw noTrace(path);
  const isNeeded = needsModel(format, columns.column ?? []);
  const isPrinted = await withModel(path, run, { isNeeded }, (load) => printFigure(figure, format, columns, load));
  return isPrinted ? status.done : status.wrong;
}

/** Calls a function that may load the model of a run, if it `isNeeded`. */
async function withModel<T>(
  path: string,
  run: Run,
  { isNeeded }: { readonly isNeeded: boolean },
  use: (loadModel: () => Outline) => T,
): Promise<T> {
  const compilation = isNeeded ? (await compileAnySaved(run.source.name, run)).compilation : undefined;
  const loadModel = (): Outline => {
    if (compilation?.model !== undefined) return compilation.model;
    if (compilation !== undefined) printDiagnostics(compilation, "text");
    throw damagedRun(path, "its spec has errors");
  };
  try {
    return use(loadModel);
  } catch (error) {
    // The trace does not belong to the spec.
    throw error instanceof RangeError && !isStackOverflow(error) ? damagedRun(path, error.message) : error;
  }
}
