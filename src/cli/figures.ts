import type { Outline } from "../engine/outline.js";
import { ColumnError, refuseWrongColumns } from "../explore/tabulate.js";
import { refuseTla } from "../node/compile-file.js";
import { formatFigure } from "../pictures/figures.js";
import { formatDiagnostics } from "../report/diagnostics.js";
import { type FigureFormat, isOfKind } from "../report/formats/formats.js";
import type { Figure } from "../report/titled-traces.js";
import { styleFor, writeError, writeOut } from "./terminal.js";

export interface ColumnOptions {
  readonly column?: readonly string[] | undefined;
}

/** @throws CallError for a space-time diagram of TLA+, whose steps do not say what they read and receive */
export function refusePicture(format: string, path: string): void {
  if (isOfKind(format, "picture"))
    refuseTla(`--format ${format}`, path, "`--format markdown` writes the trace as a table");
}

/** Prints the errors in `--column`, so that no search runs in vain. Returns true if there are none. */
export function acceptColumns(
  model: Outline,
  { column = [], format }: ColumnOptions & { readonly format: string },
): boolean {
  refusePicture(format, model.source.name);
  return reportColumnError(() => refuseWrongColumns(model, column));
}

/** Prints a trace, or the errors in `--column`. Returns true if there are none. */
export function printFigure(
  figure: Figure | undefined,
  format: FigureFormat,
  { column = [] }: ColumnOptions,
  loadModel: () => Outline,
): boolean {
  return reportColumnError(() => {
    if (figure === undefined) writeError("There is no trace to show.\n");
    else writeOut(formatFigure(figure, format, column, loadModel));
  });
}

function reportColumnError(act: () => void): boolean {
  try {
    act();
    return true;
  } catch (error) {
    if (!(error instanceof ColumnError)) throw error;
    writeError(formatDiagnostics(error.diagnostics, undefined, styleFor(process.stderr)));
    return false;
  }
}
