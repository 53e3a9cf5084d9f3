import type { Box, Line, Point } from "../../../../src/tools/pictures/geometry.js";
import type { Layout, PlacedLabel, Story } from "../../../../src/tools/pictures/space-time/layout.js";

export function squeeze(text: string): string {
  return text.replace(/\s/g, "");
}

/** Returns the visible words of a row. */
export function textOfRow({ rows }: Layout, row: number): string {
  return (rows.at(row)?.text.lines ?? []).flatMap(({ runs }) => runs.map(({ text }) => text)).join(" ");
}

export function distanceTo({ x, y, width, height }: Box, point: Point): number {
  return Math.max(Math.abs(point.x - x) - width / 2, Math.abs(point.y - y) - height / 2);
}

export function pointsOf(line: Line): Point[] {
  return line.flatMap((to, at) => {
    const from = line[at - 1] ?? to;
    const count = Math.ceil(Math.hypot(to.x - from.x, to.y - from.y) / 5) || 1;
    return Array.from({ length: count }, (_, step) => ({
      x: from.x + ((to.x - from.x) * (step + 1)) / count,
      y: from.y + ((to.y - from.y) * (step + 1)) / count,
    }));
  });
}

function findOverlaps(labels: readonly PlacedLabel[]): string[] {
  return labels.flatMap(({ box, text }, at) =>
    labels.slice(0, at).flatMap((other) => {
      const both = { ...other.box, width: box.width + other.box.width, height: box.height + other.box.height };
      return box.width > 0 && distanceTo(both, box) < 0 ? [`${text.lines} overlaps ${other.text.lines}`] : [];
    }),
  );
}

export function findFlaws({ causality, merged = [] }: Story, layout: Layout): string[] {
  // Consecutive ticks share one row and one event.
  const events = layout.events.filter((_, at) => !merged[at + 1]);
  const labels = [...events, ...layout.tags, ...layout.arrows.map(({ label }) => label)];
  const headers = layout.columns
    .flatMap(({ name, slant, label }) => (slant === 0 ? [name, label] : []))
    .filter(({ box }) => box.width > 0);
  const isOutside = ({ x, y, width, height }: Box, bottom: number): boolean =>
    x < width / 2 || x + width / 2 > layout.numbersX || y < height / 2 || y + height / 2 > bottom;
  const isWide = layout.form === "wide";
  const flaws = [...findOverlaps(labels), ...findOverlaps(headers)];
  if (labels.some(({ box }) => isOutside(box, layout.height))) flaws.push("a label is cut");
  if (headers.some(({ box }) => isOutside(box, layout.headerHeight))) flaws.push("a header is cut");
  for (const { top, y, bottom, text, number } of layout.rows.filter((_, row) => !merged[row])) {
    const isInside = y - 8.5 >= top && y - 8.5 + text.height <= bottom;
    if (!isInside || layout.sentencesX + text.width > layout.width) flaws.push(`row ${number} is cut`);
  }
  for (const [at, { from = -1, to = -1, pieces, label }] of layout.arrows.entries()) {
    const points = pieces.flatMap(pointsOf);
    if (labels.some(({ box }) => points.some((point) => distanceTo(box, point) < -0.01)))
      flaws.push(`arrow ${at} crosses a label or an event`);
    if (points.some((point) => isOutside({ ...point, width: 0, height: 0 }, layout.height)))
      flaws.push(`arrow ${at} is cut`);
    const eventOf = (event: number) => layout.events[event];
    const [tail, head] = [pieces[0]?.[0], pieces.at(-1)?.at(-1)];
    const joints = [
      [tail, eventOf(from)],
      [head, eventOf(to)],
    ] as const;
    const gap = pieces.findIndex((piece, index) => {
      const [before, after] = [pieces[index - 1]?.at(-1), piece[0]];
      return before && after && Math.max(distanceTo(label.box, before), distanceTo(label.box, after)) < 0.01;
    });
    if ((isWide && gap < 0) || joints.some(([point, end]) => point && end && distanceTo(end.box, point) > 2.01))
      flaws.push(`arrow ${at} does not join its events and its label`);
    const isArc = causality.arrows[at]?.fromColumn === causality.arrows[at]?.toColumn;
    if (isWide && !isArc && tail && head && !isSlanted(tail, head, points)) flaws.push(`arrow ${at} is not straight`);
  }
  return flaws;
}

/** True if all points lie on one line that goes down. */
function isSlanted(tail: Point, head: Point, points: Line): boolean {
  const [dx, dy] = [head.x - tail.x, head.y - tail.y];
  return dy > 0 && points.every(({ x, y }) => Math.abs((x - tail.x) * dy - (y - tail.y) * dx) < 0.01);
}
