/* The tokens of an algorithm. */

import { correcting, type Hint } from "../../core/base/diagnostic.js";
import type { Span } from "../../core/base/source.js";
import { endOfComment } from "../syntax/lexer.js";
import { SPELLINGS } from "../syntax/operators.js";
import { bindFormula } from "./binders.js";
import { refuse, syntaxError, tooLarge } from "./errors.js";
import { normalized } from "./formulas.js";
import type { Formula, Word } from "./tree.js";

/** Some steps of the translation take more than linear time. */
const MAX_TOKENS = 200_000;

const DELIMITERS = new Set(
  (
    "; := ≔ || ‖ assert begin call define do either else elsif end fair goto if or print procedure process return " +
    "skip then variable variables while with"
  ).split(" "),
);
const OPENING = new Set(["(", "[", "{", "<<", "⟨"]);
const CLOSING = new Set([")", "]", "}", ">>", "⟩", "]_", ">>_", "⟩_"]);

function tokenPattern(): RegExp {
  const symbols = [...SPELLINGS.keys()]
    .filter((spelling) => spelling.length > 1 && spelling !== "::" && !/[a-z]$/i.test(spelling))
    .sort((one, other) => other.length - one.length)
    .map((symbol) => symbol.replace(/[\\^$.*+?()[\]|]/g, "\\$&"));
  const others = String.raw`\\\*.*|\(\*|\*{1,200}\)|"(?:[^"\\\n]|\\.)*"?|[WS]F_|\w+|\\[bohBOH]\d+|\\[a-zA-Z]+`;
  return new RegExp(`${others}|${symbols.join("|")}|\\n|\\S`, "g");
}

/** Replaces tabs by spaces and line ends by `\n`. `offsets` has the place in `written` of each character. */
function normalize(written: string): { readonly text: string; readonly offsets: readonly number[] } {
  const offsets: number[] = [];
  let lineStart = 0;
  const text = written.replace(/\r\n?|[\n\t]|[^\r\n\t]+/g, (part, offset: number) => {
    const plain = part === "\t" ? " ".repeat(8 - ((offsets.length - lineStart) % 8)) : part.replace(/\r\n?/, "\n");
    for (let at = 0; at < plain.length; at++) offsets.push(offset + Math.min(at, part.length - 1));
    if (plain === "\n") lineStart = offsets.length;
    return plain;
  });
  return { text, offsets };
}

/** A keyword behind `\*` does not count if another follows. */
export const KEYWORD = /--(?:fair\+?\s+)?algorithm\b(?!(?<=\\\*.{0,200})[\s\S]*?--(?:fair\+?\s+)?algorithm\b)/;

interface Token extends Word {
  readonly line: number;
  readonly span: Span;
}

