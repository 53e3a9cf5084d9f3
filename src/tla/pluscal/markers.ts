/* The place of a translation in its file, between `BEGIN TRANSLATION` and `END TRANSLATION`. */
import type { Span } from "../../core/base/source.js";
import { endOfComment } from "../syntax/lexer.js";
import { checksum } from "./checksum.js";
import type { Translation } from "./translate.js";
import { KEYWORD } from "./words.js";

export interface Markers {
  /** `--algorithm` or `--fair algorithm` */
  readonly keyword: Span;
  /** From `BEGIN TRANSLATION` to the end of its line. */
  readonly begin: Span | undefined;
  /** The lines of the translation, or the place for them. Undefined if `END TRANSLATION` is missing. */
  readonly body: Span | undefined;
}

/** A marker is the first words of its line or comment. A sentence that mentions it is none. */
const BEGIN = /BEGIN(?<=(?:^|\*)[^\w\r\n"`]*BEGIN) +TRANSLATION.*/m;
const END = /^.*END(?<=(?:^|\*)[^\w\r\n"`]*END) +TRANSLATION/m;

const LATER_KEYWORD = new RegExp(String.raw`(?=${KEYWORD.source})(?<=(?:^|\(\*)[ \t*]*)${KEYWORD.source}`, "m");

const CHECKSUMS = {
  pcal: /(ch(?:ec)?ksum\(p(?:lus)?cal\)\s*=\s*")([\da-f]*)"/i,
  tla: /(ch(?:ec)?ksum\(tla\+?\)\s*=\s*")([\da-f]*)"/i,
};

/** The end marker, and the record of flags behind it: `END TRANSLATION (19c22477 was made with -wf)`. */
const RECORD = /(END +TRANSLATION)(?: \(([\da-f]+) was made with ([^)\r\n]*)\))?/;

/** Returns undefined if the text has no algorithm. */
export function findMarkers(text: string): Markers | undefined {
  const keyword = find(KEYWORD, text, 0);
  if (keyword === undefined) return undefined;
  const begin = find(BEGIN, text, 0);
  if (begin === undefined) {
    const start = afterComment(text, keyword.start);
    return start === undefined ? undefined : { keyword, begin, body: { start, end: start } };
  }
  const start = find(/\r\n?|\n/, text, begin.end)?.end ?? text.length;
  const end = find(END, text, start)?.start;
  const isOpen = end === undefined || (start <= keyword.start && keyword.start < end);
  return { keyword, begin, body: isOpen ? undefined : { start, end } };
}

/** Returns the keyword of a further algorithm before the end of the module. It begins its line or comment. */
export function findSecondAlgorithm(text: string, { keyword }: Markers): Span | undefined {
  return find(LATER_KEYWORD, text.slice(0, find(/^====/m, text, keyword.end)?.start), keyword.end);
}

/** Finds `-- algorithm A {` and the like, in a file that has a translation. */
export function findMisspeltKeyword(text: string): Span | undefined {
  if (!text.includes("TRANSLATION") || !BEGIN.test(text)) return undefined;
  return find(/algorithm(?<=(?:^|\(\*)[-* \t]*(?:fair +)?algorithm)(?= +\w+\s*(?:\{|variables?\b|begin\b))/im, text, 0);
}

function find(pattern: RegExp, text: string, from: number): Span | undefined {
  const found = pattern.exec(text.slice(from));
  return found === null ? undefined : { start: from + found.index, end: from + found.index + found[0].length };
}

/** Returns the start of the line after the comment around an offset, or the comment's end if more follows there. */
function afterComment(text: string, offset: number): number | undefined {
  const openings = /"(?:[^"\\\n]|\\.)*"|\\\*.*|\(\*/g;
  openings.lastIndex = Math.max(0, text.search(/----[ \t]*MODULE/));
  for (let found = openings.exec(text); found !== null && found.index < offset; found = openings.exec(text)) {
    const end = found[0] === "(*" ? endOfComment(text, found.index) : openings.lastIndex;
    if (end === undefined) return undefined;
    if (end > offset && found[0] === "(*") return find(/^[ \t]*(?:\\\*.*)?(?:\r\n?|\n)/, text, end)?.end ?? end;
    openings.lastIndex = end;
  }
  return undefined;
}

export function storedChecksum(text: string, { begin }: Markers, of: keyof typeof CHECKSUMS): string | undefined {
  return begin && CHECKSUMS[of].exec(text.slice(begin.start, begin.end))?.[2];
}

/** Other translators keep the record of flags, so it counts only for the translation whose checksum it has. */
export function recordedFlags(text: string, markers: Markers): string | undefined {
  const [, , sum, flags] = (markers.body && RECORD.exec(text.slice(markers.body.end))) ?? [];
  if (sum === undefined) return undefined;
  return sum === storedChecksum(text, markers, "tla") || isEdited(text, markers, sum) === false ? flags : undefined;
}

/** True if `chksum(tla)` does not match the translation. Undefined if no checksum can show that. */
export function isEdited(
  text: string,
  markers: Markers,
  stored = storedChecksum(text, markers, "tla"),
): boolean | undefined {
  if (stored === undefined || markers.body === undefined) return undefined;
  const body = text.slice(markers.body.start, markers.body.end).replace(/\r\n?/g, "\n");
  if ([body, withTrailingSpaces(body)].some((each) => stored === checksum(each.replaceAll("\n", "")))) return false;
  // An empty line inside an expression has lost an unknown number of spaces.
  return /^Init ==[\s\S]*\n\n /m.test(body) && !body.includes(" \n") ? undefined : true;
}

/** Restores the spaces that an editor may have trimmed: those after the commas of a list of names, and of `Assert`. */
function withTrailingSpaces(translation: string): string {
  const lists = /(?:VARIABLES|vars == <<|UNCHANGED <<) (?:\w+,\s+)+|,\n(?= +"Failure of assertion)/g;
  return translation.replace(lists, (list) => list.replaceAll(",\n", ", \n"));
}

export function lineEndOf(text: string): string {
  return /\r\n?|\n/.exec(text)?.[0] ?? "\n";
}

/** Returns the file with a new translation. As with `pcal.trans`, a marker without checksums gets none. */
export function withTranslation(
  text: string,
  begin: Span | undefined,
  body: Span,
  translation: Translation,
  flags: string | undefined,
): string {
  const { lines, checksums } = translation;
  const record = flags === undefined ? "" : ` (${checksums.tla} was made with ${flags})`;
  const lineEnd = lineEndOf(text);
  const join = (all: readonly string[]): string => all.map((line) => line + lineEnd).join("");
  const [before, after] = [text.slice(0, body.start), text.slice(body.end)];
  if (begin === undefined) {
    const first = `\\* BEGIN TRANSLATION (chksum(pcal) = "${checksums.pcal}" /\\ chksum(tla) = "${checksums.tla}")`;
    const last = `\\* END TRANSLATION${record} `;
    return before + (/[\r\n]$/.test(before) ? "" : lineEnd) + join([first, ...lines, last]) + after;
  }
  const marker = before
    .slice(begin.start)
    .replace(CHECKSUMS.pcal, (_, head) => `${head}${checksums.pcal}"`)
    .replace(CHECKSUMS.tla, (_, head) => `${head}${checksums.tla}"`);
  return before.slice(0, begin.start) + marker + join(lines) + after.replace(RECORD, (_, end) => end + record);
}
