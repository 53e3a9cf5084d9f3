import type { Diagnostic } from "../../core/base/diagnostic.js";
import { applyFix, codeActionOf, removesError } from "../../core/base/editor/fixes.js";
import { rangeOf } from "../../core/base/editor/positions.js";
import { proposeFixes } from "../../core/base/editor/propose-fixes.js";
import type { CodeAction, EditorDiagnostic, Location } from "../../core/base/editor/protocol.js";
import type { Source, Span } from "../../core/base/source.js";
import { fixOf } from "../../core/language/errors/fixes.js";
import { isBuiltInText } from "../../core/language/modules/sync.js";
import { specOfPart } from "../../core/language/syntax/references.js";
import { type Analysis, resolveUri, type SpecDocument } from "./document.js";
import { importOf, isImported } from "./imports.js";

const START: Span = { start: 0, end: 0 };

/**
 * Returns diagnostics as an editor shows them. One of an imported file stands at the `import` that leads to it. Those
 * of a refined spec are left out, because another one stands at its `refines`.
 */
export function editorDiagnostics(
  found: readonly Diagnostic[],
  table: Source,
  uri: string,
): readonly EditorDiagnostic[] {
  return found.flatMap((diagnostic) => {
    const { source, span = START } = diagnostic;
    if (source === undefined) return [inOwnFile(diagnostic, table, uri)];
    const path = pathOf(source, table);
    // A part does not repeat the warnings of the other files.
    if (path === undefined || (diagnostic.severity !== "error" && specOfPart(table.text) !== undefined)) return [];
    const shown = inOwnFile(diagnostic, table, uri);
    const cause = { location: { uri: resolveUri(uri, path), range: shown.range }, message: diagnostic.message };
    return {
      ...shown,
      range: rangeOf(table, importOf(path, table) ?? START),
      message: `${path}:${source.lineOf(span.start)}: ${shown.message}`,
      relatedInformation: [cause, ...(shown.relatedInformation ?? [])].filter(
        ({ location }) => !isBuiltInText(source.text) || location.uri !== cause.location.uri,
      ),
    };
  });
}

/** Returns the diagnostics that are in imported files, by the URIs of these. */
export function importedDiagnostics(
  found: readonly Diagnostic[],
  table: Source,
  uri: string,
): Readonly<Record<string, readonly EditorDiagnostic[]>> {
  const byFile = table.others.flatMap(({ source, path = "" }) => {
    const own = found.filter((each) => each.source === source).map((each) => inOwnFile(each, table, uri));
    return own.length === 0 || isBuiltInText(source.text) ? [] : [[resolveUri(uri, path), own]];
  });
  return Object.fromEntries(byFile);
}

/** True if a diagnostic is in another file of the spec, or in a file that only those import. */
export function isLeftToParts({ source }: Diagnostic, table: Source): boolean {
  // The built-in file has no place of its own.
  const path = source && !isBuiltInText(source.text) ? pathOf(source, table) : undefined;
  return path !== undefined && !isImported(path, table);
}

/** Returns the path of an imported file; undefined for another source. */
function pathOf(source: Source, table: Source): string | undefined {
  return table.others.find((each) => each.source === source)?.path;
}

/** Returns a diagnostic with its range in the file that has it. */
function inOwnFile(diagnostic: Diagnostic, table: Source, uri: string): EditorDiagnostic {
  const { code, severity, message, hint, span = START, notes, source = table } = diagnostic;
  const locate = (file: Source, at: Span): Location => {
    const path = pathOf(file, table);
    return { uri: path === undefined ? uri : resolveUri(uri, path), range: rangeOf(file, at) };
  };
  const related = notes.map((note) => {
    const file = note.source ?? source;
    const isKnown = file.text === table.text || (pathOf(file, table) !== undefined && !isBuiltInText(file.text));
    return { location: note.span && isKnown ? locate(file, note.span) : locate(source, span), message: note.message };
  });
  return {
    range: rangeOf(source, span),
    severity: severity === "error" ? 1 : 2,
    code,
    source: "everystep",
    message: hint === undefined ? message : `${message}\n${hint}`,
    ...(related.length === 0 ? {} : { relatedInformation: related }),
  };
}

/** Returns the corrections that the diagnostics in a part of the text propose, if they remove the error. */
export function fixesIn(document: SpecDocument, { start, end }: Span): readonly CodeAction[] {
  const { analysis, source, uri } = document;
  const before = ownDiagnostics(analysis);
  return before.flatMap((diagnostic) => {
    const { span } = diagnostic;
    if (span === undefined || span.start > end || span.end < start) return [];
    if (fixOf(diagnostic) !== undefined) return [];
    const fix = proposeFixes(diagnostic, source).find((each) => {
      const after = ownDiagnostics(document.analyse(applyFix(source, each)));
      return removesError(each, diagnostic, { source, before, after });
    });
    return fix ? codeActionOf(fix, source, editorDiagnostics([diagnostic], analysis.table, uri)) : [];
  });
}

function ownDiagnostics({ diagnostics }: Analysis): readonly Diagnostic[] {
  return diagnostics.filter(({ source }) => source === undefined);
}
