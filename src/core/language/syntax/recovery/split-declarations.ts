import type { Span } from "../../../base/source.js";
import { isReserved } from "../errors.js";
import { LINE_WORDS } from "../progress.js";
import { DECLARING, KEYWORD_NAMES, lineEnd, lineStart, nestingOf, SECOND_WORDS, type Token } from "../tokens.js";

/*
 * Splits a text that does not match into declarations, so that an error in one, such as an unclosed brace, does not
 * affect the others. A declaration begins at its first words at the start of a line, either in the first column or
 * outside all brackets. In the first column, `var` may also begin a local.
 */

const WORDS_BEFORE_NAMES = new Set(
  [...DECLARING, "procedure", "spec", "refines"].filter((word) => word !== "possible"),
);

/** Words that begin a declaration of another language, in any case. */
const FOREIGN_WORDS = new Set([
  "constant",
  "constants",
  "variable",
  "variables",
  "enum",
  "fn",
  "func",
  "function",
  "struct",
]);

export function isDeclarationStart(first: Token, second: Token | undefined): boolean {
  if (first.kind !== "word" || second === undefined) return false;
  if (first.text === "assume") return ![":=", ":", "[", ".", "="].includes(second.text);
  if (FOREIGN_WORDS.has(first.text.toLowerCase())) return second.kind === "word" && !isReserved(second.text);
  if (WORDS_BEFORE_NAMES.has(first.text)) return second.kind === "word";
  if (first.text === "import" || first.text === "include") return second.kind === "string";
  if (first.text === "init" || first.text === "narration") return second.text === "{";
  if (first.text === "fair" && second.text === "procedure") return true;
  return SECOND_WORDS.get(first.text)?.includes(second.text) ?? false;
}

function isProcedureHead(name: Token | undefined, endOfLine: number): boolean {
  return name !== undefined && name.span.end <= endOfLine && !isReserved(name.text);
}

/** True for `progress Name` before its brace or its first line. A value with that name can precede a keyword. */
export function isProgressHead(tokens: readonly Token[], index: number): boolean {
  const [first, name, next] = tokens.slice(index, index + 3);
  if (first?.text !== "progress" || name?.kind !== "word" || next === undefined) return false;
  return !mayFollowValue(name) && (next.text === "{" || LINE_WORDS.includes(next.text));
}

/** True for `linearizable Name from r`. */
function isLinearizableHead(tokens: readonly Token[], index: number): boolean {
  const [first, name, from, object] = tokens.slice(index, index + 4);
  if (first?.text !== "linearizable" || name?.kind !== "word") return false;
  return !mayFollowValue(name) && from?.text === "from" && object?.kind === "word" && !isReserved(object.text);
}

/** True for `run name {` and `run name in`. */
export function isRunHead(tokens: readonly Token[], index: number): boolean {
  const [first, name, next] = tokens.slice(index, index + 3);
  if (first?.text !== "run" || name?.kind !== "word") return false;
  return !mayFollowValue(name) && (next?.text === "{" || next?.text === "in");
}

function mayFollowValue({ text }: Token): boolean {
  return isReserved(text) || KEYWORD_NAMES.has(text) || ["at", "to", "from"].includes(text);
}

/** Splits a text into pieces of one or more declarations. The first piece includes the line `spec`. */
export function splitDeclarations(text: string, tokens: readonly Token[]): readonly Span[] {
  const starts = [0];
  let depth = 0;
  let endOfLine = -1;
  /** True after a `}` in the first column, which closes any declaration. */
  let isClosed = false;
  /** True between the head of a process and its `{`. The `var`s there are its locals, even if the `{` never follows. */
  let isInProcess = false;
  tokens.forEach((token, index) => {
    if (token.span.start > endOfLine) {
      endOfLine = lineEnd(text, token.span.start);
      const isInFirstColumn = lineStart(text, token.span.start) === token.span.start;
      const mayBeGlobal = token.text !== "var" || !isInProcess || isInFirstColumn;
      const isTopLevel = (depth === 0 && mayBeGlobal) || (isInFirstColumn && (token.text !== "var" || isClosed));
      // A variable can have these names.
      const isValue = ["procedure", "atomic"].includes(token.text) && !isProcedureHead(tokens[index + 1], endOfLine);
      const isStart =
        isDeclarationStart(token, tokens[index + 1]) ||
        isProgressHead(tokens, index) ||
        isRunHead(tokens, index) ||
        isLinearizableHead(tokens, index);
      if (index > 0 && isTopLevel && !isValue && isStart) {
        starts.push(token.span.start);
        depth = 0;
      }
    }
    if (token.text === "process" || token.text === "procedure") isInProcess = true;
    else if (token.text === "}") isInProcess = false;
    isClosed = token.text === "}" && text[token.span.start - 1] === "\n";
    depth = Math.max(0, depth + nestingOf(token));
  });
  return starts.map((start, index) => ({ start, end: starts[index + 1] ?? text.length }));
}

/*
 * The names that a text seems to declare, in spite of its errors. A word that the author declares is not taken for one
 * of another language, nor for a misspelt keyword. A procedure `f` also has the entry `f()`.
 */

const NAMING: ReadonlySet<string> = new Set([...DECLARING, "procedure", "func", "function", "fn", "let", "pick"]);

export function declaredNames(tokens: readonly Token[]): ReadonlySet<string> {
  const names = tokens.filter((token, index) => {
    // `action fair A`
    if (token.kind !== "word" || token.text === "fair") return false;
    const before = tokens[index - 1];
    const after = tokens[index + 1];
    if (before?.kind === "word") return NAMING.has(before.text) || (BINDING.has(before.text) && after?.text === "in");
    return (after?.text === "in" && OPENING.has(before?.text ?? "")) || isVariant(tokens, index);
  });
  const procedures = tokens.filter((_, index) => tokens[index - 1]?.text === "procedure");
  return new Set([...names.map(({ text }) => text), ...procedures.map(({ text }) => `${text}()`)]);
}

const BINDING: ReadonlySet<string> = new Set(["forall", "exists", "for", "the"]);
/** A parameter or the name of an element follows these. */
const OPENING: ReadonlySet<string> = new Set(["(", "[", "{", ","]);

/** True if a word is next to a `|` in a line that declares a type. */
function isVariant(tokens: readonly Token[], index: number): boolean {
  if (tokens[index - 1]?.text !== "|" && !(tokens[index - 1]?.text === "=" && tokens[index + 1]?.text === "|")) {
    return false;
  }
  const head = tokens.slice(0, index).findLast(({ text }) => NAMING.has(text));
  return head?.text === "type";
}
