import { isBinaryOperator, levelOf } from "../operator-precedence.js";
import { lineBefore, nestingOf, type Token } from "../tokens.js";
import { nativeSign } from "./foreign-signs.js";

/* A line that begins with `∧` or `∨` reads as an item of a list. With `and` and `or`, lines group nothing. */

interface Part {
  /** The form in the language. */
  readonly word: string;
  readonly column: number;
  readonly beginsLine: boolean;
  /** The number of brackets around it, counted from the sign. */
  readonly depth: number;
}

const QUANTIFIERS = ["forall", "exists"];

/** True if the word for the sign at an index, which begins its line, would not join the items beside it. */
export function regroupsItems(text: string, tokens: readonly Token[], index: number): boolean {
  const [sign, ...below] = itemFrom(text, tokens.slice(index), 1);
  if (sign?.word !== "and" && sign?.word !== "or") return false;
  const level = levelOf(sign.word);
  const isLooser = ({ word }: Part) => isBinaryOperator(word) && levelOf(word) < level;
  const opensBody = ({ word }: Part) => [...QUANTIFIERS, "if", "let", "when", ":="].includes(word);
  const loosest = below.find((part) => part.depth === 0 && (isLooser(part) || opensBody(part)));
  if (loosest !== undefined && isLooser(loosest)) return true;
  // The other quantifier has the same value with the item in its body, even over an empty set.
  const swallowing = sign.word === "and" ? "forall" : "exists";
  return itemAbove(text, tokens.slice(0, index + 1), sign).some((part, at, above) => {
    // A sign that is indented beyond a word continues its operand.
    if (part.depth > 0 || part.column < sign.column) return false;
    if (part.word === swallowing) return !usesNames(itemsFrom(text, tokens, index), above.slice(at + 1));
    return part.word === "else" || (isLooser(part) && !part.beginsLine);
  });
}

/** Returns the parts of the item that begins at an index, and of the later ones in its list. */
function itemsFrom(text: string, tokens: readonly Token[], index: number): readonly Part[] {
  const parts: Part[] = [];
  while (tokens[index + parts.length]?.text === tokens[index]?.text)
    parts.push(...itemFrom(text, tokens.slice(index + parts.length), 1));
  return parts;
}

/** Returns the parts back to a line that begins in the sign's column. Without one, the item is the line above. */
function itemAbove(text: string, upToSign: readonly Token[], sign: Part): readonly Part[] {
  const parts = itemFrom(text, upToSign.toReversed(), -1).slice(1).reverse();
  if (parts[0]?.column === sign.column) return parts;
  const start = parts.findLastIndex(({ beginsLine, depth }) => beginsLine && depth === 0);
  return parts.slice(Math.max(0, start));
}

/** Reads from a sign up to the enclosing bracket, or to the start of a line that is not indented beyond the sign. */
function itemFrom(text: string, tokens: readonly Token[], direction: 1 | -1): readonly Part[] {
  const parts: Part[] = [];
  let depth = 0;
  for (const token of tokens) {
    const before = lineBefore(text, token.span.start);
    const word = (token.kind === "unknown" && nativeSign(token.text)?.text) || token.text;
    const part = { word, column: before.length, beginsLine: before.trim() === "", depth };
    depth += direction * nestingOf(token);
    const isOutermost = (direction > 0 ? part.depth : depth) === 0;
    const isBorder = isOutermost && part.beginsLine && part.column <= (parts[0]?.column ?? -1);
    if (depth < 0 || (isBorder && direction > 0)) break;
    parts.push({ ...part, depth: Math.min(depth, part.depth) });
    if (isBorder) break;
  }
  return parts;
}

/** True if an item uses a name that the binders of a quantifier declare, and so belongs to its body. */
function usesNames(item: readonly Part[], binders: readonly Part[]): boolean {
  const end = binders.findIndex(({ word, depth }) => word === ":" && depth === 0);
  let isInSet = false;
  const names = binders.slice(0, end).filter(({ word, depth }) => {
    if (depth === 0 && (word === "in" || word === ",")) isInSet = word === "in";
    return !isInSet && /^\p{L}/u.test(word);
  });
  return names.some((name) => {
    const at = item.findIndex(({ word }) => word === name.word);
    return at >= 0 && ![...QUANTIFIERS, "."].includes(item[at - 1]?.word ?? "");
  });
}
