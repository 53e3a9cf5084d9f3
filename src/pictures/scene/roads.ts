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
  type Point,
  pointAt,
  type Size,
} from "../geometry.js";
import type { Text } from "../text.js";
import type { Cut } from "./faults.js";
import type { Scene } from "./frames.js";
import { type Letter, NOBODY } from "./letters.js";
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
  { count: 2, width: 130, lines: 5, size: 14 },
  { count: 1, width: 110, lines: 5, size: 12 },
  { count: 1, width: 110, lines: 1, size: 12 },
  { count: 0, width: 110, lines: 1, size: 12 },
];
type Fold = (typeof FOLDS)[number];
const SHIFTS = [0, -1, 1].flatMap((dx) => [0, -1, 1].map((dy) => ({ dx, dy })));
/** More used roads than this would be a web. */
const MAX_PAST = 12;
/** On more crowded roads than this, a waiting message has only its first words. */
const MAX_WORDY = 6;

/** The further space between two messages. The game draws a ring around each. */
const APART = 7;

/** The size of the gap in a cut road. */
const GAP = { width: 74, height: 30 };

export function wayOf({ from, to }: Pick<Letter, "from" | "to">): string {
  return `${from}\n${to}`;
}

function wayOfCut(cut: Cut): string {
  return `${cut.join("\n")}\ncut`;
}

/** Returns the cut roads of a frame, each with its gap. */
export function cutsAt({ scene, roads }: Ground, frame: number) {
  return (scene.frames[frame]?.cuts ?? []).map((cut) => {
    const road = roads.get(wayOfCut(cut)) ?? [];
    return { road, gap: { ...pointAt(road, lengthOf(road) / 2), ...GAP } };
  });
}

/** A road keeps to the right. It bends further to pass a card, or to have room for a message. */
export function layRoads({ letters, frames, cards: actors }: Scene, cards: readonly Box[], area: Box): Ground["roads"] {
  const bends = cards.length === 2 ? BENDS.slice(4) : BENDS;
  const roadOf = (from: string, to: string, tried: readonly number[]): Line => {
    const [start = area, end = start] = [from, to].map((name) => cards[actors.findIndex((each) => each.name === name)]);
    const others = cards.filter((box) => box !== start && box !== end);
    const trim = (line: Line): Line =>
      cutOut(line, grow(start, 3)).flatMap((piece) => cutOut(piece, grow(end, 5)))[0] ?? [];
    // A message to oneself goes out and comes back. One without a receiver only goes out.
    const loops = [-1, 1].map((side) => {
      const control = { x: start.x, y: start.y + side * (start.height + 130) };
      return curve({ ...start, x: start.x - 60 }, control, { ...start, x: start.x + 60 }, 24);
    });
    const [half, length] = [between(start, end, 0.5), distance(start, end)];
    const bent = (bend: number): Line => {
      const [dx, dy] = [((start.y - end.y) * bend) / length, ((end.x - start.x) * bend) / length];
      return curve(start, { x: half.x + dx, y: half.y + dy }, end, 24);
    };
    const own = to === NOBODY ? exitsOf(start, others) : loops;
    const lines = start === end ? own : tried.map(bent);
    const hasRoom = (road: Line): boolean =>
      road.some(
        (point) =>
          distance(point, pointAt(road, Infinity)) > 30 && !cards.some((card) => isInside(point, grow(card, 16))),
      );
    const costOf = (road: Line): number =>
      (hasRoom(road) ? 0 : 600) +
      (road.every((point) => isInside(point, area)) ? 0 : 900) +
      (others.some((box) => crosses(road, grow(box, 8))) ? 300 : 0) +
      Math.max(0, 100 - lengthOf(road));
    return lines.map(trim).reduce((best, road) => (costOf(road) < costOf(best) ? road : best));
  };
  const cuts = groupBy(
    frames.flatMap((frame) => frame.cuts),
    wayOfCut,
  );
  return new Map([
    ...[...groupBy(letters, wayOf)].map(([way, [{ from, to }]]) => [way, roadOf(from, to, bends)] as const),
    ...[...cuts].map(([way, [[from, to]]]) => [way, roadOf(from, to, [0, ...bends])] as const),
  ]);
}

