import {
  type Box,
  crosses,
  curve,
  cutOut,
  grow,
  type Line,
  lengthOf,
  overlaps,
  type Point,
  pointAt,
} from "../geometry.js";
import type { Extent, Link, Node, Parts, Row } from "./parts.js";

/*
 * Places rows and arrows from top to bottom. An arrow is a straight line, as in Lamport's figures, so the only freedom
 * is the height of its end. An event moves down until the labels of its arrows have free places. That always ends,
 * because ever more of each line then lies below all that is placed. A line passes behind whatever is still in its way.
 */

/** An event moves down by this much at first, and by at most `MAX_DODGE` so that its arrows miss other events. */
const [STEP, MAX_DODGE] = [4, 56];
/** Free space between an event and a label, and between an event and a line that passes. */
const [CLEARANCE, PASSING] = [6, 6];
/** Visible length of an arrow before and after its label. */
const [TAIL, HEAD] = [6, 14];
/** A message in transit ends this far before the lane of its receiver, and at least this far below its sender. */
const [SHORT, DROP] = [16, 18];
/** The label of a long arrow is first tried at this distance from its head. */
const NEAR_HEAD = 220;
const PLACES = 14;
/** The clutter of a line that touches an event, and so seems to be relayed there. */
const RELAY = 10;
/** The clutter of a label that covers another arrow, and so seems to belong to it. */
export const COVER = 8;

interface Route {
  readonly link: Link;
  /** From the edge of one event to that of the other. */
  readonly line: Line;
  label: Box;
}

class Boxes extends Set<Box> {
  touches(box: Box): boolean {
    for (const other of this) if (overlaps(box, other)) return true;
    return false;
  }
}

export function boxOf({ column, offset, width, height }: Node, lanes: readonly number[], y: number): Box {
  return { x: (lanes[column] ?? 0) + offset, y, width, height };
}

export class Placement {
  readonly rows: Row[] = [];
  /** The y below all labels and lines. */
  #bottom = 0;
  readonly #events: (Box | undefined)[] = [];
  readonly #nodes: Box[] = [];
  readonly #routes = new Map<Link, Route>();
  /** Nodes with their clearance. */
  readonly #kept = new Boxes();
  readonly #labels = new Boxes();
  readonly #tips = new Boxes();
  readonly #inTransit: Line[] = [];
  #start = 0;
  #isTidy = false;

