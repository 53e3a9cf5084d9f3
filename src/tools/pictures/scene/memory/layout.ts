import { sum } from "../../../../check/report/state-tables/blocks.js";
import type { Box, Size } from "../../geometry.js";
import { type Font, type Text, wrap } from "../../text.js";
import { PAD, SIDE, type Stage, titleOf } from "../stage.js";
import { clamp, fontOf, widthOf } from "../texts.js";
import type { Code } from "./code.js";
import type { Memory, ProcessState } from "./content.js";

/*
 * The cards stand on both sides of the memory, or above and below it. With three cards, the memory has the fourth
 * quarter, if it fits. Only their code scrolls between frames.
 */

export interface MemoryLayout {
  readonly font: Font;
  /** That of all but code and values. */
  readonly small: Font;
  readonly cards: readonly Box[];
  readonly panel: Box;
  /** The height of the title of a card or the panel, and the width of the labels. */
  readonly head: number;
  readonly gutter: number;
  /** By code and line. */
  readonly lines: readonly (readonly PlacedLine[])[];
  /** The height of each cell, and the most that the cells may have together. */
  readonly cells: readonly number[];
  readonly room: number;
  /** The cells in a row. There are several only on an upright stage, and all then have the same height. */
  readonly columns: number;
  readonly isUpright: boolean;
  /** By cell. There are none unless all fit below their cells. */
  readonly comments: readonly Text[];
  /** By frame and card. */
  readonly views: readonly (readonly CardView[])[];
}

export interface PlacedLine {
  readonly indent: number;
  readonly text: Text;
  readonly note: Text;
  readonly height: number;
}

export interface CardView {
  /** The lines from `first` to before `end` are shown. */
  readonly first: number;
  readonly end: number;
  /** The text beside the name: what the spec says about the process, or else its locals. */
  readonly words: string;
  /** The texts below the code. */
  readonly notes: readonly { readonly kind: (typeof NOTES)[number]; readonly text: Text }[];
}

const NOTES = ["locals", "reads", "wait", "buffer"] as const;
const [GAP, ROW_GAP, MAX_ROWS] = [20, 8, 4];
/** A stage that is narrower is upright. */
const MIN_WIDTH = 640;
/** The room below the memory for the button of the steps that no process takes. */
const BELOW = 26;
/** The right end of a title is left free for a badge. */
export const BADGE = 80;
/** On an upright stage, the memory may always take this many rows of cells. */
const MIN_CELL_ROWS = 4;
/** The font of a comment, and the most pixels to which one widens the memory. */
const [COMMENT, MAX_COMMENT] = [{ ...fontOf(14), lineHeight: 16, isConfined: true }, 200];

/** Letters above 16 pixels need room for all the code. Returns undefined if a card cannot show its next line. */
export function layOutMemory(memory: Memory, stage: Stage, isForced: boolean): MemoryLayout | undefined {
  for (const size of [22, 20, 18, 16, 14]) {
    const layout = arrange(memory, stage, size);
    const { cards, lines, head, font, views } = layout;
    // The ending is left out, so that the letters stay as they are when a game is won.
    const height = (stage.height - 130) / Math.ceil(cards.length / (stage.width < MIN_WIDTH ? 1 : 2));
    const isWhole = lines.every((all) => head + heightOf(all) + 2 * font.lineHeight <= height && isTidy(all));
    const fits = views.flat().every(({ first, end }) => end - first >= 1);
    if (size > 16 ? isWhole && fits && hasAllCells(layout) : fits && (size < 16 || height > 120)) return layout;
    if (size === 14 && isForced) return layout;
  }
  return undefined;
}

export function hasAllCells({ cells, columns, room }: MemoryLayout): boolean {
  return heightOfRows(cells, columns) <= room;
}

export function heightOfRows(cells: readonly number[], columns: number): number {
  return sum(cells.filter((_, at) => at % columns === 0));
}

