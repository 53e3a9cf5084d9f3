import { sum } from "../../../check/report/state-tables/blocks.js";
import { wrap } from "../text.js";
import type { Room, Story } from "./layout.js";
import { type Extent, gapsOf, measureParts, type Parts } from "./parts.js";
import { Placement } from "./placement.js";
import { FACT, measureRows, NUMBER_GAP, numbersOf, type RowText } from "./row-texts.js";

/* One candidate for the wide form of a diagram: how it divides its width, and how high its rows are. */

const [MIN_SENTENCE, MAX_SENTENCE] = [190, 560];
/** Spare room widens the gaps between lanes up to this size. */
const ROOMY_GAP = 220;
const [ROW_PADDING, TIGHT_PADDING, CRASH_PADDING] = [1.5, 0.5, 6];
export const LOOP_WIDTH = 22;
/** The least length of a band of the fault below its label. */
const OVERLAP = 26;
/** Sentences wrap down to this width to leave wider gaps between the lanes. */
const WIDE_SENTENCE = 280;

/** How the width is divided: that at which labels wrap, and what each gap between lanes gets before the sentences. */
interface Division {
  readonly labels: number;
  readonly gap: number;
}

/** The places of the columns, and the sizes of all parts. */
export interface Plan {
  readonly parts: Parts;
  readonly lanes: readonly number[];
  readonly numbersX: number;
  readonly sentencesX: number;
  readonly texts: readonly RowText[];
  readonly width: number;
}

export function planOf(story: Story, room: Room, division: Division): Plan {
  const parts = measureParts(story, division.labels);
  const least = gapsOf(parts);
  const numbersWidth = numbersWidthOf(story);
  const left = story.loop === undefined ? 0 : LOOP_WIDTH;
  const free = Math.floor(room.width - (left + sum(least) + numbersWidth + 6));
  const wanted = parts.links.length > 0 ? division.gap * (least.length - 2) : 0;
  const wrapAt = Math.min(MAX_SENTENCE, Math.max(MIN_SENTENCE, Math.min(free, WIDE_SENTENCE), free - wanted));
  const texts = measureRows(story, "wide", wrapAt);
  const textWidth = texts.reduce((most, { text }) => Math.max(most, text.width), 0);
  const gaps = widen(least, free - textWidth, parts);
  const numbersX = left + sum(gaps);
  const lanes = parts.headers.map((_, column) => Math.round(left + sum(gaps.slice(0, column + 1))));
  const sentencesX = numbersX + numbersWidth;
  return { parts, lanes, numbersX, sentencesX, texts, width: Math.ceil(sentencesX + textWidth + 6) };
}

export function numbersWidthOf(story: Story): number {
  return wrap(numbersOf(story), FACT, Infinity).width + NUMBER_GAP + 4;
}

export function heightOf({ parts }: Plan, { rows }: Placement): number {
  return headerOf(parts).headerHeight + (rows.at(-1)?.bottom ?? 0);
}

export function headerOf({ headers }: Parts): { readonly nameHeight: number; readonly headerHeight: number } {
  const nameHeight = Math.max(0, ...headers.map(({ name }) => name.height)) + 4;
  return { nameHeight, headerHeight: nameHeight + Math.max(0, ...headers.map(({ label }) => label.height)) + 3 };
}

/** Spreads spare width over the gaps between lanes, the narrowest first. */
function widen(gaps: readonly number[], spare: number, { links }: Parts): readonly number[] {
  // Arrows between only two lanes cross, and their labels need room beside the crossing.
  const roomy = gaps.length === 3 && links.length > 2 ? 1.6 * ROOMY_GAP : ROOMY_GAP;
  const limit = links.reduce((most, { label }) => Math.max(most, 2 * label.width, roomy), ROOMY_GAP / 2);
  return [...gaps.slice(0, 1), ...raise(gaps.slice(1, -1), spare, limit), ...gaps.slice(1).slice(-1)];
}

/** Raises the smallest sizes to a common level of at most `limit`, so that their sum grows by at most `spare`. */
function raise(sizes: readonly number[], spare: number, limit: number): readonly number[] {
  let level = spare > 0 ? limit : 0;
  while (level > 0 && sum(sizes.map((size) => Math.max(0, level - size))) > spare) level--;
  return sizes.map((size) => Math.max(size, level));
}

/** `pitch`: the least height of a row. `extra`: further height before each row. */
export function stack(
  { texts, parts, lanes, numbersX }: Plan,
  room: Room,
  pitch: number,
  extra: readonly number[] = [],
): Placement {
  const rowPadding = room.isTight ? TIGHT_PADDING : ROW_PADDING;
  const extents = texts.map(({ text }, row): Extent => {
    const nodes = [parts.events[row] ?? [], parts.tags[row] ?? []].flat();
    const node = Math.max(0, ...nodes.map(({ height }) => height));
    const padding = parts.events[row]?.kind === "crash" ? CRASH_PADDING : rowPadding;
    const half = Math.max(FACT.lineHeight, node) / 2 + padding;
    const isFault = row === texts.length - 1 && nodes.some(({ kind }) => kind === "fault");
    const under = Math.max(half, text.height - FACT.lineHeight / 2 + rowPadding, isFault ? node / 2 + OVERLAP : 0);
    const own = row === 0 ? 0 : pitch;
    const spare = Math.max(0, own - half - (row === texts.length - 1 ? half : under)) / 2;
    const after = row === texts.length - 1 ? Math.min(spare, CRASH_PADDING) : spare + (extra[row + 1] ?? 0) / 2;
    const { above = 0, below = 0 } = room.rows?.[row] ?? {};
    return {
      above: Math.ceil(Math.max(half + spare + (extra[row] ?? 0) / 2, above)),
      below: Math.ceil(Math.max(under + after, below)),
    };
  });
  // The event of a merged row lies on that of the next.
  for (const [row, { isMerged }] of [...texts.entries()].reverse()) {
    const { above = 0 } = extents[row + 1] ?? {};
    if (isMerged) extents[row] = { above, below: -above };
  }
  return new Placement(parts, lanes, numbersX, extents);
}
