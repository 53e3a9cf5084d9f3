import type { Band } from "../../explore/causality/bands.js";
import type { Causality } from "../../explore/causality/causality.js";
import type { Crash } from "../../report/messages/step-tags.js";
import { type Box, type Line, roundCorners } from "../geometry.js";
import type { Text } from "../text.js";
import { fitPlan } from "./fitting.js";
import { findBreaks, type Stretch, withoutGaps } from "./lane-breaks.js";
import type { Extent, Link, Node, Row } from "./parts.js";
import { boxOf } from "./placement.js";
import { footHeightOf, headerOf, LOOP_WIDTH } from "./plan.js";
import type { RowText } from "./row-texts.js";

/*
 * The layout of a space-time diagram, for the explorer and for SVG files: a lane for each participant, a row for each
 * event with its sentence on the right, and a label on each arrow. No label is cut, or touches another label or an
 * event. Bookkeeping folds until the diagram fits its room. If that is not enough, the diagram grows.
 */

export interface Story {
  readonly causality: Causality;
  /** One for each event. */
  readonly sentences: readonly string[];
  /** Index of the state before the first event. Default 0. */
  readonly first?: number | undefined;
  /** True if the first state need not be reachable. */
  readonly isArbitrary?: boolean | undefined;
  /** Number of states of the whole trace, if the events are a part of it. */
  readonly states?: number | undefined;
  /** Index of the state to which the last event returns. */
  readonly loop?: number | undefined;
  /** True if the behaviour stays in its last state for ever. */
  readonly stays?: boolean | undefined;
  /** What goes wrong at the end: `IC2 is violated`. */
  readonly failure?: string | undefined;
  /** Why the claim is false: `P(1) at cs and P(2) at cs`. */
  readonly reason?: string | undefined;
  /** Their states count from `first`. */
  readonly bands?: readonly Band[] | undefined;
  /** The states after a rare action or a change of a cause, counted from `first`. Their rows never fold. */
  readonly decisive?: readonly number[] | undefined;
  /** For each event, its tags: `crash`, the names of its branches, its mark. */
  readonly marks?: readonly (string | undefined)[] | undefined;
  readonly crashes?: readonly (Crash | undefined)[] | undefined;
  /** For each event, the parts of the claim that it changes: `charges = 2`. */
  readonly changes?: readonly (readonly string[])[] | undefined;
  /** For each event, all its messages, reads and assignments. */
  readonly details?: readonly (readonly string[])[] | undefined;
  /** The locals of processes, as effects name them. A row that is too short omits them before shared variables. */
  readonly locals?: readonly string[] | undefined;
  /** For each column, the index of its colour. Default: that of the column. */
  readonly colours?: readonly number[] | undefined;
  /** The labels of all messages that are to be told apart. Default: those of this story. */
  readonly contents?: readonly string[] | undefined;
  /** A column that gets a tinted ground. */
  readonly highlighted?: number | undefined;
}

/** The size that the diagram fills if it can. It never shrinks below what it needs. */
export interface Room {
  readonly width: number;
  /** Without it, the rows are as low as possible, and none folds. */
  readonly height?: number | undefined;
  /** The least extents of the rows, to align two diagrams. With them, no row folds. */
  readonly rows?: readonly (Extent | undefined)[] | undefined;
  /** True if the rows have numbers but no texts. */
  readonly isBare?: boolean | undefined;
  /** True if the numbers of bare rows are left of the lanes, where a diagram that is too wide still shows them. */
  readonly hasNumbersFirst?: boolean | undefined;
  /** True if all rows have the smallest font, long sentences are cut, and the arrows of a broadcast share one label. */
  readonly isTight?: boolean | undefined;
}

export interface PlacedLabel {
  readonly box: Box;
  readonly text: Text;
}

export interface PlacedRow extends Row, RowText {}

export interface PlacedNode extends PlacedLabel, Pick<Node, "kind"> {
  readonly colour: number;
}

export interface PlacedBand extends Pick<Row, "top" | "bottom">, Pick<Band, "isFault"> {
  readonly x: number;
  readonly colour: number;
}

export interface PlacedArrow extends Pick<Link, "style" | "tone"> {
  /** The parts of its line that no label or event covers. */
  readonly pieces: readonly Line[];
  readonly label: PlacedLabel;
}

interface PlacedColumn {
  readonly x: number;
  readonly colour: number;
  readonly isHighlighted: boolean;
  /** The pieces of its line between crashes. */
  readonly pieces: readonly Stretch[];
  readonly name: PlacedLabel;
  readonly label: PlacedLabel;
}

