import { observeMemory } from "../../base/memory-observer.js";
import type { Source, Span } from "../../base/source.js";
import type { Comment } from "./ast.js";

/*
 * A scanner that does not use the grammar. It finds the comments, which the grammar skips, and splits a text that does
 * not match into words and symbols for messages.
 */

export type TokenKind =
  | "word"
  | "int"
  | "string"
  /** A `"` whose string does not end on its line. The token is the rest of the line. */
  | "open string"
  | "symbol"
  /** A character, or a pair such as `&&`, without meaning in the language. */
  | "unknown"
  | "end";

export interface Token {
  readonly kind: TokenKind;
  readonly text: string;
  readonly span: Span;
}

const STROKE = String.raw`[\u0337\u0338]`;
/** A stroke that belongs to the sign after it, and not to the word before it. */
const NEGATION = `${STROKE}(?= ?[=∈<>≤≥⊆])`;

/** Returns the pattern of a lexeme. `letter` and `blank` are parts of character classes. */
const lexemes = (letter: string, blank: string): RegExp =>
  new RegExp(
    [
      // The grammar accepts a byte order mark as a blank. Within a word it is an error.
      String.raw`(?<blank>(?:[\t-\r${blank}]|\u{FEFF}(?<![${letter}].)|\u{FEFF}(?![${letter}]))+)`,
      String.raw`(?<comment>\/\/[^\n]*)`,
      String.raw`(?<word>[${letter}][${letter}\d_\u0300-\u036f\u3099\u309a]*(?<!${NEGATION}))`,
      String.raw`(?<int>0x(?:_?[\da-fA-F])+|0b(?:_?[01])+|\d+)`,
      String.raw`(?<string>"[^"\n]*")`,
      String.raw`(?<open>"[^"\n]*)`,
      // A line that marks a Markdown code block, and adjacent full-width signs.
      "(?<fence>(?<=^[ \\t]*)(?:`{3,}|~{3,})[ \\t]*[\\w.+-]*[ \\t\\r]*$)",
      String.raw`(?<wide>[\uff01\uff03-\uff20\uff3b-\uff40\uff5b-\uff5e]+)`,
      // Signs that a PDF file composes of two characters. The stroke of a negation can stand on either side.
      `(?<composed>${STROKE} ?(?:==?|∈)|[=∈<>] ?${STROKE}|/∈|∈/(?!/)|[=⇐]⇒|∶=|−→|←−)`,
      // Pairs of signs with a meaning in other languages. Each begins like a symbol of this one.
      String.raw`(?<foreign>=\/=|&&|\|\||\\\/(?!\/)|\/\*|\*\/|\/\\|\/=)`,
      String.raw`(?<symbol><=>|:=|=>|==|!=|<=|>=|~>|\.\.|\+\+|->|&[ \t]*~|[()[\]{},;:=<>+*\\.'?|&^_-])`,
      String.raw`(?<other>.[\u0300-\u036f]*)`,
    ].join("|"),
    "msuy",
  );

/** Compiling the classes of Unicode takes longer than scanning a spec. */
const ASCII_LEXEMES = lexemes("A-Za-z", " ");
let unicodeLexemes: RegExp | undefined;

function lexemesOf(text: string): RegExp {
  if (!/[\u0080-\uffff]/.test(text)) return ASCII_LEXEMES;
  unicodeLexemes ??= lexemes("\\p{L}", "\\p{Zs}");
  return unicodeLexemes;
}

/** A comment that marks a part of a lab: `// @answer uses cars`. The groups are the word and the text after it. */
export const MARK = /^\/\/+\s*@(\p{L}+) ?(.*)$/u;

export interface Scan {
  readonly comments: readonly Comment[];
  /** The tokens in source order, followed by one of kind "end". */
  readonly tokens: readonly Token[];
}

export function scan(text: string): Scan {
  const comments: Comment[] = [];
  const tokens: Token[] = [];
  const pattern = lexemesOf(text);
  pattern.lastIndex = 0;
  for (let match = pattern.exec(text); match !== null; match = pattern.exec(text)) {
    observeMemory();
    const groups = match.groups ?? {};
    if (groups.blank !== undefined) continue;
    const start = match.index;
    if (groups.comment !== undefined) {
      const comment = groups.comment.trimEnd();
      comments.push({ text: comment, span: { start, end: start + comment.length } });
    } else tokens.push({ kind: kindOf(groups), text: match[0], span: { start, end: start + match[0].length } });
  }
  tokens.push({ kind: "end", text: "", span: { start: text.length, end: text.length } });
  return { comments, tokens };
}

function kindOf(groups: Readonly<Record<string, string | undefined>>): TokenKind {
  if (groups.word !== undefined) return "word";
  if (groups.int !== undefined) return "int";
  if (groups.string !== undefined) return "string";
  if (groups.open !== undefined) return "open string";
  return groups.symbol !== undefined ? "symbol" : "unknown";
}

/** Returns 1 for an opening bracket, -1 for a closing one, and 0 for any other token. */
export function nestingOf({ kind, text }: Token): number {
  if (kind !== "symbol") return 0;
  return "([{".includes(text) ? 1 : ")]}".includes(text) ? -1 : 0;
}

export function lineStart(text: string, offset: number): number {
  return text.lastIndexOf("\n", offset - 1) + 1;
}

/** Returns the part of a line before an offset. */
export function lineBefore(text: string, offset: number): string {
  return text.slice(lineStart(text, offset), offset);
}

export function lineEnd(text: string, offset: number): number {
  const end = text.indexOf("\n", offset);
  return end < 0 ? text.length : end;
}

export function isFirstOnLine(source: Source, offset: number): boolean {
  return lineBefore(source.text, offset).trim() === "";
}

/** Returns the index of the innermost bracket that is open after some tokens; -1 if there is none. */
export function findOpenBracket(tokens: readonly Token[]): number {
  let depth = 0;
  return tokens.findLastIndex((token) => {
    depth += nestingOf(token);
    return depth > 0;
  });
}

/** The keywords that the name of a declaration follows. */
export const DECLARING: ReadonlySet<string> = new Set(
  "const type var def action process channel invariant property reachable possible constraint show model".split(" "),
);

/** The words that can follow the first one of a declaration. */
export const SECOND_WORDS: ReadonlyMap<string, readonly string[]> = new Map([
  ["fair", ["action", "process"]],
  ["strongly", ["fair"]],
  ["atomic", ["procedure", "def"]],
  ["fairness", ["weak", "strong"]],
  ["inductive", ["invariant"]],
  ["step", ["invariant", "refines"]],
  ["always", ["possible"]],
  ["done", ["when"]],
]);

/** The words that begin a declaration, and can also be names. */
export const KEYWORD_NAMES: ReadonlySet<string> = new Set([
  ...[...DECLARING].filter((word) => word !== "possible"),
  ..."assume fair fairness import inductive init narration refines step strongly".split(" "),
]);
