import type { Source, Span } from "../base/source.js";
import { truncate } from "../report/printable-text.js";

/** A small change of the text of a spec. The changed text need not compile. */
export interface Mutant {
  /** The text that `replacement` replaces. */
  readonly span: Span;
  readonly replacement: string;
  /** The text that a report points at, such as the operator. */
  readonly focus: Span;
  /** One line, such as "`<` to `<=`". */
  readonly description: string;
  /** True if only fairness changes, so that states and steps stay the same. */
  readonly isOfFairness?: boolean;
  /** True if the initial value of a variable changes. */
  readonly isOfStart?: boolean;
}

export function applyMutant(text: string, { span, replacement }: Mutant): string {
  return text.slice(0, span.start) + replacement + text.slice(span.end);
}

/** Returns the mutant that writes `replacement` for a word or a number. */
export function replaced(source: Source, span: Span, replacement: string): Mutant {
  return { span, replacement, focus: span, description: `${quoted(source, span)} to \`${replacement}\`` };
}

/** Returns a piece of the text for a description: short, on one line, and without comments. */
export function quoted(source: Source, span: Span): string {
  const words = source.slice(span).replace(/(?:\/\/.*|\s)+/g, " ");
  return `\`${truncate(words.trim(), 48)}\``;
}
