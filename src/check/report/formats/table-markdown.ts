import type { History } from "../../../core/contracts/history.js";
import { asLabelStep } from "../../../core/contracts/label-step.js";
import { padToWidth, sanitize, widthOf } from "../../../core/report/printable-text.js";
import { formatChoices, formatStep, withCalls } from "../../../core/report/step.js";
import { plain } from "../../../core/report/style.js";
import { formatHistoryLines } from "../history/text.js";
import { type Cell, cellOf, markerOf, type Row, type TraceTable } from "../trace-table.js";

/** Cells are padded up to this width, so that the table is also readable as plain text. */
const MAX_PADDED = 60;

/** Formats a table in GitHub Flavored Markdown. Changed cells are bold. */
export function formatMarkdown({ title, rows, groups, unchanged }: TraceTable, history?: History): string {
  const columns = groups.flatMap((group) => group.columns);
  const head = ["state", "step", ...columns.map(({ name }) => escapeMarkdown(name))];
  const body = rows.map((row) => [
    markerOf(row),
    formatStepCell(row),
    ...columns.map((column) => formatCell(cellOf(column, row))),
  ]);
  const widths = head.map((name, at) =>
    body.reduce(
      (most, cells) => Math.max(most, Math.min(MAX_PADDED, widthOf(cells[at] ?? ""))),
      Math.max(3, widthOf(name)),
    ),
  );
  const lines = [head, widths.map((width) => "-".repeat(width)), ...body].map(
    (cells) => `| ${cells.map((text, at) => padToWidth(text, widths[at] ?? 0)).join(" | ")} |`,
  );
  const blocks = [
    ...(title === undefined ? [] : [`**${escapeMarkdown(title)}**`]),
    // No value can end an indented block of code.
    ...(history === undefined
      ? []
      : [
          formatHistoryLines(history, plain)
            .join("\n")
            .replace(/^(?=.)/gm, "    "),
        ]),
    lines.join("\n"),
    ...(unchanged.length === 0 ? [] : [`In every state: ${escapeMarkdown(unchanged.join("; "))}`]),
  ];
  return `${blocks.join("\n\n")}\n`;
}

function formatStepCell({ step, text, note }: Row): string {
  const says = step?.says?.trim();
  const what =
    step === undefined
      ? text
      : says
        ? `${says} — ${withCalls(formatStep(step), step)}`
        : withCalls(formatStep(asLabelStep(step)) + formatChoices(step), step);
  return escapeMarkdown(step?.mark ? `${what} ← ${step.mark}` : what) + (note === "" ? "" : ` ← *${note}*`);
}

function formatCell({ lines, isChanged }: Cell): string {
  const text = escapeMarkdown(lines.join(", "));
  return isChanged && text !== "" ? `**${text}**` : text;
}

/**
 * Escapes text within a line. Renderers find addresses, mentions and emoji after they have removed the backslashes, so
 * an invisible word joiner breaks these.
 */
function escapeMarkdown(text: string): string {
  return sanitize(text)
    .trim()
    .replace(/[\\`*[<&|~$^]|(?<![\p{L}\p{N}])_|_(?![\p{L}\p{N}])/gu, "\\$&")
    .replace(/[:@#](?=\S)|www(?=\.)|(?<!\/)\/(?=\/)/gi, "$&&#8288;");
}
