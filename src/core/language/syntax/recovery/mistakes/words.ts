import { suggest } from "../../../../base/suggest.js";
import * as errors from "../../errors.js";
import { MEMORY_LINE_WORDS } from "../../memory.js";
import { STATEMENT_KEYWORDS } from "../../statement-kinds.js";
import { DECLARING, type Token } from "../../tokens.js";
import { insert, type ParseFailure, type Repair, replace } from "../parse-failure.js";

/* Words that are misspelt, missing or reserved. */

export const DECLARATION_WORDS = [
  "const",
  "assume",
  "type",
  "var",
  "init",
  "def",
  "action",
  "process",
  "procedure",
  "channel",
  "fair",
  "strongly",
  "fairness",
  "invariant",
  "inductive",
  "step",
  "property",
  "reachable",
  "constraint",
  "show",
  "refines",
  "model",
  "narration",
];

/** Words that begin or join statements and expressions, and are long enough to be recognised if misspelt. */
const INNER_WORDS = [
  ...STATEMENT_KEYWORDS.filter((word) => /^\w{3,}$/.test(word) && !DECLARING.has(word)),
  ..."from forall exists not and union intersect subset with always eventually until enabled".split(" "),
  ..."then else fold the true false none".split(" "),
];

/** A misspelt keyword, or one in capitals. */
export function misspeltKeywords(failure: ParseFailure): readonly Repair[] {
  return [-1, 0].flatMap((distance) => {
    const { kind, text, span } = failure.at(distance);
    if (kind !== "word" || isAuthorDefined(failure, distance)) return [];
    const lower = text.toLowerCase();
    const isNew = !errors.isReserved(text);
    const isTopLevel = failure.depth === 0;
    const statement = text.length >= 3 && isNew ? suggest(text, INNER_WORDS) : undefined;
    const isFormula = ["always", "eventually"].includes(text) && isTopLevel && failure.isFirstOnLine(distance);
    const declaration = isFormula
      ? "property"
      : isTopLevel && isNew
        ? suggest(text, [...DECLARATION_WORDS, "progress", "linearizable", "run"])
        : undefined;
    const repairs: (readonly [string | undefined, (word: string) => Repair["diagnostic"]])[] = [
      [isNew && errors.isReserved(lower) ? lower : undefined, (word) => errors.foreignSymbol(span, text, word)],
      [statement, (word) => errors.misspeltWord(span, text, word)],
      [declaration, (word) => errors.unknownDeclaration(span, text, word)],
    ];
    return repairs.flatMap(([word, diagnostic]) =>
      word === undefined || word === text ? [] : [{ diagnostic: diagnostic(word), edits: [replace(span, word)] }],
    );
  });
}

/** True if the author declares this word, or if only a name or a label is allowed here. */
function isAuthorDefined(failure: ParseFailure, distance: number): boolean {
  const { text } = failure.at(distance);
  const isLabel = failure.at(distance + 1).text === ":" && failure.isFirstOnLine(distance);
  return failure.declaredNames.has(text) || isLabel || [".", "goto", "at"].includes(failure.at(distance - 1).text);
}

/** Keywords that may be missing before the first name of a line, outside all braces. */
const OFTEN_MISSING = "const type var def action process model channel invariant property show".split(" ");

/** `N = 3`, `n: 0..3 = 0`, `Small: n <= 3`: a declaration without its keyword. */
export function missingKeywords(failure: ParseFailure): readonly Repair[] {
  return [0, -1, -2].flatMap((distance) => {
    const { kind, text, span } = failure.at(distance);
    if (
      kind !== "word" ||
      !failure.isFirstOnLine(distance) ||
      errors.isReserved(text) ||
      DECLARATION_WORDS.includes(text)
    )
      return [];
    const isTyped = failure.at(distance + 1).text === ":";
    const words = failure.depth > 0 ? ["var"] : isTyped ? ["var", ...OFTEN_MISSING] : OFTEN_MISSING;
    return words.map((word) => ({
      diagnostic: errors.declarationWithoutWord(span, text, word),
      edits: [insert(span.start, `${word} `)],
    }));
  });
}

export const EXPECTATIONS = [
  "holds",
  "fails",
  "proved",
  "deadlock",
  "states",
  "steps",
  "depth",
  "reduced",
  "bounded",
  "compare",
  ...MEMORY_LINE_WORDS,
];
const CHANNEL_WORDS = ["fifo", "lossy", "duplicating"];

/** A word that is no expectation of a model, or no property of a channel. */
export function unknownOptions(failure: ParseFailure): readonly Repair[] {
  const { head, token, before } = failure;
  if (head?.text === "channel" && token.kind === "word" && before.text === "," && !CHANNEL_WORDS.includes(token.text)) {
    const diagnostic = errors.unknownChannelWord(token.span, token.text, suggest(token.text, CHANNEL_WORDS));
    return [{ diagnostic, edits: [replace(token.span, "fifo")] }];
  }
  if (head?.text !== "model" || failure.depth === 0) return [];
  if (failure.tokens[failure.lastIndexOf(EXPECTATIONS)]?.text === "compare" && !failure.isFirstOnLine(0)) return [];
  return [before, token].flatMap(({ kind, text, span }) => {
    if (kind !== "word" || EXPECTATIONS.includes(text)) return [];
    const meant = suggest(text, EXPECTATIONS);
    const diagnostic = errors.unknownExpectation(span, text, meant);
    const phrase = replace({ start: span.start, end: failure.phraseEnd(span.start) }, "deadlock");
    return [...(meant === undefined ? [] : [replace(span, meant)]), phrase].map((edit) => ({
      diagnostic,
      edits: [edit],
    }));
  });
}

