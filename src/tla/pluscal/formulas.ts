/* Substitution in expressions. The checksum has the columns of `/\` and `\/`, so they move as in the translator. */
import { type Formula, Unreadable, type Word } from "./tree.js";

/** Substitution takes quadratic time. */
const MAX_WORDS = 2000;

/** Returns a copy without empty lines at its ends, whose leftmost token is in column 0. */
export function normalized(formula: Formula): Formula {
  const isFilled = (line: readonly Word[]): boolean => line.length > 0;
  const lines = formula.slice(formula.findIndex(isFilled), formula.findLastIndex(isFilled) + 1);
  const left = lines.reduce((least, [first]) => Math.min(least, first?.column ?? least), Number.POSITIVE_INFINITY);
  return lines.map((line) =>
    line.map(({ text, column, span, binder }) => ({ text, column: column - left, span, binder })),
  );
}

/** Returns the expression with the given lines, for text that the translator makes. */
export function formulaOf(...lines: readonly string[]): Formula {
  const tokens = /"[^"]*"|\\?\w+|\|->|<<|>>|\S/g;
  return lines.map((line) => [...line.matchAll(tokens)].map(({ 0: text, index }) => ({ text, column: index })));
}

/** Returns the text of an expression, and its words by their offsets in it. */
export function textOf(formula: Formula): { readonly text: string; readonly words: ReadonlyMap<number, Word> } {
  const words = new Map<number, Word>();
  let text = "";
  for (const line of formula) {
    const start = text.length;
    for (const word of line) {
      text = text.padEnd(start + word.column);
      words.set(text.length, word);
      text += word.text;
    }
    text += "\n";
  }
  return { text, words };
}

/** A line moves with its anchor: the last token, of the nearest line above, that does not start right of it. */
interface Line {
  readonly words: Word[];
  readonly anchor: Word | undefined;
  anchorColumn: number;
}

export function anchored(formula: Formula): Line[] {
  const lines = normalized(formula);
  return lines.map((words, index) => {
    const isLeft = (word?: Word): boolean => word !== undefined && word.column <= (words[0]?.column ?? -1);
    const anchor = lines.findLast(([first], above) => above < index && isLeft(first))?.findLast(isLeft);
    return { words, anchor, anchorColumn: anchor?.column ?? 0 };
  });
}

function shift(words: readonly Word[], distance: number): void {
  for (const word of words) word.column += distance;
}

function endOf(words: readonly Word[]): number {
  const last = words.at(-1);
  return last === undefined ? 0 : last.column + last.text.length;
}

/** Returns the tokens that are neither bound, nor the names of fields, nor those of an instance's definitions. */
export function freeWords(formula: Formula): Word[] {
  return formula.flat().filter(({ binder }, index, words) => {
    const before = words[index - 1]?.text;
    const isField = (before === "[" || before === ",") && /^(:|\|->|↦)$/.test(words[index + 1]?.text ?? "");
    return binder === undefined && before !== "." && before !== "!" && !isField;
  });
}

/** Replaces free names by expressions. */
export function substitute(formula: Formula, values: ReadonlyMap<string, Formula>): Formula {
  const free = new Set(freeWords(formula));
  return substituteWords(formula, (word) => (free.has(word) ? values.get(word.text) : undefined));
}

/** Replaces words by expressions. One of several tokens gets parentheses, unless it replaces the whole expression. */
export function substituteWords(formula: Formula, replacementOf: (word: Word) => Formula | undefined): Formula {
  const values = formula.flat().map(replacementOf);
  if (values.every((value) => value === undefined)) return normalized(formula);
  if (values.length === 1) return normalized(values[0] ?? formula);
  const size = values.reduce((sum, value) => sum + (value?.flat().length ?? 1), formula.length);
  if (size > MAX_WORDS) throw new Unreadable();
  const lines = anchored(formula);
  for (const [index, word] of lines.flatMap(({ words }) => words).entries()) {
    const value = values[index];
    if (value !== undefined) replace(lines, word, value);
  }
  return lines.map(({ words }) => words);
}

/** Returns the first `/\` or `\/` that follows no operand, and so starts a list. An operand precedes the words. */
function firstBullet(words: readonly Word[]): Word | undefined {
  const endsOperand = /^(?!(?:IF|THEN|ELSE|IN|CASE)$)(?:[\w")\]}⟩'@]|>>)/;
  return words.find(({ text }, at) => /^(\/\\|\\\/|∧|∨)$/.test(text) && !endsOperand.test(words[at - 1]?.text ?? ")"));
}

function replace(lines: Line[], word: Word, value: Formula): void {
  if (value.length > MAX_WORDS) throw new Unreadable();
  const index = lines.findIndex(({ words }) => words.includes(word));
  let words = lines[index]?.words ?? [];
  const rest = words.splice(words.indexOf(word) + 1);
  const oldEnd = endOf(words);
  const [first, ...later] = anchored(value);
  if (first === undefined) throw new Unreadable();
  if (later.length === 0 && first.words.length === 1) {
    word.text = first.words[0]?.text ?? "";
    word.span = first.words[0]?.span ?? word.span;
  } else {
    word.text = "(";
    shift(first.words, word.column + 1);
    words.push(...first.words);
    lines.splice(index + 1, 0, ...later);
    words = later.at(-1)?.words ?? words;
    words.push({ text: ")", column: endOf(words) });
  }
  // A line that ends a list, because it starts left of its bullet, must stay left of it.
  const bullet = firstBullet(rest)?.column ?? Number.POSITIVE_INFINITY;
  const below = lines.flatMap((line) => (line.anchor === word ? line.words.slice(0, 1) : []));
  shift(rest, Math.max(endOf(words) - oldEnd, ...below.map(({ column }) => column + 1 - bullet)));
  words.push(...rest);
  for (const line of lines) {
    if (line.anchor === undefined) continue;
    shift(line.words, line.anchor.column - line.anchorColumn);
    line.anchorColumn = line.anchor.column;
  }
}

/** Returns `second` appended to the last line of `first`. */
export function concatenate(first: Formula, second: Formula): Formula {
  const [head, [line = [], ...tail]] = [normalized(first), normalized(second)];
  const last = head.pop() ?? [];
  shift(line, endOf(last));
  return normalized([...head, [...last, ...line], ...tail]);
}
