import type { FigureFormat } from "../check/report/formats/formats.js";
import { type Figure, figureOf } from "../check/report/titled-traces.js";
import type { ChosenColumns } from "../check/report/trace.js";
import { Source } from "../core/base/source.js";
import { editFiles } from "../core/contracts/crash-caveat.js";
import type { Outline } from "../core/contracts/outline.js";
import type { CheckResult } from "../core/contracts/result.js";
import type { SimulationResult } from "../core/contracts/simulation-result.js";
import { formatDiagnostics } from "../core/report/diagnostics.js";
import type { Run } from "../node/saved-run.js";
import { formatFigure, needsModel } from "../tools/pictures/figures.js";
import { NoSceneError } from "../tools/pictures/scene/scene.js";
import { ColumnError, chooseColumns, refuseWrongColumns } from "../tools/stepping/tabulate.js";
import { styleFor, writeError, writeOut } from "./terminal.js";

export interface ColumnOptions {
  readonly column?: readonly string[] | undefined;
}

/** Prints the errors in `--column`, so that no search runs in vain. Returns true if there are none. */
export function acceptColumns(model: Outline, { column = [] }: ColumnOptions): boolean {
  return model.tla?.dataError !== undefined || reportRefusal(() => refuseWrongColumns(model, column));
}

interface RunFigure {
  readonly figure: Figure | undefined;
  /** The model of the figure, if it is not that of the run. */
  readonly variant?: Outline;
}

/** Returns the most important trace of a run. That of a variant must never be replayed on the spec itself. */
export async function figureOfRun(run: Run, format: FigureFormat, { column = [] }: ColumnOptions): Promise<RunFigure> {
  const figure = figureOf(run.result);
  if (figure?.variant === undefined || !needsModel(format, column)) return { figure };
  const { edits } = figure.variant;
  const { name, others } = run.source;
  if (run.result.language !== "tla" && edits?.every(({ span }) => run.files || span.end <= run.source.text.length)) {
    const { text, files } = editFiles(edits, run.source, run.files ?? []);
    const { compileSaved } = await import("./saved-model.js");
    const { model } = compileSaved(name, {
      ...run,
      source: new Source(name, text, others),
      files: run.files && files,
    }).compilation;
    if (model !== undefined) return { figure, variant: model };
  }
  writeError("Only an edited copy of the spec has a trace. Use --format mermaid, or a table without --column.\n");
  return { figure: undefined };
}

/** Prints a trace, or else the errors in `--column` or why it has no scene. Returns false after such an error. */
export function printFigure(
  figure: Figure | undefined,
  format: FigureFormat,
  { column = [] }: ColumnOptions,
  loadModel: () => Outline,
): boolean {
  return reportRefusal(() => {
    if (figure === undefined) writeError("There is no trace to show.\n");
    else writeOut(formatFigure(figure, format, column, loadModel));
  });
}

/** Evaluates `--column` for a text. After an error, which it prints, `isRight` is false and the text has no columns. */
export function columnsForText(
  result: CheckResult | SimulationResult,
  { format, column = [] }: ColumnOptions & { readonly format: string },
  loadModel: () => Outline,
) {
  let chosenColumns: ChosenColumns | undefined;
  const isRight = reportRefusal(() => {
    if (format === "text") chosenColumns = chooseColumns(result, column, loadModel);
  });
  return { chosenColumns, isRight };
}

function reportRefusal(act: () => void): boolean {
  try {
    act();
    return true;
  } catch (error) {
    if (error instanceof NoSceneError) writeError(`${error.message}\n`);
    else if (error instanceof ColumnError)
      writeError(formatDiagnostics(error.diagnostics, undefined, styleFor(process.stderr)));
    else throw error;
    return false;
  }
}
