import type { Diagnostic } from "../../../base/diagnostic.js";
import * as errors from "../errors.js";
import type { Token } from "../tokens.js";
import { insert, type ParseFailure, type Repair } from "./parse-failure.js";
import type { Draft } from "./repaired-text.js";

/*
 * Finds by trial what could follow where parsing fails: it inserts a phrase before the failing token and checks if
 * parsing gets past it.
 */

/** Signs and words that people often leave out, likeliest first. */
const OFTEN_MISSING = [":=", ":", "->", "=", "then", "of", ",", "when"];
/** A name is bound after these, followed by `in`. */
const BEFORE_BINDERS = ["forall", "exists", "pick", "for", "the", "(", "[", "{", ","];

export function missingSigns(failure: ParseFailure): readonly Repair[] {
  if (failure.before.text === ".") {
    const diagnostic = errors.missing(failure.gap, "the name of a field", "after `.`");
    return [{ diagnostic, edits: [insert(failure.gap.end, "x ")] }];
  }
  const signs = [...OFTEN_MISSING];
  // These can also be names, and would be parsed as such elsewhere.
  if (
    failure.token.kind === "word" &&
    (failure.before.kind !== "symbol" || [")", "]", "}"].includes(failure.before.text))
  ) {
    signs.splice(signs.indexOf(","), 0, "to", "from");
  }
  // `f(a b)` more likely lacks a comma.
  const isInList = ["(", ","].includes(failure.at(-2).text);
  if (BEFORE_BINDERS.includes(failure.at(-2).text)) signs.splice(isInList ? signs.length : 0, 0, "in");
  // Only a variant has named fields, and its name usually has a capital.
  const isCall = /^[a-z]/.test(failure.at(-3).text) && !["def", "procedure", "|"].includes(failure.at(-4).text);
  if (isCall && failure.at(-2).text === "(") signs.unshift(",");
  if (failure.before.text === "}") signs.push("or");
  if (failure.before.kind === "int" && failure.at(-2).text === "in") signs.push("steps");
  if (failure.before.text === ")") signs.push("at");
  const repairs = signs.map((text) => ({
    diagnostic: missingPart(failure, text),
    edits: [insert(failure.gap.end, ` ${text} `)],
  }));
  if (failure.token.text !== "subset") return repairs;
  const { end } = failure.token.span;
  const diagnostic = errors.missingSign({ start: end, end }, "of", "after `subset`");
  return [{ diagnostic, edits: [insert(end, " of ")] }, ...repairs];
}

function missingPart(failure: ParseFailure, text: string): Diagnostic {
  const where = failure.before.kind === "end" ? "here" : `after ${describeToken(failure.before)}`;
  return errors.missingSign(failure.gap, text, where);
}

/** Sample phrases for kinds of phrases. The first that fits determines what was expected. */
const SAMPLE_PHRASES: readonly (readonly [phrase: string, what: string])[] = [
  ["set of x", "a type"],
  ["not x", "a value"],
  ["when x", "a statement"],
  ["_", "a pattern"],
  ["x", "a name"],
  ["1", "a number"],
  ['"x"', 'a string in quotes `"`'],
  ["init { }", "a declaration"],
];

const POSSIBLE_WORDS = [
  ":=",
  ":",
  "=",
  "then",
  "else",
  "of",
  "to",
  "from",
  "for",
  "with",
  "{",
  ")",
  "]",
  "}",
  "weak",
  "strong",
  "when",
  "or",
  "possible",
  "invariant",
  "refines",
  "action",
  "process",
];

/** Reports what the language would allow at the failing token. This is the last resort. */
export function reportExpected(failure: ParseFailure, draft: Draft): Diagnostic {
  const offset = failure.gap.end;
  const isAllowed = (phrase: string): boolean => draft.reach([insert(offset, ` ${phrase} `)]) > offset;
  const kind = SAMPLE_PHRASES.find(([phrase]) => isAllowed(phrase));
  // Lazy, because each test parses the text.
  const allowed = POSSIBLE_WORDS.values().filter((word) => isExpected(word, failure) && isAllowed(word));
  const words = kind ? [] : allowed.take(2).toArray();
  const wanted = kind ? [kindAfter(failure, kind[1])] : words.map((word) => `\`${word}\``);
  const only = words.length === 1 ? words[0] : undefined;
  if (failure.token.kind === "end") return errors.expected(failure.gap, wanted, undefined);
  const isWithinLine = kind?.[1] === "a declaration" && !failure.isFirstOnLine(0);
  if ((wanted.length === 0 || isWithinLine) && isAllowed("=="))
    return errors.missing(failure.gap, "an operator", `before ${describeToken(failure.token)}`);
  const isOnNextLine =
    failure.before.kind !== "end" && failure.text.slice(failure.gap.end, failure.token.span.start).includes("\n");
  if (isOnNextLine && only !== undefined) return missingPart(failure, only);
  if (isOnNextLine && kind?.[1] !== "a statement" && kind?.[1] !== "a declaration" && wanted.length > 0)
    return errors.missing(failure.gap, wanted.join(" or "), `after ${describeToken(failure.before)}`);
  const lacksColon = only === ":" && /^\w/.test(failure.token.text);
  const correction = lacksColon ? ({ kind: "prepend", code: only } as const) : undefined;
  return errors.expected(failure.token.span, wanted, describeToken(failure.token), { correction });
}

/** False for words that may follow any value, unless little else is allowed there. */
function isExpected(word: string, failure: ParseFailure): boolean {
  if (word === "or") return failure.before.text === "}";
  if (word === "with") return failure.at(-2).text === "model" || failure.before.kind === "string";
  return true;
}

function kindAfter(failure: ParseFailure, what: string): string {
  return ["goto", "at"].includes(failure.before.text) ? "a label" : what;
}

function describeToken(token: Token): string {
  if (token.kind === "string") return "a string";
  return `\`${token.text}\``;
}
