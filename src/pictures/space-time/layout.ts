import type { Band } from "../../explore/causality/bands.js";
import type { Causality } from "../../explore/causality/causality.js";
import { type Box, type Line, roundCorners } from "../geometry.js";
import { type Text, wrap } from "../text.js";
import { type Fold, findFolds, groupRows } from "./folds.js";
import { type Extent, gapsOf, type Link, measureParts, type Node, type Parts, type Row } from "./parts.js";
import { boxOf, type Placement, place } from "./placement.js";
import { measureRows, numberOf, type RowText, SENTENCE } from "./row-texts.js";

/*
 * The layout of a space-time diagram, for the explorer and for SVG files: a lane for each participant, a row for each
 * event with its sentence on the right, and a label on each arrow. No text is cut, and no label touches another label
 * or an event. Bookkeeping folds until the diagram fits its room. If that is not enough, the diagram grows.
 */

/** Widths at which labels can wrap. */
const LABEL_WIDTHS = [300, 200, 160, 124, 96, 68];
/** The diagram of a longer trace tries only one of them. */
const MANY_EVENTS = 60;
const [MIN_SENTENCE, MAX_SENTENCE] = [190, 560];
/** In a room narrower than `PHONE`, sentences can be as narrow as this. */
const [PHONE, NARROW_SENTENCE] = [520, 140];
/** Spare room widens the gaps between lanes and heightens the rows up to these sizes. */
const [ROOMY_GAP, ROOMY_ROW] = [220, 84];
/** Bookkeeping folds until the other rows can have this height. */
const EASY_ROW = 32;
const ROW_PADDING = 3;
const LOOP_WIDTH = 22;
/** The least length of a band of the fault below its label. */
const OVERLAP = 26;
/** Sentences wrap down to this width, if wider gaps between the lanes make the diagram lower. */
const [WIDE_GAP, WIDE_SENTENCE] = [60, 250];

export interface Story {
  readonly causality: Causality;
  /** One for each event. */
  readonly sentences: readonly string[];
  /** Index of the state before the first event. Default 0. */
  readonly first?: number | undefined;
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
  /** The states in which a cause of the failure changes, counted from `first`. Their rows never fold. */
  readonly decisive?: readonly number[] | undefined;
  /** For each event, the text with which the spec marks it. */
  readonly marks?: readonly (string | undefined)[] | undefined;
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
  readonly name: PlacedLabel;
  readonly label: PlacedLabel;
}

/** The header has coordinates of its own, so that it can stay in place while the rows scroll. */
export interface Layout {
  readonly width: number;
  readonly height: number;
  readonly headerHeight: number;
  readonly columns: readonly PlacedColumn[];
  /** The x at which the lanes end and the numbers begin, and that of the sentences. */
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
  /** At the foot of the lanes: what the participants of a deadlock wait for. */
  readonly waits: readonly PlacedLabel[];
  readonly loop: Line | undefined;
  readonly isFailure: boolean;
}

/** How the width is divided: that at which labels wrap, and what each gap between lanes gets before the sentences. */
interface Division {
  readonly labels: number;
  readonly gap: number;
}

/** The places of the columns, and the sizes of all parts. */
interface Plan {
  readonly division: Division;
  readonly parts: Parts;
  readonly lanes: readonly number[];
  readonly numbersX: number;
  readonly sentencesX: number;
  readonly texts: readonly RowText[];
  readonly width: number;
}

/** `opened`: an event that has a row of its own. The other rows fold as they do without it. */
export function layOut(story: Story, room: Room, opened = -1): Layout {
  const { height = 0 } = room;
  const possible = room.height === undefined || room.rows !== undefined ? [] : findFolds(story);
  let [plan, folds] = [choosePlan(story, room, possible), possible];
  const fits = (each: Plan, pitch: number): boolean =>
    each.texts.length * SENTENCE.lineHeight <= height && heightOf(each, stack(each, room, pitch)) <= height;
  while (folds.length > 0) {
    const longer = planOf(story, room, folds.slice(0, -1), plan.division);
    if (!fits(longer, EASY_ROW)) break;
    [plan, folds] = [longer, folds.slice(0, -1)];
  }
  const closed = folds.filter(({ first, last }) => opened < first || opened > last);
  if (closed.length < folds.length) plan = planOf(story, room, closed, plan.division);
  let pitch = 0;
  for (let step = 64; step >= 1; step /= 2) if (pitch + step <= ROOMY_ROW && fits(plan, pitch + step)) pitch += step;
  return complete(story, plan, stack(plan, room, pitch));
}

/** Returns the plan that has to shrink least to fit the room, and of those the lowest. */
function choosePlan(story: Story, room: Room, folds: readonly Fold[]): Plan {
  const { events, arrows } = story.causality;
  if (Math.max(story.states ?? events.length, arrows.length) > MANY_EVENTS)
    return planOf(story, room, folds, { labels: 160, gap: WIDE_GAP });
  const plans = LABEL_WIDTHS.flatMap((labels) =>
    [WIDE_GAP, 0].map((gap) => planOf(story, room, folds, { labels, gap })),
  );
  const widest = Math.max(room.width, 1.1 * Math.min(...plans.map(({ width }) => width)));
  const rated = plans
    .filter(({ width }) => width <= widest)
    .map((plan) => {
      const height = heightOf(plan, stack(plan, { width: room.width }, 0));
      const excess = Math.max(0, plan.width / Math.max(1, room.width) - 1);
      return { plan, cost: height * (excess > 0 ? 1.3 + 4 * excess : 1) };
    });
  return rated.reduce((best, each) => (each.cost < best.cost ? each : best)).plan;
}