/** True if at most a third of the lines are wrapped. */
function isTidy(lines: readonly PlacedLine[]): boolean {
  return 3 * lines.filter(({ text }) => text.lines.length > 1).length <= lines.length;
}

export function heightOf(parts: readonly Pick<Size, "height">[]): number {
  return sum(parts.map(({ height }) => height));
}

/** Returns the value of a cell, and whether it stands below its name. */
export function placeValue(name: string, value: string, font: Font, { width }: Size) {
  const text = clamp(value, font, width - 2 * PAD, MAX_ROWS);
  return { text, isBelow: widthOf(`${name}  ${value}`, font) > width - 2 * PAD };
}

function arrange(memory: Memory, { area, width, scene }: Stage, size: number): MemoryLayout {
  const { titles, codes, cells: names, frames } = memory;
  const font = { ...fontOf(size), lineHeight: Math.round(1.25 * size), isConfined: true };
  const small = { ...fontOf(Math.max(14, size - 2)), isConfined: true };
  const [count, head, isUpright] = [frames[0]?.processes.length ?? 0, font.lineHeight + 6, width < MIN_WIDTH];
  const values = names.map((_, at) => [...new Set(frames.map((frame) => frame.values[at] ?? ""))]);
  // A value of five letters fits from the start, so that the cards stay as they are during a game.
  const widths = names.flatMap((name, at) =>
    ["false", ...(values[at] ?? [])].map((each) => widthOf(`${name}  ${each}`, font)),
  );
  const short = memory.comments.map((text) => widthOf(text, COMMENT)).filter((each) => each <= MAX_COMMENT);
  const wanted = Math.max(7.5 * small.size, ...widths, ...short) + 2 * PAD;
  const panelWidth = isUpright ? area.width : Math.min(wanted, Math.round(0.26 * area.width));
  const cells = names.map((name, at) => {
    const all = (values[at] ?? []).map((value) => placeValue(name, value, font, { width: panelWidth, height: 0 }));
    return font.lineHeight + 6 + Math.max(...all.map(({ text, isBelow }) => (isBelow ? text.height : 0)));
  });
  const fitting = Math.min(names.length, Math.floor(panelWidth / (Math.max(...widths) + 2 * PAD)));
  const columns = isUpright ? Math.max(1, fitting) : 1;
  const rim = head + (isUpright ? 1 : 2) * small.lineHeight + 12;
  const isQuartered = !isUpright && count === 3 && sum(cells) + rim + BELOW <= (area.height - ROW_GAP) / 2;
  const between = isQuartered ? GAP : panelWidth + 2 * GAP;
  const cardWidth = isUpright ? area.width : Math.floor((area.width - between) / 2);
  // Before the last frame, the button can stand in the place of the verdict.
  const below = scene.ending.verdict && !isUpright ? 0 : BELOW;
  const share = (isUpright ? 0.4 : isQuartered ? 0.5 : 1) * area.height - rim - below;
  const most = isUpright ? Math.max(share, MIN_CELL_ROWS * (font.lineHeight + 6)) : share;
  // A line that ends in `…` would seem to be cut off.
  const wrapped = memory.comments.map((text) =>
    wrap([text.replaceAll("… ", "…\u00a0")], COMMENT, panelWidth - 2 * PAD),
  );
  const hasComments = !isUpright && sum(cells) + heightOf(wrapped) <= most;
  const comments = hasComments ? wrapped : [];
  const room = Math.min(heightOfRows(cells, columns) + heightOf(comments), most);

  const labels = codes.flatMap(({ lines }) => lines.map(({ label }) => widthOf(label, { ...small, isBold: true })));
  const gutter = Math.min(Math.max(0, ...labels) + 8, cardWidth / 3);
  const lines = codes.map((code) => placeLines(code, font, small, cardWidth - 2 * PAD - gutter));
  const title = Math.max(0, ...titles.map((each) => widthOf(titleOf(each, true, false), { ...font, isBold: true })));
  const notesOf = (process: ProcessState) => {
    const isInTitle = !process.words && title + widthOf(process.locals, font) <= cardWidth - 2 * PAD - BADGE;
    const kinds = NOTES.filter((kind) => process[kind] && !(kind === "locals" && isInTitle));
    return kinds.map((kind) => ({ kind, text: clamp(process[kind], small, cardWidth - 2 * PAD, 3) }));
  };
  const notes = frames.map(({ processes }) => processes.map(notesOf));
  const footOf = (own: CardView["notes"] = []): number => heightOf(own.map(({ text }) => text)) + 4 * own.length + 6;
  const rows = isUpright ? count : Math.ceil(count / 2);
  const free = area.height - (isUpright ? room + rim + BELOW + ROW_GAP : 0);
  const needed =
    head + Math.max(0, ...lines.map(heightOf)) + Math.max(3 * font.lineHeight, ...notes.flat().map(footOf));
  const height = Math.min(needed + 4, Math.floor((free + ROW_GAP) / rows - ROW_GAP));
  // An odd number of cards leaves the right column more room.
  const tall = Math.min(needed + 4, Math.floor((free + ROW_GAP) / Math.max(1, Math.floor(count / 2)) - ROW_GAP));

  const top = area.y - area.height / 2;
  const above = isUpright ? Math.ceil(count / 2) : Number(isQuartered);
  const panel = {
    x: area.x + (isQuartered ? (GAP + panelWidth) / 2 : 0),
    y: top + above * (height + ROW_GAP) + (room + rim) / 2,
    width: panelWidth,
    height: room + rim,
  };
  const cards = Array.from({ length: count }, (_, at): Box => {
    const own = at % 2 === 0 || isUpright || isQuartered ? height : tall;
    const y = top + (isUpright ? at : Math.floor(at / 2)) * (own + ROW_GAP) + own / 2;
    if (isUpright)
      return { x: area.x, y: y + (at < above ? 0 : panel.height + BELOW + ROW_GAP), width: cardWidth, height };
    return { x: at % 2 === 0 ? SIDE + cardWidth / 2 : width - SIDE - cardWidth / 2, y, width: cardWidth, height: own };
  });
  const views: CardView[][] = [];
  for (const [frame, { processes }] of frames.entries()) {
    const own = processes.map(({ code, line, words, locals }, at): CardView => {
      const shown = notes[frame]?.[at] ?? [];
      const first = frames[frame - 1]?.processes[at]?.code === code ? views.at(-1)?.[at]?.first : 0;
      const forCode = (cards[at]?.height ?? 0) - head - footOf(shown);
      const range = code < 0 ? { first: -1, end: 0 } : scroll(lines[code] ?? [], line, first ?? 0, forCode);
      return { ...range, words: words || locals, notes: shown };
    });
    views.push(own);
  }
  return { font, small, cards, panel, head, gutter, lines, cells, room, columns, isUpright, comments, views };
}

function placeLines({ lines }: Code, font: Font, small: Font, width: number): readonly PlacedLine[] {
  return lines.map((line) => {
    const indent = Math.min(line.depth * 0.75 * font.size, width / 4);
    const [first = "", ...rest] = wrap([line.text], font, width - indent).lines;
    const more = clamp(rest.join(" "), font, width - indent - font.size, MAX_ROWS - 1);
    const text = { ...more, lines: [first, ...more.lines], height: font.lineHeight + more.height };
    const note = clamp(line.note, small, width - indent, MAX_ROWS);
    return { indent, text, note, height: text.height + note.height };
  });
}

/** Moves the first line as little as possible, so that the next line shows, and if possible its two neighbours. */
function scroll(lines: readonly PlacedLine[], next: number, from: number, room: number) {
  const fits = (first: number, end: number): boolean => heightOf(lines.slice(first, end)) <= room;
  let first = Math.max(0, Math.min(from, next - 1));
  while (first < next && !fits(first, next + 2)) first += 1;
  while (first > 0 && fits(first - 1, lines.length)) first -= 1;
  let end = first;
  while (end < lines.length && fits(first, end + 1)) end += 1;
  return { first, end };
}