/** Returns short lines out of a card, first those that end farthest from the other cards. */
function exitsOf(card: Box, others: readonly Box[]): readonly Line[] {
  const tips = SHIFTS.filter(({ dy }) => dy !== 0).map(({ dx, dy }) => {
    return { x: card.x + dx * 90, y: card.y + dy * (card.height / 2 + 105) };
  });
  const gapAt = (tip: Point): number => Math.min(...others.map((other) => distance(tip, other)));
  return tips
    .sort((one, other) => gapAt(other) - gapAt(one))
    .map((tip) => curve(card, between(card, tip, 0.5), tip, 24));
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

/**
 * Places the messages of each road in the largest form that finds room. `folding` is 0 if that is the first for all.
 */
export function placeLetters(ground: Ground, frame: number) {
  const letters = lettersAt(ground.scene, frame);
  const ways = [...groupBy(letters, wayOf).values()];
  const roads = ways.map(([first]) => ground.roads.get(wayOf(first)) ?? []);
  const gaps = cutsAt(ground, frame).map(({ gap }) => ({ box: gap }));
  const placed: (readonly PlacedLetter[])[] = [];
  /** Returns the index of the first of these forms that fits; -1 if none does. */
  const place = (way: number, forms: readonly Fold[]): number =>
    forms.findIndex(({ count, width, lines, size }) => {
      const own: PlacedLetter[] = [];
      const taken = placed.flatMap((each, at) => (at === way ? [] : each));
      const queue = fold(ways[way] ?? [], count);
      for (const letter of queue) {
        const isPast = letter.phase === "past";
        const isLost = letter.kind === "lost" && (isPast || letter.phase === "ending");
        const font = fontOf(Math.min(size, isPast ? 17 : size, Math.max(14, ground.style.size)));
        const isDelivered = isPast || (letter.kind === "message" && letter.phase === "ending" && count > 0);
        const text = clamp(`${isLost ? "lost: " : isDelivered ? "✓ " : ""}${letter.label}`, font, width, lines);
        const wish = {
          share: queue.length > 2 ? 1 : SHARES[letter.phase],
          ahead: own.at(-1)?.box,
          isShy: isPast && !isLost,
          gap: isPast || count === 0 ? 0 : APART,
        };
        const box = findSpot(ground, roads, way, text, [...gaps, ...taken, ...own], wish);
        if (box === undefined) return false;
        own.push({ ...letter, text, box });
      }
      placed[way] = own;
      return true;
    });
  const present = [...ways.keys()].filter((way) => ways[way]?.[0].phase !== "past");
  let folding = 0;
  if (present.some((way) => place(way, FOLDS.slice(0, 1)) < 0)) {
    // Each road first gets a number, so that no other takes all its room. That of the last step then grows first.
    placed.length = 0;
    for (const way of present) place(way, FOLDS.slice(-1));
    const isOld = (way: number): number => Number(ways[way]?.every(({ phase }) => phase === "waiting"));
    for (const way of present.toSorted((one, other) => isOld(one) - isOld(other))) {
      const first = isOld(way) && present.length > MAX_WORDY ? FOLDS.length - 2 : 0;
      const index = place(way, FOLDS.slice(first));
      folding += (index < 0 ? 10 * FOLDS.length : index) / present.length;
    }
  }
  for (const way of ways.keys()) if (!present.includes(way)) place(way, FOLDS.slice(0, 2));
  return { letters, placed: placed.flat(), folding };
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
  const postsOf = (all: readonly Travelling[]) =>
    all.flatMap(({ phase, posts = [] }) => (phase === "sent" || phase === "waiting" ? posts : []));
  const shown = runs.slice(0, count).map((run) => {
    return {
      ...run[0],
      label: run.length === 1 ? run[0].label : `${run.length} × ${run[0].label}`,
      posts: postsOf(run),
    };
  });
  const rest = runs.slice(count).flat();
  if (rest[0] === undefined) return shown;
  return [
    ...shown,
    { ...rest[0], label: count === 0 ? `${rest.length}×` : `${rest.length} more`, posts: postsOf(rest) },
  ];
}

interface Wish {
  readonly share: number;
  /** The older message on its road, which it must not overtake. */
  readonly ahead: Box | undefined;
  /** True if it must leave the other roads free. */
  readonly isShy: boolean;
  /** Its further distance from the other messages. */
  readonly gap: number;
}

/** Returns the best free box that touches a road. */
function findSpot(
  { cards, area }: Ground,
  roads: readonly Line[],
  way: number,
  text: Size,
  placed: readonly { readonly box: Box }[],
  { share: ideal, ahead, isShy, gap }: Wish,
): Box | undefined {
  const [road = [], width, height] = [roads[way], text.width + 10, text.height + 4];
  const heads = roads.map((each) => ({ ...pointAt(each.toReversed(), 5), width: 12, height: 12 }));
  const obstacles = [...cards, ...heads, ...placed.map(({ box }) => grow(box, gap))].map((box) => grow(box, 3));
  const [length, goal] = [lengthOf(road), pointAt(road, Infinity)];
  const centres = { ...area, width: area.width - width, height: area.height - height };
  let best: { readonly box: Box; readonly cost: number } | undefined;
  for (let share = 0.05; share < 1; share += 0.05) {
    const { x, y } = pointAt(road, share * length);
    for (const { dx, dy } of SHIFTS) {
      const near = Math.abs(share - ideal) + 0.3 * (Math.abs(dx) + Math.abs(dy));
      const box = { x: x + dx * (width / 2 - 3), y: y + dy * (height / 2 - 2), width, height };
      if (near >= (best?.cost ?? Infinity) || !isInside(box, centres)) continue;
      const overtakes = ahead !== undefined && distance(box, goal) < distance(ahead, goal);
      if (overtakes || obstacles.some((other) => overlaps(box, other))) continue;
      const crossings = roads.filter((other) => other !== road && crosses(other, box)).length;
      // A label that hides most of a short road is better beside it.
      const hidden = road.filter((point) => isInside(point, grow(box, -4))).length / road.length;
      const cost = near + 0.7 * crossings + 2 * Math.max(0, hidden - 0.4);
      if (cost < (best?.cost ?? Infinity) && !(isShy && crossings > 0)) best = { box, cost };
    }
  }
  return best?.box;
}

function isInside({ x, y }: Point, box: Box): boolean {
  return overlaps({ x, y, width: 0, height: 0 }, box);
}
