import type { ShowLine, Trace } from "../../engine/result.js";
import { hasForm } from "../../report/plain-data.js";
import { sanitize } from "../../report/printable-text.js";
import { formatDatum, formatKey } from "../../report/values.js";
import type { Causality } from "./causality.js";

/*
 * A `show` with a parameter speaks about the participant that has the value of the parameter: `clock(1)` about `1` or
 * `P(1)`. Its first text labels the column, and each change labels the next event of that participant.
 */

/** Adds the labels of columns and events. */
export function withLabels(causality: Causality, { states, loop }: Trace): Causality {
  const first = states[0]?.shows ?? [];
  const owners = first.map((line) => columnOf(line, causality.columns));
  const lines = causality.columns.map((_, column) => [...owners.keys()].filter((at) => owners[at] === column));
  if (lines.every((each) => each.length === 0)) return causality;
  const last = first.map(textOf);
  const columnLabels = lines.map((own) => own.flatMap((at) => (first[at]?.value !== false && last[at]) || []));
  const events = causality.events.map((event) => {
    const shows = event.isLoss ? undefined : (states[event.state] ?? (loop && states[loop.start]))?.shows;
    const labels = (lines[event.column] ?? []).flatMap((at) => {
      const line = shows?.[at];
      const text = line && textOf(line);
      if (text === undefined || text === last[at]) return [];
      last[at] = text;
      return text || [];
    });
    return labels.length === 0 ? event : { ...event, labels };
  });
  return { ...causality, columnLabels, events };
}

/** If several processes have a member with this value, the `show` must have the name of one of them. */
function columnOf({ name, key }: ShowLine, columns: readonly string[]): number {
  if (key === undefined) return -1;
  const exact = [sanitize(name), formatDatum(key)].map((text) => columns.indexOf(text)).find((at) => at >= 0);
  if (exact !== undefined) return exact;
  const [member, other] = columns.filter((column) => column.replace(/^[^(]*/, "") === `(${formatKey(key)})`);
  return member === undefined || other !== undefined ? -1 : columns.indexOf(member);
}

/** `clock 3`, `leader`, `not leader`, or a sentence. */
function textOf({ name, value }: ShowLine): string {
  if (hasForm(value, "said")) return sanitize(value.said);
  const word = sanitize(name.slice(0, name.indexOf("(")));
  if (hasForm(value, "fault")) return `${word} ?`;
  if (typeof value === "boolean") return value ? word : `not ${word}`;
  return `${word} ${formatDatum(value)}`;
}
