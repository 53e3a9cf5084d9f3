import { describe, expect, it } from "vitest";
import type { CausalArrow, CausalEvent } from "../../../src/explore/causality/causality.js";
import type { Box, Line, Point } from "../../../src/pictures/geometry.js";
import { type Layout, layOut, type PlacedLabel, type Story } from "../../../src/pictures/space-time/layout.js";
import { type Random, seeded } from "../../support/mutations.js";

const WORDS = ["1", "attack", "term: 12,", "flag[0] = false", "before this write", "撤退", "W".repeat(30), "{a, b}"];

function randomStory(random: Random): Story {
  const text = (most: number): string =>
    Array.from({ length: 1 + random(1 + random(most)) }, () => WORDS[random(WORDS.length)]).join(" ");
  const labels = (): string[] => (random(3) === 0 ? Array.from({ length: 1 + random(2) }, () => text(2)) : []);
  const columns = Array.from({ length: 1 + random(6) }, () => text(1));
  const events = Array.from(
    { length: random(16) },
    (_, at): CausalEvent => ({
      state: at + 1,
      column: random(columns.length),
      text: text(8),
      isLoss: random(10) === 0,
      labels: labels(),
      after: [],
    }),
  );
  const arrow = (kind: CausalArrow["kind"], to: number | undefined): CausalArrow => {
    const before = (to ?? events.length) - 1 - random(1 + random(6));
    const from = before < 0 ? undefined : before;
    const columnOf = (event = -1): number => events[event]?.column ?? random(columns.length);
    return { kind, from, to, fromColumn: columnOf(from), toColumn: columnOf(to), text: text(4) };
  };
  const density = 1 + random(4);
  const arrows = [
    ...events.flatMap(({ isLoss }, to) =>
      isLoss
        ? [arrow("lost", to)]
        : Array.from({ length: random(density + 1) }, () => arrow(random(2) === 0 ? "received" : "variable", to)),
    ),
    ...Array.from({ length: random(2 * density) }, () => arrow("in transit", undefined)),
  ];
  return {
    causality: { order: "messages", columns, columnLabels: columns.map(labels), events, arrows },
    sentences: events.map((event) => event.text),
    bands: columns.flatMap((_, column) =>
      random(4) > 0 ? [] : [{ column, from: 0, to: undefined, labels: [text(2)], isFault: true }],
    ),
    loop: events.length > 0 && random(4) === 0 ? random(events.length) : undefined,
    failure: random(2) === 0 ? "Safe is violated" : undefined,
  };
}

function distanceTo({ x, y, width, height }: Box, point: Point): number {
  return Math.max(Math.abs(point.x - x) - width / 2, Math.abs(point.y - y) - height / 2);
}

