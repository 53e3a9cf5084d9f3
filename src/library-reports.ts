import { recall } from "./check/decide/recall.js";
import { adviseOnSize } from "./check/report/advice/large-search.js";
import {
  formatForTool,
  formatResult,
  formatSimulationResult,
  selectionOf,
} from "./check/report/formats/format-result.js";
import {
  columnFormats,
  type FigureFormat,
  isFigureFormat,
  isOfKind,
  type ReportFormat,
  reportFormats,
  simulationFormats,
  traceFormats,
} from "./check/report/formats/formats.js";
import { remarksOnWarnings, type Warning } from "./check/report/remarks/of-warnings.js";
import { type RemarkedResult as Remarked, standingOf } from "./check/report/remarks/remarks.js";
import { type Figure, figureOf } from "./check/report/titled-traces.js";
import { formatTraceLines } from "./check/report/trace.js";
import type { Diagnostic } from "./core/base/diagnostic.js";
import { refuseUnknownOptions, type WarningOptions, warnNoEffect } from "./core/base/option-warnings.js";
import type { Source } from "./core/base/source.js";
import type { Outline } from "./core/contracts/outline.js";
import type { Remark } from "./core/contracts/remark.js";
import type { CheckResult, Trace } from "./core/contracts/result.js";
import type { SimulationResult } from "./core/contracts/simulation-result.js";
import { formatDiagnostics as formatAsText, formatDiagnosticsJson } from "./core/report/diagnostics.js";
import { sanitize } from "./core/report/printable-text.js";
import { coloured, plain } from "./core/report/style.js";
import { inLanguage } from "./core/report/values.js";
import { formatFigure } from "./tools/pictures/figures.js";
import { chooseColumns } from "./tools/stepping/tabulate.js";

/* The formatters that the package exports. Each returns what the command prints. */

export interface FormatOptions<Format> extends WarningOptions {
  /** Default `text`. */
  readonly format?: Format | undefined;
  /** True for the colours of a terminal. */
  readonly color?: boolean | undefined;
}

export interface FormatTraceOptions<Format = Exclude<ReportFormat, "json">> extends FormatOptions<Format> {
  /** Whole states in place of their changes. */
  readonly full?: boolean | undefined;
  /** One column for each participant. Default: if there are messages. */
  readonly lanes?: boolean | undefined;
  /** The only values in `text`, `markdown` and `csv`: names and expressions. Default: all that changes. */
  readonly columns?: readonly string[] | undefined;
  /** The model of the trace. The format `svg` and expressions in `columns` need it. */
  readonly model?: Outline | undefined;
}

export interface FormatReportOptions extends FormatTraceOptions<ReportFormat> {
  /** The model that was checked. It gives positions, excerpts and the expected failures. */
  readonly model?: Outline | undefined;
  /** The text of the spec, if there is no model. A saved run has it. */
  readonly source?: Source | undefined;
  /** The option `claims` of the check. The report then shows witnesses, and only counts the other claims. */
  readonly claims?: readonly string[] | undefined;
  /** The option `why` of the check. The report then lists the failures that have no point of no return. */
  readonly why?: boolean | undefined;
  /** The diagnostics of the spec. Those that bear on the verdict become remarks. */
  readonly warnings?: readonly Warning[] | undefined;
}

const TRACE_OPTIONS = ["format", "color", "full", "lanes", "columns", "model", "onWarning"];

function vetOptions(options: FormatTraceOptions<string>, known: readonly string[]): void {
  refuseUnknownOptions(options, known);
  if (options.columns !== undefined && !columnFormats.includes(options.format ?? "text"))
    warnNoEffect(options, "columns", `it needs the format ${columnFormats.map((name) => `"${name}"`).join(" or ")}`);
}

function formatAsFigure(
  figure: Figure | undefined,
  format: FigureFormat,
  { columns = [], model }: FormatTraceOptions<unknown>,
): string {
  if (figure === undefined) throw new RangeError("the result has no trace");
  return formatFigure(figure, format, columns, () => {
    if (figure.variant) throw new RangeError("the result has no trace of this model, only of an edited copy");
    if (model !== undefined) return model;
    const what = isOfKind(format, "picture") ? `the format ${format}` : "a column that is an expression";
    throw new RangeError(`${what} needs the option \`model\``);
  });
}

