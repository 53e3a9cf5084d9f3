import { nestingOf, type Token } from "../../core/language/syntax/tokens.js";
import { OPEN } from "./brackets.js";

/* The conditions of a sentence look like `if` statements. So completion reads a declaration without them. */

const BINDING = ["forall", "exists", "the", "let", "fold"];
const PREFIXES = [...BINDING, "match", "enabled", "taken", "."];

export interface Simplified {
  /** With `says "a"` in place of each `says "a" if p else "b"`. */
  readonly tokens: readonly Token[];
  /** If the tokens end in a condition: the offset after its `if`. */
  readonly condition: number | undefined;
}

export function withoutConditions(all: readonly Token[]): Simplified {
  const tokens: Token[] = [];
  for (let index = 0; index < all.length; index++) {
    if (all[index]?.text === "if" && all[index - 2]?.text === "says") {
      const end = endOfSentence(all, index);
      if (end === undefined) {
        const last = all.findLast(({ text }, at) => text === "if" && all[at - 1]?.kind === "string");
        return { tokens, condition: all.at(-1)?.kind === "string" ? undefined : last?.span.end };
      }
      index = end;
    }
    tokens.push(all[index] as Token);
  }
  return { tokens, condition: undefined };
}

/** Returns the index of the colon of the label, of the brace of the action, or of what follows an `assert`. */
function endOfSentence(tokens: readonly Token[], start: number): number | undefined {
  let [depth, colons, matches] = [0, 0, 0];
  for (let index = start; index < tokens.length; index++) {
    const token = tokens[index] as Token;
    if (depth === 0) {
      if (index > start && colons === 0 && isAfterAssertion(token, tokens[index - 1])) return index;
      if (BINDING.includes(token.text)) colons += 1;
      if (token.text === "match") matches += 1;
      if (token.text === ":" && colons-- === 0) return index;
      if (token.text === "{" && endsValue(tokens[index - 1]) && matches-- === 0) return index;
    }
    depth += nestingOf(token);
  }
  return undefined;
}

/** The sentence of an `assert` ends with its block, or at a word that cannot continue its value. */
function isAfterAssertion({ kind, text }: Token, before: Token | undefined): boolean {
  if (text === "}" || text === ";") return true;
  const isOperand = endsValue(before) && !PREFIXES.includes(before?.text ?? "");
  if (kind !== "word" || !isOperand) return false;
  if (text === "if") return before?.kind !== "string";
  return text === "when" || !(OPEN.has(text) || ["at", "is", "with", "subset"].includes(text));
}

function endsValue(token: Token | undefined): boolean {
  return token !== undefined && !OPEN.has(token.text) && token.text !== "at" && token.text !== "is";
}
