import { sanitize, widthOfCharacter } from "../../core/report/printable-text.js";

/*
 * Measures and wraps text without a browser. The widths are those of DejaVu Sans, rounded up. It is the widest of the
 * usual sans-serif fonts, so a text fits its box in the others too.
 */

export interface Font {
  /** In pixels. */
  readonly size: number;
  readonly lineHeight: number;
  readonly isBold: boolean;
  /** True if each word that is wider than its line is broken, because the box cannot grow. */
  readonly isConfined?: boolean;
}

export interface Text {
  readonly lines: readonly string[];
  readonly font: Font;
  readonly width: number;
  readonly height: number;
}

/** In units of the font size. */
const WIDTHS: ReadonlyMap<string, number> = new Map(
  Object.entries({
    "'ijlIJ": 0.3,
    " \u00a0,.": 0.32,
    "/:;\\|-f": 0.36,
    "!()[]tr": 0.41,
    '"*_`s?z': 0.53,
    LcFkPvxy: 0.6,
    TYaeo: 0.62,
    "$0123456789ESbdghnpqu{}": 0.64,
    KABCRVXZ: 0.7,
    "UHN&DGOQ": 0.79,
    "w#+<=>^~M→←✗↺−": 0.87,
    "%m@W…◆": 1,
  }).flatMap(([characters, width]) => [...characters].map((character) => [character, width] as const)),
);
const OTHER_LETTER = 1.1;
/** Emoji, long arrows and East Asian characters. */
const OTHER_SIGN = 1.45;
const BOLD_EXTRA = 0.11;
/** A longer word is broken, unless the line has room for it. In units of the font size. */
const LONGEST_WORD = 13;

function measure(text: string, { size, isBold }: Font): number {
  let sum = 0;
  for (const character of text) sum += (WIDTHS.get(character) ?? widthOfOther(character)) + (isBold ? BOLD_EXTRA : 0);
  return sum * size;
}

function widthOfOther(character: string): number {
  if (widthOfCharacter(character) === 0) return 0;
  return /\p{L}/u.test(character) ? OTHER_LETTER : OTHER_SIGN;
}

/** Breaks each paragraph into lines of at most this width. Only a single word, with its `=`, can be wider. */
export function wrap(paragraphs: readonly string[], font: Font, width: number): Text {
  const lines = paragraphs.flatMap((paragraph) => wrapParagraph(sanitize(paragraph), font, width));
  const widest = lines.reduce((most, line) => Math.max(most, measure(line, font)), 0);
  return { lines, font, width: Math.ceil(widest), height: lines.length * font.lineHeight };
}

/** A piece of a paragraph in one font. */
export interface Run {
  readonly text: string;
  readonly font: Font;
}

export interface Flow<Each extends Run> {
  readonly lines: readonly { readonly runs: readonly Each[]; readonly height: number }[];
  readonly width: number;
  readonly height: number;
}

/** Between two runs on a line, besides a space. */
export const RUN_GAP = 4;

/** Breaks paragraphs into lines of at most this width. A run that does not fit ends its line, unless that is short. */
export function flow<Each extends Run>(paragraphs: readonly (readonly Each[])[], width: number): Flow<Each> {
  const lines: { readonly runs: Each[]; height: number }[] = [];
  let widest = 0;
  for (const paragraph of paragraphs) {
    let used = Number.POSITIVE_INFINITY;
    for (const run of paragraph.filter(({ text }) => text.trim() !== "")) {
      const [text, { font }] = [sanitize(run.text), run];
      const length = measure(text, font);
      const fits = used + measure(" ", font) + RUN_GAP + length <= width;
      if (!fits && used > width / 3) used = Number.POSITIVE_INFINITY;
      const words = fits || (used > width && length <= width) ? [text] : wordsOf(text, font, width, width);
      // A first run of several lines has them to itself, and fills them evenly.
      const isAlone = run === paragraph[0] && length > width;
      const end = isAlone ? Math.min(width, wrapEvenly([text], font, width).width) : width;
      for (const [at, word] of words.entries()) {
        const [line, own] = [lines.at(-1), measure(word, font)];
        used += measure(" ", font) + (at === 0 ? RUN_GAP : 0) + own;
        if (line === undefined || used > end) {
          lines.push({ runs: [{ ...run, text: word }], height: font.lineHeight });
          used = own;
        } else line.runs.push({ ...run, text: at === 0 ? word : `${line.runs.pop()?.text} ${word}` });
        widest = Math.max(widest, used);
      }
      if (isAlone) used = Number.POSITIVE_INFINITY;
    }
  }
  return { lines, width: Math.ceil(widest), height: lines.reduce((sum, { height }) => sum + height, 0) };
}

