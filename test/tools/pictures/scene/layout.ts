import { readFileSync } from "node:fs";
import { expect } from "vitest";
import { present } from "../../../../src/core/base/present.js";
import { type Box, overlaps } from "../../../../src/tools/pictures/geometry.js";
import { placeLetters, wayOf } from "../../../../src/tools/pictures/scene/roads.js";
import { drawScene, type Scene, stageOf } from "../../../../src/tools/pictures/scene/scene.js";
import { fontOf, widthOf } from "../../../../src/tools/pictures/scene/texts.js";
import type { Shape } from "../../../../src/tools/pictures/space-time/shapes.js";
import { PALETTE } from "../../../../src/tools/pictures/svg-file.js";

export const read = (path: string) => readFileSync(new URL(path, import.meta.url), "utf8");

/** Returns the boxes of the lines of text. */
function textsOf({ tag, attributes, content }: Shape): readonly (Box & { readonly text: string })[] {
  if (tag !== "text") return typeof content === "object" ? content.flatMap(textsOf) : [];
  const runs = typeof content === "object" ? content : [{ attributes, content }];
  const fonts = runs.map((run) =>
    fontOf(Number(run.attributes["font-size"]), run.attributes["font-weight"] === "bold"),
  );
  const width = runs.reduce((sum, run, at) => sum + widthOf(String(run.content), present(fonts[at])), 0);
  const { size } = present(fonts[0]);
  const x = Number(attributes.x) + (attributes["text-anchor"] === "middle" ? 0 : width / 2);
  return [
    { x, y: Number(attributes.y) - 0.35 * size, width, height: size, text: runs.map((run) => run.content).join("") },
  ];
}

export function flawsOf(scene: Scene): readonly string[] {
  const stage = stageOf(scene, { width: 960, height: 540 });
  expect([stage.width, stage.height]).toEqual([960, 540]);
  return scene.frames.flatMap((_, frame) => {
    const { shapes, messages } = drawScene(stage, frame, PALETTE);
    const texts = [...shapes, ...messages.map(({ shape }) => shape)].flatMap(textsOf);
    const { letters, placed } = placeLetters(stage, frame);
    const boxes = [...stage.cards, ...placed.map(({ box }) => box)];
    const isOutside = ({ x, y, width, height }: Box) =>
      Math.abs(x - 480) + width / 2 > 480 || Math.abs(y - 270) + height / 2 > 270;
    const isUnseen = letters.some(
      (letter) => letter.phase !== "past" && !placed.some((each) => wayOf(each) === wayOf(letter)),
    );
    return [
      ...texts.flatMap((one, at) => (texts.slice(0, at).some((other) => overlaps(one, other)) ? one.text : [])),
      ...texts.filter(isOutside).map(({ text }) => `outside: ${text}`),
      ...(boxes.some((one, at) => isOutside(one) || boxes.slice(0, at).some((other) => overlaps(one, other)))
        ? ["boxes"]
        : []),
      ...(isUnseen ? ["a road hides its messages"] : []),
    ].map((flaw) => `${frame}: ${flaw}`);
  });
}
