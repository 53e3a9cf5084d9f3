import { groupDigits, pluralize } from "../../core/report/phrases.js";
import { formatTable, sanitize } from "../../core/report/printable-text.js";
import type { Style } from "../../core/report/style.js";
import type { StateLayout, VariableLayout } from "../../speed/state-layout.js";

/** Formats the position of each variable in a state, and the number of states that the types allow. */
export function formatLayout({ spec, model, words, packed, variables, magnitude }: StateLayout, style: Style): string {
  const title = `${style.strong(spec)}${model === undefined ? "" : `, model ${model}`}`;
  const placed = variables.toSorted((one, other) => one.word - other.word || one.bit - other.bit);
  const rows = [["where", "bits", "variable", "type"], ...placed.map(formatCells)];
  const lines = formatTable(rows, [0, 2, 3]);
  const used = variables.reduce((sum, { bits }) => sum + bits, 0);
  const size =
    `${pluralize(words, "word")} of 32 bits per state, with ${pluralize(used, "bit")} in use. ` +
    `The types allow ${formatAmount(magnitude)}.`;
  const notes = [
    ...(variables.some(({ interned }) => interned)
      ? ["Interned: a 32-bit index into a table of distinct values, for types without a small bound."]
      : []),
    ...(packed < words
      ? [`The search stores ${pluralize(packed, "word")} per state, because it also interns groups of words.`]
      : []),
  ];
  return `${title}\n\n${lines.join("\n")}\n\n${[size, ...notes].join("\n")}\n`;
}

function formatCells({ word, bit, bits, interned, name, type }: VariableLayout): readonly string[] {
  return [
    `word ${word} bit ${bit}`,
    groupDigits(bits),
    sanitize(name),
    `${sanitize(type)}${interned ? ", interned" : ""}`,
  ];
}

function formatAmount(magnitude: number | undefined): string {
  if (magnitude === undefined) return "infinitely many states";
  if (!Number.isFinite(magnitude)) return "more states than can be counted";
  return magnitude < 15 ? pluralize(Math.round(10 ** magnitude), "state") : `about 10^${Math.round(magnitude)} states`;
}
