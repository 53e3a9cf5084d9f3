import { applyMutant, type Mutant } from "../../core/base/mutant.js";
import type { Source, Span } from "../../core/base/source.js";
import { truncate } from "../../core/report/printable-text.js";

export { applyMutant, type Mutant };

/** Returns the mutant that writes `replacement` for a word or a number. */
export function replaced(source: Source, span: Span, replacement: string): Mutant {
  return { span, replacement, focus: span, description: `${quoted(source, span)} to \`${replacement}\`` };
}

/** Returns a piece of the text for a description: short, on one line, and without comments. */
export function quoted(source: Source, span: Span): string {
  const words = source.slice(span).replace(/(?:\/\/.*|\s)+/g, " ");
  return `\`${truncate(words.trim(), 48)}\``;
}
