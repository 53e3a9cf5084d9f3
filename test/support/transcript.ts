import { type Fence, fencesOf, filesOf } from "../../scripts/manual/blocks.mjs";

/*
 * What a document shows of a terminal. In a block that begins with "```console", lines that start with `$ ` are commands and what
 * follows each is its output; a line `…` stands for lines left out. "```console quiet" says that some command prints nothing.
 * "```steps counter.steps" (any language, then a file's name) is a file that the commands after it find.
 */

export interface Document {
  readonly files: readonly { readonly name: string; readonly text: string }[];
  readonly blocks: readonly (readonly Exchange[])[];
}

export interface Exchange {
  readonly command: string;
  readonly output: readonly string[];
  /** The lines of the document that hold the output, counted from 0: from `start`, up to `end` without it. */
  readonly start: number;
  readonly end: number;
}

/** @throws Error when a block begins with something else than a command, or shows an output that it should not, or none */
export function readDocument(text: string): Document {
  return {
    files: filesOf(text).map(({ name, text }) => ({ name, text })),
    blocks: fencesOf(text)
      .filter(({ language }) => language === "console")
      .map(exchangesOf),
  };
}

function exchangesOf({ rest, start, lines }: Fence): Exchange[] {
  if (!lines[0]?.startsWith("$ "))
    throw new Error(`line ${start + 1}: a console block begins with \`$ \` and a command`);
  const commands = lines.flatMap((line, index) => (line.startsWith("$ ") ? [index] : []));
  return commands.map((index, position) => {
    const command = (lines[index] ?? "").slice(2);
    const output = lines.slice(index + 1, commands[position + 1] ?? lines.length);
    if (output.length > 0 && isNotRun(command)) {
      throw new Error(`line ${start + index + 1}: no test runs \`${command}\`, so its output may not be shown`);
    }
    if (output.length === 0 && rest !== "quiet" && !isNotRun(command)) {
      throw new Error(
        `line ${start + index + 1}: \`${command}\` has no output here; a block of quiet commands says so`,
      );
    }
    return { command, output, start: start + index + 1, end: start + index + 1 + output.length };
  });
}

/** Commands that a document may show and no test runs here: they take too long, or run this very test. `.ci/run full` does most of them. */
const notRun: readonly string[] = [
  "npm ci",
  "npm install",
  "npm test",
  "npm ci && npm test",
  "npm run check",
  "npm run bench",
  "npx everystep test specs",
];

export function isNotRun(command: string): boolean {
  return notRun.includes(command);
}

/** Is `actual` what the document shows, but for times and the lines that it leaves out? */
export function shows(expected: readonly string[], actual: readonly string[]): boolean {
  const [first, ...rest] = expected;
  if (first === undefined) return actual.length === 0;
  if (first.trim() === "…") return actual.some((_, index) => shows(rest, actual.slice(index + 1)));
  const [line, ...more] = actual;
  if (line === undefined) return false;
  const isShown =
    withoutTimes(first) === withoutTimes(line) || (first.endsWith(". …") && line.startsWith(first.slice(0, -2)));
  return isShown && shows(rest, more);
}

const TIME = String.raw`(?:\d+ h \d\d min|\d+ min \d\d s|[\d.]+ m?s)`;

/** Removes the time of a check at the end of a line: documents do not show it, because it depends on the machine. */
export function withoutDuration(line: string): string {
  return line.replace(new RegExp(`, in ${TIME}\\.$`), ".").replace(new RegExp(`, ${TIME}$`), "");
}

function withoutTimes(line: string): string {
  return withoutDuration(line.trimEnd())
    .replace(/\b\d+ h \d\d min\b|\b\d+ min \d\d s\b|\b\d+(\.\d+)? m?s\b/g, "0 s")
    .replace(/\b[\d,.]+ (states|steps) a second\b/g, "0 $1 a second");
}

/** The document with these outputs in the place of its own. */
export function withOutputs(text: string, outputs: readonly (readonly [Exchange, readonly string[]])[]): string {
  const lines = text.split("\n");
  for (const [{ start, end }, output] of outputs.toReversed()) {
    lines.splice(start, end - start, ...output.map(withoutDuration));
  }
  return lines.join("\n");
}
