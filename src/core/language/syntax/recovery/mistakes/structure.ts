import { error } from "../../../../base/diagnostic.js";
import type { Span } from "../../../../base/source.js";
import * as errors from "../../errors.js";
import { BEFORE_RECORD_TYPE } from "../../grammar.js";
import { STATEMENT_KEYWORDS } from "../../statement-kinds.js";
import { lineBefore, lineEnd, nestingOf, type Token } from "../../tokens.js";
import { insert, type ParseFailure, type Repair, remove, replace } from "../parse-failure.js";
import { DECLARATION_WORDS } from "./words.js";

/*
 * Mistakes that depend on the indentation, on open brackets or on other parts of the declaration, and mistakes in
 * comments and sentences, which are no sequences of tokens.
 */

/** A head without `{` on its line, if the draft has one closing brace too many. */
export function headWithoutBrace(failure: ParseFailure): Repair | undefined {
  if (failure.balance >= 0) return undefined;
  const words = ["action", "process", "procedure", "init", "model", "narration", "progress"];
  const head = failure.tokens.findIndex(({ text, span: { start } }) => {
    const before = lineBefore(failure.text, start).trim();
    return words.includes(text) && ["", "fair", "strongly fair"].includes(before);
  });
  const [word, name] = [failure.tokens[head], failure.tokens[head + 1]];
  if (word === undefined || name === undefined) return undefined;
  const end = failure.lineEnd(word.span.start);
  if (failure.slice({ start: word.span.start, end }).includes("{")) return undefined;
  const span = { start: end, end };
  const owner = ["init", "narration"].includes(word.text) ? word.text : `${word.text} ${name.text}`;
  return { diagnostic: errors.missingBody(span, owner), edits: [insert(end, " { ")] };
}

/** A declaration among statements, a statement among declarations. */
export function misplacedWords(failure: ParseFailure): readonly Repair[] {
  const repairs: Repair[] = [];
  const { before } = failure;
  const isInside = failure.depth > 0;
  if (isInside && before.text !== "var" && DECLARATION_WORDS.includes(before.text)) {
    const span = { start: before.span.start, end: failure.phraseEnd(before.span.start) };
    repairs.push({ diagnostic: errors.declarationInside(before.span, before.text), edits: [remove(span)] });
  }
  if (isInside) return repairs;
  for (const distance of [0, -1]) {
    const { text, kind, span } = failure.at(distance);
    const isName = kind === "word" && !DECLARATION_WORDS.includes(text);
    const isAssignment = isName && [":=", "[", ":"].includes(failure.at(distance + 1).text);
    const isDeclaration =
      failure.at(distance + 1).text === ":" &&
      failure.tokens.some((other) => other.text === "=" && isOnLine(failure, other, span));
    if (
      isDeclaration ||
      !failure.isFirstOnLine(distance) ||
      !(isAssignment || errors.RESERVED_STATEMENT_WORDS.includes(text))
    )
      continue;
    const edits = [remove({ start: span.start, end: failure.lineEnd(span.start) })];
    repairs.push({ diagnostic: errors.statementOutside(span), edits });
  }
  return repairs;
}

function isOnLine(failure: ParseFailure, { span }: Token, { start }: Span): boolean {
  return span.start > start && span.end <= failure.lineEnd(start);
}

/** `action Up when n < 3 … }`: no brace before the first statement. */
export function missingBody(failure: ParseFailure): Repair | undefined {
  if (failure.depth > 0) return undefined;
  const head = failure.lastIndexOf(["action", "process", "init"]);
  const [word, name] = [failure.tokens[head], failure.tokens[head + 1]];
  if (word === undefined || name === undefined) return undefined;
  if (failure.tokens.slice(head, failure.index).some(({ text }) => text === "{")) return undefined;
  const line = failure.slice({ start: failure.token.span.start, end: failure.lineEnd(failure.token.span.start) });
  if (failure.token.text === "when" && line.includes("{") && failure.balance === 0) return undefined;
  const isStatementStart =
    errors.RESERVED_STATEMENT_WORDS.includes(failure.token.text) || [":=", "[", ":"].includes(failure.after.text);
  if (!isStatementStart) return undefined;
  const owner = word.text === "init" ? "init" : `${word.text} ${name.text}`;
  const end = failure.text.trimEnd().length;
  const closed = failure.balance < 0 ? [] : [insert(Math.max(end, failure.gap.end), " }")];
  return { diagnostic: errors.missingBody(failure.gap, owner), edits: [insert(failure.gap.end, " { "), ...closed] };
}

