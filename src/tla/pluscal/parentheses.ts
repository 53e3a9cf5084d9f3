/* The parentheses around the value in `x = value`. */
import type { Formula, Word } from "./tree.js";
import type { Part } from "./writer.js";

const LOOSE = new Set("= # /= < > <= =< >= /\\ \\/ => <=> == ~> -+-> :> <: ## |- -| |= =| ::= <> ->".split(" "));
const LOOSE_WORD = /^\\(?![oX])\w/;
const BULLETS = ["/\\", "\\/", "∧", "∨"];
const CONNECTIVES = new Set([...BULLETS, "=>", "<=>", "\\land", "\\lor", "\\equiv", "⇒", "≡", "⇔"]);
/** These extend as far to the right as they can. */
const OPEN_ENDED = new Set(["IF", "CASE", "LET", "CHOOSE", "\\A", "\\E", "∀", "∃"]);

function outsideBrackets(words: readonly Word[]): string[] {
  let depth = 0;
  return words.flatMap(({ text }) => {
    if (/^([([{⟨]|<<)$/.test(text)) depth++;
    else if (/^([)\]}⟩]|>>)_?$/.test(text)) depth--;
    return depth === 0 ? [text] : [];
  });
}

/** Adds parentheses where `pcal.trans` does, which looks only at the first line, and where the meaning needs them. */
export function enclosed(value: Formula): Part[] {
  const isLoose = outsideBrackets(value[0] ?? []).some((text) => LOOSE.has(text) || LOOSE_WORD.test(text));
  return isLoose ? ["(", value, ")"] : enclosedIfNeeded(value);
}

/** Adds parentheses if `x = a /\ b` would assign only `a`. */
export function enclosedIfNeeded(value: Formula): Part[] {
  const words = outsideBrackets(value.flat());
  const loosest = words.find((text) => CONNECTIVES.has(text) || OPEN_ENDED.has(text)) ?? "";
  return CONNECTIVES.has(loosest) && !BULLETS.includes(words[0] ?? "") ? ["(", value, ")"] : [value];
}
