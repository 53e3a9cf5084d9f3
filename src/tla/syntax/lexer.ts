import { correcting, type Diagnostic, type Hint } from "../../core/base/diagnostic.js";
import { observeMemory } from "../../core/base/memory-observer.js";
import { findSwallowedLine, SOFT_BREAK } from "../../core/base/soft-breaks.js";
import { type Span, UNDECODABLE } from "../../core/base/source.js";
import { formatCodePoint } from "../../core/base/suggest.js";
import { type Refusal, syntaxError, undecodableString } from "./errors.js";
import { SPELLINGS } from "./operators.js";

export interface Token extends Span {
  /**
   * The canonical spelling of a keyword, an operator or a punctuation mark. Otherwise `name`, `number`, `decimal`,
   * `string`, `step` (of a proof), `header` (`---- MODULE`), `----`, `====`, `WF_`, `SF_` or `end`.
   */
  readonly kind: string;
  readonly text: string;
  /** Counted from 1, in UTF-16 code units. A tab advances to the next multiple of 8. */
  readonly column: number;
  readonly isFirstInLine: boolean;
}

const WORD = /\w+/y;
const DIGITS = /\d+(?:\.\d+)?/y;
const BASED_NUMBER = /\\(?:[bB][01]+|[oO][0-7]+|[hH][\da-fA-F]+)/y;
const STEP = /<(?:\d+|[+*])>(?:\w+|[*-])?\.*/y;
const DASHES = /-{4,}(?:[ \t]*MODULE)?/y;
const EQUALS = /={4,}/y;
const REST_OF_LINE = /[^\n\r]*/y;
const STRING_PART = /[^"\\\n\r]*/y;
const COMMENT_BRACKET = /\(\*|\*\)/g;

const NUMBER_SETS: Readonly<Record<string, string>> = { ℕ: "Nat", ℤ: "Int", ℝ: "Real" };
const ESCAPES: Readonly<Record<string, string>> = { n: "\n", t: "\t", r: "\r", f: "\f", "\\": "\\", '"': '"' };

/** The spellings by their first character, longest first. */
const SYMBOLS = Map.groupBy(
  [...SPELLINGS.keys()].sort((one, other) => other.length - one.length),
  (spelling) => spelling.charAt(0),
);

/**
 * Returns the tokens from the offset `from` of a text, up to its end or the `====` that closes the outermost module.
 * The last token is `end`. `start` is the offset of the text in the file table.
 */
export function tokenize(text: string, start: number, from = 0): Token[] {
  return new Lexer(text, start, from).tokens();
}

/** Returns the value of a string literal. */
export function stringValue({ text }: Token): string {
  return text.slice(1, -1).replace(/\\(.)/g, (_, escaped: string) => ESCAPES[escaped] ?? escaped);
}

export function numberValue({ text }: Token): number {
  return Number(text.replace(/^\\[hH]/, "0x").replace(/^\\/, "0"));
}

/** Returns the offset after the comment that opens at `from`, or undefined if it is not closed. */
export function endOfComment(text: string, from: number): number | undefined {
  COMMENT_BRACKET.lastIndex = from;
  let depth = 0;
  do {
    if (!COMMENT_BRACKET.test(text)) return undefined;
    depth += text[COMMENT_BRACKET.lastIndex - 1] === "*" ? 1 : -1;
  } while (depth > 0);
  return COMMENT_BRACKET.lastIndex;
}

/** Examines the `\*` comments of a module or a configuration, including those of a PlusCal algorithm. */
export function findSwallowedLines(text: string, start: number): readonly Diagnostic[] {
  if (!SOFT_BREAK.test(text)) return [];
  const warnings: Diagnostic[] = [];
  const pieces = /"(?:[^"\\\n\r]|\\.)*"|\\\*[^\n\r]*|\(\*/g;
  for (let found = pieces.exec(text); found !== null; found = pieces.exec(text)) {
    const { 0: piece, index } = found;
    if (piece.startsWith("\\")) warnings.push(...findSwallowedLine(piece, start + index));
    if (piece !== "(*") continue;
    const end = endOfComment(text, index) ?? text.length;
    if (!/--(fair|algorithm)\b/.test(text.slice(index, end))) pieces.lastIndex = end;
  }
  return warnings;
}

class Lexer {
  #at: number;
  #column = 1;
  #isFirstInLine = true;

  constructor(
    readonly text: string,
    readonly start: number,
    from: number,
  ) {
    this.#at = from;
  }

  tokens(): Token[] {
    const tokens: Token[] = [];
    let modules = 0;
    while (this.#skipSpace()) {
      const token = this.#token();
      tokens.push(token);
      observeMemory();
      if (token.kind === "header") modules++;
      else if (token.kind === "====" && --modules === 0) break;
    }
    const end = tokens.at(-1)?.end ?? this.start + this.#at;
    tokens.push({ kind: "end", text: "", start: end, end, column: Number.POSITIVE_INFINITY, isFirstInLine: true });
    return tokens;
  }

