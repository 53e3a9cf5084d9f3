import type { Diagnostic, Note } from "../diagnostic.js";
import { characterAt, type Source } from "../source.js";

/**
 * Moves the spans of a diagnostic from the offsets of a file table to those of their files. The diagnostic gets a
 * `source` unless it is in the main text of `table`. A note gets one if it is in another file than the diagnostic.
 */
export function locateDiagnostic(diagnostic: Diagnostic, table: Source): Diagnostic {
  const own = diagnostic.source ?? table;
  if (own.others.length === 0) return diagnostic;
  const place = diagnostic.span && own.locate(diagnostic.span);
  const source = place?.source ?? own;
  const notes = diagnostic.notes.map((note): Note => {
    if (note.span === undefined || note.source !== undefined) return note;
    const other = own.locate(note.span);
    return { ...note, span: other.span, ...(other.source !== source && { source: other.source }) };
  });
  return { ...diagnostic, notes, ...(place && { span: place.span }), ...(source !== table && { source }) };
}

/** A line, counted from 1. `file` is absent in the main text. */
export interface Line {
  readonly line: number;
  readonly file?: string | undefined;
}

export function lineAt(table: Source, offset: number): Line {
  const { source, start } = table.fileAt(table.origin(characterAt(offset)).start);
  return { line: table.lineOf(offset), ...(start > 0 && { file: source.name }) };
}
