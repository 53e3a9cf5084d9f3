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
  pointOfCurve,
} from "../geometry.js";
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

const MAX_LINKS = 32;
const ATTEMPTS = 12;
/** The search ends after it has placed this many arrows, or if this many find no place in one attempt. */
const [BUDGET, MAX_FAILED] = [100, 5];
/** Costs of a route, in steps along `BENDS` and `DROPS`. */
const [CROSSING_COST, BLOCKING_COST, LANE_COST, GRAZING_COST] = [1.6, 2.5, 4, 5];
/** What an arrow without a place gains in height at each end. */
const GROWTH = 16;
/** At 1, a line leaves horizontally and arrives vertically. */
const BENDS = [0, -0.3, 0.3, -0.55, 0.55, -0.8, 0.8];
/** How far below its sender a message in transit ends. */
const DROPS = [28, 44, 60, 16, 80, 104];
/** Shares of a line at which its label is tried. */
const SHARES = Array.from({ length: 23 }, (_, at) => 0.5 + (at % 2 === 0 ? -1 : 1) * Math.ceil(at / 2) * 0.036);
const EVENT_CLEARANCE = 7;
/** A line that comes this close to the clearance of another event can look like a relay. */
const GRAZING = 9;
const LABEL_CLEARANCE = 5;
/** Visible length of an arrow before and after its label. */
const [TAIL, HEAD] = [7, 14];
const SEGMENTS = 12;
/** Shares of a line at which its distance from other lines is tested. */
const PROBES = [0.2, 0.35, 0.5, 0.65, 0.8];

/** A line that an arrow can take. It never goes up. */
interface Path {
  readonly line: Line;
  readonly from: Point;
  readonly to: Point;
  /** The part outside its events. */
  readonly visible: Line;
  readonly probes: readonly Box[];
  readonly isGrazing: boolean;
}

interface Placed extends Route {
  readonly path: Path;
  /** Its label with the clearance. */
  readonly room: Box;
}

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
  const routes = new Map<Link, Placed>();
  const failed: Link[] = [];
  for (const [at, link] of order.entries()) {
    const wanted = lines.slice(at + 1).flatMap((each) => each.find(({ isGrazing }) => !isGrazing) ?? each[0] ?? []);
    const route = place(link, lines[at] ?? [], [...routes.values()], wanted, scene);
    if (route === undefined) failed.push(link);
    else routes.set(link, route);
    if (failed.length > MAX_FAILED) break;
  }
  // With all others in place, an arrow may find a plainer route.
  for (const [at, link] of failed.length === 0 ? order.entries() : []) {
    const others = order.flatMap((other) => (other === link ? [] : (routes.get(other) ?? [])));
    const route = place(link, lines[at] ?? [], others, [], scene);
    if (route !== undefined) routes.set(link, route);
  }
  return { routes, failed };
}

/** Returns the lines for a link that pass no other event, the plainest first. */
function linesOf(link: Link, { parts, lanes, rows, events }: Scene): readonly Path[] {
  const { fromRow, toRow, fromColumn, toColumn, side, label } = link;
  const from = boxAt(parts, lanes, rows, fromRow, fromColumn);
  const isOwn = fromColumn === toColumn;
  const x = (lanes[toColumn] ?? 0) + (isOwn ? 5 : -5 * side);
  const bottom = (rows.at(-1)?.bottom ?? 0) - 6;
  const targets: readonly Point[] =
    toRow === undefined
      ? DROPS.map((drop) => ({ x, y: from.y + drop })).filter(({ y }) => y <= bottom)
      : [boxAt(parts, lanes, rows, toRow)];
  const near = events.slice(Math.max(1, fromRow - 1), (toRow ?? events.length) + 2);
  const ends = near.filter((box) => box === events[fromRow] || box === events[toRow ?? 0]);
  const obstacles = near.filter((box) => !ends.includes(box)).map((box) => grow(box, EVENT_CLEARANCE));
  const bulge = label.width + Math.max(0, ...ends.map(({ width }) => width)) + 20;
  return (isOwn ? [0] : toRow === undefined ? BENDS.slice(0, 3) : BENDS).flatMap((bend) =>
    targets.flatMap((to): Path[] => {
      const { x, y } = between(from, to, 0.5);
      const control = { x: x + (isOwn ? bulge : (bend * (to.x - from.x)) / 2), y: y - (bend * (to.y - from.y)) / 2 };
      const line = curve(from, control, to, bend === 0 && !isOwn ? 1 : SEGMENTS);
      if (obstacles.some((box) => crosses(line, box))) return [];
      const [visible, more] = ends.reduce<readonly Line[]>(
        (rest, box) => rest.flatMap((each) => cutOut(each, grow(box, 2))),
        [line],
      );
      if (visible === undefined || more !== undefined) return [];
      const probes = PROBES.map((share) => squareAt(pointOfCurve(from, control, to, share), 9));
      const isGrazing = obstacles.some((box) => crosses(line, grow(box, GRAZING)));
      return [{ line, from, to, visible, probes, isGrazing }];
    }),
  );
}

/** Returns the best route. `wanted`: lines of arrows that have no place yet, which its label avoids if it can. */
function place(link: Link, paths: readonly Path[], all: readonly Placed[], wanted: readonly Path[], scene: Scene) {
  const { lanes, rows, events } = scene;
  const bottom = rows.at(-1)?.bottom ?? 0;
  const { width, height } = link.label;
  let best: (Placed & { readonly cost: number }) | undefined;
  for (const [rank, path] of paths.entries()) {
    if (best !== undefined && best.cost <= rank) break;
    const { line, from, to, visible } = path;
    const isNear = (other: Path, margin: number): boolean =>
      other.from.y - margin < to.y && from.y < other.to.y + margin;
    const placed = all.filter((other) => isNear(other.path, (other.room.height + height) / 2 + 8));
    if (placed.some((other) => crosses(line, other.room) || runsAlong(path, other.path))) continue;
    const crossings = placed.filter((other) => intersects(line, other.line)).length;
    const own = rank + CROSSING_COST * crossings + (path.isGrazing ? GRAZING_COST : 0);
    if (best !== undefined && best.cost <= own) continue;
    const length = lengthOf(visible);
    for (const share of SHARES) {
      const { x, y } = pointAt(visible, share * length);
      const label = { x, y, width, height };
      const room = grow(label, LABEL_CLEARANCE);
      const covers = (lane = 0): boolean => 2 * Math.abs(lane - x) <= room.width;
      const isFree =
        2 * Math.min(y, bottom - y) > room.height &&
        !covers(lanes[0]) &&
        !covers(lanes.at(-1)) &&
        !events.some((box) => overlaps(box, room)) &&
        !placed.some((other) => overlaps(other.label, room) || crosses(other.line, room)) &&
        (width === 0 || leavesEnds(visible, label));
      if (!isFree) continue;
      const blocked = wanted.filter((other) => crosses(other.line, room)).length;
      const extra = BLOCKING_COST * blocked + (lanes.some(covers) ? LANE_COST : 0);
      const cost = own + extra + 2 * Math.abs(share - 0.5);
      if (best === undefined || cost < best.cost) best = { line, label, path, room, cost };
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
function runsAlong(one: Path, other: Path): boolean {
  const endsOn = ({ to }: Path, { line, from, to: end }: Path): boolean =>
    distance(to, from) > 1 && distance(to, end) > 1 && crosses(line, squareAt(to, 12));
  return endsOn(one, other) || endsOn(other, one) || one.probes.filter((box) => crosses(other.line, box)).length > 1;
}

function squareAt({ x, y }: Point, size: number): Box {
  return { x, y, width: size, height: size };
}
