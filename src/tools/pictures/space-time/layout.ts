import type { Crash } from "../../../check/report/messages/step-tags.js";
import type { Phrase } from "../../../check/report/steps/step-phrases.js";
import type { Rise } from "../../../core/contracts/result.js";
import type { Band } from "../../stepping/causality/bands.js";
import type { CausalArrow, Causality } from "../../stepping/causality/causality.js";
import { type Box, type Line, roundCorners } from "../geometry.js";
import { type Text, wrap } from "../text.js";
import { findBreaks, type Stretch, withoutGaps } from "./lane-breaks.js";
import { arrangeNarrow } from "./narrow-form.js";
import type { Extent, Link, Node, Row } from "./parts.js";
import { LOOP_WIDTH } from "./plan.js";
import { colourOf, FACT, type RowText } from "./row-texts.js";
import { arrangeScrolling, arrangeWide } from "./wide-form.js";

/*
 * The layout of a space-time diagram, for the explorer and for SVG files: a lane for each participant, and a row for
 * each event with its words on the right. The words are fixed, and the lanes give way: a diagram has the wide form if
 * all of that fits its room. Otherwise it has the narrow form, which grows downwards.
 */

export type Form = "wide" | "narrow";

/** One thing that a step did. */
export interface Fact extends Pick<Phrase, "kind" | "text"> {
  /** True if the wide form has a label in its place, on an arrow or a lane. */
  readonly hasLabel: boolean;
  /** True if it changes a part of the claim. */
  readonly isOfClaim: boolean;
}

export interface DrawnArrow extends CausalArrow {
  /** Present for a write on its way to memory. */
  readonly isWrite?: true;
}

