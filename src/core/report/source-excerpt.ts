import type { Source, Span } from "../base/source.js";
import type { Line } from "../base/sources/locate.js";
import { sanitize, widthOf, widthOfCharacter } from "./printable-text.js";
import type { Style } from "./style.js";

/*
 * The source lines of a span, underlined as compilers do:
 *
 *    |
 * 12 |   goto crtical
 *    |        ^^^^^^^
 */

const TAB_WIDTH = 4;
/** Longer lines are cropped around the underlined text. */
const MAX_WIDTH = 100;

export interface ExcerptOptions {
  readonly style: Style;
  /** Digits of the line numbers. */
  readonly margin: number;
  readonly mark: "^" | "-";
  readonly paint: (text: string) => string;
}

/** `specs/bakery.steps:12:7` */
export function formatPosition(source: Source, offset: number): string {
  const { line, column } = source.position(offset);
  return `${sanitize(source.fileAt(offset).source.name)}:${line}:${column}`;
}

/** Returns the number of digits of the last line number. */
export function marginOf(table: Source, inTable: Span): number {
  const { source, span } = table.locate(inTable);
  return String(source.position(Math.max(span.start, span.end)).line).length;
}

function formatExcerpt(table: Source, inTable: Span, options: ExcerptOptions): string[] {
  const { source, span } = table.locate(inTable);
  const first = source.position(span.start).line;
  const last = source.position(findLastOffset(source, span)).line;
  const lines = [formatGutter(options)];
  lines.push(...formatUnderlined(source, first, span, options));
  if (last > first + 1) lines.push(`${" ".repeat(options.margin)} ${options.style.faint("⋮")}`);
  if (last > first) lines.push(...formatUnderlined(source, last, span, options));
  return lines;
}

/** Returns the offset of the last visible character of the span, without a line break at its end. */
function findLastOffset(source: Source, span: Span): number {
  let end = Math.max(span.start, span.end - 1);
  while (end > span.start && /\s/.test(source.text[end] ?? "")) end -= 1;
  return end;
}

function formatGutter({ style, margin }: ExcerptOptions, number = ""): string {
  return style.faint(`${number.padStart(margin)} |`);
}

function formatUnderlined(source: Source, number: number, span: Span, options: ExcerptOptions): string[] {
  const text = source.line(number);
  const start = source.lineStart(number);
  const blank = text.length - text.trimStart().length;
  const from = span.start >= start ? Math.min(span.start - start, text.length) : blank;
  const to = Math.max(from, Math.min(span.end - start, text.trimEnd().length));
  const shown = layOutAround(text, from, to);
  const marks = options.mark.repeat(Math.max(1, shown.to - shown.from));
  return [
    `${formatGutter(options, String(number))} ${shown.text}`.trimEnd(),
    `${formatGutter(options)} ${" ".repeat(shown.from)}${options.paint(marks)}`,
  ];
}

/** A line as it is printed, and the columns of the underlined text. */
interface ShownLine {
  readonly text: string;
  readonly from: number;
  readonly to: number;
}

/** A long line can have thousands of diagnostics. If each character has one column, only those near `from` matter. */
function layOutAround(line: string, from: number, to: number): ShownLine {
  if (/[^ -~]/.test(line)) return layOut(line, from, to);
  const start = Math.max(0, from - 2 * MAX_WIDTH);
  return layOut(line.slice(start, from + 2 * MAX_WIDTH), from - start, to - start);
}

function layOut(line: string, from: number, to: number): ShownLine {
  const cells: string[] = [];
  let offset = 0;
  let column = 0;
  let fromColumn = -1;
  let toColumn = -1;
  for (const character of line) {
    if (fromColumn < 0 && offset >= from) fromColumn = column;
    if (toColumn < 0 && offset >= to) toColumn = column;
    const shown = character === "\t" ? " ".repeat(TAB_WIDTH - (column % TAB_WIDTH)) : sanitize(character);
    cells.push(shown);
    column += character === "\t" ? shown.length : widthOfCharacter(shown);
    offset += character.length;
  }
  if (fromColumn < 0) fromColumn = column;
  if (toColumn < 0) toColumn = column;
  return cropLine(cells, { text: cells.join(""), from: fromColumn, to: toColumn });
}

function cropLine(cells: readonly string[], whole: ShownLine): ShownLine {
  if (widthOf(whole.text) <= MAX_WIDTH) return whole;
  const left = Math.max(0, Math.min(whole.from - MAX_WIDTH / 4, widthOf(whole.text) - MAX_WIDTH));
  let column = 0;
  let skipped = 0;
  let text = "";
  for (const cell of cells) {
    if (column < left) skipped += widthOf(cell);
    else if (column - left < MAX_WIDTH) text += cell;
    column += widthOf(cell);
  }
  const before = skipped > 0 ? "…" : "";
  const after = skipped + widthOf(text) < widthOf(whole.text) ? "…" : "";
  const shift = widthOf(before) - skipped;
  const end = widthOf(before) + widthOf(text);
  return { text: before + text + after, from: whole.from + shift, to: Math.min(whole.to + shift, end) };
}

export function formatLocatedLines(
  source: Source | undefined,
  span: Span | undefined,
  options: ExcerptOptions,
): string[] {
  if (source === undefined) return [];
  const arrow = `${" ".repeat(options.margin)}${options.style.place("-->")} `;
  if (span === undefined) return [`${arrow}${sanitize(source.name)}`];
  return [`${arrow}${formatPosition(source, source.origin(span).start)}`, ...formatExcerpt(source, span, options)];
}

/** `line 12`, or `line 12 of quorums.steps` */
export function formatLine({ line, file }: Line): string {
  return file === undefined ? `line ${line}` : `line ${line} of ${sanitize(file)}`;
}