const WORDS_WITH_BODY = ["if", "while", "for", "pick", "either", "or", "else"];

/** Bodies without braces, and an `if` of an expression without `else`. */
export function bodiesWithoutBraces(failure: ParseFailure): readonly Repair[] {
  const repairs: Repair[] = [];
  const { token, before } = failure;
  const head = failure.lastIndexOf(WORDS_WITH_BODY);
  const word = failure.tokens[head];
  if (word !== undefined && failure.depthAt(head - failure.index) === failure.depth) {
    const ends = [failure.lineEnd(token.span.start)];
    const otherwise = failure.tokens.findIndex(
      ({ text }, index) => index > failure.index && (text === "else" || text === "or"),
    );
    const elsewhere = failure.tokens[otherwise]?.span.start;
    if (elsewhere !== undefined) ends.push(elsewhere);
    const diagnostic = errors.missingBraces(failure.gap, word.text);
    const open = insert(token.span.start, "{ ");
    if (failure.balance < 0) repairs.push({ diagnostic, edits: [open] });
    // After such a sign, the braces would be read as a set.
    if (![":=", "="].includes(before.text))
      for (const end of ends) repairs.push({ diagnostic, edits: [open, insert(end, " }")] });
  }
  if (["if", "while"].includes(failure.tokens[head]?.text ?? "") && before.text !== "then") {
    repairs.push({ diagnostic: errors.ifWithoutElse(failure.gap), edits: [insert(failure.gap.start, " else none ")] });
  }
  return repairs;
}

/** `Inc` or `Inc(1)` as a statement. A declared name with a capital letter is probably an action or a process. */
export function calledSteps(failure: ParseFailure): readonly Repair[] {
  const isStep = ({ kind, text }: Token) => kind === "word" && /^\p{Lu}/u.test(text) && failure.declaredNames.has(text);
  return [0, -1].flatMap((distance) => {
    const { text, span } = failure.at(distance);
    const isStatementStart = failure.isFirstOnLine(distance) || ["{", ";", ":"].includes(failure.at(distance - 1).text);
    if (!isStep(failure.at(distance)) || !isStatementStart || failure.depthAt(distance) === 0) return [];
    let end = failure.at(distance + 1).text === "(" ? (failure.partner(distance + 1) ?? distance) : distance;
    while (isStep(failure.at(end + 1))) end += 1;
    return [{ diagnostic: errors.stepAsStatement(span, text), edits: [replace(failure.span(distance, end), "skip")] }];
  });
}

/** `receive m`, `send c, m`: messages without `from` or `to`. */
export function incompleteMessages(failure: ParseFailure): readonly Repair[] {
  const head = failure.lastIndexOf(["send", "receive"], 1);
  const word = failure.tokens[head];
  if (word === undefined || failure.text.slice(word.span.start, failure.gap.end).includes("\n")) return [];
  if ([":", "says"].includes(failure.tokens[head + 1]?.text ?? "")) return [];
  if (failure.tokens.slice(head, failure.index).some(({ text }) => text === "to" || text === "from")) return [];
  const span = { start: word.span.start, end: failure.phraseEnd(word.span.start) };
  return [{ diagnostic: errors.incompleteMessage(span, word.text), edits: [replace(span, "skip")] }];
}

