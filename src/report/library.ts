import type { Diagnostic } from "../diagnostic.js";
import type { CheckResult, Trace } from "../engine/result.js";
import type { SimulationResult } from "../engine/simulation-result.js";
import type { Model } from "../model/ir.js";
import { type WarningOptions, warnAboutUnknown } from "../option-warnings.js";
import type { Source } from "../source.js";
import { formatDiagnostics as formatAsText, formatDiagnosticsJson } from "./diagnostics.js";
import { describeGrowth, formatResult, type ReportFormat, selectionOf } from "./format-result.js";
import { formatItf } from "./itf.js";
import { formatSimulationJson } from "./json.js";
import { formatMermaid } from "./mermaid.js";
import { formatSimulation } from "./simulation.js";
import { coloured, plain } from "./style.js";
import { formatTraceLines } from "./trace.js";

/* The formatters that the package exports. Each returns what the command prints. */

export interface FormatOptions<Format> extends WarningOptions {
  /** Default `text`. */
  readonly format?: Format | undefined;
  /** True for the colours of a terminal. */
  readonly color?: boolean | undefined;
}

export interface FormatTraceOptions<Format = "text" | "itf" | "mermaid"> extends FormatOptions<Format> {
  /** Whole states in place of their changes. */
  readonly full?: boolean | undefined;
  /** One column for each participant. Default: if there are messages. */
  readonly lanes?: boolean | undefined;
}

export interface FormatReportOptions extends FormatTraceOptions<ReportFormat> {
  /** The model that was checked. It gives positions, excerpts and the expected failures. */
  readonly model?: Model | undefined;
  /** The text of the spec, if there is no model. A saved run has it. */
  readonly source?: Source | undefined;
  /** The option `claims` of the check. The report then shows witnesses, and only counts the other claims. */
  readonly claims?: readonly string[] | undefined;
  /** The option `why` of the check. The report then lists the failures that have no point of no return. */
  readonly why?: boolean | undefined;
}

const TRACE_OPTIONS = ["format", "color", "full", "lanes"];

function displayOf({ color, full = false, lanes }: FormatTraceOptions<unknown>) {
  return { style: color ? coloured : plain, full, lanes };
}

function formatOf<Format extends string>({ format }: FormatOptions<Format>, known: readonly Format[]): Format | "text" {
  if (format === undefined || known.includes(format)) return format ?? "text";
  throw new RangeError(`the format must be one of ${known.join(", ")}, not ${format}`);
}

/**
 * Formats the result of `check` or `simulate`. The formats `itf` and `mermaid` have the first trace of a check.
 *
 * @throws RangeError for another format, or if there is no such trace
 */
export function formatReport(result: CheckResult | SimulationResult, options: FormatReportOptions = {}): string {
  const { model, source = model?.source, claims, why } = options;
  warnAboutUnknown(options, [...TRACE_OPTIONS, "model", "source", "claims", "why"]);
  const display = { ...displayOf(options), source };
  if ("runs" in result) {
    const isJson = formatOf(options, ["text", "json"]) === "json";
    return isJson ? formatSimulationJson(result, source) : formatSimulation(result, display);
  }
  const format = formatOf(options, ["text", "json", "itf", "mermaid"]);
  const report = formatResult(result, source, format, { ...display, why, ...selectionOf(model, claims) });
  if (report === undefined) throw new RangeError("the result has no trace");
  const growth = format === "text" && model !== undefined ? describeGrowth(result, model) : undefined;
  return growth === undefined ? report : `${report}${growth}\n`;
}

/** Formats a trace of a result or of a stepper. */
export function formatTrace(trace: Trace, options: FormatTraceOptions = {}): string {
  warnAboutUnknown(options, TRACE_OPTIONS);
  const titled = { title: "trace", trace };
  switch (formatOf(options, ["text", "itf", "mermaid"])) {
    case "text":
      return `${formatTraceLines(trace, displayOf(options)).join("\n")}\n`;
    case "itf":
      return formatItf(titled, "");
    case "mermaid":
      return formatMermaid(titled);
  }
}

/** Formats errors and warnings with excerpts of their `source`. The text is empty if there are none. */
export function formatDiagnostics(
  diagnostics: readonly Diagnostic[],
  source: Source | undefined,
  options: FormatOptions<"text" | "json"> = {},
): string {
  warnAboutUnknown(options, ["format", "color"]);
  if (formatOf(options, ["text", "json"]) === "json") return formatDiagnosticsJson(diagnostics, source);
  return formatAsText(diagnostics, source, displayOf(options).style);
}
