import { describe, expect, it } from "vitest";
import { layOut, type Story } from "../../../../src/tools/pictures/space-time/layout.js";
import type { CausalArrow, CausalEvent } from "../../../../src/tools/stepping/causality/causality.js";
import { type Random, seeded } from "../../../support/mutations.js";
import { distanceTo, findFlaws, pointsOf, squeeze, textOfRow } from "./inspect-layout.js";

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

describe("the layout of a space-time diagram", () => {
  it("keeps texts whole, and arrows, labels and events apart, in random diagrams", () => {
    const forms = { wide: 0, narrow: 0 };
    for (let seed = 1; seed <= 300; seed++) {
      const random = seeded(seed);
      const story = randomStory(random);
      const layout = layOut(story, { width: 300 + random(2000), height: random(2) === 0 ? random(1500) : undefined });
      forms[layout.form]++;
      expect(findFlaws(story, layout), `seed ${seed}`).toEqual([]);
      const { arrows, events } = story.causality;
      expect(layout.rows.slice(1).map((_, event) => squeeze(textOfRow(layout, event + 1)))).toEqual(
        events.map(({ text }) => expect.stringContaining(squeeze(text))),
      );
      if (layout.form === "narrow") continue;
      expect(layout.arrows.map(({ label }) => squeeze(label.text.lines.join("")))).toEqual(
        arrows.map(({ text }) => squeeze(text)),
      );
      expect(layout.events.map(({ text }) => squeeze(text.lines.join("")))).toEqual(
        events.map(({ isLoss, labels = [] }) => (isLoss ? "" : squeeze(labels.join("")))),
      );
    }
    expect(Math.min(forms.wide, forms.narrow)).toBeGreaterThan(80);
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