/** The header has coordinates of its own, so that it can stay in place while the rows scroll. */
export interface Layout {
  readonly width: number;
  readonly height: number;
  readonly headerHeight: number;
  readonly columns: readonly PlacedColumn[];
  /** The x at which the lanes end, and that at which the numbers end and the sentences begin. */
  readonly numbersX: number;
  readonly sentencesX: number;
  /** The first is that of the state before the first event. */
  readonly rows: readonly PlacedRow[];
  /** One for each row after the first. */
  readonly events: readonly PlacedNode[];
  /** The labels of bands that begin without a step of their participant. */
  readonly tags: readonly PlacedNode[];
  readonly bands: readonly PlacedBand[];
  readonly arrows: readonly PlacedArrow[];
  /** At the foot of the lanes: what deadlocked or starving participants wait for. */
  readonly waits: readonly PlacedLabel[];
  readonly loop: Line | undefined;
  readonly isFailure: boolean;
}

/** `opened`: an event that does not fold. */
export function layOut(story: Story, room: Room, opened = -1): Layout {
  const { plan, placement } = fitPlan(story, room, opened);
  const { parts, texts, lanes, width, numbersX, sentencesX } = plan;
  const { nameHeight, headerHeight } = headerOf(parts);
  const foot = placement.rows.at(-1)?.bottom ?? 0;
  const height = foot + footHeightOf(parts);
  const rows = placement.rows.flatMap((row, at) =>
    texts[at] ? [{ ...row, ...texts[at], bottom: row.bottom === foot ? height : row.bottom }] : [],
  );
  const colourOf = (column: number): number => story.colours?.[column] ?? column;
  const waits = parts.headers.flatMap(({ wait: { text, width, height } }, column) =>
    width === 0 ? [] : [{ text, box: { x: lanes[column] ?? 0, y: foot + height / 2, width, height } }],
  );
  const boxes = rows.slice(1).flatMap(({ first, last, y }, at) => {
    const half = (parts.events[at + 1]?.height ?? 0) / 2;
    return Array.from({ length: last - first + 1 }, () => ({ top: y - half, bottom: y + half }));
  });
  const breaks = lanes.map((_, column) => findBreaks(story, column, boxes));
  const columns = parts.headers.map(({ name, label }, column) => {
    const x = lanes[column] ?? 0;
    return {
      x,
      pieces: withoutGaps({ top: 0, bottom: height }, breaks[column] ?? []),
      colour: colourOf(column),
      isHighlighted: column === story.highlighted,
      name: { text: name, box: { x, y: nameHeight - 2 - name.height / 2, width: name.width, height: name.height } },
      label: {
        text: label.text,
        box: { x, y: nameHeight + label.height / 2, width: label.width, height: label.height },
      },
    };
  });
  const placeNode = (node: Node, row: number): PlacedNode => {
    const { kind, text, column } = node;
    return { kind, text, colour: colourOf(column), box: boxOf(node, lanes, rows[row]?.y ?? 0) };
  };
  const yOfState = new Map(rows.map(({ last, y }) => [last + 1, y]));
  return {
    width,
    height,
    headerHeight,
    columns,
    numbersX,
    sentencesX,
    rows,
    events: parts.events.flatMap((node, row) => (node ? [placeNode(node, row)] : [])),
    tags: parts.tags.flatMap((nodes, row) => nodes.map((node) => placeNode(node, row))),
    bands: (story.bands ?? []).flatMap(({ column, from, to = -1, isFault }) => {
      const whole = { top: from === 0 && !isFault ? 0 : (yOfState.get(from) ?? 0), bottom: yOfState.get(to) ?? foot };
      const look = { x: lanes[column] ?? 0, colour: colourOf(column), isFault };
      return withoutGaps(whole, breaks[column] ?? []).map((piece) => ({ ...piece, ...look }));
    }),
    arrows: placement.finish().map(({ link: { style, tone, label }, pieces, label: box }) => {
      return { style, tone, pieces, label: { box, text: label.text } };
    }),
    waits,
    loop: loopOf(story, rows),
    isFailure: story.failure !== undefined,
  };
}

/** Returns the arrow from the last row back to that of the state to which it returns. */
function loopOf({ loop, first = 0 }: Story, rows: readonly PlacedRow[]): Line | undefined {
  if (loop === undefined) return undefined;
  const [from, to] = [rows.at(-1)?.y ?? 0, rows.find(({ last }) => last + 1 >= loop - first)?.y ?? 0];
  const [inner, outer] = [LOOP_WIDTH - 2, 3];
  const corners = [
    { x: inner, y: from },
    { x: outer, y: from },
    { x: outer, y: to },
    { x: inner, y: to },
  ];
  return roundCorners(corners, 6);
}
