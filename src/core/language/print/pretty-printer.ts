/*
 * Text with undecided line breaks, after P. Wadler, "A prettier printer" (2003). A group is written on one line if it
 * fits; otherwise each of its own lines breaks. A group that the author broke stays broken. Inner groups decide for
 * themselves. There are two additions for programs. Comments end their line. Labels hang in a column left of the
 * statements.
 */

export type Doc =
  | string
  | readonly Doc[]
  /** A line break, or `flat` if its group is on one line. */
  | { readonly kind: "line"; readonly flat: string }
  /** An unconditional line break, with an empty line before it if `hasBlankLine`. */
  | { readonly kind: "hard"; readonly hasBlankLine: boolean }
  | { readonly kind: "nest"; readonly by: number; readonly doc: Doc }
  /** Lines inside begin in the column where this begins, unless that is far to the right. */
  | { readonly kind: "align"; readonly doc: Doc }
  | { readonly kind: "group"; readonly isBroken: boolean; readonly doc: Doc }
  | RowsDoc
  /** Printed in its column at the start of a line. The text after it starts at the line's own indentation. */
  | { readonly kind: "label"; readonly text: string; readonly column: number }
  | CommentDoc;

export interface CommentDoc {
  readonly kind: "comment";
  readonly text: string;
  /** On a line of its own, with an empty line above if `hasBlankLine`. */
  readonly isOnOwnLine: boolean;
  readonly hasBlankLine: boolean;
  /** The column of a comment after code in the original. The comment keeps it if the code leaves room. */
  readonly column: number | undefined;
}

/** Each row on a line of its own if all of them fit; otherwise all broken, one after another. */
export interface RowsDoc {
  readonly kind: "rows";
  readonly rows: readonly Row[];
}

export interface Row {
  readonly comments: readonly Doc[];
  readonly doc: Doc;
}

const WIDTH = 100;
const MAX_ALIGNED_COLUMN = 28;

export const line: Doc = { kind: "line", flat: " " };
export const softLine: Doc = { kind: "line", flat: "" };

export function hardLine(hasBlankLine = false): Doc {
  return { kind: "hard", hasBlankLine };
}

export function nest(by: number, ...docs: readonly Doc[]): Doc {
  return { kind: "nest", by, doc: docs };
}

export function align(...docs: readonly Doc[]): Doc {
  return { kind: "align", doc: docs };
}

/** Makes a group. A comment directly in it breaks it, because nothing can follow the comment on its line. */
export function group(hasBreak: boolean, ...docs: readonly Doc[]): Doc {
  return { kind: "group", isBroken: hasBreak || hasComment(docs), doc: docs };
}

export function isBroken(doc: Doc): boolean {
  return typeof doc !== "string" && !isList(doc) && doc.kind === "group" && doc.isBroken;
}

function hasComment(doc: Doc): boolean {
  if (typeof doc === "string") return false;
  if (isList(doc)) return doc.some(hasComment);
  if (doc.kind === "nest" || doc.kind === "align") return hasComment(doc.doc);
  if (doc.kind === "rows") return doc.rows.some((row) => row.comments.length > 0 || hasComment(row.doc));
  return doc.kind === "comment";
}

export function rowsDoc(rows: readonly Row[], isStacked: boolean): Doc {
  return rows.map(({ comments, doc }, index) => {
    if (index === 0) return doc;
    return [comments.length > 0 ? [...comments, hardLine()] : isStacked ? hardLine() : " ", doc];
  });
}

export function join(docs: readonly Doc[], separator: Doc): Doc {
  return docs.flatMap((doc, index) => (index === 0 ? [doc] : [separator, doc]));
}

interface Piece {
  readonly doc: Doc;
  readonly indent: number;
  readonly isFlat: boolean;
}

