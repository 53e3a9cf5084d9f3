import { type Point, roundCorners } from "../geometry.js";
import {
  boxAt,
  type Extent,
  halfWidthsOf,
  type Link,
  lastGapOf,
  type Parts,
  type Route,
  type Router,
} from "./parts.js";

/*
 * Routes that exist for every diagram. An arrow runs down a track beside its sender's lane, and then across in a band
 * of its receiver's row. A message in transit crosses in its sender's row. Nothing can collide:
 *
 * - A row has one event, so a band passes no other one.
 * - Tracks lie outside the widest event of their column.
 * - A label lies on its own band, between the tracks of two columns. Each band is as high as its label.
 *
 * Arrows that leave one event to one side share a track, so a broadcast is a trunk with branches.
 */

const TRACK = 9;
/** Visible length of an arrow on each side of its label. */
const STUB = 9;
const BAND_GAP = 5;
/** How far below its label a message to oneself turns back. */
const RETURN = 9;
const CORNER = 8;

/** The y of a link's label and of its last horizontal part, relative to the event of its band's row. */
interface Band {
  readonly label: number;
  readonly end: number;
}

export function trackRouter(parts: Parts): Router {
  const { links, headers } = parts;
  const halves = halfWidthsOf(parts);
  const { tracks, counts } = assignTracks(links);
  const reach = (column: number, side: number): number =>
    column in halves ? (halves[column] ?? 0) + TRACK * Math.max(1, counts.get(`${column} ${side}`) ?? 0) + 4 : 0;
  const zones = [0, ...headers.map(() => 0)];
  for (const link of links) zones[lastGapOf(link)] = Math.max(zones[lastGapOf(link)] ?? 0, link.label.width + 2 * STUB);
  const gaps = zones.map((zone, gap) => reach(gap - 1, 1) + zone + reach(gap, -1));
  const dropOf = (column: number): number => 7 + Math.min(12, 0.4 * (halves[column] ?? 0));
  return {
    gaps,
    route(lanes, stack) {
      const { bands, extents } = assignBands(parts, dropOf);
      const rows = stack(extents);
      const routes = links.map((link, at): Route => {
        const { fromRow, toRow, fromColumn, toColumn, side, label } = link;
        const from = boxAt(parts, lanes, rows, fromRow, fromColumn);
        const y = rows[toRow ?? fromRow]?.y ?? 0;
        const [labelY, endY] = [y + (bands[at]?.label ?? 0), y + (bands[at]?.end ?? 0)];
        const track = (lanes[fromColumn] ?? 0) + side * ((halves[fromColumn] ?? 0) + TRACK * (1 + (tracks[at] ?? 0)));
        const lane = lanes[toColumn] ?? 0;
        const arrival = fromColumn < toColumn ? -1 : 1;
        const entry = lane + arrival * reach(toColumn, arrival);
        const labelX = entry + arrival * (STUB + label.width / 2);
        const end: Point = toRow === undefined ? { x: lane + arrival * 4, y: endY } : boxAt(parts, lanes, rows, toRow);
        const corners = [
          from,
          { x: track, y: from.y + dropOf(fromColumn) },
          { x: track, y: labelY },
          ...(endY === labelY ? [] : [labelY, endY].map((turn) => ({ x: labelX, y: turn }))),
          ...(endY === end.y ? [] : [{ x: entry, y: endY }]),
          end,
        ];
        const box = { x: labelX, y: labelY, width: label.width, height: label.height };
        return { line: roundCorners(corners, CORNER), label: box };
      });
      return { rows, routes };
    },
  };
}

/** Returns the track of each link, counted from the lane, and the number of tracks by column and side. */
function assignTracks(links: readonly Link[]) {
  const trunks = new Map<string, { readonly place: string; readonly first: number; last: number; track: number }>();
  const trunkOfLink = links.map(({ fromColumn, side, fromRow, toRow = fromRow, style }) => {
    const place = `${fromColumn} ${side}`;
    const key = `${place} ${fromRow} ${style}`;
    const trunk = trunks.get(key) ?? { place, first: fromRow, last: toRow, track: 0 };
    trunk.last = Math.max(trunk.last, toRow);
    trunks.set(key, trunk);
    return trunk;
  });
  /** The last row in which each track is in use. */
  const used = new Map<string, number[]>();
  for (const trunk of [...trunks.values()].sort((one, other) => one.first - other.first || other.last - one.last)) {
    const lasts = used.get(trunk.place) ?? [];
    const free = lasts.findIndex((last) => last < trunk.first);
    trunk.track = free < 0 ? lasts.length : free;
    lasts[trunk.track] = trunk.last;
    used.set(trunk.place, lasts);
  }
  const counts = new Map([...used].map(([place, lasts]) => [place, lasts.length]));
  return { tracks: trunkOfLink.map(({ track }) => track), counts };
}

/** Stacks the bands of arrivals upwards from their event, and those of messages in transit downwards. */
function assignBands({ links, marks }: Parts, dropOf: (column: number) => number) {
  const extents: Extent[] = marks.map((mark) => ({ above: 0, below: (mark?.height ?? 0) / 2 }));
  const bands: Band[] = [];
  const heightOf = ({ label }: Link): number => Math.max(10, label.height);
  const turnOf = (link: Link): number => (link.fromColumn === link.toColumn ? heightOf(link) / 2 + RETURN : 0);
  const tops = new Map<string, number>();
  for (const [at, link] of links.entries()) {
    const [source, target] = [extents[link.fromRow], extents[link.toRow ?? -1]];
    if (source) source.below = Math.max(source.below, dropOf(link.fromColumn));
    if (target === undefined) continue;
    const key = `${link.toRow} ${link.fromColumn < link.toColumn}`;
    const under = turnOf(link) > 0 ? BAND_GAP : heightOf(link) / 2;
    const top = tops.get(key);
    const end = top === undefined ? 0 : top - BAND_GAP - under;
    const label = end - turnOf(link);
    bands[at] = { label, end };
    tops.set(key, label - heightOf(link) / 2);
    target.above = Math.max(target.above, heightOf(link) / 2 - label + BAND_GAP / 2);
    target.below = Math.max(target.below, end + under + BAND_GAP / 2);
  }
  const starts = extents.map(({ below }) => below + BAND_GAP / 2);
  const bottoms = new Map<string, number>();
  for (const [at, link] of links.entries()) {
    const source = extents[link.fromRow];
    if (link.toRow !== undefined || source === undefined) continue;
    // The messages of the first state leave from several columns, so their bands can meet.
    const key = `${link.fromRow} ${link.fromRow > 0 && link.side}`;
    const label = (bottoms.get(key) ?? starts[link.fromRow] ?? 0) + heightOf(link) / 2;
    const bottom = label + Math.max(turnOf(link) + BAND_GAP, heightOf(link) / 2);
    bands[at] = { label, end: label + turnOf(link) };
    bottoms.set(key, bottom + BAND_GAP);
    source.below = Math.max(source.below, bottom + BAND_GAP / 2);
  }
  return { bands, extents };
}
