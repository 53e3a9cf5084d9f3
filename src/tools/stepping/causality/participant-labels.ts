import type { SpaceTimeDiagram } from "../../../check/report/messages/space-time-diagram.js";
import { endOfLoop } from "../../../check/report/rising-loop.js";
import type { Datum } from "../../../core/contracts/datum.js";
import type { Outline } from "../../../core/contracts/outline.js";
import type { ShowLine, Trace } from "../../../core/contracts/result.js";
import { hasForm } from "../../../core/report/plain-data.js";
import { sanitize } from "../../../core/report/printable-text.js";
import { formatDatum } from "../../../core/report/values.js";
import type { Causality } from "./causality.js";

/*
 * A `show` with a parameter speaks about the participant that has the value of the parameter: `clock(1)` about `1` or
 * `P(1)`. Its first text labels the column, and each change labels the next event of that participant.
 */

/** Adds the labels of columns and events. */
export function withLabels(causality: Causality, { states, loop }: Trace, findColumn: ColumnFinder): Causality {
  const first = states[0]?.shows ?? [];
  const owners = first.map(({ name, key }) => (key === undefined ? -1 : findColumn(name, key)));
  const lines = causality.columns.map((_, column) => [...owners.keys()].filter((at) => owners[at] === column));
  if (lines.every((each) => each.length === 0)) return causality;
  const last = first.map(textOf);
  const columnLabels = lines.map((own) => own.flatMap((at) => (first[at]?.value !== false && last[at]) || []));
  const events = causality.events.map((event) => {
    const shows = event.isLoss ? undefined : (states[event.state] ?? endOfLoop({ states, loop }))?.shows;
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

/**
 * Returns the column of the participant with this name, or else with this value; -1 if there is none. If the name is
 * that of a `show` or a variable, its declaration says to which set the value belongs.
 */
export type ColumnFinder = (name: string, key?: Datum) => number;

export function columnFinder({ participants, aliases, nameOf }: SpaceTimeDiagram, { lanes }: Outline): ColumnFinder {
  return (name, key) => {
    const set = lanes?.parts.get(name.replace(/\(.*/, ""))?.find(({ part }) => part === 0);
    const names = [sanitize(name), aliases.get(sanitize(name)), key === undefined ? undefined : nameOf(key, set)];
    return names.map((each) => participants.indexOf(each ?? "")).find((column) => column >= 0) ?? -1;
  };
}

/** `clock 3`, `leader`, `not leader`, or a sentence. */
export function textOf({ name, value }: ShowLine): string {
  if (hasForm(value, "said")) return sanitize(value.said);
  const word = sanitize(name.slice(0, name.indexOf("(")));
  if (hasForm(value, "fault")) return `${word} ?`;
  if (typeof value === "boolean") return value ? word : `not ${word}`;
  return `${word} ${formatDatum(value)}`;
}
