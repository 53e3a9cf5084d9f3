import { sanitize } from "../../../core/report/printable-text.js";
import { formatChoices, formatStep, withCalls } from "../../../core/report/step.js";
import { formatShown, type TraceTable } from "../trace-table.js";

/** Formats a table as CSV, with whole values and states numbered from 0. The last row has the title in its note. */
export function formatCsv({ title, rows, groups }: TraceTable): string {
  const columns = groups.flatMap((group) => group.columns);
  const hasSentences = rows.some(({ step }) => step?.says !== undefined);
  const own = ["state", "step", ...(hasSentences ? ["says"] : [])];
  // A reader that finds cells by their heading needs distinct ones.
  const names = columns.map(({ name }) => (own.includes(name) || name === "note" ? `(${name})` : name));
  const body = rows.map(({ state, step, text, note }, at) => [
    state === undefined ? "" : String(state),
    step === undefined ? text : withCalls(formatStep(step) + formatChoices(step), step),
    ...(hasSentences ? [step?.says ?? ""] : []),
    ...columns.map(({ values }) => (state === undefined ? "" : formatShown(values[state] ?? null))),
    [note, at === rows.length - 1 ? title : ""].filter(Boolean).join(": "),
  ]);
  return [[...own, ...names, "note"], ...body].map(formatCsvRow).join("");
}

export function formatCsvRow(cells: readonly string[]): string {
  return `${cells.map(formatField).join(",")}\n`;
}

/** An integer that a spreadsheet holds exactly. */
const INTEGER = /^(0|-?[1-9]\d{0,14})$/;
/** The signs that start a formula, also in full width. */
const SIGN = String.raw`[\s"]*[=+\-@\uff1d\uff0b\uff0d\uff20]`;
const FORMULA = new RegExp(`^${SIGN}`);
/** In many countries, a spreadsheet splits a line at semicolons, and ignores quotes that do not follow one. */
const FORMULA_AFTER_SEMICOLON = new RegExp(`;(?=${SIGN})`, "g");
const MONTH = "(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)(?:r?uary|ch|il|e|y|ust|t?ember|ober)?";
/** Text that a spreadsheet would turn into a number, a date or a time: `007`, `1-2`, `1/2`, `1:30`, `(5)`, `May 1`. */
const CONVERTED = [
  /^[\p{Sc}.]?\d[\d\s.,:/-]*(?:e[+-]?\d+|[%\p{Sc}]|[ap]m)?$/iu,
  /^\([\d.,]+\)$/,
  new RegExp(String.raw`^(?:${MONTH}[ /-]\d[\d ,/-]*|\d+[ /-]${MONTH}[\d /-]*)$`, "i"),
];

/** An apostrophe keeps a spreadsheet from evaluating or converting a text. Control characters become visible signs. */
function formatField(raw: string): string {
  const text = sanitize(raw).replace(FORMULA_AFTER_SEMICOLON, ";'");
  if (INTEGER.test(text)) return text;
  const guarded = FORMULA.test(text) || CONVERTED.some((form) => form.test(text.trim())) ? `'${text}` : text;
  return /[",;]|^\s|\s$/.test(guarded) ? `"${guarded.replaceAll('"', '""')}"` : guarded;
}
