import { layoutOf, layoutOfHeads } from "./layout.js";
import type { Block, Line, Statement } from "./lines.js";
import type { Code } from "./node.js";
import type { Site, Translation } from "./translation.js";

/* Prints the finished tree. */

/** What remains to be printed. */
type Piece =
  | string
  | Code
  | { readonly kind: "block"; readonly block: Block; readonly indent: string }
  | { readonly kind: "statement"; readonly statement: Statement; readonly indent: string }
  | { readonly kind: "end"; readonly site: Omit<Site, "end"> };

const braces = (block: Block, indent = ""): Piece => ({ kind: "block", block, indent });

function piecesOfLine(line: Line): readonly Piece[] {
  switch (line.kind) {
    case "const":
      return [`const ${line.id} = `, line.value];
    case "subset":
      return [`const ${line.id}: set of `, line.type, " = {}"];
    case "type":
      return [`type ${line.id} = `, line.type];
    case "def":
      return [`def ${line.id}(`, line.parameter, ": ", line.from, "): ", line.type, " = ", line.value];
    case "var":
      return [`var ${line.id}: `, line.type, ...(line.is === "any" ? [" = any"] : [` ${line.is} `, line.value])];
    case "init":
      return ["init ", braces(line.body)];
    case "action": {
      const parameters = line.parameters.length > 0 ? ["(", ...layoutOfHeads(line.parameters), ")"] : [];
      return [`action ${line.id}`, ...parameters, " ", braces(line.body)];
    }
    case "assume":
    case "done when":
      return [`${line.kind} `, line.value];
    default:
      return [`${line.kind} ${line.id}: `, line.value];
  }
}

function piecesOfBlock(block: Block, outer: string): readonly Piece[] {
  const indent = `${outer}  `;
  const lines: Piece[] = [];
  for (const statement of block) lines.push(indent, { kind: "statement", statement, indent }, "\n");
  return ["{\n", ...(block.length > 0 ? lines : [indent, "skip\n"]), outer, "}"];
}

function piecesOfStatement(statement: Statement, indent: string): readonly Piece[] {
  switch (statement.kind) {
    case "when":
      return ["when ", statement.condition, ";"];
    case "assign":
      return [statement.target, " := ", statement.value, ";"];
    case "let":
      return ["let ", statement.target, " = ", statement.value, ";"];
    case "pick":
      return ["pick ", ...layoutOfHeads([statement.head]), " ", braces(statement.body, indent)];
    case "if": {
      const [ifTrue, ifFalse] = statement.blocks;
      const otherwise = ifFalse.length > 0 ? [" else ", braces(ifFalse, indent)] : [];
      return ["if ", statement.condition, " ", braces(ifTrue, indent), ...otherwise];
    }
    case "either":
      return statement.blocks.flatMap((block, i) => [i === 0 ? "either " : " or ", braces(block, indent)]);
  }
}

/** Returns the number of characters that a block will take. It visits no expression. */
export function lengthOf(block: Block): number {
  let length = 0;
  const todo: (readonly Piece[])[] = [[braces(block)]];
  for (const pieces of todo)
    for (const piece of pieces) {
      if (typeof piece === "string" || "length" in piece) length += piece.length;
      else if (piece.kind === "block") todo.push(piecesOfBlock(piece.block, piece.indent));
      else if (piece.kind === "statement") todo.push(piecesOfStatement(piece.statement, piece.indent));
    }
  return length;
}

/** Each statement and each `site` becomes a `Site`. */
export function printLines(lines: readonly Line[]): Pick<Translation, "text" | "sites"> {
  let text = "spec Translated\n";
  const sites: Site[] = [];
  const stack = lines.flatMap((line) => [...piecesOfLine(line), "\n"]).reverse();
  const push = (pieces: readonly Piece[], site?: Pick<Site, "span" | "doubt">): void => {
    if (site) stack.push({ kind: "end", site: { span: site.span, doubt: site.doubt, start: text.length } });
    for (const piece of pieces.toReversed()) stack.push(piece);
  };
  for (let piece = stack.pop(); piece !== undefined; piece = stack.pop()) {
    if (typeof piece === "string") text += piece;
    else if (piece.kind === "end") sites.push({ ...piece.site, end: text.length });
    else if (piece.kind === "block") push(piecesOfBlock(piece.block, piece.indent));
    else if (piece.kind === "statement") push(piecesOfStatement(piece.statement, piece.indent), piece.statement);
    else push(layoutOf(piece), piece.kind === "site" ? piece : undefined);
  }
  return { text, sites };
}
