import { expect, it } from "vitest";
import { present } from "../../../../src/core/base/present.js";
import { compile } from "../../../../src/index.js";
import { hasAllCells } from "../../../../src/tools/pictures/scene/memory/layout.js";
import { stageOf } from "../../../../src/tools/pictures/scene/scene.js";
import { PAD } from "../../../../src/tools/pictures/scene/stage.js";
import { widthOf } from "../../../../src/tools/pictures/scene/texts.js";
import { textOf } from "../../../support/models.js";
import { sceneOfFailure, sceneOfSteps } from "./scenes.js";

const sceneIn = async (path: string, model: string) =>
  present(await sceneOfFailure(compile(textOf(path), { model }), 1));

it.each(["bakery", "dijkstra"])("a phone shows all the memory of %s", async (name) => {
  const scene = await sceneIn(`examples/${name}.steps`, "hasty");
  for (const height of [300, 420, 520])
    expect(hasAllCells(present(stageOf(scene, { width: 375, height }).layout)), `${height}`).toBe(true);
});

it("a card holds each word of its code, and has its locals beside its name", async () => {
  const scene = await sceneOfSteps(`var promised: 1..2 -> int = [_: 0]
    process P(p in 1..2) {
      var ballot: int = 0
      start: ballot := max(range(promised)) + 1
      prepare: promised[p] := ballot  goto start
    }
    invariant Low: promised[1] < 2`);
  for (const width of [640, 700, 780, 960, 1280]) {
    const { cards, lines, gutter, font, views } = present(stageOf(scene, { width, height: 600 }).layout);
    const ends = lines
      .flat()
      .flatMap(({ indent, text }) => text.lines.map((line, at) => indent + (at && font.size) + widthOf(line, font)));
    expect(gutter + Math.max(...ends)).toBeLessThanOrEqual(present(cards[0]).width - 2 * PAD + 1);
    expect(views.at(-1)?.[0]?.words).toContain("ballot = 2");
  }
});

it.each(["write within 2:", "write within 2:\n", 'write within 2 says "it writes":\n'])(
  "the label %j stands beside its statement",
  async (label) => {
    const { memory } = await sceneOfSteps(`var owner: 0..2 = 0
      process P(i in 1..2) {
        ${label} owner := i
      }
      invariant First: owner < 2`);
    expect(memory?.codes[0]?.lines).toMatchObject([{ label: "write", text: "owner := i", note: "within 2" }]);
  },
);

it("the comment of a table names it", async () => {
  const { memory } = await sceneIn("examples/dijkstra.steps", "hasty");
  expect(memory?.comments).toEqual([
    "",
    "b: false if it wants to enter",
    "",
    "c: false if its flag is up",
    "has the turn",
  ]);
});
