import { type Diagnostic, isError, type Note } from "../base/diagnostic.js";
import type { Source, Span } from "../base/source.js";
import { pluralize } from "./phrases.js";
import { sanitize } from "./printable-text.js";
import { type ExcerptOptions, formatLocatedLines, marginOf } from "./source-excerpt.js";
import type { Style } from "./style.js";

/**
 * Formats one diagnostic with its excerpt, notes and hint, without a final line break. `source` is the compiled file.
 */
export function formatDiagnostic(diagnostic: Diagnostic, source: Source | undefined, style: Style): string {
  const own = diagnostic.source ?? source;
  const paint = diagnostic.severity === "error" ? style.bad : style.caution;
  const margin = measureMargin(diagnostic, own);
  const lines = [
    `${paint(`${diagnostic.severity} ${diagnostic.code}`)}${style.strong(`: ${sanitize(diagnostic.message)}`)}`,
  ];
  lines.push(...formatLocatedLines(own, diagnostic.span, { style, margin, mark: "^", paint }));
  for (const note of diagnostic.notes)
    lines.push(...formatNoteLines(note, note.source ?? own, { style, margin, mark: "-", paint: style.place }));
  if (diagnostic.hint !== undefined) lines.push(`${style.strong("hint:")} ${sanitize(diagnostic.hint)}`);
  return lines.join("\n");
}

export function formatDiagnostics(
  diagnostics: readonly Diagnostic[],
  source: Source | undefined,
  style: Style,
): string {
  if (diagnostics.length === 0) return "";
  const texts = diagnostics.map((diagnostic) => formatDiagnostic(diagnostic, source, style));
  return `${[...texts, formatSummary(diagnostics)].join("\n\n")}\n`;
}

function formatSummary(diagnostics: readonly Diagnostic[]): string {
  const errors = diagnostics.filter(isError).length;
  const warnings = diagnostics.length - errors;
  const parts = [];
  if (errors > 0) parts.push(pluralize(errors, "error"));
  if (warnings > 0) parts.push(pluralize(warnings, "warning"));
  return parts.join(", ");
}

function measureMargin(diagnostic: Diagnostic, source: Source | undefined): number {
  if (source === undefined) return 1;
  const parts = [diagnostic, ...diagnostic.notes];
  return Math.max(1, ...parts.map((each) => (each.span ? marginOf(each.source ?? source, each.span) : 0)));
}

function formatNoteLines(note: Note, source: Source | undefined, options: ExcerptOptions): string[] {
  const line = `${options.style.strong("note:")} ${sanitize(note.message)}`;
  return note.span === undefined ? [line] : [line, ...formatLocatedLines(source, note.span, options)];
}

/**
 * A source position for programs. Offsets count UTF-16 code units from 0. Lines, and columns in code points, count from
 * 1.
 */
export interface PositionJson {
  readonly offset: number;
  readonly line: number;
  readonly column: number;
}

export interface SpanJson {
  readonly file: string;
  readonly start: PositionJson;
  readonly end: PositionJson;
}

export function toSpanJson(inTable: Span, table: Source): SpanJson {
  const { source, span } = table.locate(inTable);
  const place = (offset: number): PositionJson => ({ offset, ...source.position(offset) });
  return { file: source.name, start: place(span.start), end: place(span.end) };
}

export interface DiagnosticJson {
  readonly code: string;
  readonly severity: Diagnostic["severity"];
  readonly message: string;
  readonly at?: SpanJson;
  readonly notes: readonly { readonly message: string; readonly at?: SpanJson }[];
  readonly hint?: string;
}

export function toDiagnosticJson(diagnostic: Diagnostic, source: Source | undefined): DiagnosticJson {
  const own = diagnostic.source ?? source;
  const at = (span: Span | undefined, file = own): { at?: SpanJson } =>
    span === undefined || file === undefined ? {} : { at: toSpanJson(span, file) };
  return {
    code: diagnostic.code,
    severity: diagnostic.severity,
    message: diagnostic.message,
    ...at(diagnostic.span),
    notes: diagnostic.notes.map((note) => ({ message: note.message, ...at(note.span, note.source) })),
    ...(diagnostic.hint === undefined ? {} : { hint: diagnostic.hint }),
  };
}

/** What `--format json` writes if the spec or the command line has errors. */
export interface DiagnosticsDocument {
  readonly format: "everystep-diagnostics";
  readonly version: 1;
  readonly diagnostics: readonly DiagnosticJson[];
}

export function formatDiagnosticsJson(diagnostics: readonly Diagnostic[], source: Source | undefined): string {
  const document: DiagnosticsDocument = {
    format: "everystep-diagnostics",
    version: 1,
    diagnostics: diagnostics.map((diagnostic) => toDiagnosticJson(diagnostic, source)),
  };
  return `${JSON.stringify(document, undefined, 2)}\n`;
}
