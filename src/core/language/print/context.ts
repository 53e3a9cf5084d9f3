import type { Source, Span } from "../../base/source.js";
import type { Comment } from "../syntax/ast.js";
import { isFirstOnLine } from "../syntax/tokens.js";
import type { CommentDoc } from "./pretty-printer.js";

/**
 * The state of printing besides the tree: the author's line breaks, and the comments not printed yet. Comments are
 * taken in source order: printing a node first takes those before it.
 */
export class PrintContext {
  #next = 0;
  #lastEnd = 0;

  constructor(
    readonly source: Source | undefined,
    readonly comments: readonly Comment[],
  ) {}

  hasLineBreak(from: number, to: number): boolean {
    return this.source?.text.slice(from, to).includes("\n") ?? false;
  }

  hasBlankLineBetween(from: number, to: number): boolean {
    if (this.source === undefined || to <= from) return false;
    return this.source.lineOf(to) - this.source.lineOf(from) > 1;
  }

  /** True if the piece is on one line. Without a source, always true. */
  isOnOneLine({ start, end }: Span): boolean {
    return !this.hasLineBreak(start, end);
  }

  /** Returns the column of an offset, counted from 0. */
  column(offset: number): number {
    if (this.source === undefined) return 0;
    return offset - this.source.lineStart(this.source.lineOf(offset));
  }

  hasComments(before: number): boolean {
    const comment = this.comments[this.#next];
    return comment !== undefined && comment.span.start < before;
  }

  takeComments(before: number): CommentDoc[] {
    const taken: CommentDoc[] = [];
    while (this.hasComments(before)) taken.push(this.#takeOne());
    return taken;
  }

  /** Takes the comments before the offset, up to the first with a line of its own. */
  takeTrailing(before: number): readonly CommentDoc[] {
    const taken: CommentDoc[] = [];
    for (;;) {
      const comment = this.comments[this.#next];
      if (comment === undefined || comment.span.start >= before || this.#isOnOwnLine(comment)) return taken;
      taken.push(this.#takeOne());
    }
  }

  /** The end of the last comment taken. */
  get lastEnd(): number {
    return this.#lastEnd;
  }

  #isOnOwnLine({ span }: Comment): boolean {
    return this.source === undefined || isFirstOnLine(this.source, span.start);
  }

  #takeOne(): CommentDoc {
    const comment = this.comments[this.#next++];
    if (comment === undefined) throw new Error("no comment is left");
    const { text, span } = comment;
    const isOnOwnLine = this.#isOnOwnLine(comment);
    this.#lastEnd = span.end;
    return {
      kind: "comment",
      text,
      isOnOwnLine,
      hasBlankLine: isOnOwnLine && this.#hasBlankLineAbove(span.start),
      column: this.#columnOf(comment),
    };
  }

  /** The column of a comment that the author placed more than two blanks after the code. */
  #columnOf({ span }: Comment): number | undefined {
    if (this.source === undefined) return undefined;
    const column = this.column(span.start);
    const code = this.source.text.slice(span.start - column, span.start).trimEnd();
    return code !== "" && column > code.length + 2 ? column : undefined;
  }

  #hasBlankLineAbove(offset: number): boolean {
    if (this.source === undefined) return false;
    const { line } = this.source.position(offset);
    return line > 2 && this.source.line(line - 1).trim() === "";
  }
}
