import { groupBy } from "../../report/plain-data.js";
import {
  type Box,
  between,
  crosses,
  curve,
  cutOut,
  distance,
  grow,
  type Line,
  lengthOf,
  overlaps,
  pointAt,
  type Size,
} from "../geometry.js";
import type { Text } from "../text.js";
import type { Scene } from "./frames.js";
import type { Letter } from "./letters.js";
import { clamp, fontOf, type Style } from "./texts.js";

/* Lays the roads between the cards, and puts the messages of a frame on them. No message covers another, or a card. */

export interface Ground extends Size {
  readonly scene: Scene;
  readonly style: Style;
  /** Between the caption and the shared rows. */
  readonly area: Box;
  readonly cards: readonly Box[];
  /** By `wayOf`. */
  readonly roads: ReadonlyMap<string, Line>;
}

/** `past`: the last one that a road has carried. */
export type Phase = "sent" | "waiting" | "ending" | "past";

export interface Travelling extends Letter {
  readonly phase: Phase;
}

export interface PlacedLetter extends Travelling {
  readonly text: Text;
  readonly box: Box;
}

/** The two directions of a road never get the same curve, because no bend has its negative here. */
const BENDS = [44, -85, 130, -175, 220, -265, 310, -355, 400, -445, 490, -535];
/** Where on its road a message would best lie. */
const SHARES = { sent: 0.3, waiting: 0.55, ending: 0.75, past: 0.5 } as const;
/** Ever smaller forms: how many messages of a road are written out, in what width, and on how many lines. */
const FOLDS = [
  { count: 6, width: 260, lines: 4, size: 20 },
  { count: 6, width: 170, lines: 5, size: 14 },
  { count: 2, width: 170, lines: 3, size: 14 },
  { count: 1, width: 130, lines: 2, size: 12 },
  { count: 0, width: 130, lines: 1, size: 12 },
] as const;
const SHIFTS = [0, -1, 1].flatMap((dx) => [0, -1, 1].map((dy) => ({ dx, dy })));
/** More used roads than this would be a web. */
const MAX_PAST = 12;

export function wayOf({ from, to }: Letter): string {
  return `${from}\n${to}`;
}

/** A road keeps to the right. It bends further to pass a card, or to have room for a message. */
export function layRoads({ letters, cards: actors }: Scene, cards: readonly Box[], area: Box): Ground["roads"] {
  const roadOf = ({ from, to }: Letter): Line => {
    const [start = area, end = area] = [from, to].map((name) => cards[actors.findIndex((each) => each.name === name)]);
    const others = cards.filter((box) => box !== start && box !== end);
    const trim = (line: Line): Line =>
      cutOut(line, grow(start, 3)).flatMap((piece) => cutOut(piece, grow(end, 5)))[0] ?? [];
    // A message to oneself, or to nobody yet, goes out and comes back.
    const loops = [-1, 1].flatMap((side) => {
      const y = start.y + side * (start.height / 2 + 130);
      const x = start.x + side * 0.5 * (start.width - 20);
      const below = curve(
        { ...start, x: start.x - 60 },
        { x: start.x, y: y + (side * start.height) / 2 },
        { ...start, x: start.x + 60 },
        24,
      );
      const beside = curve({ x, y: start.y - 14 }, { x: x + side * 200, y: start.y }, { x, y: start.y + 14 }, 24);
      return [below, beside];
    });
    const [half, length] = [between(start, end, 0.5), distance(start, end)];
    const bent = (bend: number): Line => {
      const [dx, dy] = [((start.y - end.y) * bend) / length, ((end.x - start.x) * bend) / length];
      return curve(start, { x: half.x + dx, y: half.y + dy }, end, 24);
    };
    const lines = start === end ? loops : (cards.length === 2 ? BENDS.slice(2) : BENDS).map(bent);
    const costOf = (road: Line): number =>
      (road.every((point) => overlaps({ ...point, width: 0, height: 0 }, area)) ? 0 : 900) +
      (others.some((box) => crosses(road, grow(box, 8))) ? 300 : 0) +
      Math.max(0, 100 - lengthOf(road));
    return lines.map(trim).reduce((best, road) => (costOf(road) < costOf(best) ? road : best));
  };
  return new Map([...groupBy(letters, wayOf)].map(([way, [first]]) => [way, roadOf(first)]));
}

/** Returns what lies on the roads in a frame, the oldest first. */
export function lettersAt({ letters }: Scene, frame: number): readonly Travelling[] {
  const now = letters.flatMap((letter): Travelling | [] => {
    const { start, end = Infinity } = letter;
    if (frame < start || frame > end) return [];
    return { ...letter, phase: frame === end ? "ending" : frame === start && frame > 0 ? "sent" : "waiting" };
  });
  const over = letters.filter(({ end = Infinity, kind }) => end < frame && kind !== "read");
  const last = new Map(over.sort((one, other) => (one.end ?? 0) - (other.end ?? 0)).map((each) => [wayOf(each), each]));
  const past = [...last.values()].filter((each) => !now.some((other) => wayOf(other) === wayOf(each)));
  return [...now, ...(last.size > MAX_PAST ? [] : past).map((each) => ({ ...each, phase: "past" as const }))];
}

