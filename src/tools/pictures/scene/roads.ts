import { groupBy, groupRuns } from "../../../core/report/plain-data.js";
import {
  type Box,
  between,
  crosses,
  curve,
  cutOut,
  distance,
  grow,
  isInside,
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

/*
 * Lays the roads between the cards, and puts the messages of a frame on them. No message covers another, or a card.
 * A road has several lanes, so that each message has its own arrow, and lies on no other, as far as there is room.
 */

export interface Ground extends Size {
  readonly scene: Scene;
  readonly style: Style;
  /** Between the caption and the shared rows. */
  readonly area: Box;
  readonly cards: readonly Box[];
  /** The lanes by `wayOf`, the best first. */
  readonly roads: ReadonlyMap<string, readonly Line[]>;
}

/** `past`: the last one that a road has carried. */
export type Phase = "sent" | "waiting" | "ending" | "past";

export interface Travelling extends Letter {
  readonly phase: Phase;
}

type Spot = { readonly box: Box; readonly lane: Line; readonly cost: number };
export type PlacedLetter = Travelling & Spot & { readonly text: Text };

/** The two directions of a road never get the same curve, because no bend has its negative here. */
const BENDS = [44, -85, 130, -175, 220, -265, 310, -355, 400, -445, 490, -535];
/** Where on its road a message would best lie. */
const SHARES = { sent: 0.3, waiting: 0.55, ending: 0.75, past: 0.5 } as const;
/** Ever smaller forms: how many messages of a road are written out, in what width, and on how many lines. */
const FOLDS = [
  { count: 6, width: 260, lines: 4, size: 20 },
  { count: 6, width: 170, lines: 5, size: 14 },
  { count: 2, width: 130, lines: 5, size: 14 },
  { count: 1, width: 110, lines: 5, size: 14 },
  { count: 1, width: 110, lines: 1, size: 14 },
  { count: 0, width: 110, lines: 1, size: 14 },
];
type Fold = (typeof FOLDS)[number];
const SHIFTS = [0, -1, 1].flatMap((dx) => [0, -1, 1].map((dy) => ({ dx, dy })));
/** More used roads than this would be a web. */
const MAX_PAST = 12;
/** On more crowded roads than this, a waiting message has only its first words. */
const MAX_WORDY = 6;
const MAX_LANES = 6;
/** The cost of a message that lies on another arrow. It exceeds that of any detour. */
const CLASH = 10;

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

/** Returns the roads that the spec can cut, each with the place of its gap. */
export function linksAt({ scene, roads }: Ground, frame: number) {
  return (scene.links ?? []).map((ends) => {
    const road = roads.get(wayOfCut(ends))?.[0] ?? [];
    const isCut = scene.frames[frame]?.cuts.some((cut) => wayOfCut(cut) === wayOfCut(ends)) ?? false;
    return { ends, road, gap: gapOf(road), isCut };
  });
}

/** The width of a road that can be cut. Between only two cards, it holds the arrows of both directions. */
export function bandOf({ cards }: Ground): number {
  return cards.length > 2 ? 14 : 80;
}

function gapOf(road: Line): Box {
  return { ...pointAt(road, lengthOf(road) / 2), ...GAP };
}

/** A message stops at a gap, unless the trace shows that it gets across. */
function lanesOf({ scene, roads }: Ground, letter: Letter, frame: number): readonly Line[] {
  const { from, to, kind, end = Infinity } = letter;
  const isClosed = (at: number) => scene.frames[at]?.closed?.some((cut) => cut[0] === from && cut[1] === to);
  const stops = isClosed(Math.min(frame, end)) && (kind === "lost" || !isClosed(end));
  return (roads.get(wayOf(letter)) ?? []).map((lane) => (stops && cutOut(lane, grow(gapOf(lane), 4))[0]) || lane);
}

/** A road keeps to the right. It bends further to pass a card, or to have room for a message. */
export function layRoads({ letters, links = [], cards: actors }: Scene, cards: readonly Box[], area: Box) {
  // Two cards have room for wide bends, unless the stage is low.
  const usual = cards.length === 2 && links.length === 0 ? [...BENDS.slice(4), ...BENDS.slice(0, 4).reverse()] : BENDS;
  const roadOf = (from: string, to: string, tried: readonly number[]): readonly Line[] => {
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
    if (start === end) return own.map(trim).sort((one, other) => costOf(one) - costOf(other));
    const laneOf = (bend: number): Line => trim(bent(bend));
    const first = tried.reduce((best, bend) => (costOf(laneOf(bend)) < costOf(laneOf(best)) ? bend : best));
    const near = BENDS.toSorted((one, other) => Math.abs(one - first) - Math.abs(other - first));
    const spare = near.filter((bend) => bend !== first && costOf(laneOf(bend)) < 300);
    return [first, ...spare].slice(0, MAX_LANES).map(laneOf);
  };
  return new Map([
    ...[...groupBy(letters, wayOf)].map(([way, [{ from, to }]]) => [way, roadOf(from, to, usual)] as const),
    ...links.map((ends) => [wayOfCut(ends), roadOf(...ends, [0, ...usual])] as const),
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
  const roads = ways.map(([first]) => lanesOf(ground, first, frame));
  const fixed = [...ground.cards, ...linksAt(ground, frame).flatMap(({ gap, isCut }) => (isCut ? gap : []))];
  const active = [...ways.keys()].filter((way) => ways[way]?.[0].phase !== "past");
  const placed: (readonly PlacedLetter[])[] = [];
  /** Returns the index of the first of these forms that fits; -1 if none does. */
  const place = (way: number, forms: readonly Fold[], limit = Infinity): number =>
    forms.findIndex(({ count, width, lines, size }) => {
      const own: PlacedLetter[] = [];
      const taken = placed.flatMap((each, at) => (at === way ? [] : each));
      const expected = roads.flatMap((lanes, at) => (at === way || placed[at] ? [] : lanes.slice(0, 1)));
      const queue = fold(ways[way] ?? [], count);
      for (const letter of queue) {
        const isPast = letter.phase === "past";
        const isLost = letter.kind === "lost" && (isPast || letter.phase === "ending");
        const font = fontOf(Math.min(size, isPast ? 17 : size, Math.max(14, ground.style.size)));
        const isDelivered = isPast || (letter.kind === "message" && letter.phase === "ending" && count > 0);
        const text = clamp(`${isLost ? "lost: " : isDelivered ? "✓ " : ""}${letter.label}`, font, width, lines);
        const [share, gap] = [queue.length > 2 ? 1 : SHARES[letter.phase], isPast || count === 0 ? 0 : APART];
        const wish = { share, gap, ahead: own.at(-1)?.box, placed: [...taken, ...own], expected, fixed };
        let best: Spot | undefined;
        for (const lane of lanesOf(ground, letter, frame))
          if (best === undefined || best.cost >= CLASH) best = findSpot(ground.area, lane, text, wish, best);
        if (best === undefined || (best.cost >= limit && !(isPast && isLost))) return false;
        own.push({ ...letter, ...best, text });
      }
      placed[way] = own;
      return true;
    });
  let folding = 0;
  if (active.some((way) => place(way, FOLDS.slice(0, 1)) < 0)) {
    // Each road first gets a number, so that no other takes all its room. That of the last step then grows first.
    placed.length = 0;
    for (const way of active) place(way, FOLDS.slice(-1));
    const isOld = (way: number): number => Number(ways[way]?.every(({ phase }) => phase === "waiting"));
    for (const way of active.toSorted((one, other) => isOld(one) - isOld(other))) {
      const first = isOld(way) && active.length > MAX_WORDY ? FOLDS.length - 2 : 0;
      const index = place(way, FOLDS.slice(first));
      folding += (index < 0 ? 10 * FOLDS.length : index) / active.length;
    }
  }
  const clashes = (one: PlacedLetter): boolean =>
    placed.flat().some((other) => other !== one && (crosses(one.lane, other.box) || crosses(other.lane, one.box)));
  // Now that all lanes are known, a clash gets a second try. Then the old messages take what room is left.
  for (const way of active) if (placed[way]?.some(clashes)) place(way, FOLDS.slice(0, 2), CLASH);
  for (const way of ways.keys()) if (!active.includes(way)) place(way, FOLDS.slice(0, 2), CLASH);
  if (placed.flat().some(clashes)) folding += 1;
  // A road without room for words keeps its arrow. That of an old message gives way to the words of others.
  const bare = ways.flatMap(([letter], way) => {
    const free = roads[way]?.find((lane) => !placed.flat().some(({ box }) => crosses(lane, box)));
    const lane = free ?? (active.includes(way) ? roads[way]?.[0] : undefined);
    return placed[way] || lane === undefined ? [] : { ...letter, lane };
  });
  // Crowded messages share a lane, which then has the look of the first.
  const arrows = new Map([...placed.flat(), ...bare].toReversed().map((each) => [each.lane, each]));
  return { letters, placed: placed.flat(), arrows: [...arrows.values()], folding };
}

/** Equal messages in a row become one, and those beyond `count` a number. The one that arrives comes first. */
function fold(letters: readonly Travelling[], count: number): readonly Travelling[] {
  const queue = letters.toSorted((one, other) => Number(other.phase === "ending") - Number(one.phase === "ending"));
  const runs = groupRuns(queue, ([first], { label, phase }) => first.label === label && first.phase === phase);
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
  /** Its further distance from the other messages. */
  readonly gap: number;
  readonly placed: readonly PlacedLetter[];
  /** The first lanes of the messages that have no place yet. */
  readonly expected: readonly Line[];
  /** The cards and the gaps. */
  readonly fixed: readonly Box[];
}

/** Returns the best free box that touches a lane, unless `best` is better. */
function findSpot(area: Box, lane: Line, text: Text, wish: Wish, best: Spot | undefined): Spot | undefined {
  const { share: ideal, ahead, gap, placed, expected, fixed } = wish;
  const [width, height] = [text.width + 10, text.height + 4];
  const arrows = placed.map((each) => each.lane);
  const headOf = (line: Line): Box => ({ ...pointAt(line.toReversed(), 5), width: 12, height: 12 });
  const heads = [lane, ...arrows, ...expected].map(headOf);
  const obstacles = [...fixed, ...heads, ...placed.map(({ box }) => grow(box, gap))].map((box) => grow(box, 3));
  const [length, goal] = [lengthOf(lane), pointAt(lane, Infinity)];
  const covered = CLASH * placed.filter(({ box }) => crosses(lane, box)).length;
  const centres = { ...area, width: area.width - width, height: area.height - height };
  // A large label at the very end of a lane would seem to belong to its neighbour.
  const margin = text.font.size > 14 ? 0.15 : 0.05;
  for (let share = margin; share < 1.01 - margin; share += 0.05) {
    const { x, y } = pointAt(lane, share * length);
    for (const { dx, dy } of SHIFTS) {
      const near = covered + Math.abs(share - ideal) + 0.3 * (Math.abs(dx) + Math.abs(dy));
      const box = { x: x + dx * (width / 2 - 3), y: y + dy * (height / 2 - 2), width, height };
      if (near >= (best?.cost ?? Infinity) || !isInside(box, centres)) continue;
      const overtakes = ahead !== undefined && distance(box, goal) < distance(ahead, goal);
      if (overtakes || obstacles.some((other) => overlaps(box, other))) continue;
      const count = (all: readonly Line[]): number => all.filter((each) => each !== lane && crosses(each, box)).length;
      // A label that hides most of a short lane is better beside it.
      const hidden = lane.filter((point) => isInside(point, grow(box, -4))).length / lane.length;
      const cost = near + CLASH * count(arrows) + 0.7 * count(expected) + 2 * Math.max(0, hidden - 0.4);
      if (cost < (best?.cost ?? Infinity)) best = { box, lane, cost };
    }
  }
  return best;
}
