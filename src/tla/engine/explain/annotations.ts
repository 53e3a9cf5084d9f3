import type { Source } from "../../../core/base/source.js";
import type { Declaration } from "../../core.js";

/*
 * The annotations of Apalache, which Quint writes too. The comment `\* @type: Int -> $entry;` before a variable gives
 * its type, and `\* @typeAlias: entry = { at: Int };` may stand in any module.
 */

/** A string, or a run of comments, spaces and the keyword `VARIABLES`. */
const GAP = /"(?:[^"\\\n]|\\.)*"|(?:\s+|\\\*.*|\(\*[\s\S]*?\*\)|\bVARIABLES?\b)+/g;
const TYPE = /@type(?::([^;]*);|\("([^"]*)"\))/;
const ALIAS = /@typeAlias(?::|\(")\s*(\w+)\s*=([^;"]*)/g;
/** Aliases can use each other, and multiply. */
const [MAX_ROUNDS, MAX_LENGTH] = [20, 10_000];

/** Returns the declared types of the variables, without aliases. */
export function declaredTypes(source: Source, variables: readonly Declaration[]): readonly (string | undefined)[] {
  const files = [{ source, start: 0 }, ...source.others].filter((file) => file.source.text.includes("@type"));
  const gaps = new Map<number, string>();
  const aliases = new Map<string, string>();
  for (const file of files) {
    const { text } = file.source;
    for (const { 0: gap, index } of text.matchAll(GAP)) gaps.set(file.start + index + gap.length, gap);
    for (const [, name = "", type = ""] of text.matchAll(ALIAS))
      aliases.set(/^[A-Z_][A-Z\d_]*$/.test(name) ? name : `$${name}`, /->|\|/.test(type) ? `(${type})` : type);
  }
  return variables.map(({ span }) => {
    const [, plain, quoted] = TYPE.exec(gaps.get(span.start) ?? "") ?? [];
    let type = plain ?? quoted ?? "";
    for (let round = 0; round < MAX_ROUNDS && type.length < MAX_LENGTH; round++)
      type = type.replace(/\$?\b\w+\b(?!\s*[:(])/g, (name) => aliases.get(name) ?? name);
    return type.length < MAX_LENGTH ? onOneLine(type) || undefined : undefined;
  });
}

function onOneLine(type: string): string {
  const words = type.replace(/\\\*|\/\/.*/g, " ").replace(/\s+/g, " ");
  return words.replaceAll("( ", "(").replaceAll(" )", ")").trim();
}
