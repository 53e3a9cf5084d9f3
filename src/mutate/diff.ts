import { LINE_END, type Source } from "../base/source.js";
import { sanitize } from "../report/printable-text.js";
import type { Style } from "../report/style.js";
import type { Mutant } from "./mutant.js";

const TAB_WIDTH = 8;

/** Returns the lines that a mutant removes and adds, with their ends. `first` is the number of the first one. */
function changedLines(source: Source, { span, replacement }: Mutant) {
  const first = source.lineOf(span.start);
  const before = source.text.slice(source.lineStart(first), span.start);
  const after = source.text.slice(span.end, source.lineStart(source.lineOf(span.end) + 1));
  return { first, removed: linesOf(before + source.slice(span) + after), added: linesOf(before + replacement + after) };
}

function linesOf(text: string): readonly string[] {
  return text.match(/[^\r\n]*(?:\r\n?|\n)|[^\r\n]+/g) ?? [];
}

/** Returns the changed lines for a terminal. */
export function formatDiff(source: Source, mutant: Mutant, style: Style): readonly string[] {
  const { removed, added } = changedLines(source, mutant);
  const shown = (line: string): string => sanitize(expandTabs(line).trimEnd());
  return [
    ...removed.map((line) => style.bad(`- ${shown(line)}`)),
    ...added.map((line) => style.good(`+ ${shown(line)}`)),
  ];
}

function expandTabs(line: string): string {
  return line.split("\t").reduce((text, part) => text + " ".repeat(TAB_WIDTH - (text.length % TAB_WIDTH)) + part);
}

/** Returns a unified diff with one line of context, for `patch`. */
export function formatPatch(source: Source, mutant: Mutant): string {
  const { first, removed, added } = changedLines(source, mutant);
  const context = (line: number) =>
    line < 1 ? [] : linesOf(source.text.slice(source.lineStart(line), source.lineStart(line + 1)));
  const [above, below] = [context(first - 1), context(first + removed.length)];
  const range = (lines: readonly string[]) => `${first - above.length},${above.length + lines.length + below.length}`;
  const marked = (mark: string, lines: readonly string[]): string =>
    lines.map((line) => mark + line + (LINE_END.test(line) ? "" : "\n\\ No newline at end of file\n")).join("");
  const head = `--- ${source.name}\n+++ ${source.name}\n@@ -${range(removed)} +${range(added)} @@\n`;
  return head + marked(" ", above) + marked("-", removed) + marked("+", added) + marked(" ", below);
}
