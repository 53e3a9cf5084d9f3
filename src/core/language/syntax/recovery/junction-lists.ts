import { isReserved, leadingJunction, nestedJunction, statementJunction } from "../errors.js";
import { findOpenBracket, type Token } from "../tokens.js";
import type { Repair } from "./parse-failure.js";

/*
 * TLA+ writes conditions as lists, in which each line begins with `/\` or `\/`. In an action, such a list is what the
 * statements of a step are here. In an expression, the first sign has no operand before it.
 */

const JUNCTIONS: ReadonlySet<string> = new Set(["/\\", "\\/"]);

/** Repairs a sign that begins a list or a statement. Undefined for one between two operands. */
export function repairJunction(text: string, tokens: readonly Token[], index: number): Repair | undefined {
  const token = tokens[index];
  const before = tokens[index - 1];
  if (token === undefined || before === undefined || !JUNCTIONS.has(token.text)) return undefined;
  const { span } = token;
  if (isStatement(text, tokens, index)) {
    const isAssignment = isBeforeAssignment(text, tokens, index);
    const replacement = token.text === "/\\" && !isAssignment ? "when" : "";
    return {
      diagnostic: statementJunction(span, token.text, replacement),
      edits: [{ ...span, text: replacement.padEnd(2) }],
    };
  }
  if (isEndOfValue(before)) return undefined;
  const diagnostic = JUNCTIONS.has(before.text)
    ? nestedJunction(span, token.text)
    : leadingJunction(span, token.text, token.text === "/\\" ? "and" : "or");
  return { diagnostic, edits: [{ ...span, text: "  " }] };
}

/** True if an expression begins at an index. */
export function lacksOperand(tokens: readonly Token[], index: number): boolean {
  return (
    tokens[index - 2]?.text !== "." && /^(:|:?=|\(|=>|⇒|when|if|assert|assume)$/.test(tokens[index - 1]?.text ?? "")
  );
}

/** True directly after the `{` of a block, and for the signs below it in the same column. */
function isStatement(text: string, tokens: readonly Token[], index: number): boolean {
  const open = findOpenBracket(tokens.slice(0, index));
  const [sign, first] = [tokens[open], tokens[open + 1]];
  if (sign?.text !== "{" || first === undefined || !JUNCTIONS.has(first.text)) return false;
  const head = tokens[open - 1];
  if (head === undefined || !(isEndOfValue(head) || ["else", "either", "or", "init"].includes(head.text))) return false;
  const column = (token: Token | undefined): number =>
    token === undefined ? -1 : token.span.start - text.lastIndexOf("\n", token.span.start);
  return first === tokens[index] || column(first) === column(tokens[index]);
}

/** True if `x' = e`, `x := e` or `UNCHANGED x` follows on the line. */
function isBeforeAssignment(text: string, tokens: readonly Token[], index: number): boolean {
  const start = tokens[index]?.span.end ?? 0;
  return /^[^\S\n]*(?:UNCHANGED\b|\w+(?:\[[^\]\n]*\])*\s*(?:'\s*(?:=(?!=)|\\in\b)|:=))/.test(text.slice(start));
}

function isEndOfValue({ kind, text }: Token): boolean {
  if (kind === "word") return !isReserved(text) || ["true", "false", "none", "done", "any"].includes(text);
  return kind === "int" || kind === "string" || [")", "]", "}", "'", ">>"].includes(text);
}