function checkSpelling({ text, span }: Token): void {
  if (text.startsWith('"') && !/^"(?:[ !#-[\]-~]|\\["\\tnfr])*"$/.test(text)) {
    const hint = String.raw`a string has ASCII characters and the escapes \" \\ \t \n \f \r, and ends on its line`;
    refuse(syntaxError(span, "this string is not valid in PlusCal", hint));
  }
  if (/^(?:\\[a-z]+|`|[^ -~ℕℤℝ])$/i.test(text) && !SPELLINGS.has(text)) {
    const hint = text.startsWith("\\") ? "for a difference of sets, put a space after `\\`" : "remove or replace it";
    refuse(syntaxError(span, "this is not a symbol of TLA+", hint));
  }
}

export class Words {
  readonly #tokens: Token[] = [];
  /** Stands for every token behind the last. Its text is empty. */
  readonly #end: Token;
  #index = 0;

  /**
   * `written` begins with the line of `--algorithm`, at the offset `start`. The tokens are those after that keyword, up
   * to the end of its comment.
   */
  constructor(written: string, start: number) {
    const { text, offsets } = normalize(written);
    const pattern = tokenPattern();
    pattern.lastIndex = text.indexOf("algorithm", text.search(KEYWORD)) + "algorithm".length;
    const offsetOf = (index: number): number => start + (offsets[index] ?? written.length);
    let span = { start: offsetOf(pattern.lastIndex), end: offsetOf(pattern.lastIndex) };
    let line = 0;
    let lineStart = 0;
    let commentEnd = 0;
    for (let match = pattern.exec(text); match !== null; match = pattern.exec(text)) {
      const { 0: word, index } = match;
      if (word === "\n") [line, lineStart] = [line + 1, index + 1];
      else if (index < commentEnd) pattern.lastIndex = Math.min(pattern.lastIndex, commentEnd);
      else if (word === "(*") commentEnd = endOfComment(text, index) ?? text.length;
      else if (!word.startsWith("\\*")) {
        span = { start: offsetOf(index), end: offsetOf(index + word.length) };
        if (word.endsWith("*)") && word.startsWith("*")) break;
        if (this.#tokens.push({ text: word, column: index - lineStart, line, span }) > MAX_TOKENS)
          refuse(tooLarge(span));
      }
    }
    this.#end = { text: "", column: 0, line, span };
  }

  #token(distance = 0): Token {
    return this.#tokens[this.#index + distance] ?? this.#end;
  }

  /** The place of the next token. */
  get span(): Span {
    return this.#token().span;
  }

  /** The offset of the next token. */
  get offset(): number {
    return this.span.start;
  }

  offsetAt(distance: number): number {
    return this.#token(distance).span.start;
  }

  /** Returns the text from an offset up to the last token that was read. */
  spanFrom(start: number): Span {
    return { start, end: this.#token(-1).span.end };
  }

  peek(distance = 0): string {
    return this.#token(distance).text;
  }

  at(...texts: readonly string[]): boolean {
    return texts.includes(this.peek());
  }

  next(): string {
    this.#index++;
    return this.peek(-1);
  }

  accept(...texts: readonly string[]): boolean {
    return this.at(...texts) && this.next() !== "";
  }

  get #found(): string {
    return this.at("") ? "the end of the comment" : `\`${this.peek()}\``;
  }

  fail(expected: string, hint: Hint): never {
    return refuse(syntaxError(this.span, `expected ${expected}, but found ${this.#found}`, hint));
  }

  /** The last expression of the statement at `start` may have taken the label and the target of the next one. */
  failWithoutSemicolon(start: number): never {
    if (this.at(",")) this.fail("`;`", "separate statements with `;`, and simultaneous assignments with `||`");
    let back = -1;
    if (this.at(":=", "≔")) {
      const above = this.#tokens.findLastIndex(({ line, span }) => line < this.#token().line && span.start >= start);
      if (above < 0) this.fail("`;`", "put `;` or `||` between two assignments");
      back = above - this.#index;
    }
    const { text, span } = this.#token(this.peek(back) === ":" ? back - 2 : back);
    const hint = correcting("`;` separates statements and declarations, also after the end of a block", "append", ";");
    return refuse(syntaxError(span, `\`;\` is missing after \`${text}\``, hint));
  }

  formula(): Formula {
    const formula = this.optionalFormula();
    if (formula.length > 0) return formula;
    const hint = /^\w/.test(this.peek())
      ? "a keyword of PlusCal cannot be a name; a conditional expression is `IF … THEN … ELSE …`"
      : `write one after \`${this.peek(-1)}\``;
    return this.fail("an expression", hint);
  }

  /** Reads an expression, which ends before a keyword of PlusCal, a free comma or a bracket that it did not open. */
  optionalFormula(): Formula {
    const lines: Formula = [];
    const firstLine = this.#token().line;
    const open: Token[] = [];
    let isInQuantifier = false;
    for (let previous = ""; this.peek() !== ""; previous = this.next()) {
      const token = this.#token();
      const { text, line } = token;
      if (DELIMITERS.has(text) && !(/^\w/.test(text) && [".", "[", ","].includes(previous))) break;
      if (open.length === 0 && (text === ")" || text === "}" || (text === "," && !isInQuantifier))) break;
      checkSpelling(token);
      trackBracket(open, token);
      if (open.length === 0 && ["\\A", "\\E", "∀", "∃", ":"].includes(text)) isInQuantifier = text !== ":";
      while (lines.length <= line - firstLine) lines.push([]);
      lines.at(-1)?.push(token);
    }
    const unclosed = open.at(-1);
    if (unclosed === undefined && isInQuantifier) this.fail("`:`", "write a quantifier as `\\A x \\in S : …`");
    if (unclosed === undefined) return bindFormula(normalized(lines));
    const hint = unclosed.text === "{" ? "close it; if it opens a block, end the expression before it" : "close it";
    const message = `this \`${unclosed.text}\` is still open where ${this.#found} ends the expression`;
    return refuse(syntaxError(unclosed.span, message, hint));
  }
}

function trackBracket(open: Token[], token: Token): void {
  const { text, span } = token;
  if (OPENING.has(text)) open.push(token);
  else if (CLOSING.has(text) && open.pop() === undefined)
    refuse(syntaxError(span, `this \`${text}\` closes no bracket`, "remove it, or add the opening bracket"));
}
