import {
  type Box,
  between,
  crosses,
  curve,
  cutOut,
  distance,
  grow,
  intersects,
  type Line,
  lengthOf,
  overlaps,
  type Point,
  pointAt,
} from "./geometry.js";
import {
  boxAt,
  type Extent,
  halfWidthsOf,
  type Link,
  lastGapOf,
  type Parts,
  type Route,
  type Router,
  type Row,
} from "./parts.js";

/*
 * Routes as in Lamport's figures: a straight or slightly bent line from event to event. Arrows are placed one by one,
 * each only where it and its label touch nothing. If one finds no place, it goes first in the next attempt, and its
 * rows grow. A crowded diagram has no such routes.
 */

const MAX_LINKS = 48;
const ATTEMPTS = 12;
/** The search ends after it has placed this many arrows, or if this many find no place in one attempt. */
const [BUDGET, MAX_FAILED] = [150, 6];
/** Costs of a route, in steps along `BENDS` and `DROPS`. */
const [CROSSING_COST, BLOCKING_COST, LANE_COST] = [1.6, 2.5, 4];
/** What an arrow without a place gains in height at each end. */
const GROWTH = 16;
/** At 1, a line leaves horizontally and arrives vertically. */
const BENDS = [0, 0.3, -0.3, 0.55, -0.55, 0.8, -0.8];
/** How far below its sender a message in transit ends. */
const DROPS = [28, 44, 60, 16, 80, 104];
/** Shares of a line at which its label is tried. */
const SHARES = Array.from({ length: 23 }, (_, at) => 0.5 + (at % 2 === 0 ? -1 : 1) * Math.ceil(at / 2) * 0.036);
const EVENT_CLEARANCE = 7;
const LABEL_CLEARANCE = 5;
/** Visible length of an arrow before and after its label. */
const [TAIL, HEAD] = [7, 14];
const SEGMENTS = 16;

interface Scene {
  readonly parts: Parts;
  readonly lanes: readonly number[];
  readonly rows: readonly Row[];
  /** By row; a point in row 0. */
  readonly events: readonly Box[];
}

export function directRouter(parts: Parts): Router {
  const halves = halfWidthsOf(parts);
  const [before, after] = [(gap: number) => halves[gap - 1] ?? 0, (gap: number) => halves[gap] ?? 0];
  const gaps = [0, ...halves].map((_, gap) => Math.max(before(gap), after(gap)) + (gap in halves && gap > 0 ? 24 : 12));
  for (const link of parts.links) {
    const gap = lastGapOf(link);
    const beside = link.fromColumn === link.toColumn ? before(gap) : (before(gap) + after(gap)) / 3;
    gaps[gap] = Math.max(gaps[gap] ?? 0, link.label.width + beside + 28);
  }
  return {
    gaps,
    route(lanes, stack) {
      if (parts.links.length > MAX_LINKS) return undefined;
      const extents: Extent[] = parts.marks.map(() => ({ above: 0, below: 0 }));
      const span = ({ fromRow, toRow }: Link): number => (toRow ?? Number.MAX_SAFE_INTEGER) - fromRow;
      let order = parts.links.toSorted((one, other) => span(one) - span(other));
      for (let attempt = 0; attempt < Math.min(ATTEMPTS, BUDGET / order.length); attempt++) {
        const rows = stack(extents);
        const events = rows.map((_, row) => boxAt(parts, lanes, rows, row));
        const { routes, failed } = placeAll(order, { parts, lanes, rows, events });
        if (failed.length === 0) return { rows, routes: parts.links.flatMap((link) => routes.get(link) ?? []) };
        if (failed.length > MAX_FAILED) break;
        order = [...failed, ...order.filter((link) => !failed.includes(link))];
        // Another order is often enough.
        if (attempt > 0) for (const link of failed) makeRoom(link, rows, extents);
      }
      return undefined;
    },
  };
}

function makeRoom({ fromRow, toRow = fromRow + 1 }: Link, rows: readonly Row[], extents: readonly Extent[]): void {
  for (const at of new Set([fromRow, toRow - 1])) {
    const growth = GROWTH / (at + 1 in rows ? 2 : 1);
    const [row, extent, next, nextExtent] = [rows[at], extents[at], rows[at + 1], extents[at + 1]];
    if (row && extent) extent.below = Math.max(extent.below, row.bottom - row.y + growth);
    if (next && nextExtent) nextExtent.above = Math.max(nextExtent.above, next.y - next.top + growth);
  }
}

function placeAll(order: readonly Link[], scene: Scene) {
  const lines = order.map((link) => linesOf(link, scene));
  const routes = new Map<Link, Route>();
  const failed: Link[] = [];
  for (const [at, link] of order.entries()) {
    const wanted = lines.slice(at + 1).flatMap((each) => each.slice(0, 1));
    const route = place(link, lines[at] ?? [], [...routes.values()], wanted, scene);
    if (route === undefined) failed.push(link);
    else routes.set(link, route);
  }
  // With all others in place, an arrow may find a plainer route.
  for (const [at, link] of failed.length === 0 ? [...order.entries(), ...order.entries()] : []) {
    const others = order.flatMap((other) => (other === link ? [] : (routes.get(other) ?? [])));
    const route = place(link, lines[at] ?? [], others, [], scene);
    if (route !== undefined) routes.set(link, route);
  }
  return { routes, failed };
}

