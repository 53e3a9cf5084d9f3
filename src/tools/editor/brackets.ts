import { findOpenBracket, nestingOf, type Token } from "../../core/language/syntax/tokens.js";

/** After these words and signs, an expression or a declaration goes on. */
export const OPEN: ReadonlySet<string> = new Set([
  ..."=:,([{|&^<>+*\\-",
  ...[":=", "+=", "-=", "==", "!=", "<=", ">=", "=>", "<=>", "~>", "->", "..", "++", "&~", "& ~"],
  ...["and", "or", "not", "in", "union", "intersect", "div", "mod", "then", "else", "if", "when", "until", "always"],
  ...["eventually", "of", "for", "weak", "strong", "fair", "strongly"],
]);

/** After these, a brace opens a value or a pattern. */
const BEFORE_VALUE: ReadonlySet<string> = new Set(["send", "receive", "let", "assert"]);

/** Declarations whose braces can hold statements. */
const WITH_BLOCK: ReadonlySet<string> = new Set(["action", "process", "procedure", "init", "def"]);

/** What the innermost open bracket holds. */
export type Bracket =
  | "block"
  /** The arms of a `match`. */
  | "arms"
  /** `r with {low: 1}` */
  | "updates"
  | "record"
  /** The mappings of a `refines`. */
  | "mappings"
  /** `{`, after which an element of a set or the first field of a record can follow. */
  | "brace"
  | "other";

/** @param declaration the first word of the declaration, without modifiers */
export function bracketAt(tokens: readonly Token[], index: number, declaration: string): Bracket {
  if (tokens[index]?.text !== "{") return "other";
  const head = tokens[index - 1]?.text ?? "";
  if (head === "with") return declaration === "refines" ? "mappings" : "updates";
  if (isMatch(tokens, index)) return "arms";
  if (WITH_BLOCK.has(declaration) && isBlockStart(tokens, index, declaration)) return "block";
  return tokens[index + 1]?.kind === "word" && tokens[index + 2]?.text === ":" ? "record" : "brace";
}

/** Returns the tokens whose innermost open bracket has this index; by default, those outside all brackets. */
export function tokensDirectlyIn(tokens: readonly Token[], bracket = -1): readonly Token[] {
  return tokens.filter((_, index) => findOpenBracket(tokens.slice(0, index)) === bracket);
}

function isBlockStart(tokens: readonly Token[], index: number, declaration: string): boolean {
  const head = tokens[index - 1]?.text ?? "";
  const outer = findOpenBracket(tokens.slice(0, index));
  const around = outer < 0 ? "other" : bracketAt(tokens, outer, declaration);
  // `match m { Ask(p): { … } }`
  if (head === ":") return around === "arms";
  if (head === "return" && declaration === "procedure") return false;
  return ["either", "or", "else"].includes(head) ? around === "block" : !(OPEN.has(head) || BEFORE_VALUE.has(head));
}

/** True if the brace follows `match` and an expression. */
function isMatch(tokens: readonly Token[], brace: number): boolean {
  let closed = 0;
  for (let index = brace - 1; index >= 0; index--) {
    const token = tokens[index] as Token;
    const { text } = token;
    closed -= nestingOf(token);
    if (closed < 0) return false;
    if (closed > 0) continue;
    if (text === "match") return true;
    if ([":=", ":", "=", ",", "{", "if", "when", "while", "then", "else"].includes(text)) return false;
  }
  return false;
}

/** What is missing after an open bracket or word. The last word of a text is the value that is being written. */
interface OpenConstruct {
  readonly text: string;
  readonly isStatement: boolean;
  readonly missing: string;
}

/** For each word that begins a construct: what it needs, as an expression and as a statement. */
const NEEDED: Readonly<Record<string, readonly [expression: string, statement: string]>> = {
  forall: [": true", ""],
  exists: [": true", ""],
  if: [" then true else true", " { skip }"],
  then: [" else true", ""],
  match: [" { _: true }", " { _: { skip } }"],
  fold: [" for zzz8 in {1}: 0", ""],
  for: ["", " { skip }"],
  pick: ["", " { skip }"],
  while: ["", " { skip }"],
};

/**
 * Returns the text that completes an unfinished declaration, so that it has a tree: ` { skip } }` after
 * `action A { if x`. Completion looks up the names and types of the part that is written.
 */
export function closersOf(tokens: readonly Token[]): string {
  const declaration = tokens.find(({ text }) => !["fair", "strongly", "inductive", "step"].includes(text))?.text ?? "";
  const open: OpenConstruct[] = [];
  let hasBlock = false;
  const close = (until: (opened: OpenConstruct) => boolean): void => {
    const index = open.findLastIndex(until);
    if (index >= 0) open.length = index;
  };
  for (const [index, { kind, text }] of tokens.entries()) {
    const top = open.at(-1);
    if (kind === "symbol" && "([{".includes(text)) {
      const isBody =
        text === "{" && top !== undefined && top.text in NEEDED && (top.isStatement || top.text === "match");
      if (isBody) open.pop();
      if (text === "{" && open.length === 0) hasBlock = true;
      const end = { "(": ")", "[": "]", "{": isFirstBranch(tokens, index) ? "} or { skip }" : "}" }[text] ?? "";
      open.push({ text, isStatement: false, missing: ` ${end}` });
    } else if (kind === "symbol" && ")]}".includes(text)) close((opened) => "([{".includes(opened.text));
    else if (text === ":" && ["forall", "exists", "fold"].includes(top?.text ?? "")) open.pop();
    else if (text === "then" && top?.text === "if") open.splice(-1, 1, openConstruct("then", false));
    else if (text === "else" && top?.text === "then") open.pop();
    else if (text in NEEDED && text !== "then" && !(text === "for" && top?.text === "fold")) {
      const isStatement = isStatementAt(tokens, index, declaration);
      if (text !== "for" || isStatement) open.push(openConstruct(text, isStatement));
    }
  }
  const block = { action: " { skip }", process: " { zzz8: skip }", procedure: " { zzz8: skip }" }[declaration];
  return `${open
    .map(({ missing }) => missing)
    .toReversed()
    .join("")}${hasBlock ? "" : (block ?? "")}\n`;
}

/** True if a brace follows `either`, with an optional name and sentence. */
function isFirstBranch(tokens: readonly Token[], brace: number): boolean {
  const last = brace - (tokens[brace - 2]?.text === "says" ? 3 : 1);
  return tokens[last]?.text === "either" || (tokens[last]?.kind === "word" && tokens[last - 1]?.text === "either");
}

function openConstruct(text: string, isStatement: boolean): OpenConstruct {
  return { text, isStatement, missing: NEEDED[text]?.[isStatement ? 1 : 0] ?? "" };
}

/** True if a word begins a statement: in a block, and not after a sign or word that needs a value. */
function isStatementAt(tokens: readonly Token[], index: number, declaration: string): boolean {
  const before = tokens.slice(0, index);
  const bracket = findOpenBracket(before);
  if (bracket < 0 || bracketAt(before, bracket, declaration) !== "block") return false;
  const last = before.at(-1)?.text ?? "";
  // `A: if x` begins a statement, and `when forall p in Proc: if x` does not.
  return last === "{" || last === "}" || !OPEN.has(last) || (last === ":" && !isQuantified(before));
}

function isQuantified(before: readonly Token[]): boolean {
  const start = before.findLastIndex(({ text }) => ["{", "}", ":=", "forall", "exists", "fold"].includes(text));
  return ["forall", "exists", "fold"].includes(before[start]?.text ?? "");
}
