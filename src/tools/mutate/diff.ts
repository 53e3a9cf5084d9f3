/* Shows what a mutant changes, for a terminal or for `patch`: `- x := x + 1`, then `+ x := x - 1`. */
import { createTwoFilesPatch, FILE_HEADERS_ONLY } from "diff";
import type { Source } from "../../core/base/source.js";
import { sanitize } from "../../core/report/printable-text.js";
import type { Style } from "../../core/report/style.js";
import { applyMutant, type Mutant } from "./mutant.js";

const TAB_WIDTH = 8;

/** Returns the lines that a mutant removes and adds, with their ends. */
function changedLines(source: Source, { span, replacement }: Mutant) {
  const first = source.lineOf(span.start);
  const before = source.text.slice(source.lineStart(first), span.start);
  const after = source.text.slice(span.end, source.lineStart(source.lineOf(span.end) + 1));
  return { removed: linesOf(before + source.slice(span) + after), added: linesOf(before + replacement + after) };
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
export function formatPatch({ name, text }: Source, mutant: Mutant): string {
  const changed = applyMutant(text, mutant);
  const options = { context: 1, headerOptions: FILE_HEADERS_ONLY };
  return createTwoFilesPatch(name, name, text, changed, undefined, undefined, options);
}
