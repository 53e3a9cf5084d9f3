/* Messages for a token that the grammar does not allow, with a hint for each typical mistake. */

import type { Correction } from "../../core/base/correction.js";
import { correcting, type Diagnostic, didYouMean, type Hint, type Note, warning } from "../../core/base/diagnostic.js";
import type { Span } from "../../core/base/source.js";
import { suggest } from "../../core/base/suggest.js";
import type { Cursor } from "./cursor.js";
import { precedenceError, type Refusal, syntaxError } from "./errors.js";
import type { Token } from "./lexer.js";
import { INFIX, SPELLINGS } from "./operators.js";

export const EXPRESSION = "an expression";
export const UNIT = "a definition or a declaration";

const ALIGN = "the bullets of one list start in the same column, and the rest of each item stays right of its bullet";
const CLOSING = new Set([")", "]", "}", ">>"]);
const OTHER_LANGUAGES: ReadonlyMap<string, string> = new Map([
  ["and", "/\\"],
  ["or", "\\/"],
  ["not", "~"],
  ["in", "\\in"],
  ["mod", "%"],
  ["div", "\\div"],
  ["elif", "ELSE IF"],
  ["elsif", "ELSE IF"],
  ["elseif", "ELSE IF"],
]);

export function describe({ kind, text }: Token): string {
  if (kind === "end") return "the end of the text";
  if (kind === "string") return "a string";
  if (kind === "====") return "the end of the module";
  if (kind === "header") return "the start of a module";
  return `\`${kind === "----" ? kind : text.length > 40 ? `${text.slice(0, 40)}…` : text}\``;
}

function note({ start, end }: Span, message: string): Note {
  return { message, span: { start, end } };
}

/** Refuses the next token. `opening` is the bracket or keyword to which the expected token belongs. */
export function unexpected(cursor: Cursor, expected: string, opening?: Token): Refusal {
  const { token, bullet } = cursor;
  const previous = cursor.peek(-1);
  const notes = opening === undefined ? [] : [note(opening, `it belongs to this \`${opening.text}\``)];
  if (bullet !== undefined && cursor.at("outside") && (expected === `\`${token.kind}\`` || isContinuation(cursor))) {
    const message =
      expected === `\`${token.kind}\``
        ? `this ${expected} is not right of the bullet of its item`
        : `expected ${expected}, but ${describe(token)} ends the item of a bullet list`;
    return syntaxError(token, message, { hint: ALIGN, notes: [...notes, note(bullet, "the item starts here")] });
  }
  const unfinished = token.kind === "==" ? tokenBeforeDefinition(cursor) : undefined;
  if (unfinished !== undefined) {
    const hint = unfinished.kind === "," ? "remove the last comma" : undefined;
    return syntaxError(unfinished, `something is missing between ${describe(unfinished)} and the next definition`, {
      hint,
    });
  }
  const hint = hintFor(cursor, expected);
  const isMissing = token.isFirstInLine && cursor.index > 0 && (opening !== undefined || expected === EXPRESSION);
  const span = isMissing && hint === undefined ? { start: previous.end, end: previous.end } : token;
  const isDefinition = isMissing && isDefinitionAt(cursor, 0);
  const found = isDefinition ? "a definition" : describe(token);
  const isStray = expected === UNIT && (!token.isFirstInLine || token.column > 1);
  const message = isStray
    ? `${found} cannot follow ${describe(previous)} here`
    : `expected ${expected}, found ${found}`;
  const correction = isDefinition ? undefined : correctionFor(token, expected.replaceAll("`", ""));
  return syntaxError(span, message, { hint: hint ?? missingHint(expected), notes, correction });
}

/** `code`: the token that was expected. */
function correctionFor({ text }: Token, code: string): Correction | undefined {
  if (code === "==" || code === "\\in") return { kind: "replace", code };
  return (code === ":" || code === "THEN") && /^\w/.test(text) ? { kind: "prepend", code } : undefined;
}

/** True if the next token seems meant as a part of the current definition. */
function isContinuation(cursor: Cursor): boolean {
  return cursor.token.column > 1 && !isDefinitionAt(cursor, 0);
}

