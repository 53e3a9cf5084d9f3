import type { Span } from "../../base/source.js";
import type { PrintContext } from "./context.js";
import { align, type CommentDoc, type Doc, group, hardLine, line, nest, softLine } from "./pretty-printer.js";

/**
 * Prints elements between brackets. Each has its own line if the author broke the line after the opening bracket, or
 * if they are too long. Otherwise the author's breaks between elements stay, and the lines begin in one column.
 */
export function bracketed<Item extends { readonly span: Span }>(
  open: string,
  items: readonly Item[],
  close: string,
  span: Span,
  ctx: PrintContext,
  itemDoc: (item: Item, ctx: PrintContext) => Doc,
  pad: Doc = softLine,
): Doc {
  const first = items[0];
  if (first === undefined) return `${open}${close}`;
  const hasOwnLines = isOpened(items, span, ctx, pad !== softLine);
  if (!hasOwnLines && isBroken(items, ctx)) return [open, align(...separate(items, ctx, itemDoc)), close];
  const docs = items.map((item, index): Doc => {
    const comments = ctx.takeComments(item.span.start);
    const lead = index === 0 ? [...comments, pad] : [",", ...comments, line];
    return [...lead, itemDoc(item, ctx)];
  });
  return group(hasOwnLines, open, nest(2, docs, ctx.takeComments(span.end - 1)), pad, close);
}

/**
 * True if the elements have lines of their own: the author broke the line after the opening bracket or put comments
 * in. For brackets padded with blanks, a break anywhere counts.
 */
export function isOpened(
  items: readonly { readonly span: Span }[],
  span: Span,
  ctx: PrintContext,
  isPadded = false,
): boolean {
  const first = items[0];
  if (first === undefined) return false;
  return (
    ctx.hasLineBreak(span.start, first.span.start) || ctx.hasComments(span.end) || (isPadded && isBroken(items, ctx))
  );
}

/** Prints elements with commas. The author's line breaks stay, and the lines begin in one column. */
export function commaSeparated<Item extends { readonly span: Span }>(
  items: readonly Item[],
  ctx: PrintContext,
  itemDoc: (item: Item, ctx: PrintContext) => Doc,
): Doc {
  return group(false, align(...separate(items, ctx, itemDoc)));
}

function separate<Item extends { readonly span: Span }>(
  items: readonly Item[],
  ctx: PrintContext,
  itemDoc: (item: Item, ctx: PrintContext) => Doc,
): readonly Doc[] {
  return items.map((item, index): Doc => {
    const previous = items[index - 1];
    if (previous === undefined) return itemDoc(item, ctx);
    const comments = ctx.takeComments(item.span.start);
    const hasBreak = ctx.hasLineBreak(previous.span.end, item.span.start);
    return [",", ...comments, hasBreak ? hardLine() : line, itemDoc(item, ctx)];
  });
}

function isBroken(items: readonly { readonly span: Span }[], ctx: PrintContext): boolean {
  return items.some((item, index) => {
    const previous = items[index - 1];
    return previous !== undefined && ctx.hasLineBreak(previous.span.end, item.span.start);
  });
}

export interface SequenceItem {
  readonly span: Span;
  /** The text of its `///` lines, if it is a declaration with some. */
  readonly documentation?: string | undefined;
  /** For a label: the next statement is on its line always, or if it fits there. */
  readonly joins?: "always" | "if it fits";
  readonly indent?: number;
  readonly doc: () => Doc;
}

/**
 * Prints items below each other, or beside each other if `isFlat`, with the comments between and after them. The result
 * begins with a line break. The author's empty lines stay, at most one at a time. `within` spans from the first item to
 * the text that follows the last one.
 */
export function sequence(
  items: readonly SequenceItem[],
  within: Span,
  ctx: PrintContext,
  isFlat: boolean,
  between = "  ",
): readonly Doc[] {
  const docs: Doc[] = [];
  let previous: SequenceItem | undefined;
  for (const item of items) {
    const above = previous?.span.end ?? within.start;
    // A comment left over from the item above must not become documentation of this one.
    const left = ctx.takeComments(above);
    const trailing = ctx.takeTrailing(item.span.start);
    const own = ctx.takeComments(item.span.start);
    const isApart = left.some(({ text }) => text.startsWith("///"));
    const comments = [...left, ...trailing, ...own].map((comment, index): CommentDoc => {
      if (index === 0 && previous === undefined) return { ...comment, hasBlankLine: false };
      return isApart && comment === own[0] ? { ...comment, hasBlankLine: true } : comment;
    });
    const doc: Doc[] = [...comments, ...documentationDoc(item, own)];
    if (previous?.joins === "if it fits" && comments.length === 0) doc.push(group(false, softLine));
    else if (previous?.joins !== "always" || comments.length > 0) {
      const last = comments.length > 0 ? ctx.lastEnd : above;
      const isFirst = previous === undefined && comments.length === 0;
      const hasBlankLine =
        (isApart && own.length === 0) || (!isFirst && ctx.hasBlankLineBetween(last, item.span.start));
      doc.push(isFlat ? { kind: "line", flat: previous === undefined ? " " : between } : hardLine(hasBlankLine));
    }
    docs.push(nest(item.indent ?? 0, doc, item.doc()));
    previous = item;
  }
  docs.push(...ctx.takeComments(within.end));
  return docs;
}

/** Prints a sequence between braces. */
export function braced(docs: Doc, isFlat: boolean): Doc {
  return ["{", nest(2, docs), isFlat ? line : hardLine(), "}"];
}

/** Prints the documentation of a declaration whose comments are missing in the tree. */
function documentationDoc({ documentation }: SequenceItem, comments: readonly CommentDoc[]): readonly Doc[] {
  if (documentation === undefined) return [];
  const lines = documentation.split("\n").map((text) => (text === "" ? "///" : `/// ${text}`));
  // Marks of a lab can stand between the documentation and its declaration.
  const written = comments.filter(({ text }) => text.startsWith("///"));
  const above = written.slice(-lines.length).map(({ text }) => text.replace(/^\/\/\/ ?/, "/// ").trimEnd());
  if (above.join("\n") === lines.join("\n")) return [];
  return lines.flatMap((text) => [hardLine(), text]);
}
