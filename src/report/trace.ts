import type { Source } from "../base/source.js";
import type { Choices, Shown, Trace, TraceState, TraceStep } from "../engine/result.js";
import { type Lanes, lanesOf } from "./messages/message-lanes.js";
import { pluralize } from "./phrases.js";
import { hasForm, isSameDatum } from "./plain-data.js";
import { formatAlternativeLines } from "./point-of-no-return.js";
import { sanitize, widthOf } from "./printable-text.js";
import { formatFixedLines, formatStateLines, formatValueLines } from "./state.js";
import { describeChanges, findChanges, formatChangeLines } from "./state-changes.js";
import { formatChoices, formatMessageLines, formatMessages, formatSentence, formatStep } from "./step.js";
import type { Style } from "./style.js";
import { formatShown } from "./trace-table.js";

/* Formats a trace as text. Each numbered line names a step, and the lines below it show what the step changed. */

/** How a trace is printed. */
export interface TraceDisplay {
  /** Whole states, with changes marked by `*`. */
  readonly full?: boolean;
  /** A lane for each participant, with arrows for messages. Undefined: if there are messages. */
  readonly lanes?: boolean | undefined;
  /** The other steps that were enabled. */
  readonly choices?: Choices | undefined;
}

export interface TraceOptions extends TraceDisplay {
  readonly style: Style;
  readonly marked?: string | undefined;
}

export interface SourceDisplay extends TraceOptions {
  /** The text of the spec, for positions and excerpts. */
  readonly source: Source | undefined;
}

interface Row {
  /** The number of a state, or `✗` or `↻`. */
  readonly marker?: number | string;
  /** The part of the space-time diagram beside this line. */
  readonly lanes?: string | undefined;
  readonly text: string;
}

interface TraceContext {
  readonly trace: Trace;
  readonly options: TraceOptions;
  readonly lanes: Lanes | undefined;
}

/** Returns the indented lines of a trace. `failing` is a step that began in its last state and ended in an error. */
export function formatTraceLines(trace: Trace, options: TraceOptions, failing?: TraceStep): string[] {
  const digits = Math.max(3, String(trace.states.length).length + 1);
  const lanes = lanesOf(trace, failing, options.lanes, options.style);
  const context = { trace, options, lanes };
  const rows: Row[] = [
    ...(lanes?.head ?? []).map((head) => ({ lanes: head, text: "" })),
    ...formatStateRows(context),
    ...formatFailingRows(context, failing),
    ...(lanes?.inTransit ?? []).map(({ lanes: arrow, text }) => ({ lanes: arrow, text: `  ${text}` })),
    ...formatLoopRows(context),
  ];
  const idle = lanes?.idle ?? "";
  return rows.map(({ marker, lanes: beside = idle, text }) =>
    `${formatMarker(marker, digits, options.style)}  ${beside}${text}`.trimEnd(),
  );
}

function formatMarker(marker: number | string | undefined, digits: number, style: Style): string {
  const text = String(marker ?? "").padStart(digits);
  return typeof marker === "string" ? style.bad(text) : style.faint(text);
}

function formatLoopRows(context: TraceContext): Row[] {
  const { trace, lanes, options } = context;
  const { loop, states } = trace;
  if (loop === undefined) return [];
  const { style } = options;
  const marker = "↻";
  if (loop.back === undefined)
    return [{ marker, text: `${style.place("stops")}: it stays in state ${states.length} for ever` }];
  const [last, first] = [states.at(-1), states[loop.start]];
  const mark = formatMark(`back to state ${loop.start + 1}, for ever`, style);
  const row: Row = { marker, lanes: lanes?.drawHeading(states.length), text: formatHeading(loop.back, style) + mark };
  if (last === undefined || first === undefined) return [row];
  return [row, ...formatBodyRows(context, last, { ...first, step: loop.back, seen: loop.seen }, states.length)];
}

function formatStateRows(context: TraceContext): Row[] {
  const { trace, lanes, options } = context;
  const start = trace.omitted ? `the state after ${pluralize(trace.omitted, "step")}` : "initial state";
  const first = trace.arbitrary ? "a type-correct state" : start;
  return trace.states.flatMap((state, index) => {
    const before = trace.states[index - 1];
    const body =
      before === undefined
        ? formatInitialBody(trace, state, options).map((text) => ({ text: `  ${text}` }))
        : formatBodyRows(context, before, state, index);
    const { style, marked, choices } = options;
    const last = index > 0 && index === trace.states.length - 1 && marked;
    const loop = trace.loop?.back !== undefined && trace.loop.start === index && "the loop begins here";
    const noReturn = choices?.pointOfNoReturn === index && "the last chance";
    const text =
      formatHeading(state.step, style, first) + formatMark(last || loop, style) + formatMark(noReturn, style);
    return [
      { marker: index + 1, lanes: lanes?.drawHeading(index), text },
      ...body,
      ...formatAlternativeRows(index - 1, trace, options),
    ];
  });
}

