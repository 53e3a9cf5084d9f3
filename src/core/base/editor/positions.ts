import type { Source, Span } from "../source.js";
import type { TextPosition, TextRange } from "./protocol.js";

export function positionAt(source: Source, offset: number): TextPosition {
  const line = source.lineOf(offset);
  return { line: line - 1, character: offset - source.lineStart(line) };
}

export function rangeOf(source: Source, { start, end }: Span): TextRange {
  return { start: positionAt(source, start), end: positionAt(source, end) };
}

/** Returns the offset of a position. A character beyond the end of its line is the end of the line. */
export function offsetAt(source: Source, { line, character }: TextPosition): number {
  if (line < 0) return 0;
  const start = source.lineStart(line + 1);
  return start + Math.min(Math.max(character, 0), source.line(line + 1).length);
}

export function spanOf(source: Source, { start, end }: TextRange): Span {
  return { start: offsetAt(source, start), end: offsetAt(source, end) };
}
