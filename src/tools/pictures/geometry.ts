/* Points, boxes and polylines, in pixels. y grows downwards. */

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** `x` and `y` are those of the centre. */
export interface Box extends Point, Size {}

export type Line = readonly Point[];

export function grow({ x, y, width, height }: Box, margin: number): Box {
  return { x, y, width: width + 2 * margin, height: height + 2 * margin };
}

export function overlaps(one: Box, other: Box): boolean {
  return (
    2 * Math.abs(one.x - other.x) < one.width + other.width && 2 * Math.abs(one.y - other.y) < one.height + other.height
  );
}

export function isInside({ x, y }: Point, box: Box): boolean {
  return overlaps({ x, y, width: 0, height: 0 }, box);
}

export function between(from: Point, to: Point, share: number): Point {
  return { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share };
}

export function distance(from: Point, to: Point): number {
  return Math.sqrt((to.x - from.x) ** 2 + (to.y - from.y) ** 2);
}

/** Returns the shares of a segment at which it enters and leaves a box (Liang and Barsky); undefined if it misses. */
function clip(from: Point, to: Point, box: Box): readonly [enter: number, leave: number] | undefined {
  const top = box.y - box.height / 2;
  const bottom = top + box.height;
  if ((from.y <= top && to.y <= top) || (from.y >= bottom && to.y >= bottom)) return undefined;
  const left = box.x - box.width / 2;
  const right = left + box.width;
  if ((from.x <= left && to.x <= left) || (from.x >= right && to.x >= right)) return undefined;
  // A division by zero gives the infinite bounds of a segment that is parallel to two sides.
  const x1 = (left - from.x) / (to.x - from.x);
  const x2 = (right - from.x) / (to.x - from.x);
  const y1 = (top - from.y) / (to.y - from.y);
  const y2 = (bottom - from.y) / (to.y - from.y);
  const enter = Math.max(0, Math.min(x1, x2), Math.min(y1, y2));
  const leave = Math.min(1, Math.max(x1, x2), Math.max(y1, y2));
  return enter < leave ? [enter, leave] : undefined;
}

export function crosses(line: Line, box: Box): boolean {
  return line.some((to, at) => at > 0 && clip(line[at - 1] ?? to, to, box) !== undefined);
}

/** Returns the pieces of a line that are outside a box. */
export function cutOut(line: Line, box: Box): readonly Line[] {
  const pieces: Point[][] = [line.slice(0, 1)];
  for (const [at, to] of line.slice(1).entries()) {
    const from = line[at] ?? to;
    const inside = clip(from, to, box);
    if (inside === undefined) pieces.at(-1)?.push(to);
    else {
      const [enter, leave] = inside;
      if (enter > 0) pieces.at(-1)?.push(between(from, to, enter));
      pieces.push(leave < 1 ? [between(from, to, leave), to] : [to]);
    }
  }
  return pieces.filter((piece) => piece.length > 1);
}

/** Returns a quadratic Bézier curve as a line of this many segments. */
export function curve(from: Point, control: Point, to: Point, segments: number): Line {
  const line: Point[] = [];
  for (let at = 0; at <= segments; at++) line.push(pointOfCurve(from, control, to, at / segments));
  return line;
}

function pointOfCurve(from: Point, control: Point, to: Point, share: number): Point {
  return between(between(from, control, share), between(control, to, share), share);
}

export function roundCorners(corners: Line, radius: number): Line {
  const line = corners.filter((point, at) => at === 0 || distance(corners[at - 1] ?? point, point) > 0.01);
  return line.flatMap((point, at) => {
    const [before, after] = [line[at - 1], line[at + 1]];
    if (before === undefined || after === undefined) return [point];
    const towards = (other: Point): Point => between(point, other, Math.min(0.45, radius / distance(point, other)));
    return curve(towards(before), point, towards(after), 4);
  });
}

/** Returns the point of a line at this distance from its start, or else its end. */
export function pointAt(line: Line, length: number): Point {
  let left = length;
  let from = line[0];
  for (const to of line) {
    from ??= to;
    const own = distance(from, to);
    if (own > left) return between(from, to, left / own);
    left -= own;
    from = to;
  }
  return line.at(-1) ?? { x: 0, y: 0 };
}

/** Returns the corners of the head at the end of a line. `spread`: half its width, as a share of its length. */
export function arrowhead(
  line: Line,
  length: number,
  spread: number,
): readonly [left: Point, tip: Point, right: Point] {
  const backwards = line.toReversed();
  const [tip, behind] = [pointAt(backwards, 0), pointAt(backwards, length)];
  const base = between(tip, behind, length / (distance(tip, behind) || 1));
  const [dx, dy] = [spread * (tip.y - base.y), spread * (base.x - tip.x)];
  return [{ x: base.x + dx, y: base.y + dy }, tip, { x: base.x - dx, y: base.y - dy }];
}

export function lengthOf(line: Line): number {
  return line.reduce((sum, to, at) => (at === 0 ? 0 : sum + distance(line[at - 1] ?? to, to)), 0);
}

/** Draws a smooth line: a curve through the middle of each two points. */
export function pathOf(points: readonly Point[]): string {
  const place = ({ x, y }: Point): string => `${formatPixels(x)} ${formatPixels(y)}`;
  const [first, ...others] = points;
  const last = others.pop();
  if (first === undefined || last === undefined) return "";
  const curves = others.map((point, at) => {
    const next = others[at + 1];
    const end = next === undefined ? last : { x: (point.x + next.x) / 2, y: (point.y + next.y) / 2 };
    return `Q${place(point)} ${place(end)}`;
  });
  return `M${place(first)}${curves.length === 0 ? `L${place(last)}` : curves.join("")}`;
}

export function formatPixels(length: number): string {
  return String(Math.round(10 * length) / 10);
}
