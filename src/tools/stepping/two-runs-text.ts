import { fillLines } from "../../check/report/fill-lines.js";
import { groupDigits, joinBlocks } from "../../core/report/phrases.js";
import { padToWidth, sanitize, widthOf } from "../../core/report/printable-text.js";
import { plain, type Style } from "../../core/report/style.js";
import type { RunCell, TwoRuns } from "./two-runs.js";

/** Two columns and the line between them fit into 120 characters. */
const MAX_COLUMN_WIDTH = 58;

interface Line {
  readonly text: string;
  readonly paint: (text: string) => string;
}

/** Formats two runs in two columns, and the result below them. */
export function formatTwoRuns(runs: TwoRuns, style: Style = plain, title?: string): string {
  const digits = groupDigits(runs.rows.length - 1).length;
  const hasSecond = runs.rows.some(({ cells }) => cells[1] !== undefined);
  const titles = runs.titles.map(({ name, constants }) => [
    ...wrap(name, "", "  ", style.strong),
    ...(constants === "" ? [] : wrap(`with ${constants}`, "", "  ", style.strong)),
  ]);
  const rows = runs.rows.map(({ cells }) => cells.map((cell) => (cell ? formatCell(cell, digits, style) : [])));
  const width = [titles, ...rows]
    .flatMap(([left = []]) => left)
    .reduce((most, { text }) => Math.max(most, widthOf(text)), 0);
  const join = ([left = [], right = []]: readonly (readonly Line[])[]): string[] =>
    Array.from({ length: Math.max(left.length, hasSecond ? right.length : 0) }, (_, at) => {
      const [one, other] = [left[at], right[at]];
      const text = one?.paint(one.text) ?? "";
      if (!hasSecond) return text;
      const gap = padToWidth("", width - widthOf(one?.text ?? ""));
      return `${text}${gap} ${style.faint("│")} ${other?.paint(other.text) ?? ""}`.trimEnd();
    });
  const body = runs.rows.flatMap(({ view }, at) => [
    ...join(rows[at] ?? []),
    ...(view === undefined ? [] : [style.changed(`${"─".repeat(digits + 1)} view: ${view}`)]),
  ]);
  const heading = title === undefined ? [] : [style.strong(sanitize(title))];
  return joinBlocks([heading, [...join(titles), ...body], formatResultLines(runs, style)]);
}

export function formatResultLines({ headline, details, tone }: TwoRuns, style: Style): string[] {
  return [style[tone](headline), ...details];
}

function formatCell({ state, text, changes, notes, mark }: RunCell, digits: number, style: Style): Line[] {
  const number = state === undefined ? (mark === "stop" ? "✗" : "") : groupDigits(state);
  const indent = " ".repeat(digits + 2);
  const noteStyle = mark === undefined ? style.caution : style.bad;
  return [
    ...wrap(text, `${number.padStart(digits)}  `, indent, mark === "stop" ? style.bad : plain.strong),
    ...changes.flatMap((change) => wrap(change, `${indent}  `, `${indent}    `, style.faint)),
    // The result has the reasons of a stop, where they need no line breaks.
    ...(mark === "stop" ? [] : notes).flatMap((note) => wrap(note, `${indent}! `, `${indent}  `, noteStyle)),
  ];
}

/** Breaks a text at blanks. `first` and `others` begin the lines. */
function wrap(text: string, first: string, others: string, paint: Line["paint"]): Line[] {
  const [head = "", ...words] = text.split(" ");
  return fillLines([first + head, ...words], " ", MAX_COLUMN_WIDTH, others).map((line) => ({ text: line, paint }));
}
