/* The parentheses around the value in `x = value`. */
import { parseExpression } from "../syntax/parse.js";
import { textOf } from "./formulas.js";
import type { Formula, Word } from "./tree.js";
import type { Part } from "./writer.js";

const LOOSE = new Set("= # /= < > <= =< >= /\\ \\/ => <=> == ~> -+-> :> <: ## |- -| |= =| ::= <> ->".split(" "));
const LOOSE_WORD = /^\\(?![oX])\w/;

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
  if (outsideBrackets(value.flat()).length < 3) return [value];
  const { text } = textOf(value);
  const whole = parseExpression(`x =\n${text}`, 0).expression;
  const isWhole = whole ? whole.kind === "apply" && whole.name.text === "=" : !parseExpression(text, 0).expression;
  return isWhole ? [value] : ["(", value, ")"];
}