/** `}` in the position of a value, in a draft that closes more braces than it opens. */
export function strayBrackets(failure: ParseFailure): readonly Repair[] {
  const { token } = failure;
  if (failure.balance >= 0 || nestingOf(token) >= 0) return [];
  const opener = { ")": "(1", "]": "[", "}": "{" }[token.text] ?? "";
  return [{ diagnostic: errors.strayBracket(token.span, token.text), edits: [insert(token.span.start, opener)] }];
}

/** `(* … *)`, `\* …`, `-- …`: comments of other languages. */
export function foreignComments(failure: ParseFailure): readonly Repair[] {
  return [-1, 0].flatMap((first) => {
    const span = failure.span(first, first + 1);
    const sign = failure.slice(span);
    const line = { start: span.start, end: lineEnd(failure.text, span.start) };
    if (sign === "\\*" || sign === "--") {
      return [{ diagnostic: errors.foreignComment(span, sign), edits: [remove(line)] }];
    }
    if (sign !== "(*") return [];
    const close = failure.text.indexOf("*)", span.start);
    const comment = { start: span.start, end: close < 0 ? span.end : close + 2 };
    return [{ diagnostic: errors.blockComment(comment, "(* *)"), edits: [remove(comment)] }];
  });
}

/** A sentence with malformed expressions: `"n is {n"`, `"{}"`. The grammar accepts the whole sentence or nothing. */
export function malformedSentences(failure: ParseFailure): readonly Repair[] {
  const { token } = failure;
  if (token.kind !== "string" || !["says", "marks", "by", "else"].includes(failure.before.text)) return [];
  const hint = "for a brace itself, write `{{`";
  const holes = [...token.text.replaceAll("{{", "  ").matchAll(/\{[^}]*\}?/g)].map(({ 0: text, index }) => {
    const start = token.span.start + index;
    return { start, end: start + text.length, isClosed: text.endsWith("}") };
  });
  const failing =
    holes.find(({ isClosed }) => !isClosed) ??
    holes.find(({ start, end }) => failure.offset > start && failure.offset <= end) ??
    holes[0];
  if (failing === undefined) return [];
  const { start, end, isClosed } = failing;
  const diagnostic = isClosed
    ? error("E0144", { start, end }, "braces in a sentence need an expression, such as `{x}` or `{n + 1}`", {
        hint: `to choose between texts, write \`says "…" if p else "…"\`; ${hint}`,
      })
    : error("E0144", { start, end: start + 1 }, "this `{` starts an expression in the sentence, but no `}` ends it", {
        hint,
      });
  return [{ diagnostic, edits: [replace(token.span, '""')] }];
}

/** `Go(n: 1, m: 2)` where neither a value nor a pattern can stand, as after `enabled`. */
export function namedFields(failure: ParseFailure): readonly Repair[] {
  const variant = failure.at(-2).text === "(" ? failure.at(-3) : undefined;
  if (
    failure.token.text !== ":" ||
    failure.before.kind !== "word" ||
    failure.head?.text === "type" ||
    variant?.kind !== "word"
  )
    return [];
  const close = failure.closing(1) ?? 0;
  const fields = [-1];
  for (let at = 1; at < close; at++) {
    if ("([{".includes(failure.at(at).text)) at = failure.partner(at) ?? close;
    else if (failure.at(at).text === "," && failure.at(at + 1).kind === "word" && failure.at(at + 2).text === ":")
      fields.push(at + 1);
  }
  const message = `here the fields of \`${variant.text}\` are written in order, without their names`;
  const edits = fields.map((field) => remove(failure.span(field, field + 1)));
  return [{ diagnostic: error("E0149", failure.span(-1, 0), message), edits }];
}

/** `return` stands before the value in other languages. */
const ALSO_IN_VALUES = ["if", "let", "match", "for", "when", "return"];
/** No expression has one of these. */
const ONLY_IN_STATEMENTS = [":=", ...STATEMENT_KEYWORDS.filter((word) => !ALSO_IN_VALUES.includes(word))];

