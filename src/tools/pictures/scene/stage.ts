import { SYSTEM } from "../../../check/report/messages/space-time-diagram.js";
import { present } from "../../../core/base/present.js";
import { type Box, grow, overlaps, type Size } from "../geometry.js";
import { type Flow, type Font, flow, type Run, type Text, wrap } from "../text.js";
import { type Frame, type Scene, titleIn } from "./frames.js";
import { type Ground, layRoads, placeLetters } from "./roads.js";
import { isBlank, type Row } from "./rows.js";
import { briefly, clamp, fontOf, keysOf, type Style, textAt, widthOf } from "./texts.js";

/* Places the cards once for the whole trace, so that stepping moves only the messages. */

export interface PlacedRow extends Size {
  readonly row: Row;
  /** The distances of its corner from that of the card, or of the stage. */
  readonly left: number;
  readonly top: number;
  /** The widths of the name and of a cell. */
  readonly indent: number;
  readonly cell: number;
  /** The height of the keys of a strip. It is 0 below a strip with the same keys. */
  readonly head: number;
}

export interface PlacedCard extends Box {
  /** The height of the title, and the width at which it breaks. */
  readonly head: number;
  readonly room: number;
  readonly rows: readonly PlacedRow[];
}

export interface Stage extends Ground {
  readonly cards: readonly PlacedCard[];
  readonly shared: readonly PlacedRow[];
  /** The height of the caption. */
  readonly head: number;
  /** The verdict, its reason, and the earlier steps. */
  readonly ending: Flow<Run & { readonly isBad: boolean }>;
}

export const [PAD, SIDE, SHARED_SIZE] = [9, 14, 16];
/** Clockwise, for two to seven actors. -1 and 1 are the edges. */
const RINGS = [
  "-1,0 1,0",
  "0,-1 1,1 -1,1",
  "-1,-1 1,-1 1,1 -1,1",
  "0,-1 1,-.4 .7,1 -.7,1 -1,-.4",
  "0,-1 1,-.7 1,.7 0,1 -1,.7 -1,-.7",
  "0,-1 1,-1 1,0 .5,1 -.5,1 -1,0 -1,-1",
].map(pointsOf);
/** On an upright stage, no three of seven stand side by side. */
const UPRIGHT_SEVEN = pointsOf("0,-1 1,-.34 1,.33 1,1 -1,1 -1,.33 -1,-.34");
const BREVITIES = [{ isBrief: false }, { isBrief: true }, { isBrief: true, hasBriefKeys: true }];
/** The best first. Optional rows give way before the letters get small. */
const STYLES: readonly Style[] = [
  { sizes: [26, 22, 20, 18], isLean: false },
  { sizes: [26, 22, 20, 18, 16, 14, 12], isLean: true },
].flatMap(({ sizes, isLean }) =>
  sizes.flatMap((size) => (size > 20 ? BREVITIES.slice(0, 1) : BREVITIES).map((each) => ({ size, isLean, ...each }))),
);

function pointsOf(ring: string): readonly (readonly number[])[] {
  return ring.split(" ").map((point) => point.split(",").map(Number));
}

/** Yields the stages that fit, those with the largest letters first. */
export function* listStages(scene: Scene, room: Size, smallest = 0): Generator<Stage> {
  const words = [...new Set(scene.rows.flatMap(({ strip }) => strip?.cells.flat() ?? []))];
  const hasOptional = scene.rows.some(({ isOptional }) => isOptional);
  for (const style of STYLES) {
    const initials = words.map((word) => briefly(word, style));
    const isShorter = style.hasBriefKeys
      ? scene.rows.some((row) => row.strip && keysOf(row, style).join() !== row.strip.keys.join())
      : initials.some((each) => !words.includes(each));
    const isClear = new Set(initials).size === words.length && isShorter;
    if (style.size < smallest || (style.isBrief && !isClear) || (style.isLean && style.size >= 18 && !hasOptional))
      continue;
    const stage = arrange(scene, room, style);
    if (stage !== undefined) yield stage;
  }
}

