import type { History } from "../../../core/contracts/history.js";
import { padToWidth, widthOf } from "../../../core/report/printable-text.js";
import { type Style, withoutStyle } from "../../../core/report/style.js";
import { REPORT_WIDTH, wrapWords } from "../fill-lines.js";
import { AXIS_NAME, type Bar, layOutHistory, type Section } from "./layout.js";
import { explainHistory, legendOf } from "./phrases.js";

const INDENT = "  ";
const ENDS = { returned: "┤", unexplained: "✗", endless: "▷", continued: "…" } as const;

/** Draws the calls as bars, and says which of them no order explains. */
export function formatHistoryLines(history: History, style: Style, width = REPORT_WIDTH): string[] {
  const sections = layOutHistory(history, width - INDENT.length);
  return [
    ...sections.flatMap((section) => [...formatSection(section, style), ""]),
    ...wrapWords(explainHistory(history), width).map(style.strong),
    ...wrapWords(legendOf(history), width).map(style.faint),
  ];
}

function formatSection({ ticks, rows }: Section, style: Style): string[] {
  const axis = ticks.reduce((line, { x, step }) => padToWidth(line, x) + step, AXIS_NAME);
  const lines = rows.map(({ name, bars }) =>
    bars.reduce((line, bar) => extend(line, " ", bar.left) + formatBar(bar, style), style.place(name)),
  );
  return [style.faint(axis), ...lines].map((line) => INDENT + line);
}

function formatBar({ call, label, left, right, hasStart, end, dashedFrom, abandonedAt }: Bar, style: Style): string {
  let text = `${hasStart ? "├" : "…"} ${label} `;
  if (abandonedAt !== undefined) text = `${extend(text, "─", abandonedAt - left)}${style.caution(`○ ${call.status}`)} `;
  text = extend(text, dashedFrom === undefined ? "─" : "╌", right - left) + ENDS[end];
  return call.status === "unexplained" ? style.bad(text) : text;
}

function extend(text: string, filler: string, width: number): string {
  return text + filler.repeat(Math.max(0, width - widthOf(withoutStyle(text))));
}
