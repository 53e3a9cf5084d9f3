import type { Trace, TraceState, TraceStep } from "../../engine/result.js";
import { padToWidth, widthOf } from "../printable-text.js";
import type { Style } from "../style.js";
import { type Arrow, drawSpaceTime, type SpaceTimeDiagram, SYSTEM } from "./space-time-diagram.js";

/*
 * The space-time diagram beside the text of a trace: a lane for each participant, with time going down. The line of a
 * step has a dot in the lane of its actor. The line of a message has an arrow: `├─▷` is sent,
 * `├───►│` is received, starting at the lane of the sender, and `├──✗│` is lost.
 */

/** Columns from one lane to the next. */
const LANE_WIDTH = 4;

/** More lanes are drawn only on request. */
const MAX_LANES = 10;

/**
 * Returns the lanes of a trace, or undefined if none are drawn. By default, they are drawn if there are messages
 * between 2 to `MAX_LANES` participants. `isWanted` overrides this.
 */
export function lanesOf(
  trace: Trace,
  failing: TraceStep | undefined,
  isWanted: boolean | undefined,
  style: Style,
): Lanes | undefined {
  if (isWanted === false) return undefined;
  const diagram = drawSpaceTime(trace, failing);
  if (isWanted === undefined && !hasMessagesBetweenActors(diagram)) return undefined;
  return new Lanes(diagram, trace.loop === undefined && failing === undefined, style);
}

function hasMessagesBetweenActors({ participants, steps }: SpaceTimeDiagram): boolean {
  const arrows = steps.flatMap((step) => step?.arrows ?? []);
  const mailboxes = new Set(arrows.map(({ mailbox }) => mailbox));
  const actors = participants.filter((name) => name !== SYSTEM && !mailboxes.has(name));
  return arrows.length > 0 && actors.length > 1 && participants.length <= MAX_LANES;
}

export class Lanes {
  /** The names of the participants. */
  readonly head: readonly string[];
  /** The lanes beside a line without a step. */
  readonly idle: string;
  /** A line for each message that is neither received nor lost. */
  readonly inTransit: readonly { readonly lanes: string; readonly text: string }[];
  readonly #diagram: SpaceTimeDiagram;
  readonly #style: Style;

  constructor(diagram: SpaceTimeDiagram, hasInTransitLines: boolean, style: Style) {
    this.#diagram = diagram;
    this.#style = style;
    this.head = formatHeadLines(diagram.participants, style);
    this.idle = style.faint(drawEmptyLanes(diagram.participants.length).join(""));
    this.inTransit = diagram.inTransit.flatMap((arrow) => {
      if (!hasInTransitLines) return [];
      const since = arrow.sent === undefined ? "there from the start" : `sent at ${arrow.sent}`;
      return [{ lanes: this.#drawArrow(arrow), text: `${arrow.message} is in transit to ${arrow.mailbox}, ${since}` }];
    });
  }

  /** Returns the lanes beside the step that led to the state with this index, which may be one after the last. */
  drawHeading(index: number): string {
    const step = this.#diagram.steps[index];
    if (step === undefined) return this.idle;
    if (step.actor === undefined) return step.step.kind === "lose" ? this.drawMessage(index, 0) : this.idle;
    const signs = drawEmptyLanes(this.#diagram.participants.length);
    signs[this.#column(step.actor)] = "●";
    return signs.join("");
  }

  /** Returns a line for each message in a variable that this step sends, receives or loses. */
  formatSetMessages(index: number): string[] {
    const { step, arrows = [] } = this.#diagram.steps[index] ?? {};
    return arrows.slice(step?.messages.length).map(({ kind, message, mailbox, isKept }) => {
      if (kind === "send") return `sends ${message} to ${mailbox}`;
      return `${kind}s ${message} from ${mailbox}${isKept ? ", which keeps a copy" : ""}`;
    });
  }

  /** Returns the state before a step, without the differences that the lines of `formatSetMessages` show. */
  hideSetMessages(index: number, before: TraceState, after: TraceState): TraceState {
    const { steps, slots } = this.#diagram;
    if (steps[index]?.arrows.length === steps[index]?.step.messages.length) return before;
    const values = before.values.map((value, slot) => (slots.includes(slot) ? (after.values[slot] ?? null) : value));
    return { ...before, values };
  }

  /** Returns the lanes beside a message of that step, counted from 0. */
  drawMessage(index: number, at: number): string {
    const arrow = this.#diagram.steps[index]?.arrows[at];
    return arrow === undefined ? this.idle : this.#drawArrow(arrow);
  }

  /** Returns the step that sent the message, for the end of its line. */
  formatSent(index: number, at: number): string {
    const arrow = this.#diagram.steps[index]?.arrows[at];
    return arrow?.kind === "send" || arrow?.sent === undefined ? "" : `, sent at ${arrow.sent}`;
  }

  #drawArrow({ kind, from, to }: Arrow): string {
    const signs = drawEmptyLanes(this.#diagram.participants.length);
    const [start, end] = [this.#column(from), this.#column(to)];
    if (start === end) drawToSelf(signs, start, kind);
    else if (kind === "send") drawSend(signs, start, end);
    else drawArrival(signs, start, end, kind);
    return this.#style.place(signs.join(""));
  }

  #column(name: string): number {
    return this.#diagram.participants.indexOf(name) * LANE_WIDTH;
  }
}

/** Returns one line if the names are short enough, and otherwise one line for each name. */
function formatHeadLines(names: readonly string[], style: Style): string[] {
  if (names.every((name) => widthOf(name) < LANE_WIDTH)) {
    return [
      style.place(
        names
          .map((name) => padToWidth(name, LANE_WIDTH))
          .join("")
          .trimEnd(),
      ),
    ];
  }
  return names.map((name, at) => style.faint(drawEmptyLanes(at).join("")) + style.place(name));
}

function drawEmptyLanes(lanes: number): string[] {
  return Array.from({ length: lanes * LANE_WIDTH }, (_, column) => (column % LANE_WIDTH === 0 ? "│" : " "));
}

function drawToSelf(signs: string[], column: number, kind: Arrow["kind"]): void {
  signs[column] = "├";
  signs[column + 1] = kind === "send" ? "╮" : kind === "lose" ? "✗" : "◄";
  if (kind === "receive") signs[column + 2] = "╯";
}

function drawSend(signs: string[], start: number, end: number): void {
  const isRightwards = end > start;
  signs[start] = isRightwards ? "├" : "┤";
  signs[start + (isRightwards ? 1 : -1)] = "─";
  signs[start + (isRightwards ? 2 : -2)] = isRightwards ? "▷" : "◁";
}

function drawArrival(signs: string[], start: number, end: number, kind: Arrow["kind"]): void {
  const isRightwards = end > start;
  for (let column = Math.min(start, end) + 1; column < Math.max(start, end); column++)
    signs[column] = column % LANE_WIDTH === 0 ? "┼" : "─";
  signs[start] = isRightwards ? "├" : "┤";
  signs[end + (isRightwards ? -1 : 1)] = kind === "lose" ? "✗" : isRightwards ? "►" : "◄";
}
