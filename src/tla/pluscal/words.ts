/* The tokens of an algorithm. */
import type { Span } from "../../base/source.js";
import { endOfComment } from "../syntax/lexer.js";
import { SPELLINGS } from "../syntax/operators.js";
import { normalized } from "./formulas.js";
import { type Formula, Unreadable, type Word } from "./tree.js";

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
  const others = String.raw`\\\*.*|\(\*|\*\)|"(?:[^"\\\n]|\\.)*"?|[WS]F_|\w+|\\[bohBOH]\d+|\\[a-zA-Z]+`;
  return new RegExp(`${others}|${symbols.join("|")}|\\n|\\S`, "g");
}

/** Replaces tabs by spaces and line ends by `\n`. `offsets` has the place in `written` of each character. */
function normalize(written: string): { readonly text: string; readonly offsets: readonly number[] } {
  const offsets: number[] = [];
  let lineStart = 0;
  const text = written.replace(/\r\n?|[\n\t]|[^\r\n\t]+/g, (part, offset: number) => {
    const plain = part === "\t" ? " ".repeat(8 - ((offsets.length - lineStart) % 8)) : part.replace(/\r\n?/, "\n");
    for (let at = 0; at < plain.length; at++) offsets.push(offset + at);
    if (plain === "\n") lineStart = offsets.length;
    return plain;
  });
  return { text, offsets };
}

export const KEYWORD = /--(?:algorithm|fair\s+algorithm)\b/;

export class Words {
  readonly #words: (Word & { readonly line: number; readonly offset: number })[] = [];
  #index = 0;

  /**
   * `written` begins with the line of `--algorithm`, at the offset `start`. The tokens are those after that keyword, up
   * to the end of its comment.
   */
  constructor(written: string, start: number) {
    const { text, offsets } = normalize(written);
    const pattern = tokenPattern();
    pattern.lastIndex = text.indexOf("algorithm", text.search(KEYWORD)) + "algorithm".length;
    let line = 0;
    let lineStart = 0;
    let commentEnd = 0;
    for (let match = pattern.exec(text); match !== null; match = pattern.exec(text)) {
      const { 0: word, index } = match;
      if (word === "\n") [line, lineStart] = [line + 1, index + 1];
      else if (index < commentEnd) pattern.lastIndex = Math.min(pattern.lastIndex, commentEnd);
      else if (word === "*)") break;
      else if (word === "(*") commentEnd = endOfComment(text, index) ?? text.length;
      else if (!word.startsWith("\\*"))
        this.#words.push({
          text: word,
          column: index - lineStart,
          line,
          offset: start + (offsets[index] ?? 0),
          span: { start: start + (offsets[index] ?? 0), end: start + (offsets[index] ?? 0) + word.length },
        });
    }
  }

  /** The offset of the next token. */
  get offset(): number {
    return this.#words[this.#index]?.offset ?? 0;
  }

  /** Returns the text from an offset up to the last token that was read. */
  spanFrom(start: number): Span {
    const last = this.#words[this.#index - 1];
    return { start, end: last === undefined ? start : last.offset + last.text.length };
  }

  /** The place of the next token. */
  get span(): Span {
    return { start: this.offset, end: this.offset + this.peek().length };
  }

  peek(distance = 0): string {
    return this.#words[this.#index + distance]?.text ?? "";
  }

  at(...texts: readonly string[]): boolean {
    return texts.includes(this.peek());
  }

  next(): string {
    const word = this.#words[this.#index++];
    if (word === undefined) throw new Unreadable();
    return word.text;
  }

  accept(...texts: readonly string[]): boolean {
    return this.at(...texts) && this.next() !== "";
  }

  expect(...texts: readonly string[]): void {
    if (!this.accept(...texts)) throw new Unreadable();
  }

  /** Reads an expression, which ends before a keyword of PlusCal, a free comma or a bracket that it did not open. */
  formula(): Formula {
    const lines: Formula = [];
    const firstLine = this.#words[this.#index]?.line ?? 0;
    let depth = 0;
    let isInQuantifier = false;
    for (let previous = ""; ; previous = this.next()) {
      const word = this.#words[this.#index];
      if (word === undefined) throw new Unreadable();
      const { text, line } = word;
      if (DELIMITERS.has(text) && !(/^\w/.test(text) && [".", "[", ","].includes(previous))) break;
      if (depth === 0 && (text === ")" || text === "}" || (text === "," && !isInQuantifier))) break;
      if (OPENING.has(text)) depth++;
      else if (CLOSING.has(text)) depth--;
      else if (depth === 0 && ["\\A", "\\E", "∀", "∃", ":"].includes(text)) isInQuantifier = text !== ":";
      while (lines.length <= line - firstLine) lines.push([]);
      lines.at(-1)?.push(word);
    }
    return normalized(lines);
  }
}
