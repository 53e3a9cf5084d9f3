import { foreignSpread, isReserved, leadingSpread } from "../errors.js";
import { AT_LEVEL, isBinaryOperator, levelOf } from "../operator-precedence.js";
import { findOpenBracket, nestingOf, type Token } from "../tokens.js";
import { type RepairedToken, replace } from "./parse-failure.js";

/* Signs of programming languages whose neighbours decide whether the language has a form with the same value. */

/** Returns the index after a token, or after the brackets that it opens. */
export function skip(tokens: readonly Token[], start: number): number {
  let [at, depth] = [start, 0];
  for (let token = tokens[at]; token && (at === start || depth > 0); token = tokens[++at]) depth += nestingOf(token);
  return at;
}

/** Returns the index after an operand with its arguments, keys, fields and primes. */
function skipOperand(tokens: readonly Token[], start: number): number {
  let at = skip(tokens, start);
  while (/^[([.']$/.test(tokens[at]?.text ?? "")) at = tokens[at]?.text === "." ? at + 2 : skip(tokens, at);
  return at;
}

/** True for an operator that binds tighter than `not`, and for an unknown sign, which may be one. */
function mayBindTighter({ kind, text }: Token): boolean {
  if (kind === "unknown") return !["&&", "||", "!", "∧", "∨", "⇒"].includes(text);
  return isBinaryOperator(text) ? levelOf(text) >= AT_LEVEL : ["at", "subset", "is", "with"].includes(text);
}

/** True if `not` would have the same operand as the `!` at an index. In `!a < b`, it would take the comparison. */
export function isPlainNegation(tokens: readonly Token[], index: number): boolean {
  let start = index;
  while (tokens[start]?.text === "!") start++;
  if (/^(enabled|taken)$/.test(tokens[start]?.text ?? "") && !isReserved(tokens[start + 1]?.text ?? ""))
    start += tokens[start + 1]?.kind === "word" ? 1 : 0;
  const [before, first, after] = [tokens[index - 1], tokens[start], tokens[skipOperand(tokens, start)]];
  if (first === undefined || after === undefined || (before && mayBindTighter(before))) return false;
  if (["forall", "exists", "always", "eventually"].includes(first.text)) return true;
  const isOperand = /^([([{]|true|false)$/.test(first.text) || (first.kind === "word" && !isReserved(first.text));
  return isOperand && !mayBindTighter(after) && !["not", "="].includes(after.text);
}

/** True after a branch of `either`, where `||` may mean "in parallel". */
export function isAfterBranch(tokens: readonly Token[], index: number): boolean {
  if (tokens[index - 1]?.text !== "}") return false;
  const open = findOpenBracket(tokens.slice(0, index - 1));
  const isHead = (at: number) =>
    tokens[at]?.text === "either" || (tokens[at]?.text === "or" && isAfterBranch(tokens, at));
  return tokens[open - 1]?.kind === "string" || isHead(open - 1) || isHead(open - 2);
}

/** Repairs a `...` at an index. Only the single, leading one of a record equals `with`. */
export function repairSpread(text: string, tokens: readonly Token[], index: number): RepairedToken | undefined {
  const [open, dots] = [tokens[index - 1], tokens[index]];
  if (dots?.text !== ".." || text[dots.span.end] !== "." || !open || !/^[([{,]$/.test(open.text)) return undefined;
  const span = { start: dots.span.start, end: dots.span.end + 1 };
  const last = skip(tokens, index - 1) - 1;
  const commas: number[] = [];
  for (let at = index; at < last - 1; at = skip(tokens, at)) if (tokens[at]?.text === ",") commas.push(at);
  const [comma, close] = [tokens[commas[0] ?? -1], tokens[last]];
  const hasFields = commas.every((at) => tokens[skip(tokens, at + 1)]?.text === ":");
  if (open.text !== "{" || close?.text !== "}" || comma === undefined || !hasFields)
    return { diagnostic: foreignSpread(span), edits: [replace(span, " ")], isDoubtful: true };
  const [left, right] = skipOperand(tokens, index + 2) === commas[0] ? ["", ""] : ["(", ")"];
  const record = left + text.slice(span.end, comma.span.start).trim() + right;
  const edits = [replace(open.span, "("), replace(span, left), replace(comma.span, `${right} with {`)];
  return { diagnostic: leadingSpread(span, record), edits: [...edits, replace(close.span, "})")], isExact: true };
}