/** Returns the lines for a link that pass no other event, the plainest first. */
function linesOf(link: Link, { parts, lanes, rows, events }: Scene): readonly Line[] {
  const { fromRow, toRow, fromColumn, toColumn, side, label } = link;
  const from = boxAt(parts, lanes, rows, fromRow, fromColumn);
  const isOwn = fromColumn === toColumn;
  const x = (lanes[toColumn] ?? 0) + (isOwn ? 5 : -5 * side);
  const bottom = (rows.at(-1)?.bottom ?? 0) - 6;
  const ends: readonly Point[] =
    toRow === undefined
      ? DROPS.map((drop) => ({ x, y: from.y + drop })).filter(({ y }) => y <= bottom)
      : [boxAt(parts, lanes, rows, toRow)];
  const lines = (isOwn ? [0] : toRow === undefined ? BENDS.slice(0, 3) : BENDS).flatMap((bend) =>
    ends.map((to): Line => {
      const middle = between(from, to, 0.5);
      const bulge = label.width + Math.max(from.width, events[toRow ?? 0]?.width ?? 0) + 20;
      if (isOwn) return curve(from, { x: middle.x + bulge, y: middle.y }, to, SEGMENTS);
      const control = { x: middle.x + (bend * (to.x - from.x)) / 2, y: middle.y - (bend * (to.y - from.y)) / 2 };
      return curve(from, control, to, bend === 0 ? 1 : SEGMENTS);
    }),
  );
  const others = events.flatMap((box, row) => (row === 0 || row === fromRow || row === toRow ? [] : [box]));
  const obstacles = others.map((box) => grow(box, EVENT_CLEARANCE));
  return lines.filter((line) => !obstacles.some((box) => crosses(line, box)));
}

/** Returns the best route. `wanted`: lines of arrows that have no place yet, which its label avoids if it can. */
function place(link: Link, lines: readonly Line[], placed: readonly Route[], wanted: readonly Line[], scene: Scene) {
  const { parts, lanes, rows, events } = scene;
  const ends = [link.fromRow, link.toRow].flatMap((row) => (row ? [boxAt(parts, lanes, rows, row)] : []));
  const bottom = rows.at(-1)?.bottom ?? 0;
  const { width, height } = link.label;
  let best: (Route & { readonly cost: number }) | undefined;
  for (const [rank, line] of lines.entries()) {
    if (best !== undefined && best.cost <= rank) break;
    if (placed.some((other) => crosses(line, grow(other.label, LABEL_CLEARANCE)) || runsAlong(line, other.line)))
      continue;
    const own = rank + CROSSING_COST * placed.filter((other) => intersects(line, other.line)).length;
    if (best !== undefined && best.cost <= own) continue;
    const visible = ends.reduce((rest, box) => cutOut(rest, grow(box, 2))[0] ?? [], line);
    const length = lengthOf(visible);
    for (const share of SHARES) {
      const label = { ...pointAt(visible, share * length), width, height };
      const room = grow(label, LABEL_CLEARANCE);
      const covers = (x = 0): boolean => 2 * Math.abs(x - label.x) <= room.width;
      const isFree =
        2 * label.y > room.height &&
        2 * (bottom - label.y) > room.height &&
        !covers(lanes[0]) &&
        !covers(lanes.at(-1)) &&
        !events.some((box) => overlaps(box, room)) &&
        !placed.some((other) => overlaps(other.label, room) || crosses(other.line, room)) &&
        (width === 0 || leavesEnds(visible, label));
      if (!isFree) continue;
      const blocked = wanted.filter((other) => crosses(other, room)).length;
      const extra = BLOCKING_COST * blocked + (lanes.some(covers) ? LANE_COST : 0);
      const cost = own + extra + 2 * Math.abs(share - 0.5);
      if (best === undefined || cost < best.cost) best = { line, label, cost };
      if (extra === 0) break;
    }
  }
  return best;
}

/** True if enough of a line remains on both sides of its label. */
function leavesEnds(line: Line, label: Box): boolean {
  const [tail = [], head = [], more] = cutOut(line, label);
  return more === undefined && lengthOf(tail) >= TAIL && lengthOf(head) >= HEAD;
}

/** True if a reader could confuse two lines: they stay close for long, or the end of one is on the other. */
function runsAlong(line: Line, other: Line): boolean {
  const [first, last, otherFirst, otherLast] = [line[0], line.at(-1), other[0], other.at(-1)];
  if (!first || !last || !otherFirst || !otherLast || first.y > otherLast.y + 8 || otherFirst.y > last.y + 8)
    return false;
  const isNear = (point: Point, to: Line, size: number): boolean =>
    crosses(to, { ...point, width: size, height: size });
  const isShared = (point: Point): boolean =>
    [first, last].some((end) => distance(end, point) < 1) &&
    [otherFirst, otherLast].some((end) => distance(end, point) < 1);
  if ((!isShared(last) && isNear(last, other, 12)) || (!isShared(otherLast) && isNear(otherLast, line, 12)))
    return true;
  const length = lengthOf(line);
  const samples = [0.2, 0.35, 0.5, 0.65, 0.8].map((share) => pointAt(line, share * length));
  return samples.filter((point) => isNear(point, other, 9)).length > 1;
}