function planOf(story: Story, room: Room, folds: readonly Fold[], division: Division): Plan {
  const rows = groupRows(story.causality.events.length, folds);
  const parts = measureParts(story, rows, division.labels);
  const least = gapsOf(parts);
  const numbers = rows.map((row) => numberOf(story, row));
  const numbersWidth = wrap(numbers, { ...SENTENCE, size: 11 }, MAX_SENTENCE).width + 14;
  const left = story.loop === undefined ? 0 : LOOP_WIDTH;
  const free = Math.floor(room.width - (left + sum(least) + numbersWidth + 6));
  const wanted = parts.links.length > 0 ? division.gap * (least.length - 2) : 0;
  const narrowest = room.width < PHONE ? NARROW_SENTENCE : MIN_SENTENCE;
  const wrapAt = Math.min(MAX_SENTENCE, Math.max(narrowest, Math.min(free, WIDE_SENTENCE), free - wanted));
  const texts = measureRows(story, rows, room.isBare ? 0 : wrapAt);
  const textWidth = texts.reduce((most, { width }) => Math.max(most, width), 0);
  const gaps = widen(least, free - textWidth, parts);
  const numbersX = left + sum(gaps);
  const lanes = parts.headers.map((_, column) => Math.round(left + sum(gaps.slice(0, column + 1))));
  const sentencesX = numbersX + numbersWidth;
  return { division, parts, lanes, numbersX, sentencesX, texts, width: Math.ceil(sentencesX + textWidth + 6) };
}

function heightOf({ parts }: Plan, { rows }: Placement): number {
  return headerOf(parts).headerHeight + (rows.at(-1)?.bottom ?? 0) + footHeightOf(parts);
}

function headerOf({ headers }: Parts): { readonly nameHeight: number; readonly headerHeight: number } {
  const nameHeight = Math.max(0, ...headers.map(({ name }) => name.height)) + 4;
  return { nameHeight, headerHeight: nameHeight + Math.max(0, ...headers.map(({ label }) => label.height)) + 3 };
}

function footHeightOf({ headers }: Parts): number {
  const height = Math.max(0, ...headers.map(({ wait }) => wait.height));
  return height === 0 ? 0 : height + 2 * ROW_PADDING;
}

/** Spreads spare width over the gaps between lanes, the narrowest first. */
function widen(gaps: readonly number[], spare: number, { links }: Parts): readonly number[] {
  const limit = links.reduce((most, { label }) => Math.max(most, 2 * label.width, ROOMY_GAP), ROOMY_GAP / 2);
  return [...gaps.slice(0, 1), ...raise(gaps.slice(1, -1), spare, limit), ...gaps.slice(1).slice(-1)];
}

/** Raises the smallest sizes to a common level of at most `limit`, so that their sum grows by at most `spare`. */
function raise(sizes: readonly number[], spare: number, limit: number): readonly number[] {
  let level = spare > 0 ? limit : 0;
  while (level > 0 && sum(sizes.map((size) => Math.max(0, level - size))) > spare) level--;
  return sizes.map((size) => Math.max(size, level));
}

/** `pitch`: the least height of a row. Bookkeeping gets less. */
function stack({ texts, parts, lanes, numbersX }: Plan, room: Room, pitch: number): Placement {
  const extents = texts.map(({ sentence, tail, emphasis }, row): Extent => {
    const nodes = [parts.events[row] ?? [], parts.tags[row] ?? []].flat();
    const node = Math.max(0, ...nodes.map(({ height }) => height));
    const half = Math.max(SENTENCE.lineHeight, sentence.height, node) / 2 + ROW_PADDING;
    const isFault = row === texts.length - 1 && nodes.some(({ kind }) => kind === "fault");
    const under = Math.max(half, sentence.height / 2 + tail + ROW_PADDING, isFault ? node / 2 + OVERLAP : 0);
    const own = row === 0 ? 0 : emphasis === "bookkeeping" ? 0.7 * pitch : pitch;
    const spare = Math.max(0, own - half - (row === texts.length - 1 ? half : under)) / 2;
    const { above = 0, below = 0 } = room.rows?.[row] ?? {};
    return { above: Math.ceil(Math.max(half + spare, above)), below: Math.ceil(Math.max(under + spare, below)) };
  });
  return place(parts, lanes, numbersX, extents);
}

function complete(story: Story, plan: Plan, placement: Placement): Layout {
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
  const columns = parts.headers.map(({ name, label }, column) => {
    const x = lanes[column] ?? 0;
    return {
      x,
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
    bands: (story.bands ?? []).map(({ column, from, to = -1, isFault }) => ({
      x: lanes[column] ?? 0,
      top: from === 0 && !isFault ? 0 : (yOfState.get(from) ?? 0),
      bottom: yOfState.get(to) ?? foot,
      colour: colourOf(column),
      isFault,
    })),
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

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, each) => total + each, 0);
}