/** Returns undefined if no style fits. Smaller letters are worth it only if the messages then need less folding. */
export function fitStage(scene: Scene, room: Size, smallest = 0): Stage | undefined {
  const counts = scene.frames.map(
    (_, at) => scene.letters.filter(({ start, end = at }) => start <= at && at <= end).length,
  );
  const byLoad = [...counts.keys()].sort((one, other) => present(counts[one]) - present(counts[other]));
  const busiest = new Map(byLoad.map((at) => [scene.frames[at]?.actor, at]));
  let best: { readonly stage: Stage; readonly cost: number } | undefined;
  for (const stage of listStages(scene, room, smallest)) {
    const { size, isLean, hasBriefKeys } = stage.style;
    const shrinking = (26 - size) / 10 + (size < 16 ? 1 : 0) + (isLean ? 0.5 : 0) + (hasBriefKeys ? 1 : 0);
    if (shrinking >= (best?.cost ?? Infinity)) continue;
    const folding = [...new Set([...busiest.values(), counts.length - 1])].map((at) => placeLetters(stage, at).folding);
    const cost = shrinking + Math.max(...folding);
    if (cost < (best?.cost ?? Infinity)) best = { stage, cost };
    if (cost === shrinking && !hasBriefKeys) break;
  }
  return best?.stage;
}

/** Returns the caption in the largest letters that need one line, or else in small ones. */
export function captionOf(text: string, width: number): Text {
  const room = width - 90 - SIDE;
  const size = [24, 20].find((each) => widthOf(text, fontOf(each)) <= room) ?? 17;
  return clamp(text, fontOf(size), room, 3);
}

/** Returns the lines below a caption that say which steps are refused. */
export function refusedOf({ refused }: Frame, width: number): Text {
  return clamp(refused, fontOf(16, true), width - 90 - SIDE, 3);
}

export function titleOf(title: string, isFault: boolean, isDown: boolean): string {
  return `${isFault ? "✗ " : ""}${title}${isDown ? " · down" : ""}`;
}

function arrange(scene: Scene, { width, height }: Size, style: Style): Stage | undefined {
  const inner = width - 2 * SIDE;
  const headOf = (frame: Frame): number => captionOf(frame.caption, width).height + refusedOf(frame, width).height + 6;
  const head = scene.frames.reduce((most, frame) => Math.max(most, headOf(frame)), 44);
  const ending = endingOf(scene, inner);
  const rows = scene.rows.filter((row) => !givesWay(row, scene.rows, style));
  const shared = lineUp([...rows.filter(({ owner }) => owner === undefined), ...legendOf(rows, style)], inner);
  const foot = height - ending.height - 8 - heightOf(shared);
  const area = { x: width / 2, y: (head + foot) / 2, width: inner, height: foot - head - 14 };

  const ring = scene.cards.filter(({ name }) => name !== SYSTEM);
  // Of three, one without a cut stands at the top, so that the other two face each other.
  const ends = scene.frames.flatMap((frame) => frame.cuts.flat());
  const idle = ends.length === 0 ? -1 : ring.findIndex(({ name }) => !ends.includes(name));
  if (ring.length === 3 && idle >= 0) ring.unshift(...ring.splice(idle, 1), ...ring.splice(1));
  const isUpright = height > width;
  const points = isUpright && ring.length === 7 ? UPRIGHT_SEVEN : RINGS[ring.length - 2];
  const widest = inner / ([2.9, 2.7, 2.7][ring.length - 2] ?? (isUpright ? 2.6 : 3.2));
  const sizes = scene.cards.map((card) => {
    const { name, isFault } = card;
    const isDown = scene.frames.some(({ down }) => down.includes(name));
    const own = rows.filter(({ owner }) => owner === name);
    const title = scene.frames.map((frame) => titleIn(card, frame)).find((each) => each !== card.title) ?? card.title;
    return measureCard(titleOf(title, isFault, isDown), own, style, widest - 2 * PAD);
  });
  // An actor without rows has only a plate with its name.
  const common = Math.max(
    Math.min(140, Math.floor(widest)),
    ...sizes.map((size) => (size.rows.length > 0 ? size.width : 0)),
  );
  const cards = scene.cards.map((card, at): PlacedCard => {
    const size = present(sizes[at]);
    const own = size.rows.length > 0 ? common : size.width;
    const [x = 0, y = 0] = points?.[ring.indexOf(card)] ?? [0, ring.length === 2 ? -1 : 0.1];
    const reach = Math.min((inner - Math.max(own, common)) / 2, 0.4 * inner);
    return { ...size, width: own, x: area.x + x * reach, y: area.y + (y * (area.height - size.height)) / 2 };
  });
  const gap = style.size > 18 ? 30 : 10;
  const isTight = cards.some((one, at) => cards.slice(0, at).some((other) => overlaps(grow(one, gap), other)));
  if (isTight || cards.some((card) => card.height > area.height || card.width > widest + 2)) return undefined;
  const below = shared.map((row) => ({ ...row, left: SIDE + row.left, top: foot + row.top }));
  const roads = layRoads(scene, cards, area);
  return { scene, width, height, style, area, cards, roads, shared: below, head, ending };
}

