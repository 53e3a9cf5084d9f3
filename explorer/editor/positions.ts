import type { Text } from "@codemirror/state";
import type { TextPosition } from "everystep";

/* Converts between positions of the language service and offsets of the editor. */

export function offsetOf(text: Text, { line, character }: TextPosition): number {
  if (line >= text.lines) return text.length;
  const { from, to } = text.line(line + 1);
  return Math.min(from + character, to);
}

export function positionOf(text: Text, offset: number): TextPosition {
  const { number, from } = text.lineAt(offset);
  return { line: number - 1, character: offset - from };
}