export interface Story {
  readonly causality: Omit<Causality, "arrows"> & { readonly arrows: readonly DrawnArrow[] };
  /** The name of the column whose blocked step is nearest to being enabled. Its waits come first. */
  readonly nearest?: string | undefined;
  /** One for each event. */
  readonly sentences: readonly string[];
  readonly facts?: readonly (readonly Fact[])[] | undefined;
  /** For each row, the `refused` lines of a run that follow it. */
  readonly refused?: readonly (readonly string[] | undefined)[] | undefined;
  /** For each row, true if it is a tick that the next row includes. It then has no height. */
  readonly merged?: readonly boolean[] | undefined;
  /** Index of the state before the first event. Default 0. */
  readonly first?: number | undefined;
  /** The sentence of that state. */
  readonly start?: string | undefined;
  /** Number of states of the whole trace, if the events are a part of it. */
  readonly states?: number | undefined;
  /** Index of the state to which the last event returns. */
  readonly loop?: number | undefined;
  /** Present if that event leads to a state like it, with higher numbers. */
  readonly rises?: readonly Rise[] | undefined;
  /** True if the behaviour stays in its last state for ever. */
  readonly stays?: boolean | undefined;
  /** What goes wrong at the end: `IC2 is violated`. */
  readonly failure?: string | undefined;
  /** Why the claim is false: `P(1) at cs and P(2) at cs`. */
  readonly reason?: string | undefined;
  /** Their states count from `first`. */
  readonly bands?: readonly Band[] | undefined;
  /** For each event, its tags: `crash`, the names of its branches, its mark. */
  readonly marks?: readonly (string | undefined)[] | undefined;
  readonly crashes?: readonly (Crash | undefined)[] | undefined;
  /** For each event, the parts of the claim that it changes, and that no fact names: `chosen(red) is true`. */
  readonly changes?: readonly (readonly string[])[] | undefined;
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
  /** Without it, the rows are as low as possible. */
  readonly height?: number | undefined;
  /** The least extents of the rows, to align two diagrams. */
  readonly rows?: readonly (Extent | undefined)[] | undefined;
  /** True if the rows of the wide form may be as close as the lines of a paragraph. */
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

export interface PlacedArrow extends Pick<Link, "style" | "tone">, Pick<CausalArrow, "from" | "to"> {
  /** The parts of its line that no label or event covers. */
  readonly pieces: readonly Line[];
  readonly label: PlacedLabel;
}

interface Header {
  readonly x: number;
  readonly name: PlacedLabel;
  /** In degrees. A slanted name begins at the centre of its box. */
  readonly slant: number;
  readonly label: PlacedLabel;
}

interface PlacedColumn extends Header {
  readonly colour: number;
  readonly isHighlighted: boolean;
  /** The pieces of its line between crashes. */
  readonly pieces: readonly Stretch[];
}

/** What the forms place in different ways. */
export interface Arrangement {
  readonly form: Form;
  readonly width: number;
  /** The header has coordinates of its own, so that it can stay in place while the rows scroll. */
  readonly headerHeight: number;
  readonly headers: readonly Header[];
  /** The x at which the lanes end, and that at which the numbers end and the sentences begin. */
  readonly numbersX: number;
  readonly sentencesX: number;
  /** The first is that of the state before the first event. */
  readonly rows: readonly PlacedRow[];
  /** One for each row after the first. */
  readonly events: readonly PlacedNode[];
  /** The labels of bands that begin without a step of their participant. */
  readonly tags: readonly PlacedNode[];
  readonly arrows: readonly PlacedArrow[];
}

export interface Layout extends Omit<Arrangement, "headers"> {
  readonly height: number;
  readonly columns: readonly PlacedColumn[];
  readonly bands: readonly PlacedBand[];
  readonly loop: Line | undefined;
  /** On that arrow, if the loop rises: `+1`. */
  readonly loopLabel: PlacedLabel | undefined;
  readonly isFailure: boolean;
}

/** `widest`: the form that is tried first. */
export function layOut(story: Story, room: Room, widest: Form = "wide"): Layout {
  return complete(story, (widest === "wide" && arrangeWide(story, room)) || arrangeNarrow(story, room));
}

/** Adds what both forms place alike. */
function complete(story: Story, { headers, ...arrangement }: Arrangement): Layout {
  const { rows, events } = arrangement;
  const height = rows.at(-1)?.bottom ?? 0;
  const boxes = events.map(({ box }) => ({ top: box.y - box.height / 2, bottom: box.y + box.height / 2 }));
  const breaks = headers.map((_, column) => findBreaks(story, column, boxes));
  // A narrow lane has no box to say what a band means. Only a `show` says it in the row.
  const hasLabels = arrangement.form === "wide" || story.causality.columnLabels !== undefined;
  const bands = story.bands?.filter(({ isFault }) => isFault || hasLabels) ?? [];
  return {
    ...arrangement,
    height,
    columns: headers.map((header, column) => ({
      ...header,
      pieces: withoutGaps({ top: 0, bottom: height }, breaks[column] ?? []),
      colour: colourOf(story, column),
      isHighlighted: column === story.highlighted,
    })),
    bands: bands.flatMap(({ column, from, to = -1, isFault }) => {
      const whole = { top: from === 0 && !isFault ? 0 : (rows[from]?.y ?? 0), bottom: rows[to]?.y ?? height };
      const look = { x: headers[column]?.x ?? 0, colour: colourOf(story, column), isFault };
      return withoutGaps(whole, breaks[column] ?? []).map((piece) => ({ ...piece, ...look }));
    }),
    loop: loopOf(story, rows),
    loopLabel: loopLabelOf(story, rows),
    isFailure: story.failure !== undefined,
  };
}

/** A wide form that scrolls is at most this many times as high as the narrow form, and as its window. */
const [MAX_OF_NARROW, MAX_OF_WINDOW] = [1.3, 2];

/** So few columns keep the wide form at any height, in a window that is wider than a phone. */
const [FEW_COLUMNS, PHONE_WIDTH] = [4, 480];

/** Lays out a diagram that can scroll. With many columns, it takes the narrow form if that is much shorter. */
export function layOutInWindow(story: Story, room: Room): Layout {
  const plain = layOut(story, room);
  if (plain.form === "wide" || room.height === undefined) return plain;
  const heightOf = ({ headerHeight, rows }: Omit<Arrangement, "headers">) => headerHeight + (rows.at(-1)?.bottom ?? 0);
  const tight = arrangeWide(story, { ...room, isTight: true });
  if (tight !== undefined) return complete(story, tight);
  const isRoomy = story.causality.columns.length <= FEW_COLUMNS && room.width > PHONE_WIDTH;
  const scrolling = isRoomy ? arrangeScrolling(story, room) : undefined;
  if (scrolling !== undefined) return complete(story, scrolling);
  const limit = Math.min(MAX_OF_NARROW * heightOf(plain), MAX_OF_WINDOW * room.height);
  if (story.sentences.length * FACT.lineHeight > limit) return plain;
  const lowest = arrangeWide(story, { width: room.width, isTight: true });
  return lowest !== undefined && heightOf(lowest) <= limit ? complete(story, lowest) : plain;
}

/** Returns the arrow from the last row back to that of the state to which it returns. */
function loopOf({ loop, first = 0 }: Story, rows: readonly PlacedRow[]): Line | undefined {
  if (loop === undefined) return undefined;
  const [from, to] = [rows.at(-1)?.y ?? 0, rows[Math.max(0, loop - first)]?.y ?? 0];
  const [inner, outer] = [LOOP_WIDTH - 2, 3];
  const corners = [
    { x: inner, y: from },
    { x: outer, y: from },
    { x: outer, y: to },
    { x: inner, y: to },
  ];
  return roundCorners(corners, 6);
}

/** The row has the amounts if there are several, or if the arrow has no room for one. */
function loopLabelOf({ loop = 0, first = 0, rises }: Story, rows: readonly PlacedRow[]): PlacedLabel | undefined {
  if (rises === undefined) return undefined;
  const [rise, other] = rises;
  const text = wrap([rise && !other && rise.by < 10 ? `+${rise.by}` : "+"], FACT, Infinity);
  const y = ((rows.at(-1)?.y ?? 0) + (rows[Math.max(0, loop - first)]?.y ?? 0)) / 2;
  return { text, box: { x: LOOP_WIDTH / 2 + 2, y, width: text.width, height: text.height } };
}
