import type { CausalArrow, Causality } from "../../explore/causality/causality.js";
import type { Box, Line, Size } from "../geometry.js";
import { type Font, type Text, wrap, wrapEvenly } from "../text.js";

/* The parts of a space-time diagram with their sizes, before they have a place. Row 0 is that of the first state. */

const NAME: Font = { size: 14, lineHeight: 18, isBold: true };
const LABEL: Font = { size: 12, lineHeight: 15, isBold: false };
const DOT = 12;
/** How far before the lane of its receiver a message is lost. */
const LOSS_OFFSET = 18;

/** A text with the size of the box around it. */
export interface Label extends Size {
  readonly text: Text;
}

export type ArrowStyle = "message" | "in transit" | "lost" | "variable" | NonNullable<CausalArrow["access"]>;

export interface Link {
  readonly style: ArrowStyle;
  readonly fromRow: number;
  /** Undefined for a message in transit. */
  readonly toRow: number | undefined;
  readonly fromColumn: number;
  readonly toColumn: number;
  /** 1 if it leaves its column to the right, as a message to oneself does. */
  readonly side: 1 | -1;
  readonly label: Label;
}

/** An event: a dot, a box around its labels, or the cross of a loss. */
export interface Mark extends Label {
  readonly column: number;
  /** Of its centre from the lane. */
  readonly offset: number;
}

export interface Parts {
  readonly headers: readonly { readonly name: Text; readonly label: Label; readonly wait: Label }[];
  /** By row; undefined in row 0. */
  readonly marks: readonly (Mark | undefined)[];
  readonly links: readonly Link[];
}

/** The height that a row needs above and below its event. */
export interface Extent {
  above: number;
  below: number;
}

export interface Row {
  readonly top: number;
  /** Of its event. */
  readonly y: number;
  readonly bottom: number;
}

/** The place of an arrow. Its line joins the centres of its events, and passes through its label. */
export interface Route {
  readonly line: Line;
  readonly label: Box;
}

export interface Routing {
  readonly rows: readonly Row[];
  /** One for each link. */
  readonly routes: readonly Route[];
}

/** A way to draw the arrows. */
export interface Router {
  /** The least distances from the left edge to the first lane, from lane to lane, and on to the right edge. */
  readonly gaps: readonly number[];
  /** `lanes`: the x of each. `stack` places rows that need these extents for arrows. Returns undefined if it fails. */
  route(lanes: readonly number[], stack: (extents: readonly Extent[]) => readonly Row[]): Routing | undefined;
}

/** `width`: that at which labels wrap. */
export function measureParts({ columns, columnLabels, waits, events, arrows }: Causality, width: number): Parts {
  const links = arrows.map((arrow): Link => {
    const { from, to, fromColumn, toColumn } = arrow;
    return {
      style: styleOf(arrow),
      fromRow: (from ?? -1) + 1,
      toRow: to === undefined ? undefined : to + 1,
      fromColumn,
      toColumn,
      side: toColumn < fromColumn ? -1 : 1,
      label: labelOf([arrow.label ?? arrow.text], width, 4, 1),
    };
  });
  const marks = events.map(({ column, isLoss, labels = [] }, event): Mark => {
    const label = labelOf(isLoss ? [] : labels, 0.75 * width, 6, 2);
    const lost = isLoss ? links.find(({ toRow }) => toRow === event + 1) : undefined;
    const offset = lost === undefined ? 0 : LOSS_OFFSET * (lost.fromColumn < column ? -1 : 1);
    return { ...label, width: label.width || DOT, height: label.height || DOT, column, offset };
  });
  const headers = columns.map((name, column) => ({
    name: wrap([name], NAME, width),
    label: labelOf(columnLabels?.[column] ?? [], 0.75 * width, 6, 2),
    wait: labelOf(waits?.[column] ?? [], 0.75 * width, 5, 2),
  }));
  return { headers, marks: [undefined, ...marks], links };
}

export function styleOf({ kind, access }: CausalArrow): ArrowStyle {
  return kind === "received" ? "message" : kind === "variable" ? (access ?? kind) : kind;
}

function labelOf(paragraphs: readonly string[], width: number, padX: number, padY: number): Label {
  const text = wrapEvenly(paragraphs, LABEL, width);
  if (text.lines.length === 0) return { text, width: 0, height: 0 };
  return { text, width: text.width + 2 * padX, height: text.height + 2 * padY };
}

/** Returns the index into `Router.gaps` of the gap through which a link reaches its column. */
export function lastGapOf({ fromColumn, toColumn }: Link): number {
  return fromColumn < toColumn ? toColumn : toColumn + 1;
}

/** Returns for each column how far its events reach from its lane. */
export function halfWidthsOf({ headers, marks }: Parts): readonly number[] {
  const halves = headers.map(() => DOT / 2);
  for (const mark of marks)
    if (mark) halves[mark.column] = Math.max(halves[mark.column] ?? 0, mark.width / 2 + Math.abs(mark.offset));
  return halves;
}

/** Returns the box of the event in a row. In row 0 it is a point on the lane of `column`. */
export function boxAt({ marks }: Parts, lanes: readonly number[], rows: readonly Row[], row: number, column = 0): Box {
  const { width = 0, height = 0, offset = 0, column: own = column } = marks[row] ?? {};
  return { x: (lanes[own] ?? 0) + offset, y: rows[row]?.y ?? 0, width, height };
}