function formatAlternativeRows(from: number, trace: Trace, { choices, style, full }: TraceOptions): Row[] {
  if (choices === undefined || from < 0) return [];
  return formatAlternativeLines(choices, trace, from, style, full).map((line) => ({ text: `  ${line}` }));
}

function formatMark(text: string | false | undefined, style: Style): string {
  return text ? `   ${style.bad(`← ${text}`)}` : "";
}

function formatFailingRows({ trace, lanes, options }: TraceContext, failing: TraceStep | undefined): Row[] {
  if (failing === undefined) return [];
  const index = trace.states.length;
  const row: Row = { marker: "✗", lanes: lanes?.drawHeading(index), text: formatHeading(failing, options.style) };
  const messages = formatMessageRows(
    [...formatMessages(failing), ...(lanes?.formatSetMessages(index) ?? [])],
    index,
    lanes,
  );
  return [
    row,
    ...formatChoiceRows(failing, options.style),
    ...messages,
    ...formatAlternativeRows(index - 1, trace, options),
  ];
}

function formatMessageRows(lines: readonly string[], index: number, lanes: Lanes | undefined): Row[] {
  return lines.map((line, at) => ({
    lanes: lanes?.drawMessage(index, at),
    text: `  ${line}${lanes?.formatSent(index, at) ?? ""}`,
  }));
}

/** `first`: a description of the state if no step leads to it. */
function formatHeading(step: TraceStep | undefined, style: Style, first = ""): string {
  if (step === undefined) return style.place(first);
  const choices = hasRoom(step) ? formatChoices(step) : "";
  return style.place(formatStep(step)) + style.faint(choices) + formatSentence(step, style.strong);
}

/** If the line of a step would be longer with its choices, they go on the next line. */
const MAX_STEP_WIDTH = 110;

function hasRoom(step: TraceStep): boolean {
  const line = formatStep(step) + formatChoices(step) + formatSentence(step);
  return widthOf(line) <= MAX_STEP_WIDTH;
}

function formatChoiceRows(step: TraceStep | undefined, style: Style): Row[] {
  if (step === undefined || hasRoom(step) || formatChoices(step) === "") return [];
  return [{ text: ` ${style.faint(formatChoices(step))}` }];
}

function formatInitialBody(trace: Trace, state: TraceState, { style, full }: TraceOptions): string[] {
  const lines = (full ? formatFixedLines : formatStateLines)(trace, state.values).map(({ text }) =>
    full ? `  ${text}` : text,
  );
  return [...lines, ...formatShowLines(undefined, state, style)];
}

function formatBodyRows(
  { trace, lanes, options }: TraceContext,
  before: TraceState,
  after: TraceState,
  index: number,
): Row[] {
  const messages = after.step === undefined ? [] : formatMessageLines(trace, before, after, after.step);
  messages.push(...(lanes?.formatSetMessages(index) ?? []));
  const old = lanes === undefined || options.full ? before : lanes.hideSetMessages(index, before, after);
  const rest = formatStepBody(trace, old, after, messages.length > 0, options).map((line) => ({
    text: `  ${line}`,
  }));
  return [...formatChoiceRows(after.step, options.style), ...formatMessageRows(messages, index, lanes), ...rest];
}

/** Formats what a step changed beyond its messages. */
function formatStepBody(
  trace: Trace,
  before: TraceState,
  after: TraceState,
  hasMessageLines: boolean,
  { style, full }: TraceOptions,
): string[] {
  if (full) return [...formatWholeState(trace, before, after, style), ...formatShowLines(undefined, after, style)];
  const lines = describeChanges(trace, before, after, style);
  if (lines.length === 0 && !hasMessageLines && isSameDatum(before.values, after.values))
    lines.push(style.faint("nothing changes"));
  return [...lines, ...formatShowLines(before, after, style)];
}

function formatWholeState(trace: Trace, before: TraceState, after: TraceState, style: Style): string[] {
  return formatFixedLines(trace, after.values, before.values).map(({ text, changed }) =>
    changed ? style.changed(`* ${text}`) : `  ${text}`,
  );
}

type ShowValue = Exclude<Shown, { readonly said: string }>;

/** Formats the values of `show` declarations, and the step of a refined spec. After the first state, only changes. */
export function formatShowLines(before: TraceState | undefined, after: TraceState, style: Style): string[] {
  const abstractStep = after.seen === undefined ? [] : [formatAbstractStepLine(after.seen, style)];
  const valueTexts = after.shows.flatMap(({ name, value }, at) => {
    // Variables of an abstract spec have a dot in their name, and a `show` has none.
    const path = name.includes(".") ? sanitize(name) : `show ${sanitize(name)}`;
    const old = before?.shows[at]?.value;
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
