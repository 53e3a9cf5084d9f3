import type { Diagnostic } from "../../../base/diagnostic.js";
import { cover, type Span } from "../../../base/source.js";
import { DECLARING, lineBefore, lineEnd, nestingOf, type Token } from "../tokens.js";
import type { Edit } from "./repaired-text.js";

/** A guess at the cause of a failure: the diagnostic, and the edits with which parsing should continue. */
export interface Repair {
  readonly diagnostic: Diagnostic;
  readonly edits: readonly Edit[];
}

export interface RepairedToken extends Repair {
  /** True if the edits keep the meaning, so that the formatter makes them. */
  readonly isExact?: boolean;
  readonly isDoubtful?: boolean;
}

const DECLARATION_WORDS = new Set([...DECLARING, "procedure", "init", "fairness", "narration"]);

const END: Token = { kind: "end", text: "", span: { start: 0, end: 0 } };

/** The point at which parsing failed, and the tokens around it. A distance counts tokens from the failing one. */
export class ParseFailure {
  #tokenTexts: ReadonlySet<string> | undefined;
  #depths: readonly number[] | undefined;

  constructor(
    readonly text: string,
    readonly tokens: readonly Token[],
    readonly index: number,
    /** Offset of the failure: in the failing token, or before it. */
    readonly offset: number,
    /** The names that the whole text seems to declare. */
    readonly declaredNames: ReadonlySet<string>,
  ) {}

  /** Returns the token at a distance; outside the draft, one of kind "end". */
  at(distance: number): Token {
    return this.tokens[this.index + distance] ?? END;
  }

  /** True if some token has this text, as it is or in small letters. */
  hasToken(wanted: string): boolean {
    this.#tokenTexts ??= new Set([...this.tokens, END].flatMap(({ text }) => [text, text.toLowerCase()]));
    return this.#tokenTexts.has(wanted);
  }

  get token(): Token {
    return this.at(0);
  }

  get before(): Token {
    return this.at(-1);
  }

  get after(): Token {
    return this.at(1);
  }

  /** True if no blank separates the token at a distance from the next one. */
  isAttachedToNext(distance: number): boolean {
    return this.at(distance).span.end === this.at(distance + 1).span.start;
  }

  isFirstOnLine(distance: number): boolean {
    return lineBefore(this.text, this.at(distance).span.start).trim() === "";
  }

  span(first: number, last: number): Span {
    return cover(this.at(first).span, this.at(last).span);
  }

  slice({ start, end }: Span): string {
    return this.text.slice(start, end);
  }

  /** The empty span directly after the token before the failing one. */
  get gap(): Span {
    const { end } = this.before.span;
    return { start: end, end };
  }

  /** Returns the end of the offset's line, without a comment. */
  lineEnd(offset: number): number {
    const limit = lineEnd(this.text, offset);
    return this.tokens.findLast(({ span }) => span.end <= limit && span.start >= offset)?.span.end ?? offset;
  }

  /** Returns the end of the last token on an offset's line that is not in a bracket opened before the offset. */
  phraseEnd(offset: number): number {
    const limit = this.lineEnd(offset);
    let depth = 0;
    let end = offset;
    for (const token of this.tokens) {
      if (token.span.start < offset || token.span.end > limit) continue;
      depth += nestingOf(token);
      if (depth < 0) break;
      end = token.span.end;
    }
    return end;
  }

  /** The keyword of the declaration with the failing token, after modifiers. */
  get head(): Token | undefined {
    const head = this.tokens.findLastIndex(
      ({ kind, text }, index) =>
        index < this.index && kind === "word" && DECLARATION_WORDS.has(text) && this.depthAt(index - this.index) === 0,
    );
    // `run r in model m`
    return this.tokens[this.tokens[head - 3]?.text === "run" && this.tokens[head - 1]?.text === "in" ? head - 3 : head];
  }

  /** Returns the index of the last of these words before the token at a distance, or -1. */
  lastIndexOf(words: readonly string[], distance = 0): number {
    return this.tokens.findLastIndex(({ text }, index) => index < this.index + distance && words.includes(text));
  }

  /** Returns the distance of the bracket that closes the one at a distance. */
  partner(distance: number): number | undefined {
    let depth = 0;
    for (let index = this.index + distance; index < this.tokens.length; index++) {
      depth += nestingOf(this.tokens[index] ?? END);
      if (depth === 0) return index - this.index;
    }
    return undefined;
  }

  /** Returns the distance of the bracket that closes the innermost one around the token at a distance. */
  closing(distance: number): number | undefined {
    for (let index = this.index + distance; index < this.tokens.length; index++) {
      const nesting = nestingOf(this.tokens[index] ?? END);
      if (nesting < 0) return index - this.index;
      if (nesting > 0) index = this.index + (this.partner(index - this.index) ?? Number.POSITIVE_INFINITY);
    }
    return undefined;
  }

  get depth(): number {
    return this.depthAt(0);
  }

  /** Returns the number of open brackets before the token at a distance. */
  depthAt(distance: number): number {
    this.#depths ??= depthsOf(this.tokens);
    const count = Math.min(this.index + distance, this.tokens.length);
    return count === 0 ? 0 : (this.#depths.at(count - 1) ?? 0);
  }

  /** The number of open brackets at the end of the draft; negative if it closes more than it opens. */
  get balance(): number {
    return this.depthAt(this.tokens.length);
  }
}

/** Returns the number of open brackets after each token. */
function depthsOf(tokens: readonly Token[]): readonly number[] {
  let depth = 0;
  return tokens.map((token) => {
    depth += nestingOf(token);
    return depth;
  });
}

export function replace(span: Span, text: string): Edit {
  return { ...span, text };
}

export function insert(at: number, text: string): Edit {
  return { start: at, end: at, text };
}

/** Replaces a piece by a blank. */
export function remove(span: Span): Edit {
  return { ...span, text: " " };
}