  /** Skips white space and comments. True if a token follows. */
  #skipSpace(): boolean {
    const { text } = this;
    for (;;) {
      const code = text.charCodeAt(this.#at);
      if (code === 32) {
        this.#at++;
        this.#column++;
      } else if (code === 10 || code === 13 || code === 9) this.#moveTo(this.#at + 1);
      else if (code === 92 && text[this.#at + 1] === "*") this.#at += this.#match(REST_OF_LINE);
      else if (code === 40 && text[this.#at + 1] === "*") this.#skipComment();
      else if (code === 0xfeff && this.#at === 0) this.#at++;
      else return this.#at < text.length;
    }
  }

  #skipComment(): void {
    const end = endOfComment(this.text, this.#at);
    const hint = "comments nest, so each `(*` inside this one needs its own `*)` as well";
    if (end === undefined) throw this.#refuse(this.#at, 2, "this comment has no closing `*)`", hint);
    this.#moveTo(end);
  }

  /** Advances over text that may have tabs and line breaks. */
  #moveTo(end: number): void {
    const { text } = this;
    let at = end;
    while (at > this.#at && text[at - 1] !== "\n" && text[at - 1] !== "\r") at--;
    if (at > this.#at) {
      this.#column = 1;
      this.#isFirstInLine = true;
    }
    for (; at < end; at++) this.#column += text[at] === "\t" ? 8 - ((this.#column - 1) % 8) : 1;
    this.#at = end;
  }

  /** Returns the length of the match of a sticky pattern, or 0. */
  #match(pattern: RegExp, at = this.#at): number {
    pattern.lastIndex = at;
    return pattern.test(this.text) ? pattern.lastIndex - at : 0;
  }

  #take(kind: string, length: number, text = this.text.slice(this.#at, this.#at + length)): Token {
    const start = this.start + this.#at;
    const token = { kind, text, start, end: start + length, column: this.#column, isFirstInLine: this.#isFirstInLine };
    if (kind === "string") this.#moveTo(this.#at + length);
    else {
      this.#at += length;
      this.#column += length;
    }
    this.#isFirstInLine = false;
    return token;
  }

  #token(): Token {
    const { text } = this;
    const at = this.#at;
    let length = this.#match(WORD);
    if (length > 0) return this.#word(text.slice(at, at + length));
    const first = text.charAt(at);
    if (first === '"') return this.#string();
    if (first === "-") length = this.#match(DASHES);
    else if (first === "=") length = this.#match(EQUALS);
    else if (first === "<") length = this.#match(STEP);
    else if (first === "\\") length = this.#match(BASED_NUMBER);
    if (length > 0) {
      if (first === "-") return this.#take(text[at + length - 1] === "-" ? "----" : "header", length);
      return this.#take(first === "=" ? "====" : first === "<" ? "step" : "number", length);
    }
    for (const symbol of SYMBOLS.get(first) ?? []) {
      if (text.startsWith(symbol, at)) return this.#take(SPELLINGS.get(symbol) ?? symbol, symbol.length, symbol);
    }
    const set = NUMBER_SETS[first];
    if (set !== undefined) return this.#take("name", 1, set);
    const character = String.fromCodePoint(text.codePointAt(at) ?? 0);
    const shown = /[!-_a-~\p{L}\p{Sm}\p{Pi}\p{Pf}]/u.test(character) ? `\`${character}\`` : formatCodePoint(character);
    throw this.#refuse(at, character.length, `the character ${shown} cannot be used here`, characterHint(character));
  }

  #word(word: string): Token {
    if (word.startsWith("WF_") || word.startsWith("SF_")) return this.#take(word.slice(0, 3), 3);
    if (word.charCodeAt(0) > 96 || /[a-zA-Z]/.test(word)) {
      return this.#take(SPELLINGS.get(word) ?? "name", word.length, word);
    }
    if (word === "_") return this.#take(word, 1);
    const length = this.#match(DIGITS);
    if (length < word.length) {
      throw this.#refuse(this.#at, word.length, "this is neither a number nor a name", "a name needs a letter");
    }
    return this.#take(length > word.length ? "decimal" : "number", length);
  }

  #string(): Token {
    const { text } = this;
    for (let at = this.#at + 1; ; at += 2) {
      const from = at;
      at += this.#match(STRING_PART, at);
      if (text.slice(from, at).includes(UNDECODABLE))
        throw undecodableString({ start: this.start + from, end: this.start + at });
      if (text[at] === '"') return this.#take("string", at + 1 - this.#at);
      if (text[at] !== "\\") {
        throw this.#refuse(this.#at, at - this.#at, 'this string has no closing `"`', "a string ends on its own line");
      }
      if (ESCAPES[text.charAt(at + 1)] === undefined) {
        const hint = 'the escapes are `\\"`, `\\\\`, `\\n`, `\\t`, `\\r` and `\\f`';
        throw this.#refuse(at, 1, "this backslash starts no escape", hint);
      }
    }
  }

  #refuse(at: number, length: number, message: string, hint: Hint | undefined): Refusal {
    return syntaxError({ start: this.start + at, end: this.start + at + length }, message, { hint });
  }
}

function characterHint(character: string): Hint | undefined {
  if (character === ";")
    return correcting("remove it: white space separates definitions and entries, and `/\\` joins conditions", "remove");
  if (character === "?") return "write a conditional as `IF c THEN a ELSE b`";
  if (/[`“”„‘’]/.test(character)) return "write strings in straight double quotes, and a prime as `'`";
  if (/[−–—]/.test(character)) return correcting("write `-`", "replace", "-");
  if (/\s/.test(character)) return "replace it by an ordinary space";
  return /\p{L}/u.test(character) ? "names consist of ASCII letters, digits and `_`" : undefined;
}
