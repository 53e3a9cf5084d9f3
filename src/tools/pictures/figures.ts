import { type FigureFormat, isOfKind } from "../../check/report/formats/formats.js";
import { formatCsv } from "../../check/report/formats/table-csv.js";
import { formatMarkdown } from "../../check/report/formats/table-markdown.js";
import type { Figure } from "../../check/report/titled-traces.js";
import type { Outline } from "../../core/contracts/outline.js";
import { tabulate } from "../stepping/tabulate.js";
import { formatLastScene } from "./scene/scene.js";
import { formatSpaceTimeSvg } from "./space-time/space-time-svg.js";

/** True if `formatFigure` may call `loadModel`. */
export function needsModel(format: FigureFormat, columns: readonly string[]): boolean {
  return isOfKind(format, "picture") || columns.length > 0;
}

/**
 * Formats a trace for a document, a spreadsheet or a slide. `loadModel` is called only if the trace is not enough.
 *
 * @throws ColumnError
 * @throws RangeError if the trace does not belong to the model
 */
export function formatFigure(
  figure: Figure,
  format: FigureFormat,
  columns: readonly string[],
  loadModel: () => Outline,
): string {
  switch (format) {
    case "markdown":
      return formatMarkdown(tabulate(figure, columns, loadModel), figure.history);
    case "csv":
      return formatCsv(tabulate(figure, columns, loadModel));
    case "svg":
      return formatPicture(figure, loadModel());
    case "scene":
      return formatLastScene(figure.trace, loadModel(), figure);
  }
}

function formatPicture({ title, trace, variant, ...failure }: Figure, model: Outline): string {
  const { error, violated } = failure;
  // The default title names a violation or an error, but no witness, and no counterexample to induction.
  const isNamed = title === undefined || error !== undefined || (violated !== undefined && !trace.arbitrary);
  const heading = isNamed && !variant ? undefined : `${model.name}: ${title}`;
  return formatSpaceTimeSvg(trace, model, { ...failure, title: heading });
}
