import type { Diagnostic } from "../../../base/diagnostic.js";
import type { Span } from "../../../base/source.js";
import { closerOf, strayBracket, unclosedBracket } from "../errors.js";
import { lineEnd, lineStart, nestingOf, type Token } from "../tokens.js";
import type { Edit } from "./repaired-text.js";

export interface UnmatchedBracket {
  readonly diagnostic: Diagnostic;
  readonly edit: Edit;
  /** The draft is unreliable from this offset on. */
  readonly from: number;
  /** The bracket, if it is one that is never closed. */
  readonly opener?: Token;
}

interface OpenBracket {
  readonly token: Token;
  /** Column of the statement on the bracket's line, without labels. */
  readonly column: number;
  /** Column in which that line begins. */
  readonly margin: number;
}

/**
 * Finds the first unmatched bracket. Brackets are paired in order. For an unmatched `{`, the indentation decides which
 * open one is meant: the first for which a later line either begins no further right than the statement on its own line
 * without closing it, or closes a bracket further left than its own line begins.
 */
export function findUnmatchedBracket(text: string, tokens: readonly Token[]): UnmatchedBracket | undefined {
  const open: OpenBracket[] = [];
  let suspect: { readonly open: OpenBracket; readonly before: number } | undefined;
  let previous: Token | undefined;
  let column = 0;
  let margin = 0;
  for (const [index, token] of tokens.entries()) {
    const isFirstOnLine = previous === undefined || text.slice(previous.span.end, token.span.start).includes("\n");
    if (isFirstOnLine) {
      column = statementColumn(text, tokens, index);
      margin = token.span.start - lineStart(text, token.span.start);
      const top = open.at(-1);
      const isClosing = nestingOf(token) < 0;
      const isOutdented = top !== undefined && (isClosing ? margin < top.margin : column <= top.column);
      if (suspect === undefined && top?.token.text === "{" && isOutdented && token.kind !== "end") {
        suspect = { open: top, before: previous?.span.end ?? 0 };
      }
    }
    if (nestingOf(token) > 0) open.push({ token, column, margin });
    else if (nestingOf(token) < 0) {
      const top = open.at(-1);
      if (top !== undefined && closerOf(top.token.text) === token.text) open.pop();
      else if (!open.some(({ token: { text: opener } }) => closerOf(opener) === token.text)) return stray(token);
      else if (top !== undefined) return neverClosed(top.token, previous?.span.end ?? token.span.start);
    }
    if (token.kind !== "end") previous = token;
  }
  const last = open.at(-1);
  if (last === undefined) return undefined;
  if (last.token.text !== "{") return neverClosed(last.token, endOfCode(text, last.token.span.end));
  return suspect === undefined
    ? neverClosed(last.token, previous?.span.end ?? text.length)
    : neverClosed(suspect.open.token, suspect.before);
}

function endOfCode(text: string, offset: number): number {
  const line = text.slice(offset, lineEnd(text, offset)).replace(/\/\/.*$/, "");
  return offset + line.trimEnd().length;
}

function statementColumn(text: string, tokens: readonly Token[], first: number): number {
  let index = first;
  while (tokens[index]?.kind === "word" && tokens[index + 1]?.text === ":") index += 2;
  const from = (tokens[index] ?? tokens[first])?.span.start ?? 0;
  return from - lineStart(text, tokens[first]?.span.start ?? 0);
}

function stray(token: Token): UnmatchedBracket {
  return {
    diagnostic: strayBracket(token.span, token.text),
    edit: { ...token.span, text: " " },
    from: token.span.start,
  };
}

/** Describes a bracket that is never closed and is best closed at `offset`. */
export function neverClosed(opener: Token, offset: number): UnmatchedBracket {
  const span: Span = { start: offset, end: offset };
  return {
    diagnostic: unclosedBracket(opener.span, opener.text, span),
    edit: { ...span, text: closerOf(opener.text) },
    from: opener.span.start,
    opener,
  };
}