/** Places the messages in the largest form in which all find room. `folding` is 0 for the largest of all. */
export function placeLetters(ground: Ground, frame: number) {
  const letters = lettersAt(ground.scene, frame);
  const ways = [...groupBy(letters, wayOf).values()];
  let placed: PlacedLetter[] = [];
  for (const [folding, { count, width, lines, size }] of FOLDS.entries()) {
    const font = fontOf(Math.min(size, Math.max(14, ground.style.size)));
    placed = [];
    const wanted = ways.flatMap((own) => fold(own, count));
    for (const letter of wanted) {
      const isPast = letter.phase === "past";
      const isLost = letter.kind === "lost" && (isPast || letter.phase === "ending");
      const label = `${isLost ? "lost: " : isPast ? "✓ " : ""}${letter.label}`;
      const text = clamp(label, isPast ? fontOf(Math.min(font.size, 17)) : font, width, lines);
      const box = findSpot(ground, letter, { width: text.width + 10, height: text.height + 4 }, placed, ways);
      if (box !== undefined) placed.push({ ...letter, text, box });
    }
    const isComplete = wanted.every(({ id, phase }) => phase === "past" || placed.some((each) => each.id === id));
    if (isComplete) return { letters, placed, folding };
  }
  return { letters, placed, folding: 2 * FOLDS.length };
}

/** Equal messages in a row become one, and those beyond `count` a number. The one that arrives comes first. */
function fold(letters: readonly Travelling[], count: number): readonly Travelling[] {
  const runs: [Travelling, ...Travelling[]][] = [];
  for (const letter of letters.toSorted(
    (one, other) => Number(other.phase === "ending") - Number(one.phase === "ending"),
  )) {
    const last = runs.at(-1);
    if (last?.[0].label === letter.label && last[0].phase === letter.phase) last.push(letter);
    else runs.push([letter]);
  }
  const shown = runs.slice(0, count).map((run) => {
    return run.length === 1 ? run[0] : { ...run[0], label: `${run.length} × ${run[0].label}` };
  });
  const rest = runs.slice(count).flat();
  if (rest[0] === undefined || rest[0].phase === "past") return shown;
  return [...shown, { ...rest[0], label: count === 0 ? `${rest.length} ×` : `${rest.length} more` }];
}

/** A message touches its road, and keeps behind the older ones. A past one must leave the other roads free. */
function findSpot(
  { roads, cards, area }: Ground,
  letter: Travelling,
  size: Size,
  placed: readonly PlacedLetter[],
  ways: readonly (readonly [Travelling, ...Travelling[]])[],
): Box | undefined {
  const road = roads.get(wayOf(letter)) ?? [];
  const others = ways.map(([first]) => roads.get(wayOf(first)) ?? []).filter((each) => each !== road);
  const heads = [road, ...others].map((each) => ({ ...pointAt(each.toReversed(), 5), width: 12, height: 12 }));
  const obstacles = [...cards, ...heads, ...placed.map(({ box }) => box)].map((box) => grow(box, 3));
  const queue = ways.find(([first]) => wayOf(first) === wayOf(letter)) ?? [];
  const ahead = placed.findLast((each) => wayOf(each) === wayOf(letter))?.box;
  const [length, goal] = [lengthOf(road), pointAt(road, Infinity)];
  const ideal = queue.length > 2 ? 1 : SHARES[letter.phase];
  let best: { readonly box: Box; readonly cost: number } | undefined;
  for (let share = 0.05; share < 1; share += 0.05) {
    const { x, y } = pointAt(road, share * length);
    for (const { dx, dy } of SHIFTS) {
      const box = { x: x + dx * (size.width / 2 - 3), y: y + dy * (size.height / 2 - 2), ...size };
      const isInside =
        2 * Math.abs(box.x - area.x) + box.width <= area.width &&
        2 * Math.abs(box.y - area.y) + box.height <= area.height;
      const overtakes = ahead !== undefined && distance(box, goal) < distance(ahead, goal);
      if (!isInside || overtakes || obstacles.some((other) => overlaps(box, other))) continue;
      const near = Math.abs(share - ideal) + 0.3 * (Math.abs(dx) + Math.abs(dy));
      if (best !== undefined && near >= best.cost) continue;
      const crossings = others.filter((other) => crosses(other, box)).length;
      const cost = near + 0.7 * crossings;
      if (cost < (best?.cost ?? Infinity) && (letter.phase !== "past" || crossings === 0)) best = { box, cost };
    }
  }
  return best?.box;
}
