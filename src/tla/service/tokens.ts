/* The tokens of texts that may have errors. */

import { countWhile } from "../pluscal/comparison.js";
import { Unreadable } from "../pluscal/tree.js";
import { Words } from "../pluscal/words.js";
import { attempt, Refusal } from "../syntax/errors.js";
import { type Token, tokenize } from "../syntax/lexer.js";
import { SPELLINGS } from "../syntax/operators.js";

/** Each error costs one more pass over the text. */
const MAX_ERRORS = 20;

const OPENING = new Set(["(", "[", "{", "<<"]);
const CLOSING = new Set([")", "]", "}", ">>", "]_", ">>_"]);

/** Returns the tokens from an offset to the end of the module, without what the lexer refuses and without `end`. */
export function tokensOf(written: string, from: number): Token[] {
  let text = written;
  for (let errors = 0; ; errors++) {
    const tokens = attempt(() => tokenize(text, 0, from));
    if (!(tokens instanceof Refusal)) return tokens.slice(0, -1);
    const { start = 0, end = 0 } = tokens.diagnostic.span ?? {};
    text = text.slice(0, start) + (errors < MAX_ERRORS ? " ".repeat(end - start) + text.slice(end) : "");
  }
}

/** Returns the tokens after the `--algorithm` at an offset. The keywords of PlusCal are names. */
export function algorithmTokens(text: string, from: number): Token[] {
  const tokens: Token[] = [];
  let [lineStart, depth] = [from, 0];
  try {
    for (const words = new Words(text.slice(from), from); !words.at("");) {
      const { start, end } = words.span;
      const previous = tokens.at(-1);
      const lineBreak = text
        .slice(previous?.end ?? start, start)
        .replaceAll("\r", "\n")
        .lastIndexOf("\n");
      if (previous !== undefined && lineBreak >= 0) lineStart = previous.end + lineBreak;
      const word = words.next();
      const isFirstInLine = lineBreak >= 0;
      tokens.push({ kind: kindOf(word), text: word, start, end, column: start - lineStart, isFirstInLine });
      depth += Number(word === "{") - Number(word === "}");
      if (tokens[1]?.kind === "{" ? depth === 0 : word === "algorithm" && previous?.text === "end") break;
    }
  } catch (thrown) {
    if (!(thrown instanceof Unreadable)) throw thrown;
  }
  return tokens;
}

function kindOf(word: string): string {
  if (word.startsWith('"')) return "string";
  if (/^\d+$/.test(word)) return "number";
  return SPELLINGS.get(word) ?? (/^(?![WS]F_)\w/.test(word) ? "name" : word);
}

/** Returns a token that is not in the text. */
export function virtualToken(kind: string, offset: number): Token {
  return { kind, text: "", start: offset, end: offset, column: 0, isFirstInLine: true };
}

/** Returns 1 for an opening bracket, -1 for a closing one, and otherwise 0. */
export function nestingOf(token: Token | undefined): number {
  return OPENING.has(token?.kind ?? "") ? 1 : CLOSING.has(token?.kind ?? "") ? -1 : 0;
}

/** Returns the index of the matching bracket. It is outside the list if there is none. */
export function partnerOf(tokens: readonly Token[], index: number): number {
  const direction = nestingOf(tokens[index]);
  let at = index;
  for (let depth = direction; depth !== 0 && at in tokens; depth += nestingOf(tokens[at])) at += direction;
  return at;
}

/** Returns the number of tokens that start before an offset. */
export function countBefore(tokens: readonly Token[], offset: number): number {
  return countWhile(tokens, ({ start }) => start < offset);
}

/** True at the start of `x, y \in` or `<<x, y>> \in`. */
export function isBoundAt(tokens: readonly Token[], index: number): boolean {
  let at = index;
  while (["name", ",", "<<", ">>"].includes(tokens[at]?.kind ?? "")) at++;
  return at > index && tokens[at]?.kind === "\\in";
}
