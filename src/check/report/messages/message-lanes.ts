import { groupBy } from "../../../core/report/plain-data.js";
import { padToWidth, widthOf } from "../../../core/report/printable-text.js";
import type { Style } from "../../../core/report/style.js";
import type { StepAccount } from "../steps/step-account.js";
import { formatTransfer } from "../steps/step-phrases.js";
import { MAX_LANES } from "./diagram-actors.js";
import { type Arrow, type SpaceTimeDiagram, SYSTEM } from "./space-time-diagram.js";
import { type Crash, findCrashes } from "./step-tags.js";

/*
 * The space-time diagram beside the text of a trace: a lane for each participant, with time going down. The line of a
 * step has a dot in the lane of its actor. The line of a message has an arrow: `├─▷` is sent,
 * `├───►│` is received, starting at the lane of the sender, and `├──✗│` is lost. A crash has `╳` for its dot.
 */

/** Columns from one lane to the next. */
const LANE_WIDTH = 4;

/** A brief trace spends up to these columns on having all names in one line. */
const MAX_WIDENING = 8;

/** True if lanes are drawn by default: there are messages between 2 to `MAX_LANES` participants. */
export function hasMessagesBetweenActors({ participants, steps }: SpaceTimeDiagram): boolean {
  const arrows = steps.flatMap((step) => step?.arrows ?? []);
  const mailboxes = new Set(arrows.map(({ mailbox }) => mailbox));
  const isActive = steps.some((step) => step?.actor === SYSTEM);
  const actors = participants.filter((name) => (name !== SYSTEM || isActive) && !mailboxes.has(name));
  return arrows.length > 0 && actors.length > 1 && participants.length <= MAX_LANES;
}

/** The messages of a step with a sentence. */
interface MessageSummary {
  /** The lanes beside the sentence, with the arrow of the received message. */
  readonly heading: string;
  /** The lanes beside the next line, with the arrows of all sent messages. */
  readonly sends: string | undefined;
  readonly texts: readonly string[];
}

export class Lanes {
  readonly width: number;
  /** The names of the participants. */
  readonly head: readonly string[];
  /** The lanes beside a line without a step. */
  readonly idle: string;
  /** A line for each message in transit, unless the last step has just sent it. */
  readonly inTransit: readonly { readonly lanes: string; readonly text: string }[];
  readonly #diagram: SpaceTimeDiagram;
  readonly #crashes: readonly (Crash | undefined)[];
  readonly #style: Style;
  readonly #empty: string;
  readonly #columns: readonly number[];
  /** The sent messages, by `routeOf`. */
  readonly #routes: ReadonlyMap<string, readonly Arrow[]>;

  constructor(diagram: SpaceTimeDiagram, hasInTransitLines: boolean, style: Style, isBrief: boolean) {
    const { participants, steps, inTransit } = diagram;
    this.#diagram = diagram;
    this.#crashes = findCrashes(steps);
    this.#style = style;
    const { head, widths } = layOutNames(participants, isBrief, style);
    this.head = head;
    this.#empty = drawEmptyLanes(widths);
    this.#columns = [...this.#empty].flatMap((sign, column) => (sign === " " ? [] : [column]));
    this.#routes = groupBy(
      steps.flatMap((step) => step?.arrows.filter(isSend) ?? []),
      routeOf,
    );
    this.width = this.#empty.length;
    this.idle = style.faint(this.#empty);
    const earlier = inTransit.filter(({ sent }) => sent !== steps.length);
    this.inTransit = (hasInTransitLines && !isBrief ? earlier : []).map((arrow) => {
      const since = arrow.sent === undefined ? "there from the start" : `sent in step ${arrow.sent - 1}`;
      return { lanes: this.#drawArrows([arrow]), text: `${arrow.message} is in transit in ${arrow.mailbox}, ${since}` };
    });
  }

  /** Undefined if two lines cannot show the arrows. A receipt has no text if its sender sent nothing else that way. */
  summarize(index: number, { participant: actor, messages: arrows }: StepAccount): MessageSummary | undefined {
    const [received, another] = arrows.filter((arrow) => !isSend(arrow));
    if (actor === undefined || another !== undefined || received?.kind === "lose") return undefined;
    const sent = arrows.filter(isSend);
    const equal = groupBy(sent, ({ label, channel, isInVariable }) => (isInVariable ? `${channel} ${label}` : label));
    const texts = [...equal.values()].map((each) => formatTransfer(each[0].label, each));
    const isObvious = received?.sent !== undefined && this.#routes.get(routeOf(received))?.length === 1;
    if (received !== undefined && (received.isInVariable || !isObvious)) {
      const { label, isInVariable } = received;
      const receipt = isInVariable ? formatTransfer(label, [received]) : `receives ${label}`;
      texts.unshift(`${receipt}${this.formatSent(index, arrows.indexOf(received))}`);
    }
    const heading = this.#drawSigns(received === undefined ? [] : [received]).with(
      this.#column(actor),
      this.#signOf(index),
    );
    const sends = sent.length === 0 ? undefined : this.#drawArrows(sent);
    return { heading: heading.join(""), sends, texts };
  }