/** Like `wrap`, but as narrow as the same number of lines allows. */
export function wrapEvenly(paragraphs: readonly string[], font: Font, width: number): Text {
  let text = wrap(paragraphs, font, width);
  while (text.lines.length > paragraphs.length) {
    const narrower = wrap(paragraphs, font, text.width - font.size);
    if (narrower.height > text.height || narrower.width >= text.width) break;
    if (splitsPhrase(paragraphs, text, narrower)) break;
    text = narrower;
  }
  return text;
}

/** True if the narrower text breaks a phrase that the wider one keeps whole. */
function splitsPhrase(paragraphs: readonly string[], wider: Text, narrower: Text): boolean {
  const words = paragraphs.flatMap((paragraph) => wordsOf(sanitize(paragraph), wider.font, wider.width));
  return words.some((word) => measure(word, wider.font) > narrower.width);
}

/** Returns the words that fit one line, with `…` for the others. */
export function abridge(text: string, font: Font, width: number): Text {
  const whole = wrap([text], font, width);
  if (whole.lines.length <= 1) return whole;
  return wrap([`${wrap([text], font, width - measure(" …", font)).lines[0]} …`], font, Infinity);
}

function wrapParagraph(text: string, font: Font, width: number): readonly string[] {
  if (measure(text, font) <= width) return text.trim() === "" ? [] : [text.trim().replace(/ +/g, " ")];
  return fill(wordsOf(text, font, width, font.isConfined ? width : undefined), " ", font, width);
}

/** Joins as many parts in each line as fit. */
function fill(parts: readonly string[], separator: string, font: Font, width: number): readonly string[] {
  const lines: string[] = [];
  const space = measure(separator, font);
  let used = Number.POSITIVE_INFINITY;
  for (const part of parts) {
    const own = measure(part, font);
    const isJoined = used + space + own <= width;
    lines.push(isJoined ? lines.pop() + separator + part : part);
    used = isJoined ? used + space + own : own;
  }
  return lines;
}

/** Short brackets, with at most one level of others inside: `[Bob, 1]`, `{(1, 2)}`. */
const BRACKETS = /[[({](?:[^[\](){}]|[[({][^[\](){}]{0,20}[\])}]){0,20}[\])}]/g;
/** Stands for a space within brackets. A sanitized text has no such character. */
const GLUE = "\0";

/** A short quotation, `not granted`, `log := [1, 2]`, `flag[0] = false`, `0 → 1`, `time: 3`, `term 1,`, or a word. */
const PHRASE = new RegExp(
  [
    /“[^”]{1,40}”[^ ]*/,
    /not [^ ]+/,
    /[^ ]+ [:=]?= (?:[[{][^\]}]{0,40}[\]}][^ ]*|[^ ]+)/,
    /[^ ]+ (?:→|\|->) [^ ]+/,
    /[^ ]+: [^ “]{1,8}(?![^ ]| →)/,
    /\w+ (?:[a-z]?\d+|\[\])(?:,(?= )|$)/,
    /[^ ]+/,
  ]
    .map(({ source }) => source)
    .join("|"),
  "g",
);

/** A phrase counts as one word if it fits a line, and so do brackets. A sign of equality stays with its left side. */
function wordsOf(text: string, font: Font, width: number, longest = Math.max(width, LONGEST_WORD * font.size)) {
  const glued = text.replace(BRACKETS, (brackets) => brackets.replaceAll(" ", GLUE));
  const unglue = (words: string): string => words.replaceAll(GLUE, " ");
  const split = (words: string): readonly string[] =>
    measure(unglue(words), font) <= width ? [words] : words.split(/ +(?![:=]?=(?: |$))/);
  return (glued.match(PHRASE) ?? [])
    .flatMap(split)
    .map(unglue)
    .flatMap(split)
    .flatMap((words) => (measure(words, font) <= longest ? [words] : words.split(" ")))
    .flatMap((word) => (measure(word, font) <= longest ? [word] : breakWord(word, font, longest)));
}

/** Breaks after a parenthesis or between the words of a name, if these fit. */
function breakWord(word: string, font: Font, width: number): readonly string[] {
  const parts = word.split(/(?<=[(_])|(?<=\p{Ll})(?=\p{Lu})/u);
  const fitting = parts.flatMap((each) => (measure(each, font) <= width ? [each] : [...each]));
  return fill(fitting, "", font, width);
}
