import type { Outline } from "../engine/outline.js";
import { ColumnError, refuseWrongColumns } from "../explore/tabulate.js";
import { formatFigure } from "../pictures/figures.js";
import { formatDiagnostics } from "../report/diagnostics.js";
import type { FigureFormat } from "../report/formats/formats.js";
import type { Figure } from "../report/titled-traces.js";
import { styleFor, writeError, writeOut } from "./terminal.js";

export interface ColumnOptions {
  readonly column?: readonly string[] | undefined;
}

/** Prints the errors in `--column`, so that no search runs in vain. Returns true if there are none. */
export function acceptColumns(model: Outline, { column = [] }: ColumnOptions): boolean {
  return model.dataError !== undefined || reportColumnError(() => refuseWrongColumns(model, column));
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
