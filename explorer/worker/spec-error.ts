import type { Diagnostic, TextRange } from "everystep";
import { causeOf, withCause } from "../../src/core/base/cause.js";
import { rangeOf } from "../../src/core/base/editor/positions.js";
import type { Source, Span } from "../../src/core/base/source.js";
import { inPageWords } from "./page-words.js";

/** An error, a finding or a note, as the page lists it. */
export interface SpecError {
  readonly message: string;
  /** Line of the spec, counted from 1; undefined if the error is in a constant that was typed in. */
  readonly line: number | undefined;
  /** The imported or refined file that has the line; absent for the text of the editor. */
  readonly file?: string;
  readonly range?: TextRange;
  /** The text of the line. */
  readonly excerpt?: string;
  readonly code?: string;
  readonly hint?: string | undefined;
  /** Other places that explain the error. */
  readonly notes?: readonly SpecError[];
}

/** Only this many diagnostics of a file get a fix, because testing one compiles the spec. */
export const MAX_FIXES = 10;

type Place = Pick<SpecError, "line" | "file" | "range" | "excerpt">;

/** `span` has the offsets of `source`. `isMain`: true for the text of the editor. */
export function placeIn(source: Source, span: Span | undefined, isMain: boolean): Place {
  if (span === undefined) return { line: undefined };
  const line = source.lineOf(span.start);
  return { line, range: rangeOf(source, span), excerpt: source.line(line), ...(!isMain && { file: source.name }) };
}

export function describeDiagnostic(
  diagnostic: Diagnostic,
  placeOf: (span: Span | undefined, source: Source | undefined) => Place,
): SpecError {
  const { message, code, hint, span, source, notes } = diagnostic;
  const related = notes.map((note) => ({ message: note.message, ...placeOf(note.span, note.source ?? source) }));
  const error = { message, code, hint: hint && inPageWords(hint), notes: related, ...placeOf(span, source) };
  return withCause(error, causeOf(diagnostic));
}