function columnsOf(
  shown: CheckResult | SimulationResult | Trace,
  { format = "text", columns = [], model }: FormatTraceOptions<unknown>,
) {
  const loadModel = (): Outline => {
    if (model === undefined) throw new RangeError("a column that is an expression needs the option `model`");
    return model;
  };
  return { chosenColumns: format === "text" ? chooseColumns(shown, columns, loadModel) : undefined };
}

function displayOf({ color, full = false, lanes, model }: FormatTraceOptions<unknown>) {
  return { style: color ? coloured : plain, full, lanes, receivers: model?.allReceivers };
}

function formatOf<Format extends string>({ format }: FormatOptions<string>, all: readonly Format[]): Format | "text" {
  const known = all.filter((name) => name !== "scene");
  const chosen = format === undefined ? "text" : known.find((name) => name === format);
  if (chosen !== undefined) return chosen;
  throw new RangeError(`the format must be one of ${known.join(", ")}, not ${format}`);
}

/**
 * Formats the result of `check` or `simulate`. Formats other than `text` and `json` have only its first trace.
 *
 * @throws RangeError for another format, for a wrong column, or if there is no such trace
 */
export function formatReport(result: CheckResult | SimulationResult, options: FormatReportOptions = {}): string {
  return inLanguage(result.language, () => {
    const { model, source = model?.source, claims, why, warnings } = options;
    vetOptions(options, [...TRACE_OPTIONS, "source", "claims", "why", "warnings"]);
    const display = { ...displayOf(options), ...columnsOf(result, options), source, warnings };
    if ("runs" in result) {
      const format = formatOf(options, simulationFormats);
      if (isFigureFormat(format)) return formatAsFigure(figureOf(result), format, options);
      return formatSimulationResult(recall(result), format, display);
    }
    const format = formatOf(options, reportFormats);
    if (isFigureFormat(format)) return formatAsFigure(figureOf(result), format, options);
    const advice =
      model && isOfKind(format, "result")
        ? adviseOnSize(result, model, { isBrief: format === "text" && !display.full })
        : [];
    const report = formatResult(recall(result), source, format, {
      ...display,
      why,
      ...selectionOf(model, claims),
      advice,
    });
    if (report === undefined) throw new RangeError("the result has no trace");
    return format === "text" ? report + advice.map((line) => `${line}\n`).join("") : report;
  });
}

/**
 * Formats a trace of a result or of a stepper.
 *
 * @throws RangeError for another format, or for a wrong column
 */
export function formatTrace(trace: Trace, options: FormatTraceOptions = {}): string {
  return inLanguage(trace.language, () => {
    vetOptions(options, TRACE_OPTIONS);
    const format = formatOf(options, traceFormats);
    if (isFigureFormat(format)) return formatAsFigure({ trace }, format, options);
    if (format === "text")
      return `${formatTraceLines(trace, { ...displayOf(options), ...columnsOf(trace, options) }).join("\n")}\n`;
    return formatForTool({ title: "trace", trace }, format, "", options.model?.allReceivers);
  });
}

/** Formats errors and warnings with excerpts of their `source`. The text is empty if there are none. */
export function formatDiagnostics(
  diagnostics: readonly Diagnostic[],
  source: Source | undefined,
  options: FormatOptions<"text" | "json"> = {},
): string {
  refuseUnknownOptions(options, ["format", "color", "onWarning"]);
  if (formatOf(options, ["text", "json"]) === "json") return formatDiagnosticsJson(diagnostics, source);
  return formatAsText(diagnostics, source, displayOf(options).style);
}

/** The result of a check, a simulation or a proof. */
export type RemarkedResult = Pick<Remarked, "remarks" | "claims" | "checked">;

/**
 * Returns all that qualifies the verdicts of a result. Messages are safe to print.
 *
 * @param warnings the diagnostics of the spec. Those that bear on a verdict become remarks, with their codes
 */
export function remarksOf(result: RemarkedResult, warnings: readonly Warning[] = []): Remark[] {
  const all = [...remarksOnWarnings(warnings, standingOf(result).all), ...result.remarks];
  return all.map((remark) => ({ ...remark, message: sanitize(remark.message) }));
}
