/* Recognises the language of a text that has no file name. */

const MODULE = /^[ \t]*-{4,}\s*MODULE\s+(\w+)/m;
const ALGORITHM = /^[ \t(*]*(--(?:fair\s+)?algorithm)\s+(\w+)/m;
const DECLARATION = /^[ \t]*(EXTENDS|VARIABLES?)\s+\w/m;

/** Returns `Name` if the first line that is no comment is `spec Name`. */
export function specNameIn(text: string): string | undefined {
  const first = text.split("\n").find((line) => !/^\s*(\/\/|$)/.test(line));
  return /^\s*spec\s+(\w+)/.exec(first ?? "")?.[1];
}

export function moduleNameIn(text: string): string | undefined {
  return MODULE.exec(text)?.[1];
}

/** Completes TLA+ or PlusCal to a module, only by adding to it. Undefined for any other text. */
export function completeModule(text: string): { readonly name: string; readonly text: string } | undefined {
  if (specNameIn(text) !== undefined) return undefined;
  const ended = (body: string): string => (/={4}/.test(body) ? body : `${body.trimEnd()}\n====\n`);
  const own = moduleNameIn(text);
  if (own !== undefined) return { name: own, text: ended(text) };
  const algorithm = ALGORITHM.exec(text);
  if (algorithm === null && !(DECLARATION.test(text) && text.includes("=="))) return undefined;
  const name = algorithm?.[2] ?? "Pasted";
  const bases = /^[ \t]*EXTENDS\b/m.test(text) ? "" : "EXTENDS Integers, Sequences, FiniteSets, TLC\n";
  const body = algorithm ? inComment(text, algorithm.index + algorithm[0].indexOf("--")) : text;
  return { name, text: ended(`---- MODULE ${name} ----\n${bases}${body}`) };
}

/** Puts the algorithm that begins at `start` into a comment, unless it is in one. */
function inComment(text: string, start: number): string {
  const [before, rest] = [text.slice(0, start), text.slice(start)];
  const depthAfter = (part: string): number => part.split("(*").length - part.split("*)").length;
  if (depthAfter(before) > 0) return text;
  if (depthAfter(rest) < 0) return `${before}(* ${rest}`;
  const last = /end\s+algorithm;?/.exec(rest) ?? [...rest.matchAll(/^\}[ \t}]*$/gm)].at(-1);
  const end = last && /==/.test(rest.slice(last.index)) ? last.index + last[0].length : rest.trimEnd().length;
  return `${before}(* ${rest.slice(0, end)}\n*)${rest.slice(end)}`;
}