/** Except in the smallest letters, a card keeps its first strip if it would otherwise be empty in some state. */
function givesWay(row: Row, all: readonly Row[], { isLean, size }: Style): boolean {
  if (!isLean || !row.isOptional) return false;
  const own = all.filter(({ owner }) => owner === row.owner);
  if (size < 14 || row.owner === undefined || row !== own.find(({ strip }) => strip)) return true;
  return row.texts.every((_, state) => own.some((each) => !each.isOptional && !isBlank(each, state)));
}

function endingOf({ ending, cards }: Scene, room: number): Stage["ending"] {
  const run = (text: string, font: Font, lines: number, isBad = false) => {
    return { text: clamp(text, font, room, lines).lines.join(" "), font, isBad };
  };
  const verdict = run(ending.verdict, fontOf(18, true), 3, true);
  const forms = [ending.steps, ...(ending.briefs ?? [])].map((text) => run(text, fontOf(15), cards.length > 4 ? 1 : 3));
  const steps = forms.find(({ text }) => !text.endsWith("…")) ?? run("", fontOf(15), 1);
  const reason = run(ending.reason, fontOf(15), cards.length > 4 || ending.steps !== "" ? 2 : 4);
  const claim = run(ending.claim, fontOf(16), 2, true);
  return flow([...(ending.claim === "" ? [[verdict, reason]] : [[verdict, claim], [reason]]), [steps]], room);
}

/** If a title needs two lines, the name has the first. */
export function headingOf(title: string, { size }: Style, room: number): Text {
  const font = fontOf(Math.min(22, size), true);
  if (widthOf(title, font) <= room) return wrap([title], font, room);
  return wrap(title.split(/(?<!·.*) · /), fontOf(Math.min(18, size), true), room);
}

/** If room is short, the only strip of a card leaves its name to the legend. */
function hasName({ isWords, strip, owner }: Row, rows: readonly Row[], { isBrief }: Style): boolean {
  return !isWords && !(strip && isBrief && rows.filter((row) => row.strip && row.owner === owner).length === 1);
}

function measureCard(title: string, rows: readonly Row[], style: Style, room: number) {
  const font = fontOf(style.size);
  const named = rows.filter((row) => hasName(row, rows, style));
  const indent = Math.max(0, ...named.map(({ name }) => widthOf(name, font) + 8));
  const heading = headingOf(title, style, room);
  const placed: PlacedRow[] = [];
  for (const row of rows) {
    const above = placed.at(-1);
    const own = measureRow(row, named.includes(row) ? indent : 0, style, room, above);
    // A result takes the line of the cells from which it was computed, if they are blank by then.
    const takesLine =
      above?.row.strip !== undefined &&
      above.head === 0 &&
      row.strip === undefined &&
      row.texts.every((_, state) => isBlank(row, state) || isBlank(above.row, state));
    const top = takesLine ? above.top : Math.max(heading.height + 7, heightOf(placed));
    placed.push({ ...own, left: PAD, top });
  }
  const width = Math.max(heading.width + 1, ...placed.map((row) => row.width)) + 2 * PAD;
  return {
    width,
    height: rows.length > 0 ? heightOf(placed) + 5 : heading.height + 4,
    head: heading.height + 4,
    room,
    rows: placed,
  };
}

