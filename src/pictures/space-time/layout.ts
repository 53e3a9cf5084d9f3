import type { Causality } from "../../explore/causality/causality.js";
import { type Box, cutOut, grow, type Line, roundCorners } from "../geometry.js";
import { type Font, type Text, wrap, wrapEvenly } from "../text.js";
import { directRouter } from "./direct-router.js";
import { type ArrowStyle, boxAt, type Extent, measureParts, type Parts, type Router, type Row } from "./parts.js";
import { trackRouter } from "./track-router.js";

/*
 * The layout of a space-time diagram, for the explorer and for SVG files: a lane for each participant, a row for each
 * event with its sentence on the right, and a label on each arrow. No text is cut, no label touches another label or an
 * event, and no arrow passes through an event or a label. The diagram grows as far as that takes.
 */

const SENTENCE: Font = { size: 13, lineHeight: 16, isBold: false };
const NOTE: Font = { ...SENTENCE, isBold: true };
const EFFECTS: Font = { size: 12, lineHeight: 15, isBold: false };
/** Widths at which labels can wrap. */
const LABEL_WIDTHS = [210, 160, 124, 96, 68];
/** The diagram of a longer trace tries only one of them. */
const MANY_EVENTS = 60;
/** With at most this many arrows, the second best width is tried if the best one has no direct routes. */
const FEW_ARROWS = 12;
const [MIN_SENTENCE, MAX_SENTENCE] = [190, 520];
/** In a room narrower than `PHONE`, sentences wrap earlier if that nearly fits them in. */
const [PHONE, NARROW_SENTENCE] = [480, 130];
/** Spare room widens the gaps between lanes and heightens the rows up to these sizes. */
const [ROOMY_GAP, ROOMY_ROW] = [220, 84];
const ROW_PADDING = 3;
const HEADER_GAP = 10;
const LOOP_WIDTH = 22;
/** Tracks replace direct routes if these exceed the room by this factor more. */
const TRACKS_COST = 1.2;
/** If the rows have room for two lines, sentences wrap to leave this gap between lanes. */
const [WIDE_GAP, WIDE_SENTENCE] = [150, 230];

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
}

/** The size that the diagram fills if it can. It never shrinks below what it needs. */
export interface Room {
  readonly width: number;
  /** Without it, the rows are as low as possible. */
  readonly height?: number | undefined;
}

export interface PlacedLabel {
  readonly box: Box;
  readonly text: Text;
}

export interface PlacedRow extends Row {
  /** Of the state after its event, from 1. */
  readonly number: string;
  readonly sentence: Text;
  /** Below the sentence: what the step assigns. */
  readonly effects: Text;
  /** Below the sentence of the last row: how the trace ends. */
  readonly note: Text;
}

export interface PlacedArrow {
  readonly style: ArrowStyle;
  /** The parts of its line before and after its label. */
  readonly pieces: readonly Line[];
  readonly label: PlacedLabel;
}

/** The header has coordinates of its own, so that it can stay in place while the rows scroll. */
export interface Layout {
  readonly width: number;
  readonly height: number;
  readonly headerHeight: number;
  readonly columns: readonly { readonly x: number; readonly name: PlacedLabel; readonly label: PlacedLabel }[];
  /** The x at which the lanes end and the numbers begin, and that of the sentences. */
  readonly numbersX: number;
  readonly sentencesX: number;
  /** The first is that of the state before the first event. */
  readonly rows: readonly PlacedRow[];
  readonly events: readonly (PlacedLabel & { readonly isLoss: boolean; readonly isFailure: boolean })[];
  readonly arrows: readonly PlacedArrow[];
  /** At the foot of the lanes: what the participants of a deadlock wait for. */
  readonly waits: readonly PlacedLabel[];
  readonly loop: Line | undefined;
  readonly isFailure: boolean;
}

/** A choice of label widths and router, with the places of the columns that follow from it. */
interface Plan {
  readonly parts: Parts;
  readonly router: Router;
  readonly lanes: readonly number[];
  readonly numbersX: number;
  readonly sentencesX: number;
  readonly texts: readonly Pick<PlacedRow, "number" | "sentence" | "effects" | "note">[];
  readonly width: number;
  /** Lower is better. */
  readonly cost: number;
}

