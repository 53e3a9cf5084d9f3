import type { Diagnostic } from "../../core/base/diagnostic.js";
import { limits } from "../../core/base/limits.js";
import { observeMemory } from "../../core/base/memory-observer.js";
import type { Span } from "../../core/base/source.js";
import type { Name } from "./ast.js";
import { tooDeep } from "./errors.js";
import type { Token } from "./lexer.js";
import { unexpected } from "./mistakes.js";

/** A position in a list of tokens, and the state of the parser there. */
export class Cursor {
  index = 0;
  token: Token;
  /** The bullet of the innermost open item. A token in its column, or left of it, cannot be part of the item. */
  bullet: Token | undefined;
  /** The values of the string literals so far, in the order in which TLC interns them. */
  readonly strings: string[] = [];
  readonly warnings: Diagnostic[] = [];
  /** The last bullet of the list that ended last. */
  lastBullet: Token | undefined;
  /** True inside a proof, where step numbers and bare operators are expressions. */
  isInProof = false;
  #depth = 0;
  /** The height of the highest tree that is finished since the innermost `enter`. */
  #height = 0;

  /** `tokens` ends with a token of the kind `end`. */
  constructor(readonly tokens: readonly Token[]) {
    this.token = this.peek(0);
  }

  /** The kind of the next token, or `outside` if it ends the item of a bullet list. */
  get kind(): string {
    return this.bullet !== undefined && this.token.column <= this.bullet.column ? "outside" : this.token.kind;
  }

  /** Returns a token relative to the next one. Beyond either end of the list, it returns the `end` token. */
  peek(distance: number): Token {
    return this.tokens[this.index + distance] ?? (this.tokens.at(-1) as Token);
  }

  at(kind: string): boolean {
    return this.kind === kind;
  }

  next(): Token {
    observeMemory();
    const { token } = this;
    this.index++;
    this.token = this.peek(0);
    return token;
  }

  accept(kind: string): boolean {
    if (this.kind !== kind) return false;
    this.next();
    return true;
  }

  /** `opening` is the bracket or keyword to which the expected token belongs. */
  expect(kind: string, opening?: Token): Token {
    if (this.kind !== kind) throw unexpected(this, kind === "name" ? "a name" : `\`${kind}\``, opening);
    return this.next();
  }

  /** Expects a closing bracket, and returns the span of the pair. */
  close(kind: string, opening: Token): Span {
    this.expect(kind, opening);
    return this.from(opening);
  }

  name(): Name {
    return nameOf(this.expect("name"));
  }

  /** Reads the name of a field or a module, which may be a keyword. */
  word(): Name {
    return !this.at("outside") && isWord(this.token) ? { ...nameOf(this.token), text: this.next().text } : this.name();
  }

  /** Reads one or more items with commas between them. */
  list<Item>(item: (cursor: Cursor) => Item): Item[] {
    const items = [item(this)];
    while (this.accept(",")) items.push(item(this));
    return items;
  }

  /** Reads the next token as an opening bracket, then a list, and then `closing`. */
  enclosed<Item>(item: (cursor: Cursor) => Item, closing: string): Item[] {
    const opening = this.next();
    const items = this.list(item);
    this.expect(closing, opening);
    return items;
  }

  /** Returns the span from `first` to the last token that was read. */
  from(first: Span): Span {
    return { start: first.start, end: this.peek(-1).end };
  }

  /** Starts a nested construct. Pass the result to `leave`. */
  enter(): number {
    if (++this.#depth > limits.nesting.value) throw tooDeep(this.token, limits.nesting.value);
    const outer = this.#height;
    this.#height = 0;
    return outer;
  }

  /** Counts a node above those that are finished. A chain such as `a + b + c` grows without nested calls. */
  grow(): void {
    if (++this.#height > limits.levels.value) throw tooDeep(this.peek(-1), limits.levels.value);
  }

  leave(outer: number): void {
    this.grow();
    this.#depth--;
    this.#height = Math.max(this.#height, outer);
  }
}

/** Returns the name of an identifier, or the canonical name of an operator. */
export function nameOf({ kind, text, start, end }: Token): Name {
  return { text: kind === "name" ? text : kind, span: { start, end } };
}

/** True for an identifier or a keyword. */
export function isWord({ kind, text }: Token): boolean {
  return kind === "name" || /^[A-Z]+_?$/.test(text);
}
