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

interface Indentation {
  /** Column of the statement of a line, without labels. */
  readonly column: number;
  /** Column in which the line begins. */
  readonly margin: number;
}

interface OpenBracket extends Indentation {
  readonly token: Token;
  /** The next line, if the bracket ends its own. */
  body?: Indentation;
  /** The offset at which the indentation ends the block. */
  end?: number | undefined;
}

/**
 * Finds the first unmatched bracket. Brackets are paired in order. For an unmatched `{`, the indentation decides which
 * open one is meant: the first whose block it ends early, and whose `}` is not aligned with it.
 */
export function findUnmatchedBracket(text: string, tokens: readonly Token[]): UnmatchedBracket | undefined {
  const open: OpenBracket[] = [];
  const suspects: OpenBracket[] = [];
  let previous: Token | undefined;
  let line: Indentation = { column: 0, margin: 0 };
  for (const [index, token] of tokens.entries()) {
    const isFirstOnLine = previous === undefined || text.slice(previous.span.end, token.span.start).includes("\n");
    const top = open.at(-1);
    if (isFirstOnLine) {
      const margin = token.span.start - lineStart(text, token.span.start);
      line = { column: statementColumn(text, tokens, index), margin };
    }
    if (isFirstOnLine && top?.token.text === "{" && token.kind !== "end") {
      if (previous === top.token) top.body = line;
      const isAligned = nestingOf(token) < 0 && (line.margin === top.margin || line.margin === top.column);
      if (isAligned && top.body !== undefined) top.end = undefined;
      else if (!isAligned && top.end === undefined && isOutside(line, top)) {
        top.end = previous?.span.end;
        suspects.push(top);
      }
    }
    if (nestingOf(token) > 0) open.push({ token, ...line });
    else if (nestingOf(token) < 0) {
      if (top !== undefined && closerOf(top.token.text) === token.text) open.pop();
      else if (!open.some(({ token: { text: opener } }) => closerOf(opener) === token.text)) return stray(token);
      else if (top !== undefined) return neverClosed(top.token, previous?.span.end ?? token.span.start);
    }
    if (token.kind !== "end") previous = token;
  }
  const last = open.at(-1);
  if (last === undefined) return undefined;
  if (last.token.text !== "{") return neverClosed(last.token, endOfCode(text, last.token.span.end));
  const suspect = suspects.find(({ end }) => end !== undefined) ?? last;
  return neverClosed(suspect.token, suspect.end ?? previous?.span.end ?? text.length);
}

/** True if a line is not indented as a part of a block. Labels stand either in the margin or with their statements. */
function isOutside(line: Indentation, { column, margin, body }: OpenBracket): boolean {
  if (body === undefined) return line.column <= column || line.margin <= margin;
  const isIndentedFromLabel = body.margin > margin && body.margin <= column;
  if (isIndentedFromLabel) return line.margin <= margin;
  return line.column <= column || (line.margin <= margin && line.column !== body.column);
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
