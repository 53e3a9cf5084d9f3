import { eastAsianWidth } from "get-east-asian-width";

/*
 * Specs and saved runs may come from other people. Their text is printed to a terminal only without control characters
 * and without marks that change the writing direction. U+FDD0 is `UNDECODABLE`.
 */

const unsafe = /[\p{Cc}\u200e\u200f\u2028-\u202e\u2066-\u2069\ufdd0\ufeff]/gu;

/** Returns the text on one line, with each control character replaced by a visible sign of one column. */
export function sanitize(text: string): string {
  return text.replace(unsafe, (character) => {
    const code = character.charCodeAt(0);
    if (code < 0x20) return String.fromCharCode(0x2400 + code);
    return code === 0x7f ? "\u2421" : "\ufffd";
  });
}

const combining = /^[\p{Mn}\p{Me}\u200b-\u200d]$/u;

/** Returns the width of one code point on a terminal: 0, 1 or 2 columns. */
export function widthOfCharacter(character: string): number {
  const code = character.codePointAt(0) ?? 0;
  if (code < 0x300) return 1;
  if (combining.test(character)) return 0;
  return eastAsianWidth(code);
}

/** Returns the width of a text on a terminal. The text must not contain tabs or control characters. */
export function widthOf(text: string): number {
  let sum = 0;
  for (const character of text) sum += widthOfCharacter(character);
  return sum;
}

/** Pads a text with spaces to a number of columns. */
export function padToWidth(text: string, to: number): string {
  return text + " ".repeat(Math.max(0, to - widthOf(text)));
}

/** Aligns the cells of an indented table to the right, except in `leftColumns`. */
export function formatTable(rows: readonly (readonly string[])[], leftColumns = [0]): string[] {
  const widths = (rows[0] ?? []).map((_, column) => Math.max(...rows.map((row) => widthOf(row[column] ?? ""))));
  return rows.map((row) => {
    const cells = row.map((text, column) => {
      const space = " ".repeat(Math.max(0, (widths[column] ?? 0) - widthOf(text)));
      return leftColumns.includes(column) ? text + space : space + text;
    });
    return `  ${cells.join("  ")}`.trimEnd();
  });
}

/** Escapes markup, and replaces the characters that XML 1.0 forbids. */
export function escapeXml(text: string): string {
  const valid = sanitize(text).replace(/[\ufffe\uffff\p{Surrogate}]/gu, "\ufffd");
  return valid.replace(/[&<>"']/g, (sign) => `&#${sign.charCodeAt(0)};`);
}

/** Escapes a line of a quoted label of Graphviz, which also decodes the entities of HTML. */
export function escapeDot(text: string): string {
  return sanitize(text)
    .replace(/["\\]/g, "\\$&")
    .replace(/&(?=[#\w;])/g, "&amp;");
}

/** Cuts a text off after a number of characters, and marks the cut. */
export function truncate(text: string, length: number): string {
  const characters = [...text.slice(0, 2 * length + 2)];
  return characters.length > length ? `${characters.slice(0, length).join("")}…` : text;
}