  /** `lanes`: the x of each. `width`: that of all lanes with their margins. `extents`: one for each row. */
  constructor(
    readonly parts: Parts,
    readonly lanes: readonly number[],
    readonly width: number,
    extents: readonly Extent[],
  ) {
    const { rows } = this;
    for (const [row, { above, below }] of extents.entries()) {
      const previous = rows.pop();
      const least = (previous?.bottom ?? 0) + above;
      const y = this.#addRow(row, least);
      const top = previous === undefined ? 0 : previous.bottom + Math.floor((y - least) / 2);
      if (previous !== undefined) rows.push({ ...previous, bottom: top });
      rows.push({ top, y, bottom: Math.max(y + below, row === extents.length - 1 ? this.#bottom : 0) });
    }
  }

  /** Places the nodes of a row, the arrows that end there, and its messages in transit. Returns its y. */
  #addRow(row: number, least: number): number {
    const { events, tags, links } = this.parts;
    const event = events[row];
    const arriving = links.filter(({ toRow }) => toRow === row);
    const nodesAt = (y: number): readonly Box[] =>
      [...(event ? [event] : []), ...(tags[row] ?? [])].map((node) => boxOf(node, this.lanes, y));
    let y = least;
    const most = least + MAX_DODGE;
    while (y <= most && !(this.#isClear(nodesAt(y), arriving) && this.#tryRow(nodesAt(y), arriving))) y += STEP;
    if (y > most) for (y = least; !this.#tryRow(nodesAt(y), arriving);) y += stepAfter(y - least);
    const nodes = nodesAt(y);
    this.#nodes.push(...nodes);
    this.#events.push(event && nodes[0]);
    if (row === 0) this.#start = y;
    for (const link of links) if (link.toRow === undefined && link.fromRow === row) this.#addInTransit(link, y);
    return y;
  }

  /** Counts how often a line passes behind a label, near an event or along another line. */
  clutter(): number {
    const routes = this.#tidyRoutes();
    let count = 0;
    for (const { link, line, label } of routes) {
      const ends = [this.#events[link.fromRow], this.#events[link.toRow ?? 0]];
      for (const box of this.#nodes)
        if (!ends.includes(box) && crosses(line, grow(box, 2 * PASSING)))
          count += crosses(line, grow(box, 2)) ? RELAY : 1;
      const probes = [0.3, 0.5, 0.7].map((share) => squareAt(pointAt(line, share * lengthOf(line)), 12));
      for (const other of routes.filter((each) => each.link !== link)) {
        if (label.width > 0 && crosses(other.line, grow(label, 1))) count += COVER;
        if (probes.filter((box) => crosses(other.line, box)).length > 1) count += 2;
      }
    }
    return count;
  }

  /** Returns all routes. The first call moves their labels aside for the lines that came later. */
  #tidyRoutes(): readonly Route[] {
    const routes = this.parts.links.flatMap((link) => this.#routes.get(link) ?? []);
    if (!this.#isTidy) for (const route of [...routes, ...routes]) this.#moveLabel(route, routes);
    this.#isTidy = true;
    return routes;
  }

  /** Returns for each link its label, and the visible pieces of its line. */
  finish(): readonly { readonly link: Link; readonly pieces: readonly Line[]; readonly label: Box }[] {
    const routes = this.#tidyRoutes();
    const holes = [...this.#nodes.map((box) => grow(box, 1.5)), ...routes.map(({ label }) => label)];
    return routes.map(({ link, line, label }) => {
      const crossed = holes.filter((box) => box.width > 0 && crosses(line, box));
      return { link, label, pieces: crossed.reduce((rest, box) => rest.flatMap((each) => cutOut(each, box)), [line]) };
    });
  }

  /** True if no line would seem to stop at an event between its ends. */
  #isClear([event]: readonly Box[], arriving: readonly Link[]): boolean {
    if (event === undefined) return true;
    if (this.#inTransit.some((line) => crosses(line, grow(event, PASSING)))) return false;
    return arriving.every((link) => {
      const line = this.#lineOf(link, event);
      const isAtEnd = ({ x }: Box): boolean => x === event.x || x === this.lanes[link.fromColumn];
      return !this.#events
        .slice(link.fromRow + 1)
        .some((box) => box && crosses(line, grow(box, isAtEnd(box) ? 0 : PASSING)));
    });
  }

  /** Adds the nodes and the arrows to the first of them, if all have room. */
  #tryRow(nodes: readonly Box[], arriving: readonly Link[]): boolean {
    const kept = nodes.map((box) => grow(box, CLEARANCE));
    if (kept.some((box) => this.#labels.touches(box) || this.#tips.touches(box))) return false;
    for (const box of kept) this.#kept.add(box);
    const [event] = nodes;
    if (event === undefined || arriving.every((link) => this.#tryRoute(link, this.#lineOf(link, event)))) return true;
    for (const box of kept) this.#kept.delete(box);
    for (const link of arriving) {
      const route = this.#routes.get(link);
      if (route !== undefined) this.#labels.delete(route.label);
      this.#routes.delete(link);
    }
    return false;
  }

  #addInTransit(link: Link, y: number): void {
    const { fromColumn, toColumn, label } = link;
    const beside = this.#sourceOf(link).width / 2 + label.width + 38;
    const x =
      (this.lanes[toColumn] ?? 0) + (fromColumn === toColumn ? beside : SHORT * Math.sign(fromColumn - toColumn));
    for (let drop = DROP; ; drop += stepAfter(drop)) {
      const tip = { x, y: y + drop, width: 10, height: 10 };
      if ([this.#kept, this.#labels, this.#tips].some((boxes) => boxes.touches(tip))) continue;
      const line = this.#lineOf(link, squareAt(tip, 0));
      if (!this.#tryRoute(link, line)) continue;
      this.#tips.add(tip);
      this.#inTransit.push(line);
      this.#bottom = Math.max(this.#bottom, tip.y + tip.height);
      return;
    }
  }

  #sourceOf({ fromRow, fromColumn }: Link): Box {
    return this.#events[fromRow] ?? { x: this.lanes[fromColumn] ?? 0, y: this.#start, width: 0, height: 0 };
  }

  /** A message to oneself is an arc, because a straight line would lie on the lane. */
  #lineOf(link: Link, to: Box): Line {
    const from = this.#sourceOf(link);
    const control = { x: from.x + link.label.width + Math.max(from.width, to.width) + 24, y: (from.y + to.y) / 2 };
    const line =
      link.fromColumn === link.toColumn && link.toRow !== undefined
        ? curve(from, control, to, 12)
        : [from, this.#aim(link, from, to)];
    return cutOut(cutOut(line, grow(from, 2)).at(-1) ?? line, grow(to, 2))[0] ?? line;
  }

  /** An arrow goes to the near end of a wide event if it would otherwise seem to end at the event above. */
  #aim({ fromRow, toRow = 0 }: Link, from: Box, to: Box): Point {
    const above = toRow - 1 > fromRow ? this.#events[toRow - 1] : undefined;
    if (above?.x !== to.x || !crosses([from, to], grow(above, PASSING))) return to;
    return { x: to.x + (Math.sign(from.x - to.x) * Math.max(0, to.width - to.height)) / 2, y: to.y };
  }

  #tryRoute(link: Link, line: Line): boolean {
    if (link.label.width === 0) {
      this.#routes.set(link, { link, line, label: squareAt(pointAt(line, 0), 0) });
      return true;
    }
    const [label] = this.#freePlaces(link, line);
    if (label === undefined) return false;
    this.#routes.set(link, { link, line, label });
    this.#labels.add(label);
    this.#bottom = Math.max(this.#bottom, Math.ceil(label.y + label.height / 2 + 2));
    return true;
  }

  /** Yields the places on a line at which its label touches nothing, from the middle outwards. */
  *#freePlaces({ label: { width, height } }: Link, line: Line, shift = 0): Generator<Box> {
    const length = lengthOf(line);
    const middle = Math.max(length / 2, length - NEAR_HEAD);
    const ends = [0, TAIL, length - HEAD, length].map((at) => squareAt(pointAt(line, at), 0));
    for (let at = 0; at < 2 * PLACES; at++) {
      const { x, y } = pointAt(
        line,
        middle + ((at % 2 === 0 ? -middle : length - middle) * Math.ceil(at / 2)) / PLACES,
      );
      const box = { x, y: y + shift, width, height };
      if (2 * Math.min(x, this.width - x) < width || 2 * box.y < height || ends.some((end) => overlaps(box, end)))
        continue;
      if (!this.#kept.touches(box) && !this.#labels.touches(grow(box, 3)) && !this.#tips.touches(box)) yield box;
    }
  }

  /** Moves a label to where it covers the fewest other lines and lanes. Its own line may then be off centre. */
  #moveLabel(route: Route, routes: readonly Route[]): void {
    const costOf = (box: Box): number => {
      const room = grow(box, 2);
      const lanes = this.lanes.filter((lane) => 2 * Math.abs(lane - box.x) < box.width + 16).length;
      return lanes + COVER * routes.filter((other) => other !== route && crosses(other.line, room)).length;
    };
    const bottom = Math.max(this.#bottom, this.#events.at(-1)?.y ?? 0);
    let least = costOf(route.label);
    if (least === 0 || route.label.width === 0) return;
    this.#labels.delete(route.label);
    const aside = route.label.height / 2 - 3;
    for (const shift of [0, -aside, aside]) {
      for (const box of shift === 0 || least >= COVER ? this.#freePlaces(route.link, route.line, shift) : []) {
        if (least === 0) break;
        const cost = costOf(box);
        if (cost < least && box.y + box.height / 2 <= bottom) [least, route.label] = [cost, box];
      }
    }
    this.#labels.add(route.label);
  }
}

function squareAt({ x, y }: Point, size: number): Box {
  return { x, y, width: size, height: size };
}

/** Steps grow with the distance, so that a crowded row takes few attempts. */
function stepAfter(distance: number): number {
  return Math.max(STEP, Math.round(distance / 6));
}
