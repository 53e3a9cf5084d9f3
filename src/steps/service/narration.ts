import { lineStart, type Token } from "../syntax/tokens.js";
import { OPEN } from "./brackets.js";
import type { Simplified } from "./sentences.js";

/** True of the tokens of a `narration` block. */
export function isNarration([first, second]: readonly Token[]): boolean {
  return first?.text === "narration" && second?.text === "{";
}

/** Finds the condition that is being written at `start`. It ends with its line, unless that ends in an operator. */
export function findCondition(tokens: readonly Token[], text: string, start: number): Simplified {
  const string = tokens.findLastIndex(({ kind }) => kind === "string");
  const word = tokens[string + 1];
  if (word?.text !== "if") return { tokens, condition: undefined };
  const line = lineStart(text, start);
  const above = tokens.findLast(({ span }) => span.start < line);
  const isInside = word.span.start >= line || OPEN.has(above?.text ?? "");
  return { tokens, condition: isInside ? word.span.end : undefined };
}
