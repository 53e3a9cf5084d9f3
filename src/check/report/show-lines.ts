import type { ShowLine, Shown, Trace, TraceState } from "../../core/contracts/result.js";
import { hasForm, isSameDatum } from "../../core/report/plain-data.js";
import { sanitize } from "../../core/report/printable-text.js";
import { formatValueLines } from "../../core/report/state.js";
import { findChanges, formatChangeLines } from "../../core/report/state-changes.js";
import { formatSentence, formatStep } from "../../core/report/step.js";
import type { Style } from "../../core/report/style.js";
import { mapStates } from "./rising-loop.js";
import type { ColumnGroup } from "./trace-columns.js";
import { formatShown } from "./trace-table.js";

type ShowValue = Exclude<Shown, { readonly said: string }>;

/** Returns the trace with these columns in place of its `show` lines. */
export function withColumns(trace: Trace, groups: readonly ColumnGroup[]): Trace {
  const columns = groups.flatMap((group) => group.columns);
  return withShows(trace, (_, at) => columns.map(({ name, values }) => ({ name, value: values[at] ?? null })));
}

/** Returns the trace with all fields of its `ALIAS`, if it has one. Like TLC, it has the variables where that fails. */
export function withAlias(trace: Trace): Trace | undefined {
  const hasFields = ({ shows }: TraceState): boolean => shows.some(({ alias }) => alias !== undefined);
  if (trace.language !== "tla" || !trace.states.some(hasFields)) return undefined;
  return withShows(trace, (state) => [
    ...state.shows.map(({ name, value }) => ({ name, value })),
    ...(hasFields(state) ? [] : trace.variables.map(({ name }, slot) => ({ name, value: state.values[slot] ?? null }))),
  ]);
}

function withShows(trace: Trace, showsOf: (state: TraceState, at: number) => readonly ShowLine[]): Trace {
  return mapStates(trace, (state, at) => ({ ...state, shows: showsOf(state, at) }));
}

/** Formats the values of `show` declarations, and the step of a refined spec. After the first state, only changes. */
export function formatShowLines(
  before: TraceState | undefined,
  after: TraceState,
  style: Style,
  prefix = "show ",
): string[] {
  const abstractStep = after.seen === undefined ? [] : [formatAbstractStepLine(after.seen, style)];
  const valueTexts = after.shows.flatMap(({ name, value, alias }, at) => {
    if (alias === "variable") return [];
    // Variables of an abstract spec have a dot in their name, and a `show` has none.
    const path = name.includes(".") ? sanitize(name) : prefix + sanitize(name);
    const old = before?.shows[at]?.name === name ? before.shows[at].value : undefined;
    if (hasForm(value, "said")) {
      const isSilent = value.said === "" || isSameDatum(old, value);
      return isSilent ? [] : [style.faint(`${path}: `) + style.changed(sanitize(value.said))];
    }
    return old === undefined ? formatWholeLines(path, value, style) : formatChangedLines(path, old, value, style);
  });
  return [...abstractStep, ...valueTexts];
}

function formatAbstractStepLine({ name, step }: NonNullable<TraceState["seen"]>, style: Style): string {
  return `${style.faint(`${sanitize(name)}:`)} ${style.place(formatStep(step))}${formatSentence(step)}`;
}

function formatWholeLines(path: string, value: ShowValue, style: Style): string[] {
  const lines = hasForm(value, "fault")
    ? [`${path} = ${formatShown(value)}`]
    : formatValueLines(path, value).map(({ text }) => text);
  return lines.map((line) => style.changed(line));
}

function formatChangedLines(path: string, old: Shown, value: ShowValue, style: Style): string[] {
  if (hasForm(old, "said")) return formatWholeLines(path, value, style);
  if (hasForm(old, "fault") || hasForm(value, "fault")) {
    const [was, is] = [formatShown(old), formatShown(value)];
    return was === is ? [] : [`${style.faint(`${path}: `)}${style.changed(`${was} → ${is}`)}`];
  }
  if (isSameDatum(old, value)) return [];
  return formatChangeLines(findChanges(path, old, value)).map(
    ({ paths, text }) => `${style.faint(`${paths}: `)}${style.changed(text)}`,
  );
}
