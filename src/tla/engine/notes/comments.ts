import { cached } from "../../../base/cached.js";
import type { Source, Span } from "../../../base/source.js";

const COMMENT = /\\\*.*|\(\*[\s\S]*?(?:\*\)|$)/g;
const PARAGRAPHS = new WeakMap<object, readonly Paragraph[]>();

export interface Paragraph extends Span {
  /** In one line, without the marks of comments. */
  readonly text: string;
}

export function withoutComments(text: string): string {
  return text.replace(COMMENT, " ");
}

/** Returns the comments of a file. Those on consecutive lines are joined. */
export function paragraphsIn(file: string): readonly Paragraph[] {
  const spans: { start: number; end: number }[] = [];
  for (const { index: start, 0: comment } of file.matchAll(COMMENT)) {
    const [last, end] = [spans.at(-1), start + comment.length];
    const isContinued = last && startsLine(file, last.start) && /^[ \t\r]*\n[ \t]*$/.test(file.slice(last.end, start));
    if (isContinued) last.end = end;
    else spans.push({ start, end });
  }
  return spans.map(({ start, end }) => ({ start, end, text: file.slice(start, end).replace(/[\s\\*()]+/g, " ") }));
}

/** Returns the comments above, inside and behind a definition. One in the plural can head several definitions. */
export function commentsOn(source: Source, { start, end }: Span): string {
  const file = source.fileAt(start);
  const { text } = file.source;
  const [from, to] = [start - file.start, text.indexOf("\n", end - file.start)];
  const paragraphs = cached(PARAGRAPHS, file.source, () => paragraphsIn(text));
  const own = paragraphs.filter((each) => from < each.start && each.start < to);
  const above = paragraphs.findLast((each) => each.end <= from && startsLine(text, each.start));
  if (above !== undefined) {
    const between = text.slice(above.end, from);
    const isHeading = /properties|invariants|witnesses|predicates/i.test(above.text) && !/==.*----/s.test(between);
    const words = text.slice(from, to).split(/\W+/);
    const isHelper = (name: string): boolean => words.includes(name) || /^Spec[A-Z_]/.test(name);
    const hasOnlyHelpers = [...between.matchAll(/(\w+)(\(.*\))?\s*==/g)].every(([, name = ""]) => isHelper(name));
    if (isHeading || hasOnlyHelpers) own.push(above);
  }
  return own.map((each) => each.text).join(". ");
}

function startsLine(text: string, offset: number): boolean {
  return text.slice(text.lastIndexOf("\n", offset) + 1, offset).trim() === "";
}
