import { lineNumber, pageNumber } from "../../errors.js";
import { findOpenBracket } from "../../tokens.js";
import { type ParseFailure, type Repair, remove } from "../parse-failure.js";

/** `1:`, `1.`, `(1)` or `1`, if no operator follows. */
const NUMBER = /^(?:\d+[:.]|\(\d+\)|\d+\b)(?=\s*(?:$|\}|(?!(?:in|not|div|mod)\b)\p{L}))/u;

/** The numbers of lines and pages in text from a book. */
export function lineNumbers(failure: ParseFailure): readonly Repair[] {
  const { start } = failure.token.span;
  const line = failure.slice({ start, end: failure.lineEnd(start) });
  const [number] = NUMBER.exec(line) ?? [];
  if (number === undefined || !failure.isFirstOnLine(0) || isInValue(failure)) return [];
  const span = { start, end: start + number.length };
  const diagnostic = line === failure.token.text ? pageNumber(span, number) : lineNumber(span, number);
  return [{ diagnostic, edits: [remove(span)] }];
}

/** In the brackets of a value, the number is more likely an item without its comma. */
function isInValue({ tokens, index }: ParseFailure): boolean {
  const open = findOpenBracket(tokens.slice(0, index));
  return open >= 0 && (tokens[open]?.text !== "{" || /^(.?=|[([{,\\]|in|of|union)$/.test(tokens[open - 1]?.text ?? ""));
}
