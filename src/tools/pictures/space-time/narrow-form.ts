import { type Line, type Point, roundCorners } from "../geometry.js";
import { type Font, wrap } from "../text.js";
import type { Arrangement, DrawnArrow, PlacedArrow, PlacedLabel, PlacedRow, Room, Story } from "./layout.js";
import { isMessage, kindOfEvent, styleOf } from "./parts.js";
import { LOOP_WIDTH, numbersWidthOf } from "./plan.js";
import { colourOf, FACT, measureRows } from "./row-texts.js";

/*
 * The narrow form of a space-time diagram. Its lanes have only dots, arrows and bands, and all words are in the rows.
 * A straight arrow would pass through the dots of other steps. So an arrow runs down a track beside its sender, and
 * across in the row of its receiver.
 */

/** The distance between lanes. They take a quarter of the width, if these limits allow it. */
const [MIN_GAP, MAX_GAP] = [22, 28];
const [MIN_TEXT, MAX_TEXT] = [140, 800];
const [DOT, ROW_PADDING] = [10, 2];
/** The distance of the first track from its lane, and between tracks. */
const [FIRST_TRACK, TRACK] = [8, 4];
/** The least distance between a track and the lane at which its arrow ends. */
const APPROACH = 14;
/** An arrow reaches its track this far below its sender. */
const DROP = 10;
const NAME: Font = { size: 12, lineHeight: 14, isBold: true };
/** In degrees. */
const SLANT = 35;
/** In characters. A longer name loses its middle. */
const MAX_NAME = 18;
const NO_LABEL: PlacedLabel = { box: { x: 0, y: 0, width: 0, height: 0 }, text: wrap([], NAME, 0) };

export function arrangeNarrow(story: Story, { width, rows: extents }: Room): Arrangement {
  const { columns, events } = story.causality;
  const gap = Math.max(MIN_GAP, Math.min(MAX_GAP, Math.floor(width / 4 / columns.length)));
  const left = (story.loop === undefined ? 0 : LOOP_WIDTH) + gap / 2;
  const lanes = columns.map((_, column) => Math.round(left + column * gap));
  const numbersX = (lanes.at(-1) ?? 0) + APPROACH + 2;
  const sentencesX = numbersX + numbersWidthOf(story);
  const textWidth = Math.max(MIN_TEXT, Math.min(MAX_TEXT, Math.floor(width - sentencesX - 6)));
  let bottom = 0;
  const rows = measureRows(story, "narrow", textWidth).map((row, at): PlacedRow => {
    const { above = 0, below = 0 } = extents?.[at] ?? {};
    const [top, half] = [bottom, Math.ceil(FACT.lineHeight / 2)];
    const y = top + Math.max(above, half + ROW_PADDING);
    if (row.isMerged) return { ...row, top, y, bottom };
    const padding = at === events.length ? DROP : ROW_PADDING;
    bottom = y + Math.max(below, Math.max(FACT.lineHeight, row.text.height) - half + padding);
    return { ...row, top, y, bottom };
  });
  const pointOf = (column: number, event = -1): Point => ({ x: lanes[column] ?? 0, y: rows[event + 1]?.y ?? 0 });
  return {
    form: "narrow",
    width: sentencesX + rows.reduce((most, { text }) => Math.max(most, text.width), MIN_TEXT) + 6,
    ...placeNames(columns, lanes, gap),
    numbersX,
    sentencesX,
    rows,
    events: events.map(({ column }, event) => ({
      kind: kindOfEvent(story, event),
      colour: colourOf(story, column),
      text: NO_LABEL.text,
      box: { ...pointOf(column, event), width: DOT, height: DOT },
    })),
    tags: [],
    arrows: routeArrows(selectArrows(story), pointOf, gap),
  };
}

/** Slants the names, unless each fits above its lane. */
function placeNames(columns: readonly string[], lanes: readonly number[], gap: number) {
  const names = columns.map((name) => wrap([shorten(name)], NAME, Infinity));
  const longest = Math.max(...names.map(({ width }) => width));
  const slant = longest < gap ? 0 : SLANT;
  const headerHeight = Math.ceil(longest * Math.sin((slant * Math.PI) / 180)) + NAME.lineHeight + 12 * Number(!slant);
  const headers = names.map((text, column) => {
    const box = { x: lanes[column] ?? 0, y: headerHeight - 8, width: text.width, height: text.height };
    return { x: box.x, name: { text, box }, slant, label: NO_LABEL };
  });
  return { headerHeight, headers };
}

function shorten(name: string): string {
  const characters = [...name];
  if (characters.length <= MAX_NAME) return name;
  return [...characters.slice(0, MAX_NAME / 2), "…", ...characters.slice(1 - MAX_NAME / 2)].join("");
}

/** Keeps messages, writes and races. Beside messages, other arrows of variables exist only on request, and stay. */
export function selectArrows({ causality: { arrows } }: Story): readonly DrawnArrow[] {
  const hasMessages = arrows.some(isMessage);
  return arrows.filter(({ access, isWrite }) => hasMessages || isWrite || access === "read-write");
}

/** The last arrows on a track. They begin at one event. */
interface Track {
  readonly offset: number;
  source: string;
  /** The y from which the track is free. */
  end: number;
}

/** The arrows of a broadcast share a track. If none is free, an arrow shares the one that ends first. */
function routeArrows(
  arrows: readonly DrawnArrow[],
  pointOf: (column: number, event: number | undefined) => Point,
  gap: number,
): readonly PlacedArrow[] {
  const count = 1 + Math.floor((gap - APPROACH - FIRST_TRACK) / TRACK);
  const sides = new Map<string, readonly Track[]>();
  const takeTrack = (side: string, source: string, start: number, end: number): number => {
    const tracks = sides.getOrInsertComputed(side, () =>
      Array.from({ length: count }, (_, at) => ({ offset: FIRST_TRACK + at * TRACK, source: "", end: 0 })),
    );
    const track =
      tracks.find((each) => each.source === source) ??
      tracks.find((each) => each.end <= start) ??
      tracks.reduce((best, each) => (each.end < best.end ? each : best));
    track.source = source;
    track.end = Math.max(track.end, end);
    return track.offset;
  };
  const lineOf = (arrow: DrawnArrow): Line => {
    const [from, to] = [pointOf(arrow.fromColumn, arrow.from), pointOf(arrow.toColumn, arrow.to)];
    const [side, isToSelf] = [to.x < from.x ? -1 : 1, to.x === from.x];
    const [start, y] = [{ x: from.x + (side * DOT) / 2, y: from.y + DOT / 2 }, from.y + DROP];
    if (arrow.to === undefined)
      return [start, { x: from.x + side * FIRST_TRACK, y }, { x: isToSelf ? to.x + APPROACH : to.x - 4 * side, y }];
    const source = `${arrow.from} ${styleOf(arrow)}`;
    const x = from.x + side * (isToSelf ? APPROACH : takeTrack(`${from.x} ${side}`, source, y, to.y));
    return [start, { x, y }, { x, y: to.y }, { x: to.x + Math.sign(x - to.x) * (DOT / 2 + 1), y: to.y }];
  };
  const byStart = arrows.toSorted((one, other) => (one.from ?? -1) - (other.from ?? -1));
  const lines = new Map(byStart.map((arrow) => [arrow, roundCorners(lineOf(arrow), 2)]));
  return arrows.map((arrow) => {
    const { from, to } = arrow;
    return { from, to, style: styleOf(arrow), tone: undefined, pieces: [lines.get(arrow) ?? []], label: NO_LABEL };
  });
}
