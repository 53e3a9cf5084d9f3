import { error } from "../../../../base/diagnostic.js";
import { suggest } from "../../../../base/suggest.js";
import * as errors from "../../errors.js";
import { LINE_WORDS } from "../../progress.js";
import { findOpenBracket } from "../../tokens.js";
import { insert, type ParseFailure, type Repair, remove, replace } from "../parse-failure.js";
import { isProgressHead } from "../split-declarations.js";

const LINES = "the lines are `while p`, `decreases: e`, `helpful: A` and `least(k in S): e`";

/** Hints by the first word of a line, and a token that cannot follow its item. */
const HINTS: Readonly<Record<string, string>> = {
  "while {": "this `while` has no body: write the other lines below it",
  "decreases when": "for a measure that counts only in some states, write `if p then e else 0`",
  "decreases ->": "write `>` between the labels of a ranking",
  "helpful and": "for several steps, write commas: `helpful: A, B`",
  "helpful if": "write `when`",
  "helpful at": "for the steps from one label, write `helpful: P(k) when P(k) at L`",
  "least ,": "for several keys, write a tuple: `least(k in S): (a, b)`",
};

/** Mistakes in the lines of a `progress` block, outside their brackets. */
export function progressLines(failure: ParseFailure): readonly Repair[] {
  const { tokens, index, token, before, after, gap } = failure;
  if (!isProgressHead(tokens, findOpenBracket(tokens.slice(0, index)) - 2)) return [];
  const word = tokens[failure.lastIndexOf(LINE_WORDS)];
  const end = token.text === "{" ? failure.at(failure.partner(0) ?? 0).span.end : failure.phraseEnd(token.span.start);
  const rest = { start: token.span.start, end };
  const hint = HINTS[`${word?.text} ${token.text}`];
  if (hint !== undefined) {
    const diagnostic = error("E0113", token.span, `\`${word?.text}\` takes no \`${token.text}\` here`, { hint });
    return [{ diagnostic, edits: [replace(rest, failure.slice(rest).replace(/./g, " "))] }];
  }
  if (token.kind === "word" && !LINE_WORDS.includes(token.text) && (failure.isFirstOnLine(0) || before.text === "{")) {
    const meant = suggest(token.text, LINE_WORDS);
    const diagnostic =
      meant === undefined
        ? error("E0135", token.span, `a line of \`progress\` cannot begin with \`${token.text}\``, { hint: LINES })
        : errors.misspeltWord(token.span, token.text, meant);
    return [replace(token.span, meant ?? "decreases"), remove(rest)].map((edit) => ({ diagnostic, edits: [edit] }));
  }
  const place = `after \`${before.text}\``;
  const colon = { diagnostic: errors.missingSign(gap, ":", place), edits: [insert(gap.end, ": ")] };
  const lacksBinders = word === before && token.text !== "(" && (word.text === "least" || after.text === "in");
  if (!lacksBinders) return [...missingItem(failure), colon];
  const diagnostic = error("E0114", gap, `a name and its set, in parentheses, are missing after \`${word.text}\``, {
    hint: `write \`${word.text}(k in S): …\``,
  });
  return [colon, { diagnostic, edits: [replace(rest, "(x in x): x")] }];
}

/** After an unfinished line, the parser takes the head of the next one for its item. */
function missingItem(failure: ParseFailure): readonly Repair[] {
  const sign = failure.tokens[failure.lastIndexOf(LINE_WORDS) - 1];
  if (failure.token.text !== ":" || sign === undefined || ![":", ","].includes(sign.text)) return [];
  return [{ diagnostic: errors.missingAfter(sign.span, sign.text), edits: [insert(sign.span.end, " x ")] }];
}