/** If the next token is the `==` of a definition that starts its line, returns the token before that line. */
function tokenBeforeDefinition(cursor: Cursor): Token | undefined {
  let distance = -1;
  while (!cursor.peek(distance).isFirstInLine && cursor.peek(distance).kind !== "==") distance--;
  const isDefinition = cursor.peek(distance).column === 1 && isDefinitionAt(cursor, distance);
  return isDefinition ? cursor.tokens[cursor.index + distance - 1] : undefined;
}

/** True if `Name ==`, `Name(…) ==`, `Name[…] ==` or `a + b ==` starts at this distance from the next token. */
export function isDefinitionAt(cursor: Cursor, distance: number): boolean {
  const kindAt = (offset: number): string => cursor.peek(distance + offset).kind;
  if (kindAt(0) !== "name") return false;
  if (INFIX.has(kindAt(1))) return kindAt(2) === "name" && kindAt(3) === "==";
  if (kindAt(1) !== "(" && kindAt(1) !== "[") return kindAt(1) === "==";
  let offset = 1;
  let depth = 0;
  do {
    const kind = kindAt(offset++);
    if (kind === "end" || kind === "==") return false;
    if (kind === "(" || kind === "[") depth++;
    else if (kind === ")" || kind === "]" || kind === "]_") depth--;
  } while (depth > 0);
  return kindAt(offset) === "==";
}

function missingHint(expected: string): string | undefined {
  if (expected === "`ELSE`") return "every `IF` has an `ELSE`; in an action, it is often `ELSE UNCHANGED vars`";
  if (expected === "`IN`") return "write `LET name == value IN expression`";
  return undefined;
}

function hintFor(cursor: Cursor, expected: string): Hint | undefined {
  const { token } = cursor;
  const { kind } = token;
  const previous = cursor.peek(-1);
  const following = cursor.peek(1);
  if (kind === "!" && following.kind === "=") return "write `#` or `/=` for inequality";
  if (kind === "=" && previous.kind === "!") return "write `#` or `/=` for inequality";
  if (kind === "==") return correcting("`==` starts a definition; compare with `=`", "replace", "=");
  if (expected === "`==`" && INFIX.has(kind) && previous.isFirstInLine && previous.column > 1) {
    return "start the line with `/\\` or `\\/` to continue a formula, or write `==` for a definition";
  }
  if (expected === "`==`" && (kind === "=" || kind === ":=")) return "a definition is written `Name == expression`";
  if (expected === "`=`" && (kind === "|->" || kind === ":=")) return "write `[f EXCEPT ![key] = value]`";
  if (expected === "`<-`") return "write `INSTANCE M WITH name <- expression`";
  if (expected === "`|->`") return "write `[x \\in S |-> value]` or `[field |-> value]`; `[S -> T]` is a set";
  if (expected === "`->`") return "write `CASE p -> a [] q -> b [] OTHER -> c`";
  if (expected === "`\\in`") return "write a bound name as `x \\in S`";
  if (expected === "`!`") return "write `[f EXCEPT ![key] = value]` or `[r EXCEPT !.field = value]`";
  if (kind === "<-") return "`<-` is one symbol; write `x < -1` with a space, and an assignment as `x' = value`";
  if (kind === "->")
    return "write `=>` for implication, `|->` in a function or record, and `[]` between arms of `CASE`";
  if (kind === "|->") return "write `[x \\in S |-> value]` or `[field |-> value]`";
  if (kind === "EXCEPT") return "write it in square brackets: `[f EXCEPT ![key] = value]`";
  if (kind === "EXTENDS") return "a module has one `EXTENDS`, right after its header, with commas between the names";
  if (kind === "LAMBDA") return "`LAMBDA` can only be the argument of an operator";
  if (kind === "step") return "this is the number of a proof step; write `<` and `>` with spaces to compare";
  if (previous.kind === "," && (CLOSING.has(kind) || token.isFirstInLine)) return "remove the last comma";
  if (previous.kind === "(" && kind === ")") return "an operator without arguments has no parentheses";
  if (previous.kind === "!" && expected === EXPRESSION) return "write `~` for negation";
  if (kind === "!" && expected === EXPRESSION) return "write `~` for negation";
  if (kind === "'" && expected === EXPRESSION) return "write strings in double quotes";
  if (kind === "[]" && expected !== EXPRESSION) return "`[]` only separates the arms of a `CASE` here";
  if (kind === "//" || kind === "#" || (kind === "/" && following.kind === "*")) {
    return "a comment starts with `\\*`, or stands between `(*` and `*)`";
  }
  if (previous.kind === "*" && kind === ")") return "this `*)` closes no comment";
  if (expected === "a name" && /^[A-Z]+$/.test(token.text)) return `\`${token.text}\` is a keyword`;
  if (expected === UNIT && (CLOSING.has(kind) || kind === "ELSE" || kind === "THEN" || kind === "IN")) {
    return CLOSING.has(kind) ? "no bracket is open here" : `no \`${kind === "IN" ? "LET" : "IF"}\` is open here`;
  }
  return keywordHint(cursor, expected);
}