/** `def f(x) { x + 1 }`. If the body seems to have statements, it is a macro, whose errors are those of an action. */
export function valuesInBraces(failure: ParseFailure): readonly Repair[] {
  const { head, tokens, index } = failure;
  if (head?.text !== "def") return [];
  const name = tokens.indexOf(head) + 1 - index;
  const afterParameters = (failure.at(name + 1).text === "(" ? (failure.partner(name + 1) ?? name) : name) + 1;
  const hasResultType = failure.at(afterParameters).text === ":";
  const isBody = (at: number) => failure.at(at).text === "{" && !BEFORE_RECORD_TYPE.includes(failure.at(at - 1).text);
  let open = afterParameters;
  while (hasResultType && open < 0 && !isBody(open) && failure.at(open).text !== "=") open++;
  const close = failure.at(open).text === "{" ? failure.partner(open) : undefined;
  if (close === undefined || open > 0 || close < 0) return [];
  const body = tokens.slice(index + open + 1, index + close).map(({ text }) => text);
  if (body.some((_, at) => isOfStatement(failure, open + 1 + at))) return [];
  const { text } = failure.at(name);
  const failsAtReturn = [failure.at(-1), failure.token].some((each) => each.text === "return");
  const code = failsAtReturn && body[0] !== "if" ? "E0135" : "E0132";
  const diagnostic = error(code, failure.at(open).span, "the value of a definition is one expression after `=`", {
    hint:
      ["var", "for", "if", "let"].includes(body[0] ?? "") && body.includes("return")
        ? `write \`def ${text}(…) = e\`, with \`if p then a else b\`, \`let x = a: e\` or \`fold\` for its statements`
        : `write \`def ${text}(…) = e\`; braces are for statements: \`def ${text}(…) { x := e }\``,
  });
  // Such a body is no expression either: `{ return x }`, `{ if p { 1 } else { 2 } }`.
  const isForeign = hasResultType || body.includes("return") || ["if", "let", "match"].includes(body[0] ?? "");
  const edits = isForeign
    ? [replace(failure.span(open, close), "= 0")]
    : [replace(failure.at(open).span, "= ("), replace(failure.at(close).span, ")")];
  return [{ diagnostic, edits }];
}

/** True if the token at a distance shows a statement. A call of a name with a capital letter is probably a macro. */
function isOfStatement(failure: ParseFailure, distance: number): boolean {
  const { text } = failure.at(distance);
  if (ONLY_IN_STATEMENTS.includes(text)) return true;
  if (text === "=") return !["let", "fold"].includes(failure.at(distance - 2).text);
  const isAtStart = failure.isFirstOnLine(distance) || ["{", "}", ";"].includes(failure.at(distance - 1).text);
  const isCall = /^\p{Lu}/u.test(text) && failure.at(distance + 1).text === "(";
  const next = failure.at((failure.partner(distance + 1) ?? distance) + 1);
  const isOperand = next.kind === "symbol" ? !["}", ";"].includes(next.text) : ["and", "or"].includes(next.text);
  return isAtStart && ((isCall && !isOperand) || ["when", "await", "for"].includes(text));
}

/** `var c: red | green`, `{kind: get | put}`: variants within another declaration or type. */
export function undeclaredVariants(failure: ParseFailure): readonly Repair[] {
  if (failure.token.text !== "|" || failure.before.kind !== "word") return [];
  let last = -1;
  while (failure.at(last + 1).text === "|" && failure.at(last + 2).kind === "word")
    last = (failure.at(last + 3).text === "(" ? failure.partner(last + 3) : undefined) ?? last + 2;
  const span = failure.span(-1, last);
  const hint = `write \`type T = ${failure.slice(span).replace(/\s+/g, " ")}\`, and use \`T\` here`;
  const diagnostic = error("E0147", span, "variants need a declaration of their own", { hint });
  // Only a type can be `int`, so this repairs no expression.
  return [{ diagnostic, edits: [replace(span, "int")] }];
}
