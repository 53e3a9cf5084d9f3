import { type Diagnostic, withAdvice } from "../../../base/diagnostic.js";
import { findSwallowedLine, SOFT_BREAK } from "../../../base/soft-breaks.js";
import type { Source, Span } from "../../../base/source.js";
import { isReserved } from "../errors.js";
import { lineStart, nestingOf, scan, type Token } from "../tokens.js";

/* In `if n > N // 2 {`, a division of Python turns the rest of the line into a comment, and so causes an error. */

/** The errors for a missing sign, and for a number in place of a condition. */
const CAUSED = /^E0(11[1-5]|301)$/;
const HINT = "`//` begins a comment, which hides the rest of its line. If you mean a division, write `div`";

/** Replaces the hint of each error that such a comment may have caused. */
export function withDivisionHints(found: readonly Diagnostic[], text: string): readonly Diagnostic[] {
  if (!found.some(({ code }) => CAUSED.test(code))) return found;
  const { tokens, comments } = scan(text);
  const words = new Set(tokens.map((token) => token.text));
  const gaps = comments.flatMap(({ span }): readonly Span[] => {
    if (!isCode(text.slice(span.start + "//".length, span.end), words)) return [];
    const index = tokens.findIndex((token) => token.span.start > span.start);
    const [last, next] = [tokens[index - 1], tokens[index]];
    const followsNumber = last && mayEndNumber(last) && last.span.end > lineStart(text, span.start);
    return followsNumber && next ? [{ start: last.span.end, end: next.span.start }] : [];
  });
  const isCaused = (each: Diagnostic): boolean => gaps.some((gap) => isCausedBy(gap, each, text));
  return found.map((each) => (isCaused(each) ? withAdvice(each, { hint: HINT }) : each));
}

function mayEndNumber({ kind, text }: Token): boolean {
  return kind === "word" ? !isReserved(text) : kind === "int" || [")", "]", "'"].includes(text);
}

/** `gap`: the text between the tokens around the comment. */
function isCausedBy(gap: Span, { code, span }: Diagnostic, text: string): boolean {
  if (span === undefined || !CAUSED.test(code)) return false;
  const isSyntax = code.startsWith("E01");
  if (!isSyntax) return span.end === gap.start;
  return span.start <= gap.end && span.end > lineStart(text, gap.start);
}

/** True for a divisor and a sign that the line needs, without any word that the spec lacks. */
function isCode(comment: string, words: ReadonlySet<string>): boolean {
  const { tokens } = scan(comment);
  const isProse = ({ kind, text }: Token) => kind === "word" && !isReserved(text) && !words.has(text);
  if (!/^\s*[\p{L}\d(]/u.test(comment) || tokens.some(isProse)) return false;
  return tokens.some((token) => nestingOf(token) !== 0 || /^([=!<>]=|[<>:,]|in|then|else|to)$/.test(token.text));
}

export function findSwallowedLines(table: Source): readonly Diagnostic[] {
  return [table.fileAt(0), ...table.others].flatMap(({ source, start }) => {
    const comments = SOFT_BREAK.test(source.text) ? scan(source.text).comments : [];
    return comments.flatMap(({ text, span }) => findSwallowedLine(text, start + span.start));
  });
}