/** Renders a document without trailing blanks. */
export function render(root: Doc, width: number = WIDTH): string {
  const lines: string[] = [];
  let current = "";
  /** True while the line has only indentation. */
  let isLineEmpty = true;
  let indent = 0;
  let isAfterComment = false;
  const stack: Piece[] = [{ doc: root, indent: 0, isFlat: false }];

  function newline(nextIndent: number, hasBlankLine: boolean): void {
    if (!isLineEmpty) {
      lines.push(current.trimEnd());
    }
    if (hasBlankLine && lines.length > 0 && lines.at(-1) !== "") lines.push("");
    current = "";
    isLineEmpty = true;
    isAfterComment = false;
    indent = nextIndent;
  }

  function write(text: string, at: number): void {
    if (text === "") return;
    if (isAfterComment) {
      newline(at, false);
      if (text.trim() === "") return;
    }
    if (isLineEmpty) current = current.padEnd(indent);
    current += text;
    isLineEmpty = false;
  }

  function writeComment({ text, isOnOwnLine, hasBlankLine, column }: CommentDoc, at: number): void {
    if (isOnOwnLine || isAfterComment) {
      newline(isLineEmpty ? indent : at, hasBlankLine);
      current = " ".repeat(indent) + text;
    } else if (isLineEmpty) current = current.padEnd(indent) + text;
    else {
      const code = current.trimEnd();
      current = `${code.padEnd(Math.max(code.length + 2, column ?? 0))}${text}`;
    }
    isLineEmpty = false;
    isAfterComment = true;
  }

  for (let piece = stack.pop(); piece !== undefined; piece = stack.pop()) {
    const { doc, isFlat } = piece;
    if (typeof doc === "string") write(doc, piece.indent);
    else if (isList(doc)) {
      for (let index = doc.length - 1; index >= 0; index--) stack.push({ ...piece, doc: doc[index] ?? "" });
    } else {
      switch (doc.kind) {
        case "line":
          if (isFlat && !isAfterComment) write(doc.flat, piece.indent);
          else newline(piece.indent, false);
          break;
        case "hard":
          newline(piece.indent, doc.hasBlankLine);
          break;
        case "nest":
          stack.push({ ...piece, indent: piece.indent + doc.by, doc: doc.doc });
          break;
        case "align": {
          const column = isLineEmpty ? indent : current.length;
          const indentation = column > piece.indent + MAX_ALIGNED_COLUMN ? piece.indent + 2 : column;
          stack.push({ ...piece, indent: indentation, doc: doc.doc });
          break;
        }
        case "group": {
          const start = isLineEmpty ? indent : current.length;
          const isGroupFlat =
            !doc.isBroken && (isFlat || hasRoom(width - start, { ...piece, isFlat: true, doc: doc.doc }, stack));
          stack.push({ ...piece, isFlat: isGroupFlat, doc: doc.doc });
          break;
        }
        case "rows": {
          const { rows } = doc;
          const start = isLineEmpty ? indent : current.length;
          const isEachRowFlat = rows.every((row, index) => {
            const room = width - (index === 0 ? start : piece.indent);
            return hasRoom(room, { ...piece, isFlat: true, doc: row.doc }, index === rows.length - 1 ? stack : []);
          });
          stack.push({ ...piece, isFlat: isEachRowFlat, doc: rowsDoc(rows, isEachRowFlat) });
          break;
        }
        case "label":
          if (isLineEmpty && !isFlat) {
            current = " ".repeat(doc.column) + doc.text;
            current = indent > current.length ? current.padEnd(indent) : `${current} `;
            isLineEmpty = false;
          } else write(`${doc.text} `, piece.indent);
          break;
        case "comment":
          writeComment(doc, piece.indent);
          break;
      }
    }
  }
  newline(0, false);
  return `${lines.join("\n")}\n`;
}

function isList(doc: Exclude<Doc, string>): doc is readonly Doc[] {
  return Array.isArray(doc);
}

/** True if the rest of the line fits, up to the first break that is certain. */
function hasRoom(room: number, first: Piece, rest: readonly Piece[]): boolean {
  const stack: Piece[] = [first];
  let below = rest.length;
  let left = room;
  while (left >= 0) {
    const piece = stack.pop() ?? rest[--below];
    if (piece === undefined) return true;
    const { doc, isFlat } = piece;
    if (typeof doc === "string") left -= doc.length;
    else if (isList(doc)) {
      for (let index = doc.length - 1; index >= 0; index--) stack.push({ ...piece, doc: doc[index] ?? "" });
    } else {
      switch (doc.kind) {
        case "line":
          if (!isFlat) return true;
          left -= doc.flat.length;
          break;
        case "hard":
        case "comment":
          return true;
        case "nest":
        case "align":
          stack.push({ ...piece, doc: doc.doc });
          break;
        case "group":
          stack.push({ ...piece, isFlat: isFlat && !doc.isBroken, doc: doc.doc });
          break;
        case "rows":
          stack.push({ ...piece, isFlat: false, doc: doc.rows[0]?.doc ?? "" });
          break;
        case "label":
          left -= doc.text.length + 1;
          break;
      }
    }
  }
  return false;
}
