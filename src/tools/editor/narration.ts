import { lineStart, type Token } from "../../core/language/syntax/tokens.js";
import { OPEN } from "./brackets.js";
import type { Simplified } from "./sentences.js";

/** True of the tokens of a `narration` block. */
export function isNarration([first, second]: readonly Token[]): boolean {
  return first?.text === "narration" && second?.text === "{";
}

/** Finds the condition that is being written at `start`. It ends with its line, unless that ends in an operator. */
export function findCondition(all: readonly Token[], text: string, start: number): Simplified {
  // The `if` after a text needs no `then`.
  const tokens = all.filter(({ text }, at) => text !== "if" || all[at - 1]?.kind !== "string");
  const word = all[all.findLastIndex(({ kind }) => kind === "string") + 1];
  if (word?.text !== "if") return { tokens, condition: undefined };
  const line = lineStart(text, start);
  const above = all.findLast(({ span }) => span.start < line);
  const isInside = word.span.start >= line || OPEN.has(above?.text ?? "");
  return { tokens, condition: isInside ? word.span.end : undefined };
}
