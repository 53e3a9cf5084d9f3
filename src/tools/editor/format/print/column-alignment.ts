/*
 * Keeps the alignment of columns: types of neighbouring variables, claims below each other, strings of small actions. A
 * formatted line keeps the author's blanks on two conditions: it differs from the original in nothing else, and every
 * wide gap ends in the column where a neighbouring line has its word of the same number. The neighbour must also keep
 * its own layout in the result.
 */

interface WideLine {
  readonly formatted: number;
  readonly original: number;
  /** The words after wide gaps: their column, and their number in the line. */
  readonly columns: readonly Column[];
}

interface Column {
  readonly column: number;
  readonly index: number;
}

export function restoreColumnAlignment(formatted: string, original: string): string {
  const lines = formatted.split("\n");
  const sources = original.split("\n").map((line) => line.trimEnd());
  let kept = wideLines(lines, sources);
  for (;;) {
    const next = kept.filter((wide) => isAligned(wide, kept, lines, sources));
    if (next.length === kept.length) break;
    kept = next;
  }
  for (const wide of kept) lines[wide.formatted] = sources[wide.original] ?? "";
  return lines.join("\n");
}

function wideLines(lines: readonly string[], sources: readonly string[]): readonly WideLine[] {
  const indices = Map.groupBy(lines.keys(), (index) => collapseBlanks(lines[index] ?? ""));
  const found: WideLine[] = [];
  let last = -1;
  sources.forEach((source, original) => {
    if (!/\S {2,}\S/.test(source)) return;
    const formatted = indices.get(collapseBlanks(source))?.find((index) => index > last);
    const columns = formatted === undefined ? undefined : wideColumns(source, lines[formatted] ?? "");
    if (formatted === undefined || columns === undefined || columns.length === 0) return;
    found.push({ formatted, original, columns });
    last = formatted;
  });
  return found;
}

/** Returns the columns after gaps wider than formatted. Undefined if the lines differ in more than blanks. */
function wideColumns(source: string, formatted: string): readonly Column[] | undefined {
  const originalWords = wordsOf(source);
  const formattedWords = wordsOf(formatted);
  const columns: Column[] = [];
  let shift = 0;
  for (const [index, { text, column }] of originalWords.entries()) {
    const word = formattedWords[index];
    if (word === undefined || word.text !== text || column - word.column < shift) return undefined;
    if (column - word.column > shift && index === 0) return undefined;
    if (column - word.column > shift && !text.startsWith("//")) columns.push({ column, index });
    shift = column - word.column;
  }
  return columns;
}

function isAligned(
  wide: WideLine,
  kept: readonly WideLine[],
  lines: readonly string[],
  sources: readonly string[],
): boolean {
  const neighbours = [-1, 1].flatMap((step) => {
    const source = sources[wide.original + step];
    if (source === undefined) return [];
    const isUnchanged = lines[wide.formatted + step] === source;
    const isRestored = kept.some(
      ({ formatted, original }) => formatted === wide.formatted + step && original === wide.original + step,
    );
    return isUnchanged || isRestored ? [source] : [];
  });
  const others = neighbours.map(wordsOf);
  return wide.columns.every(({ column, index }) => others.some((line) => line[index]?.column === column));
}

function collapseBlanks(line: string): string {
  return wordsOf(line)
    .map(({ text }) => text)
    .join(" ");
}

/** Splits a line at blanks, with strings and comments in one piece. */
function wordsOf(line: string): readonly { readonly text: string; readonly column: number }[] {
  return [...line.matchAll(/\/\/.*|(?:"[^"]*"|[^\s"/]|\/(?!\/)|")+/g)].map((match) => ({
    text: match[0],
    column: match.index,
  }));
}