function measureRow(row: Row, indent: number, style: Style, room: number, above?: PlacedRow) {
  const [font, small] = [fontOf(style.size), keyFontOf(style)];
  if (row.strip !== undefined) {
    const [keys, { cells }] = [keysOf(row, style), row.strip];
    const values = [...new Set(cells.flat())].map((text) => widthOf(briefly(text, style), font) + 10);
    const least = Math.max(style.size + 8, ...values, ...keys.map((key) => widthOf(key, small) + 4));
    const isBelow = above?.row.strip?.keys.join() === row.strip.keys.join() && above.cell >= least;
    const [cell, head] = isBelow ? [above.cell, 0] : [least, small.lineHeight];
    return { row, indent, cell, head, width: indent + keys.length * cell, height: head + font.lineHeight + 3 };
  }
  const versions = new Map(row.texts.map((text, at) => [`${row.texts[at - 1]} ${text}`, at]));
  const texts = [...versions.values()].map((at) => textAt(row, at, at - 1, style.size, room - indent));
  const width = texts.reduce((most, text) => Math.max(most, text.width), 0);
  const height = texts.reduce((most, text) => Math.max(most, text.height), font.lineHeight);
  return { row, indent, cell: 0, head: 0, width: indent + width, height };
}

export function keyFontOf({ size }: Style): Font {
  return {
    size: Math.max(Math.min(14, size), size - 5),
    lineHeight: Math.max(Math.min(15, size + 1), size - 2),
    isBold: false,
  };
}

/** Puts the shared rows side by side, on as many lines as they need. */
function lineUp(rows: readonly Row[], room: number): readonly PlacedRow[] {
  const style = { size: SHARED_SIZE, isBrief: false, isLean: false };
  const placed: PlacedRow[] = [];
  for (const row of rows) {
    const indent = row.isWords ? 0 : widthOf(row.name, fontOf(SHARED_SIZE)) + 6;
    const own = measureRow({ ...row, strip: undefined }, indent, style, room);
    const last = placed.at(-1);
    const left = last === undefined ? 0 : last.left + last.width + 20;
    const fits = last !== undefined && left + own.width <= room;
    placed.push({ ...own, left: fits ? left : 0, top: fits ? last.top : heightOf(placed) });
  }
  return placed;
}

function heightOf(rows: readonly PlacedRow[]): number {
  return Math.max(0, ...rows.map(({ top, height }) => top + height));
}

/** Names the strips that have no name on their cards, and explains the initials and the colour of the cells. */
function legendOf(rows: readonly Row[], style: Style): readonly Row[] {
  const words = new Set(rows.flatMap(({ owner, strip }) => (owner && strip?.cells.flat()) || []));
  const pairs = [...words].flatMap((word) => (briefly(word, style) === word ? [] : `${briefly(word, style)}: ${word}`));
  const hasLies = rows.some(({ strip }) => strip?.lies !== undefined);
  const unnamed = new Set(
    rows.flatMap((row) => (row.owner && row.strip && !hasName(row, rows, style) ? row.name : [])),
  );
  const names = [...unnamed].map((name) => `cells: ${name}`);
  const text = [...names, ...pairs.sort(), ...(hasLies ? ["red: false"] : [])].join(", ");
  const texts = rows[0]?.texts.map(() => text) ?? [];
  return text === "" ? [] : [{ owner: undefined, name: "", isWords: true, isOptional: false, texts, usual: text }];
}