/** A reserved word in the position of a name. */
export function reservedWordsAsNames(failure: ParseFailure): readonly Repair[] {
  const { token, before } = failure;
  const isLabelEnd = token.text === ":" || (token.text === "says" && errors.isReserved(before.text));
  const word = isLabelEnd && before.text !== "done" ? before : token;
  if (!errors.isReserved(word.text)) return [];
  const diagnostic = errors.reservedWord(word.span, word.text);
  const close = word === token && ["(", ","].includes(before.text) ? failure.closing(0) : undefined;
  const others = failure.tokens
    .slice(failure.index, failure.index + (close ?? 0))
    .filter(({ text }) => errors.isReserved(text));
  return [[word], others].map((each) => ({ diagnostic, edits: each.map(({ span }) => replace(span, "x")) }));
}

/*
 * A reserved word that is declared or bound as a name: `var set: T`, `forall in in S`, `receive Ask(until) from c`.
 * Parsing may fail only after it, where the text looks like any other error. This rule therefore comes first.
 */

const AFTER_DECLARED: ReadonlySet<string> = new Set([":", "=", "(", "{", "with", "says", "of"]);
/** A pattern follows these, and then `in`. */
const OPENING: ReadonlySet<string> = new Set(["(", "[", "{", ",", "forall", "exists", "pick", "for", "the"]);
/** The parts of patterns besides names. */
const IN_PATTERNS: ReadonlySet<string> = new Set(["(", ")", "{", "}", ",", ":", "_"]);
/** Reserved words that people choose for labels and branches. */
const VERBS: ReadonlySet<string> = new Set(["send", "receive", "pick", "set", "skip", "match", "assert"]);
/** Words that are patterns. */
const LITERALS: ReadonlySet<string> = new Set(["true", "false", "none"]);

export function reservedWordsDeclared(failure: ParseFailure): readonly Repair[] {
  for (const distance of [0, -1, -2, -3]) {
    const { text } = failure.at(distance);
    if (!errors.isReserved(text)) continue;
    const binding = bindingOf(failure, distance);
    if (binding === undefined) continue;
    const diagnostic = errors.reservedWord(binding.span, text);
    const used = failure.tokens.filter(
      (token, index) =>
        token.text === text &&
        (failure.tokens[index - 1]?.text === "goto" || isOperand(failure, index - failure.index)),
    );
    const edits = [...new Set([binding, ...used])].map(({ span }) => replace(span, "x"));
    return [{ diagnostic, edits }];
  }
  return [];
}

/**
 * Returns the token at a distance if it binds a name, or a later one on its line that binds the same word: `{to + 1 for
 * to in S}`.
 */
function bindingOf(failure: ParseFailure, distance: number): Token | undefined {
  if (isBinding(failure, distance)) return failure.at(distance);
  const { text, span } = failure.at(distance);
  const end = failure.lineEnd(span.start);
  return failure.tokens.find(
    (token, index) =>
      token.text === text &&
      token.span.start > span.start &&
      token.span.end <= end &&
      isBinding(failure, index - failure.index),
  );
}

function isBinding(failure: ParseFailure, distance: number): boolean {
  const [before, after] = [failure.at(distance - 1), failure.at(distance + 1)];
  const owner = failure.head?.text ?? "";
  if ((DECLARING.has(before.text) || before.text === "procedure") && AFTER_DECLARED.has(after.text)) return true;
  if (failure.head?.text === "type" && (before.text === "|" || after.text === "|")) return true;
  const isInParameters = ["def", "procedure"].includes(owner) && failure.depthAt(distance) === 1;
  if (isInParameters && ["(", ","].includes(before.text) && after.text === ":") return true;
  if (LITERALS.has(failure.at(distance).text)) return false;
  const isAtLabel = failure.isFirstOnLine(distance) && after.text === ":" && ["process", "procedure"].includes(owner);
  const isAtBranch = ["either", "or"].includes(before.text) && ["{", "says"].includes(after.text);
  if ((isAtLabel || isAtBranch) && VERBS.has(failure.at(distance).text)) return true;
  return (OPENING.has(before.text) && isBeforeSet(failure, distance)) || isInPattern(failure, distance);
}

/** True if `in` follows, possibly after more names. */
function isBeforeSet(failure: ParseFailure, distance: number): boolean {
  let next = distance + 1;
  while (failure.at(next).text === "," && failure.at(next + 1).kind === "word") next += 2;
  return failure.at(next).text === "in";
}

/** True if the word is between `receive` and its `from`, or between `let` and its `=`. */
function isInPattern(failure: ParseFailure, distance: number): boolean {
  let first = distance - 1;
  while (
    IN_PATTERNS.has(failure.at(first).text) ||
    (failure.at(first).kind === "word" && !errors.isReserved(failure.at(first).text))
  ) {
    first -= 1;
  }
  let next = distance + 1;
  while (IN_PATTERNS.has(failure.at(next).text)) next += 1;
  if (failure.at(first).text === "receive") return true;
  return failure.at(first).text === "let" && (failure.at(next).text === "=" || failure.at(next).kind === "word");
}

/** True if the word is in the position of a value, and no value follows it. */
function isOperand(failure: ParseFailure, distance: number): boolean {
  const [before, after] = [failure.at(distance - 1), failure.at(distance + 1)];
  const isAtStart = before.kind === "symbol" ? ![")", "]", "}"].includes(before.text) : errors.isReserved(before.text);
  const line = failure.text.slice(failure.at(distance).span.end, after.span.start);
  const isAtEnd = after.kind === "symbol" ? !["(", "{"].includes(after.text) : errors.isReserved(after.text);
  return isAtStart && (isAtEnd || after.kind === "end" || line.includes("\n") || line.length > 1);
}