function pointsOf(line: Line): Point[] {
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

function findFlaws({ causality }: Story, layout: Layout): string[] {
  const labels = [...layout.events, ...layout.tags, ...layout.arrows.map(({ label }) => label)];
  const headers = layout.columns.flatMap(({ name, label }) => [name, label]).filter(({ box }) => box.width > 0);
  const isOutside = ({ x, y, width, height }: Box, bottom: number): boolean =>
    x < width / 2 || x + width / 2 > layout.numbersX || y < height / 2 || y + height / 2 > bottom;
  const flaws = [...findOverlaps(labels), ...findOverlaps(headers)];
  if (labels.some(({ box }) => isOutside(box, layout.height))) flaws.push("a label is cut");
  if (headers.some(({ box }) => isOutside(box, layout.headerHeight))) flaws.push("a header is cut");
  for (const { top, y, bottom, sentence, note } of layout.rows) {
    const isInside = y - sentence.height / 2 >= top && y + sentence.height / 2 + note.height <= bottom;
    if (!isInside || layout.sentencesX + sentence.width > layout.width) flaws.push(`${sentence.lines} is cut`);
  }
  for (const [at, { from = -1, to = -1, fromColumn, toColumn }] of causality.arrows.entries()) {
    const { pieces = [], label } = layout.arrows[at] ?? {};
    const points = pieces.flatMap(pointsOf);
    if (labels.some(({ box }) => points.some((point) => distanceTo(box, point) < -0.01)))
      flaws.push(`arrow ${at} crosses a label or an event`);
    if (points.some((point) => isOutside({ ...point, width: 0, height: 0 }, layout.height)))
      flaws.push(`arrow ${at} is cut`);
    const eventOf = (event: number) => layout.events[layout.rows.findIndex(({ last }) => last === event) - 1];
    const [tail, head] = [pieces[0]?.[0], pieces.at(-1)?.at(-1)];
    const joints = [
      [tail, eventOf(from)],
      [head, eventOf(to)],
    ] as const;
    const gap = pieces.findIndex((piece, index) => {
      const [before, after] = [pieces[index - 1]?.at(-1), piece[0]];
      return label && before && after && Math.max(distanceTo(label.box, before), distanceTo(label.box, after)) < 0.01;
    });
    if (gap < 0 || joints.some(([point, end]) => point && end && distanceTo(end.box, point) > 2.01))
      flaws.push(`arrow ${at} does not join its events and its label`);
    if (fromColumn !== toColumn && tail && head && !isSlanted(tail, head, points))
      flaws.push(`arrow ${at} is not straight`);
  }
  return flaws;
}

/** True if all points lie on one line that goes down. */
function isSlanted(tail: Point, head: Point, points: Line): boolean {
  const [dx, dy] = [head.x - tail.x, head.y - tail.y];
  return dy > 0 && points.every(({ x, y }) => Math.abs((x - tail.x) * dy - (y - tail.y) * dx) < 0.01);
}

describe("the layout of a space-time diagram", () => {
  it("keeps texts whole, and arrows, labels and events apart, in random diagrams", () => {
    const squeeze = (texts: readonly string[]): string => texts.join("").replaceAll(" ", "");
    for (let seed = 1; seed <= 250; seed++) {
      const random = seeded(seed);
      const story = randomStory(random);
      const layout = layOut(story, { width: 300 + random(1200), height: random(2) === 0 ? random(900) : undefined });
      expect(findFlaws(story, layout), `seed ${seed}`).toEqual([]);
      const { arrows } = story.causality;
      const events = layout.rows.flatMap(({ last }) => story.causality.events[last] ?? []);
      expect(layout.rows.reduce((sum, { first, last }) => sum + last - first + 1, -1)).toBe(story.sentences.length);
      expect(layout.arrows.map(({ label }) => squeeze(label.text.lines))).toEqual(
        arrows.map(({ text }) => squeeze([text])),
      );
      expect(layout.events.map(({ text }) => squeeze(text.lines))).toEqual(
        events.map(({ isLoss, labels = [] }) => (isLoss ? "" : squeeze(labels))),
      );
      expect(layout.rows.slice(1).map(({ sentence }) => squeeze(sentence.lines))).toEqual(
        events.map(({ text }) => squeeze([text])),
      );
    }
  });

  const event = (state: number, column: number): CausalEvent => ({ state, column, text: "", isLoss: false, after: [] });
  const broadcast: Story = {
    causality: {
      order: "messages",
      columns: ["A", "B", "C"],
      events: [event(1, 0), event(2, 1), event(3, 2)],
      arrows: [1, 2].map((to) => ({ kind: "received", from: 0, to, fromColumn: 0, toColumn: to, text: "go" })),
    },
    sentences: ["A sends", "B receives", "C receives"],
  };

  it("leads a broadcast past the first receiver", () => {
    const { arrows, events } = layOut(broadcast, { width: 600, height: 400 });
    const distances = arrows[1]?.pieces.flatMap(pointsOf).map((point) => events[1] && distanceTo(events[1].box, point));
    expect(distances?.toSorted((one = 0, other = 0) => one - other)[0]).toBeGreaterThan(7);
  });

  it("uses the free height, and no more", () => {
    const { headerHeight, height } = layOut(broadcast, { width: 600, height: 260 });
    expect(headerHeight + height).toBeGreaterThan(250);
    expect(headerHeight + height).toBeLessThanOrEqual(260);
  });
});
