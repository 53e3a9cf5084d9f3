/* The text of a translation, with the places in the algorithm that its parts stand for. */
import type { Origin, Span } from "../../core/base/source.js";
import { anchored, freeWords } from "./formulas.js";
import { type Formula, Unreadable, type Word } from "./tree.js";

/** Each action names every variable, so the text can be quadratic in the algorithm. */
const MAX_LENGTH = 2 ** 24;

export type Part = string | Formula;

export class Writer {
  /** The complete lines. */
  readonly lines: string[] = [];
  readonly origins: Origin[] = [];
  #line = "";
  #lineStart = 0;

  constructor(readonly width: number) {}

  get column(): number {
    return this.#line.length;
  }

  write(...parts: readonly Part[]): void {
    for (const part of parts) {
      if (typeof part === "string") this.#line += part;
      else this.formula(part, () => []);
    }
    if (this.#lineStart + this.column > MAX_LENGTH) throw new Unreadable();
  }

  breakLine(indent = 0): void {
    this.lines.push(this.#line);
    this.#lineStart += this.column + 1;
    this.#line = " ".repeat(Math.max(indent, 0));
  }

  endParagraph(...parts: readonly Part[]): void {
    this.write(...parts);
    this.breakLine();
    this.breakLine();
  }

  /** Records that the text which `write` adds stands for `source`. */
  from(source: Span | undefined, write: () => void): void {
    const origin = source && { start: this.#lineStart + this.column, end: 0, source };
    if (origin) this.origins.push(origin);
    write();
    if (origin) origin.end = this.#lineStart + this.column;
  }

  name({ name, span }: { readonly name: string; readonly span?: Span | undefined }): void {
    this.from(span, () => this.write(name));
  }

  /** Returns a function that starts the next item of a list, which is aligned at the current column. */
  list(bullet: string): (text?: string) => void {
    const { column } = this;
    let count = 0;
    return (text = bullet) => {
      if (count++ > 0) this.breakLine(column);
      this.write(text);
    };
  }

  /** Writes names with commas, on as many lines as they need. */
  names(names: readonly { readonly name: string; readonly span?: Span }[], margin: number): void {
    const { column } = this;
    for (const [index, each] of names.entries()) {
      if (index > 0) this.write(", ");
      if (index > 0 && this.column + each.name.length + margin > this.width) this.breakLine(column);
      this.name(each);
    }
  }

  /** Writes an expression with a suffix after each name. Lines move with their anchors, so that lists stay aligned. */
  formula(formula: Formula, suffixOf: (word: Word) => readonly Part[]): void {
    const left = this.column;
    const lines = anchored(formula);
    const names = new Set(freeWords(lines.map(({ words }) => words)));
    const shifts = new Map<unknown, number>();
    for (const [index, { words, anchor }] of lines.entries()) {
      if (index > 0) this.breakLine(left);
      let shift = shifts.get(anchor) ?? left;
      for (const word of words) {
        this.write(" ".repeat(Math.max(word.column + shift - this.column, 0)));
        shifts.set(word, this.column - word.column);
        this.from(word.span, () => this.write(word.text, ...(names.has(word) ? suffixOf(word) : [])));
        shift = this.column - word.column - word.text.length;
      }
    }
  }
}