  /** Returns the lanes beside the step that led to the state with this index, which may be one after the last. */
  drawHeading(index: number): string {
    const step = this.#diagram.steps[index];
    if (step === undefined) return this.idle;
    if (step.actor === undefined) return step.step.kind === "lose" ? this.drawMessages(index, [0]) : this.idle;
    return [...this.#empty].with(this.#column(step.actor), this.#signOf(index)).join("");
  }

  /** Returns the lanes beside some messages of that step, counted from 0. */
  drawMessages(index: number, positions: readonly number[]): string {
    const arrows = positions.flatMap((at) => this.#diagram.steps[index]?.arrows[at] ?? []);
    return arrows.length === 0 ? this.idle : this.#drawArrows(arrows);
  }

  /** Returns the step that sent the message, for the end of its line. */
  formatSent(index: number, at: number): string {
    const arrow = this.#diagram.steps[index]?.arrows[at];
    return arrow?.kind === "send" || arrow?.sent === undefined ? "" : `, sent in step ${arrow.sent - 1}`;
  }

  #signOf(index: number): string {
    return this.#crashes[index] === undefined ? "●" : "╳";
  }

  #drawArrows(arrows: readonly Arrow[]): string {
    return this.#style.place(this.#drawSigns(arrows).join(""));
  }

  #drawSigns(arrows: readonly Arrow[]): string[] {
    const signs = [...this.#empty];
    for (const { kind, from, to } of arrows) {
      const [start, end] = [this.#column(from), this.#column(to)];
      if (start === end) drawToSelf(signs, start, kind);
      else if (kind === "send") drawSend(signs, start, end);
      else drawArrival(signs, start, end, kind);
      if (signs[start - 1] === "─" && signs[start + 1] !== " ") signs[start] = "┼";
    }
    return signs;
  }

  #column(name: string): number {
    return this.#columns[this.#diagram.participants.indexOf(name)] ?? 0;
  }
}

function isSend({ kind }: Arrow): boolean {
  return kind === "send";
}

function routeOf({ from, to }: Arrow): string {
  return `${from} → ${to}`;
}

/** Returns the width of each lane, and one line of names if they are short enough, or else one line for each name. */
function layOutNames(names: readonly string[], mayWiden: boolean, style: Style) {
  const narrow = names.map(() => LANE_WIDTH);
  const wide = names.map((name, at) => Math.max(LANE_WIDTH, at === names.length - 1 ? 0 : widthOf(name) + 1));
  const widening = wide.reduce((sum, width) => sum + width - LANE_WIDTH, 0);
  if (widening <= (mayWiden ? MAX_WIDENING : 0)) {
    const line = names.map((name, at) => padToWidth(name, wide[at] ?? 0)).join("");
    return { head: [style.place(line.trimEnd())], widths: wide };
  }
  const head = names.map((name, at) => style.faint(drawEmptyLanes(narrow.slice(0, at))) + style.place(name));
  return { head, widths: narrow };
}

function drawEmptyLanes(widths: readonly number[]): string {
  return widths.map((width) => "│".padEnd(width)).join("");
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
    signs[column] = signs[column] === "│" ? "┼" : "─";
  signs[start] = isRightwards ? "├" : "┤";
  signs[end + (isRightwards ? -1 : 1)] = kind === "lose" ? "✗" : isRightwards ? "►" : "◄";
}
