import { error } from "../../../../base/diagnostic.js";
import { suggest } from "../../../../base/suggest.js";
import { BEFORE_NAMES_IN_MODEL, MEMORY_LEVELS, MEMORY_LINE_WORDS } from "../../memory.js";
import { type ParseFailure, type Repair, remove, replace } from "../parse-failure.js";
import { EXPECTATIONS } from "./words.js";

const FORMS: ReadonlyMap<string, string> = new Map([
  ["memory", "write `memory sequential`, `memory tso max 8` or `memory safe up to 9`. Each can end in `except a, b`"],
  ["atomic", "write `atomic P.a, Q.b`. A label covers all members of its process"],
  ["fence", "write `fence before P.a, Q.b`. A label covers all members of its process"],
]);

/** Mistakes in the lines `memory`, `atomic` and `fence before` of a model. */
export function memoryLines(failure: ParseFailure): readonly Repair[] {
  const { head, tokens, token, before } = failure;
  if (head?.text !== "model" || failure.depth !== 1) return [];
  if (token.text === "except") {
    const diagnostic = error("E0113", token.span, "`except` is a part of the line `memory`", {
      hint: "write `memory sequential except a, b`",
    });
    return [{ diagnostic, edits: [remove({ start: token.span.start, end: failure.phraseEnd(token.span.start) })] }];
  }
  const first = failure.lastIndexOf([...EXPECTATIONS, "{"]);
  const word = tokens[first];
  if (word === undefined || !MEMORY_LINE_WORDS.includes(word.text)) return [];
  if (BEFORE_NAMES_IN_MODEL.has(tokens[first - 1]?.text ?? "")) return [];
  const isAfterWord = before === word;
  // A new line of the model may begin with a misspelt word.
  if (!isAfterWord && token.kind === "word" && (failure.isFirstOnLine(0) || suggest(token.text, EXPECTATIONS)))
    return [];
  const rest = { start: word.span.start, end: failure.phraseEnd(before.span.start) };
  if (isAfterWord && word.text === "memory") {
    // PSO is a weaker machine, and no misspelling.
    const meant = /^pso$/i.test(token.text) ? undefined : suggest(token.text, MEMORY_LEVELS);
    const diagnostic = error("E0113", token.span, "`memory` needs one of `sequential`, `tso` and `safe`", {
      hint: meant
        ? `write \`memory ${meant}\``
        : "`sequential` makes each access a step, and `tso` is the memory of x86",
    });
    return [{ diagnostic, edits: [replace(rest, "memory tso")] }];
  }
  const message = `this \`${word.text}\` cannot continue with \`${token.text}\``;
  const diagnostic = error("E0113", token.span, message, { hint: FORMS.get(word.text) });
  return [{ diagnostic, edits: [word.text === "memory" ? replace(rest, "memory tso") : remove(rest)] }];
}