/** Looks for a keyword in the wrong case or of another language, at the next token or the one before it. */
function keywordHint(cursor: Cursor, expected: string): Hint | undefined {
  const { token } = cursor;
  const previous = cursor.peek(-1);
  if (isDefinitionAt(cursor, 0)) return undefined;
  for (const { kind, text } of [token, previous]) {
    if (kind !== "name" || text.length < 2) continue;
    const upper = text.toUpperCase();
    if (expected === `\`${upper}\``) return didYouMean(upper);
    const meant = OTHER_LANGUAGES.get(text.toLowerCase()) ?? (SPELLINGS.has(upper) ? upper : undefined);
    if (meant !== undefined) return didYouMean(meant);
  }
  const keywords = [...SPELLINGS.keys()].filter((spelling) => /^[A-Z]{4,}$/.test(spelling));
  const misspelt = [token, previous].find(({ kind, text }) => kind === "name" && /^[A-Z]{4,20}$/.test(text));
  const similar = misspelt && suggest(misspelt.text, keywords);
  if (similar !== undefined) return didYouMean(similar);
  const backslash = cursor.peek(-2);
  if (backslash.text.startsWith("\\") && backslash.end === previous.start && previous.kind === "name") {
    const operators = [...SPELLINGS.keys()].filter((spelling) => spelling.startsWith("\\"));
    return didYouMean(suggest(backslash.text + previous.text, operators));
  }
  const isOperand = token.kind === "name" || token.kind === "number" || token.kind === "string";
  if (!isOperand || expected === "`:`" || (token.isFirstInLine && token.column === 1)) return undefined;
  return "an operator such as `/\\`, or a comma, may be missing before it";
}

/** Refuses two operators of which neither binds tighter. */
export function conflict(left: Token, right: Token): Refusal {
  const [one, other] = [describe(left), describe(right)];
  const message =
    left.kind === right.kind
      ? `${other} cannot be chained without parentheses`
      : `${one} and ${other} need parentheses, because neither binds tighter`;
  return precedenceError(right, message, { hint: conflictHint(left, right), notes: [note(left, `${one} is here`)] });
}

function conflictHint(left: Token, right: Token): string {
  if (left.kind === "/\\" || left.kind === "\\/") {
    if (left.isFirstInLine || right.isFirstInLine) return `if this is a bullet list, align it: ${ALIGN}`;
    return "write `(a /\\ b) \\/ c` or `a /\\ (b \\/ c)`, or use bullet lists";
  }
  if (left.kind === "[]" || left.kind === "<>" || left.kind === "ENABLED") return `write \`${left.text}(…)\``;
  if (INFIX.get(left.kind)?.high === 5) return 'join two comparisons with `/\\` for "and", or `\\/` for "or"';
  return "add parentheses around the part that comes first";
}

/** Returns a warning if the next token, an infix operator that starts a line, just misses the column of a bullet. */
export function checkAlignment(cursor: Cursor, isAfterList: boolean): Diagnostic | undefined {
  const { token } = cursor;
  const bullet = isAfterList ? cursor.lastBullet : cursor.bullet;
  if (cursor.isInProof || bullet?.kind !== token.kind || Math.abs(token.column - bullet.column) > 2) return undefined;
  const meaning = isAfterList ? "ends the list and joins it as an infix operator" : "continues the item above";
  const message = `this \`${token.text}\` is not in the column of its list, so it ${meaning}`;
  const notes = [note(bullet, "the bullet of the list")];
  return warning("W0202", { start: token.start, end: token.end }, message, { hint: ALIGN, notes });
}
