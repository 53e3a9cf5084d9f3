import { asMisreading, type Diagnostic, warning } from "./diagnostic.js";
import { characterAt } from "./source.js";
import { formatCodePoint } from "./suggest.js";

/** These end a line on a slide or in a word processor, but end no comment. */
export const SOFT_BREAK = /[\v\f\u0085\u2028\u2029]/;

/** A comment of TLA+ in brackets, or a rule of dashes. */
const DECORATION = /^\s*(?:\(\*.*?\*\)|-{4,})/;

/**
 * Warns if a soft break in a comment precedes text that is no comment itself.
 *
 * @param comment a comment that ends with its line, including the two signs that open it
 */
export function findSwallowedLine(comment: string, start: number): readonly Diagnostic[] {
  const opener = comment.slice(0, 2);
  const lines = comment.split(SOFT_BREAK);
  const texts = lines.map((line) => line.replace(DECORATION, "").trim());
  const swallowed = texts.findIndex((text) => text !== "" && !text.startsWith(opener));
  if (swallowed < 0) return [];
  const at = lines.slice(0, swallowed).join(" ").length;
  const message = `the line break ${formatCodePoint(comment.charAt(at))} ends no comment: the text after it is ignored`;
  const hint = `replace it by an ordinary line break. If the text is a comment too, begin it with \`${opener}\``;
  return [asMisreading(warning("W0116", characterAt(start + at), message, { hint }), "a comment has swallowed a line")];
}
