import type { History, HistoryCall } from "../../../core/contracts/history.js";
import { groupBy } from "../../../core/report/plain-data.js";
import { widthOf } from "../../../core/report/printable-text.js";
import { formatCaller, formatInvocation, formatResponse } from "./phrases.js";

/*
 * Places the calls of a history as bars, as in Herlihy and Wing, "Linearizability" (1990), figure 1. All positions are
 * columns of a font of fixed width.
 *
 * Each start and end of a call has its own column, in the order of the trace. So two bars share a column exactly if
 * their calls overlap. Lengths mean nothing. A history that is too wide continues in another section below.
 */

export interface Section {
  /** The steps in which calls start or end. */
  readonly ticks: readonly { readonly x: number; readonly step: number }[];
  readonly rows: readonly { readonly name: string; readonly bars: readonly Bar[] }[];
  readonly width: number;
}

/** The part of a call in one section. */
export interface Bar {
  readonly call: HistoryCall;
  /** It begins `INSET` columns after `left`. */
  readonly label: string;
  readonly left: number;
  readonly right: number;
  /** False if the call starts in an earlier section. */
  readonly hasStart: boolean;
  readonly end: "returned" | "unexplained" | "endless" | "continued";
  readonly dashedFrom: number | undefined;
  /** The column of the crash or the pending result. The status of the call begins `INSET` columns after it. */
  readonly abandonedAt: number | undefined;
}

export const INSET = 2;
export const AXIS_NAME = "step";
/** Columns of a bar besides its text. */
const PADDING = INSET + 2;
const MAX_LABEL = 44;
/** A label leaves these columns for the ends of its bar, and for the status of an abandoned call. */
const RESERVE = 18;

interface Event {
  readonly call: HistoryCall;
  readonly step: number;
  readonly isStart: boolean;
}

/** The calls that continue from earlier sections. The value is true for one that is already abandoned. */
type Running = ReadonlyMap<HistoryCall, boolean>;

interface Frame {
  /** The first column after the names. */
  readonly left: number;
  readonly nameWidth: number;
  readonly labels: ReadonlyMap<HistoryCall, string>;
  readonly lastEvent: Event | undefined;
}

/** Returns sections of at most `width` columns, if that is 45 or more. `first` is the number of the first state. */
export function layOutHistory({ calls }: History, width: number, first = 0): readonly Section[] {
  // The sort is stable, so a return precedes a call in the same step.
  const events = calls.flatMap((call) => eventsOf(call, first)).sort((one, other) => one.step - other.step);
  const longest = calls.reduce((most, call) => Math.max(most, widthOf(formatCaller(call))), 0);
  const nameWidth = Math.max(AXIS_NAME.length, Math.min(longest, Math.floor(width / 4)));
  const left = nameWidth + 2;
  const labelWidth = Math.min(MAX_LABEL, width - left - RESERVE);
  const labels = new Map(calls.map((call) => [call, labelOf(call, labelWidth)]));
  const frame = { left, nameWidth, labels, lastEvent: events.at(-1) };
  const sections: Section[] = [];
  const running = new Map<HistoryCall, boolean>();
  while (events.length > 0) {
    let count = 1;
    while (count < events.length && place(events.slice(0, count + 1), running, frame).width <= width) count++;
    const own = events.splice(0, count);
    sections.push(place(own, running, frame));
    for (const { call, isStart } of own) {
      if (isStart || isAbandoned(call)) running.set(call, !isStart);
      else running.delete(call);
    }
  }
  return sections;
}

function isAbandoned({ status }: HistoryCall): boolean {
  return status === "crashed" || status === "pending";
}

function eventsOf(call: HistoryCall, first: number): Event[] {
  const start = { call, step: first + (call.steps[0] ?? 0), isStart: true };
  return call.status === "open" ? [start] : [start, { call, step: first + (call.steps.at(-1) ?? 0), isStart: false }];
}

/** Puts each event as far left as the texts before it allow. */
function place(events: readonly Event[], running: Running, frame: Frame): Section {
  const bars = new Map<HistoryCall, Bar>();
  for (const [call, isDashed] of running)
    bars.set(call, { ...startBar(call, frame.left, frame, isDashed), hasStart: false });
  let free = frame.left + (running.size === 0 ? 0 : INSET);
  const ticks = events.map(({ call, step }) => {
    const bar = bars.get(call);
    const x = Math.max(free, bar?.right ?? 0);
    bars.set(call, bar === undefined ? startBar(call, x, frame) : endBar(bar, x));
    free = x + Math.max(3, String(step).length + 1);
    return { x, step };
  });
  const edge = Math.max(free - 1, ...[...bars.values()].map(({ right }) => right));
  const end = events.at(-1) === frame.lastEvent ? "endless" : "continued";
  const whole = [...bars.values()].map((bar): Bar => (bar.end === "continued" ? { ...bar, right: edge, end } : bar));
  return { ticks, rows: rowsOf(whole, frame.nameWidth), width: edge + 1 };
}

function startBar(call: HistoryCall, left: number, { labels }: Frame, isDashed = false): Bar {
  const label = labels.get(call) ?? "";
  const right = left + widthOf(label) + PADDING;
  const dashedFrom = isDashed || call.status === "open" ? left : undefined;
  return { call, label, left, right, hasStart: true, end: "continued", dashedFrom, abandonedAt: undefined };
}

function endBar(bar: Bar, x: number): Bar {
  const { status } = bar.call;
  if (status === "returned" || status === "unexplained") return { ...bar, right: x, end: status };
  return { ...bar, right: x + status.length + PADDING, dashedFrom: x, abandonedAt: x };
}

/** An abandoned call has its own row, because it overlaps the later calls of its process. */
function rowsOf(bars: readonly Bar[], nameWidth: number): Section["rows"] {
  const groups = groupBy(bars, (bar) => (isAbandoned(bar.call) ? String(bars.indexOf(bar)) : formatCaller(bar.call)));
  return [...groups.values()]
    .map((own) => ({ name: formatCaller(own[0].call), bars: own }))
    .sort((one, other) => one.name.localeCompare(other.name, "en", { numeric: true }))
    .map((row) => ({ ...row, name: shorten(row.name, nameWidth) }));
}

function labelOf(call: HistoryCall, width: number): string {
  const invocation = formatInvocation(call);
  const response = shorten(formatResponse(call), Math.max(width / 2, width - widthOf(invocation)));
  return shorten(invocation, width - widthOf(response)) + response;
}

/** Leaves out the middle, because members of a process and versions of a log differ at their ends. */
function shorten(text: string, width: number): string {
  if (widthOf(text) <= width) return text;
  const characters = [...text];
  const keep = (count: number) => `${characters.slice(0, count).join("")}…${characters.slice(-count).join("")}`;
  let count = Math.floor(width / 2);
  while (count > 1 && widthOf(keep(count)) > width) count--;
  return keep(count);
}