export function layOut(story: Story, room: Room): Layout {
  const { events, arrows } = story.causality;
  const widths = (story.states ?? events.length) > MANY_EVENTS ? LABEL_WIDTHS.slice(2, 3) : LABEL_WIDTHS;
  const measured = widths.map((width) => measureParts(story.causality, width));
  let best: { readonly layout: Layout; readonly cost: number } | undefined;
  for (const createRouter of [directRouter, trackRouter]) {
    const plans = measured.map((parts) => planOf(story, room, parts, createRouter(parts)));
    for (const plan of plans.sort((one, other) => one.cost - other.cost).slice(0, arrows.length > FEW_ARROWS ? 1 : 2)) {
      const layout = complete(story, room, plan);
      if (layout === undefined) continue;
      const excess = excessOf(layout, room);
      if (excess === 1 && createRouter === directRouter) return layout;
      const cost = excess * (createRouter === directRouter ? 1 : TRACKS_COST);
      if (best === undefined || cost < best.cost) best = { layout, cost };
      break;
    }
  }
  if (best === undefined) throw new Error("internal error: a diagram without routes");
  return best.layout;
}

/** Returns 1 for a diagram that fits its room, and more the larger it is. */
function excessOf({ width, height, headerHeight }: Layout, room: Room): number {
  const high = room.height === undefined ? 1 : (headerHeight + height) / Math.max(1, room.height);
  return Math.max(1, width / Math.max(1, room.width)) * Math.max(1, high);
}

function planOf(story: Story, room: Room, parts: Parts, router: Router): Plan {
  const { causality, first = 0, loop } = story;
  const halves = parts.headers.map(
    ({ name, label, wait }) => (Math.max(name.width, label.width, wait.width) + HEADER_GAP) / 2,
  );
  const least = router.gaps.map((gap, at) => Math.max(gap, (halves[at - 1] ?? 0) + (halves[at] ?? 0)));
  const numbers = [first, ...causality.events.map(({ state }) => state)].map((state, row, { length }) =>
    loop !== undefined && row === length - 1 ? `↺ ${loop + 1}` : `${state + 1}`,
  );
  const numbersWidth = wrap(numbers.slice(-2), SENTENCE, MAX_SENTENCE).width + 14;
  const left = loop === undefined ? 0 : LOOP_WIDTH;
  const fixed = left + sum(least) + numbersWidth + 6;
  const isRoomy = parts.links.length > 0 && (room.height ?? 0) > 3 * SENTENCE.lineHeight * (numbers.length + 1);
  const wanted = isRoomy ? sum(least.slice(1, -1).map((gap) => Math.max(0, WIDE_GAP - gap))) : 0;
  const free = room.width - fixed;
  const narrowest = free > NARROW_SENTENCE / 4 && room.width < PHONE ? NARROW_SENTENCE : MIN_SENTENCE;
  const wrapAt = Math.min(MAX_SENTENCE, Math.max(narrowest, Math.min(free, WIDE_SENTENCE), free - wanted));
  const texts = numbers.map((number, row) => ({
    number,
    sentence: wrapEvenly([story.sentences[row - 1] ?? (first === 0 ? "Initial state" : "")], SENTENCE, wrapAt),
    effects: wrap([causality.events[row - 1]?.effects?.join(", ") ?? ""], EFFECTS, wrapAt),
    note: wrap(row === numbers.length - 1 ? notesOf(story) : [], NOTE, wrapAt),
  }));
  const textWidth = texts.reduce(
    (most, { sentence, effects, note }) => Math.max(most, sentence.width, effects.width, note.width),
    0,
  );
  const gaps = widen(least, free - textWidth, parts);
  const numbersX = left + sum(gaps);
  const width = Math.ceil(numbersX + numbersWidth + textWidth + 6);
  const heights = [
    ...texts.map(({ sentence, effects }, row) =>
      Math.max(sentence.height + effects.height, parts.marks[row]?.height ?? 0),
    ),
    footHeightOf(parts),
    ...parts.links.map(({ label }) => label.height),
  ];
  return {
    parts,
    router,
    lanes: parts.headers.map((_, column) => Math.round(left + sum(gaps.slice(0, column + 1)))),
    numbersX,
    sentencesX: numbersX + numbersWidth,
    texts,
    width,
    cost: sum(heights) * (1 + (4 * Math.max(0, width - room.width)) / Math.max(1, room.width)),
  };
}

function footHeightOf({ headers }: Parts): number {
  const height = Math.max(0, ...headers.map(({ wait }) => wait.height));
  return height === 0 ? 0 : height + 2 * ROW_PADDING;
}

