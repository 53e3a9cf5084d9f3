import type { Diagnostic } from "../../../base/diagnostic.js";
import { isOverlapping, type Span } from "../../../base/source.js";
import grammar from "../grammar.js";
import { dropChildren, withShrinking } from "../long-texts.js";
import { scan, type Token } from "../tokens.js";

/** A replacement in a draft; an empty span is an insertion. */
export interface Edit extends Span {
  readonly text: string;
}

/** Text with the original offset of each character and of its end. */
export interface TracedText {
  readonly text: string;
  readonly origins: readonly number[];
}

/** @param start the original offset of the text */
export function tracedText(text: string, start = 0): TracedText {
  return { text, origins: Array.from({ length: text.length + 1 }, (_, offset) => start + offset) };
}

/** Applies edits, which must not overlap. Inserted text gets the original offset of its position. */
export function applyEdits({ text, origins }: TracedText, edits: readonly Edit[]): TracedText {
  const texts: string[] = [];
  const pieces: (readonly number[])[] = [];
  let end = text.length;
  for (const edit of backToFront(edits)) {
    const origin = origins[edit.start] ?? 0;
    texts.push(text.slice(edit.end, end), edit.text);
    pieces.push(
      origins.slice(edit.end, end),
      Array.from({ length: edit.text.length }, () => origin),
    );
    end = edit.start;
  }
  texts.push(text.slice(0, end));
  pieces.push(origins.slice(0, end));
  return { text: texts.reverse().join(""), origins: [...pieces.reverse().flat(), origins[text.length] ?? 0] };
}

export function sliceText({ text, origins }: TracedText, { start, end }: Span): TracedText {
  return { text: text.slice(start, end), origins: origins.slice(start, end + 1) };
}

export function joinTexts(pieces: readonly TracedText[]): TracedText {
  const end = pieces.at(-1)?.origins.at(-1) ?? 0;
  return {
    text: pieces.map(({ text }) => text).join(""),
    origins: [...pieces.flatMap(({ text, origins }) => origins.slice(0, text.length)), end],
  };
}

export function originalSpan({ origins }: TracedText, { start, end }: Span): Span {
  const first = origins[start] ?? 0;
  const last = end > start ? (origins[end - 1] ?? first) + 1 : first;
  return { start: first, end: Math.max(first, Math.min(last, origins.at(-1) ?? 0)) };
}

export interface RepairedText extends TracedText {
  /** The pieces that had errors: an expression, or one or more declarations. */
  readonly broken: readonly Span[];
}

export function isInBrokenPiece({ broken }: RepairedText, span: Span): boolean {
  return broken.some((piece) => isOverlapping(span, piece));
}

/** Translates a diagnostic of the repaired text to the original. */
export function inOriginal(text: TracedText, diagnostic: Diagnostic): Diagnostic {
  const notes = diagnostic.notes.map((note) =>
    note.span === undefined ? note : { ...note, span: originalSpan(text, note.span) },
  );
  return {
    ...diagnostic,
    notes,
    ...(diagnostic.span === undefined ? {} : { span: originalSpan(text, diagnostic.span) }),
  };
}

function backToFront(edits: readonly Edit[]): readonly Edit[] {
  return edits.toSorted((a, b) => b.start - a.start);
}

export type StartRule = "Spec" | "Declarations" | "Expr";

/**
 * A piece of a text with errors, which is repaired step by step until it matches. Offsets are those of the draft unless
 * stated.
 */
export class Draft {
  readonly #matcher = grammar.matcher();
  #traced: TracedText;
  #tokens: readonly Token[];
  #isIncomplete = false;
  /** Cached results of `failureOffset` and `reach` for the present text. */
  #failure: { readonly offset: number | undefined } | undefined;
  readonly #reached = new Map<string, number>();

  constructor(
    piece: TracedText,
    readonly rule: StartRule,
    /** The names that the whole text seems to declare. */
    readonly declaredNames: ReadonlySet<string>,
  ) {
    this.#traced = piece;
    this.#tokens = scan(piece.text).tokens;
    this.#matcher.setInput(piece.text);
  }

  get text(): string {
    return this.#traced.text;
  }

  get traced(): TracedText {
    return this.#traced;
  }

  get tokens(): readonly Token[] {
    return this.#tokens;
  }

  /** Returns the furthest offset that parsing reached; undefined if the draft matches. */
  failureOffset(): number | undefined {
    this.#failure ??= { offset: this.#match() };
    return this.#failure.offset;
  }

  #match(): number | undefined {
    const match = withShrinking({ onNode: dropChildren, isEdited: true }, () => this.#matcher.match(this.rule));
    return match.failed() ? match.getRightmostFailurePosition() : undefined;
  }

  /**
   * Returns how far parsing would get with these edits, as an offset of the draft before them. Infinite if all would
   * match.
   */
  reach(edits: readonly Edit[]): number {
    const key = JSON.stringify(edits);
    return this.#reached.getOrInsertComputed(key, () => this.#reach(edits));
  }

  #reach(edits: readonly Edit[]): number {
    const before = this.text;
    const ordered = backToFront(edits);
    for (const { start, end, text } of ordered) this.#matcher.replaceInputRange(start, end, text);
    const failure = this.#match();
    for (const { start, end, text } of ordered.toReversed()) {
      this.#matcher.replaceInputRange(start, start + text.length, before.slice(start, end));
    }
    if (failure === undefined) return Number.POSITIVE_INFINITY;
    return this.#beforeEdits(ordered, failure);
  }

  apply(edits: readonly Edit[]): void {
    // After inserting a made-up name or removing two words, the rest of the spec may refer to something that is
    // missing.
    const isGuess = edits.some(
      ({ start, end, text }) =>
        /^\s*[xX]:?\s*$/.test(text) || (text.trim() === "" && /\S\s+\S/.test(this.text.slice(start, end))),
    );
    this.#traced = applyEdits(this.#traced, edits);
    this.#tokens = scan(this.text).tokens;
    this.#reached.clear();
    this.#failure = undefined;
    for (const { start, end, text } of backToFront(edits)) this.#matcher.replaceInputRange(start, end, text);
    if (isGuess) this.#isIncomplete = true;
  }

  /** True if a piece was left out. */
  get isIncomplete(): boolean {
    return this.#isIncomplete;
  }

  #beforeEdits(ordered: readonly Edit[], failure: number): number {
    let offset = failure;
    for (const { start, end, text } of ordered.toReversed()) {
      if (offset >= start + text.length) offset += end - start - text.length;
      else if (offset > start) return start;
    }
    return offset;
  }
}
