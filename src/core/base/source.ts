import { leastEnough } from "./bounds.js";

/** A half-open range of offsets (UTF-16 code units) into the text of one source, or of one of its other files. */
export interface Span {
  readonly start: number;
  readonly end: number;
}

/** A line and a column, both counted from 1. The column counts code points. */
export interface Position {
  readonly line: number;
  readonly column: number;
}

/** The line ends of editors, and of TLA+. */
export const LINE_END = /\r\n?|\n/;

/** A range of generated text, and the text that it stands for. */
export interface Origin extends Span {
  readonly source: Span;
  /** True if both have the same characters. */
  readonly isCopy?: boolean | undefined;
}

/** A text in the file table of a source. */
export interface SourceFile {
  /** Its name in messages, and its text. Its own offsets begin at 0. */
  readonly source: Source;
  /** The first offset of its range in the table. */
  readonly start: number;
  /** Its path from the folder of the main file. Absent for the main file, a value of `--const` and a query. */
  readonly path?: string | undefined;
}

/**
 * The text of one spec, and its name in messages, usually its path.
 *
 * It is also the file table. The main text has the offsets from 0, and each of `others` has a range after it, so a span
 * identifies its file. Methods that take offsets accept those of any file. Line numbers refer to the main text.
 */
export class Source {
  readonly #lineStarts: readonly number[];

  constructor(
    readonly name: string,
    readonly text: string,
    /** Imported files, values of `--const` and queries, by ascending offsets. */
    readonly others: readonly SourceFile[] = [],
    /** Places in generated text are reported at their origins. `slice` and `fileAt` take them as they are. */
    readonly origins: readonly Origin[] = [],
  ) {
    const starts = [0];
    for (const ends = new RegExp(LINE_END, "g"); ends.test(text);) starts.push(ends.lastIndex);
    this.#lineStarts = starts;
  }

  /** The offset at which the next file of the table starts. One offset between files stands for the end of a file. */
  get nextStart(): number {
    const last = this.others.at(-1);
    return (last === undefined ? this.text.length : last.start + last.source.text.length) + 1;
  }

  /** The texts of all files, each at its offsets. */
  get allText(): string {
    return [this.text, ...this.others.map(({ source }) => source.text)].join("\n");
  }

  /** Returns the table with one more file, at `nextStart`. */
  withFile(source: Source, path?: string): Source {
    return new Source(this.name, this.text, [...this.others, { source, start: this.nextStart, path }], this.origins);
  }

  /** Returns the file of an offset. That of the main text has `start` 0. */
  fileAt(offset: number): SourceFile {
    return this.others.findLast(({ start }) => start <= offset) ?? { source: this, start: 0 };
  }

  /** Returns the text from which a span was generated, or else the span. */
  origin(span: Span): Span {
    return originOf(this.origins, span);
  }

  /** Returns the file in which the origin of a span starts, and the origin in the offsets of that file. */
  locate(inTable: Span): { readonly source: Source; readonly span: Span } {
    const span = this.origin(inTable);
    const { source, start } = this.fileAt(span.start);
    if (start === 0) return { source, span };
    const local = (offset: number): number => Math.min(offset - start, source.text.length);
    return { source, span: { start: local(span.start), end: local(span.end) } };
  }

  /** The number of lines. A text that ends in a line break has an empty last line. */
  get lineCount(): number {
    return this.#lineStarts.length;
  }

  /** Returns the text of a line, counted from 1, without its line break. */
  line(number: number): string {
    const start = this.#lineStarts[number - 1] ?? this.text.length;
    const end = this.#lineStarts[number] ?? this.text.length;
    return this.text.slice(start, end).replace(LINE_END, "");
  }

  /** Returns the offset at which a line starts; lines count from 1. */
  lineStart(number: number): number {
    return this.#lineStarts[number - 1] ?? this.text.length;
  }

  /** Returns the line of an offset, counted from 1 in its file. */
  lineOf(inTable: number): number {
    const offset = this.origin(characterAt(inTable)).start;
    const { source, start } = this.fileAt(offset);
    if (start > 0) return source.lineOf(offset - start);
    return leastEnough(0, this.#lineStarts.length, (line) => (this.#lineStarts[line] ?? 0) > offset);
  }

  position(inTable: number): Position {
    const offset = this.origin(characterAt(inTable)).start;
    const { source, start } = this.fileAt(offset);
    if (start > 0) return source.position(offset - start);
    const line = this.lineOf(offset);
    return { line, column: [...this.text.slice(this.lineStart(line), offset)].length + 1 };
  }

  slice(span: Span): string {
    const { source, start } = this.fileAt(span.start);
    return source.text.slice(span.start - start, span.end - start);
  }
}

function originOf(origins: readonly Origin[], span: Span): Span {
  const around = smallest(origins, ({ start, end }) => start <= span.start && span.end <= end);
  if (around === undefined) return span;
  const { source } = around;
  const shift = source.start - around.start;
  if (around.isCopy) return { start: span.start + shift, end: span.end + shift };
  if (around.start === span.start && around.end === span.end) return source;
  // An expression has no origin of its own, but its words have.
  const parts = origins.filter(({ start, end }) => span.start <= start && end <= span.end).map((each) => each.source);
  const [first, ...others] = parts.filter(({ start, end }) => source.start <= start && end <= source.end);
  if (first === undefined) return parts[0] ?? source;
  return others.reduce(cover, first);
}

function smallest(origins: readonly Origin[], isWanted: (origin: Origin) => boolean): Origin | undefined {
  let found: Origin | undefined;
  for (const each of origins)
    if (isWanted(each) && (found === undefined || each.end - each.start <= found.end - found.start)) found = each;
  return found;
}

export function cover(first: Span, last: Span): Span {
  return { start: Math.min(first.start, last.start), end: Math.max(first.end, last.end) };
}

export function isOverlapping(one: Span, other: Span): boolean {
  return one.start < other.end && other.start < one.end;
}

export function isInside(inner: Span | undefined, outer: Span): boolean {
  return inner !== undefined && outer.start <= inner.start && inner.end <= outer.end;
}

export function hasOffset({ start, end }: Span, offset: number): boolean {
  return start <= offset && offset <= end;
}

export function characterAt(offset: number): Span {
  return { start: offset, end: offset + 1 };
}

/** Stands for bytes of a file that are not UTF-8. Unicode reserves this noncharacter for use inside a program. */
export const UNDECODABLE = "\ufdd0";
export const NOT_UTF8 = "E0705";