function notesOf({ loop, stays, failure }: Story): readonly string[] {
  return [
    ...(loop === undefined ? [] : [`back to state ${loop + 1}, forever`]),
    ...(stays ? ["stays here forever"] : []),
    ...(failure === undefined ? [] : [`✗\u00a0${failure}`]),
  ];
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

function stackRows({ texts, parts }: Plan, extents: readonly Extent[], height: number): readonly Row[] {
  const needed = texts.map(({ sentence, effects, note }, row) => {
    const half = Math.max(SENTENCE.lineHeight, sentence.height, parts.marks[row]?.height ?? 0) / 2 + ROW_PADDING;
    const { above = 0, below = 0 } = extents[row] ?? {};
    const withNote = Math.max(half, sentence.height / 2 + effects.height + note.height + ROW_PADDING);
    return { above: Math.ceil(Math.max(half, above)), below: Math.ceil(Math.max(withNote, below)) };
  });
  const least = needed.map(({ above, below }) => above + below);
  const heights = [...least.slice(0, 1), ...raise(least.slice(1), height - sum(least), ROOMY_ROW)];
  let top = 0;
  return needed.map(({ above, below }, row) => {
    const own = heights[row] ?? 0;
    // The event is as near to the middle of its row as its extents allow.
    const y = top + Math.min(own - below, Math.max(above, Math.round(own / 2)));
    top += own;
    return { top: top - own, y, bottom: top };
  });
}

function complete(story: Story, room: Room, plan: Plan): Layout | undefined {
  const { parts, lanes, width, numbersX, sentencesX } = plan;
  const nameHeight = Math.max(0, ...parts.headers.map(({ name }) => name.height)) + 4;
  const headerHeight = nameHeight + Math.max(0, ...parts.headers.map(({ label }) => label.height)) + 5;
  const footHeight = footHeightOf(parts);
  const height = (room.height ?? 0) - headerHeight - footHeight;
  const routing = plan.router.route(lanes, (extents) => stackRows(plan, extents, height));
  if (routing === undefined) return undefined;
  const foot = routing.rows.at(-1)?.bottom ?? 0;
  const rows = routing.rows.map((row) => (row.bottom === foot ? { ...row, bottom: foot + footHeight } : row));
  const waits = parts.headers.flatMap(({ wait: { text, width, height } }, column) =>
    width === 0 ? [] : [{ text, box: { x: lanes[column] ?? 0, y: foot + height / 2, width, height } }],
  );
  const columns = parts.headers.map(({ name, label }, column) => {
    const x = lanes[column] ?? 0;
    return {
      x,
      name: { text: name, box: { x, y: nameHeight - 2 - name.height / 2, width: name.width, height: name.height } },
      label: {
        text: label.text,
        box: { x, y: nameHeight + label.height / 2, width: label.width, height: label.height },
      },
    };
  });
  const isFailure = story.failure !== undefined;
  const hasEnd = story.loop === undefined && !story.stays;
  const events = story.causality.events.flatMap(({ isLoss }, event, { length }) => {
    const text = parts.marks[event + 1]?.text;
    const box = boxAt(parts, lanes, rows, event + 1);
    return text ? [{ box, text, isLoss, isFailure: isFailure && hasEnd && event === length - 1 }] : [];
  });
  const arrows = parts.links.flatMap(({ style, fromRow, toRow = 0, label }, at): PlacedArrow[] => {
    const route = routing.routes[at];
    if (route === undefined) return [];
    const ends = [fromRow, toRow].flatMap((row) => events[row - 1] ?? []).map(({ box }) => grow(box, 2));
    const holes = label.width === 0 ? ends : [...ends, route.label];
    const pieces = holes.reduce((lines, box) => lines.flatMap((line) => cutOut(line, box)), [route.line]);
    return [{ style, pieces, label: { box: route.label, text: label.text } }];
  });
  return {
    width,
    height: rows.at(-1)?.bottom ?? 0,
    headerHeight,
    columns,
    numbersX,
    sentencesX,
    rows: rows.flatMap((row, at) => (plan.texts[at] ? [{ ...row, ...plan.texts[at] }] : [])),
    events,
    arrows,
    waits,
    loop: loopOf(story, rows),
    isFailure,
  };
}

/** Returns the arrow from the last row back to that of the state to which it returns. */
function loopOf({ loop, first = 0 }: Story, rows: readonly Row[]): Line | undefined {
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

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, each) => total + each, 0);
}
