import { present } from "../../base/present.js";
import type { Outline } from "../../engine/outline.js";
import type { Trace } from "../../engine/result.js";
import type { Failure } from "../../explore/failure.js";
import { SYSTEM } from "../../report/messages/space-time-diagram.js";
import { inLanguage } from "../../report/values.js";
import type { Size } from "../geometry.js";
import { formatDocument, PALETTE } from "../svg-file.js";
import { composeScene, type Scene } from "./frames.js";
import { type DrawnMessage, type DrawnScene, drawScene } from "./shapes.js";
import { fitStage, listStages, type Stage } from "./stage.js";
import { type DescribedScene, withWords } from "./words.js";

/* The scene is the picture of one state. All that other folders need of it is in this file. */

export { withMessageSlots } from "../../explore/survey.js";
export { postOf } from "./letters.js";
export { type DescribedScene as Scene, type DrawnMessage, type DrawnScene, drawScene, type Stage };

const SLIDE: Size = { width: 960, height: 540 };
const MAX_ACTORS = 7;

/** The trace is fine, but a scene would not help. */
export class NoSceneError extends RangeError {}

/**
 * Returns plain data with a frame for each state, and one more for a step back to the loop or one that fails. Returns
 * undefined if no scene is offered.
 */
export function sceneOf(trace: Trace, model: Outline, failure: Failure = {}): DescribedScene | undefined {
  const scene = offer(trace, model, failure);
  return typeof scene === "string" ? undefined : withWords(scene);
}

/** Returns the scene, or why there is none. */
function offer(trace: Trace, model: Outline, failure: Failure): Scene | string {
  const scene = inLanguage(trace.language, () => composeScene(trace, model, failure));
  if (scene === undefined) return "its diagram has no messages";
  const count = scene.cards.filter(({ name }) => name !== SYSTEM).length;
  if (count < 2 || count > MAX_ACTORS) return `a scene needs 2 to ${MAX_ACTORS} participants, and it has ${count}`;
  return listStages(scene, SLIDE).next().done ? "its variables do not fit a slide" : scene;
}

/**
 * Places the cards, once for all frames. The stage's `width` and `height` are its view box: they exceed a room that is
 * too small, and the picture is then to be scaled down.
 */
export function stageOf(scene: Scene, room: Size): Stage {
  const [width, height] = [Math.max(320, room.width), Math.max(240, room.height)];
  for (const scale of [1, 1.15, 1.35, 1.7, 2.2]) {
    const size = { width: Math.round(scale * width), height: Math.round(scale * Math.min(height, 1.2 * width)) };
    const stage = fitStage(scene, size, size.width >= SLIDE.width && size.height >= SLIDE.height ? 0 : 14);
    if (stage !== undefined) return stage;
  }
  return present(fitStage(scene, SLIDE));
}

/** Returns an SVG document of 960 × 540 with one frame, by default the last. It has no script, style sheet or link. */
export function formatSceneSvg(scene: Scene, index = scene.frames.length - 1): string {
  const stage = stageOf(scene, SLIDE);
  const { shapes, messages } = drawScene(stage, index, PALETTE);
  return formatDocument([...shapes, ...messages.map(({ shape }) => shape)], stage.width, stage.height, scene.title, 0);
}

/** @throws NoSceneError */
export function formatLastScene(trace: Trace, model: Outline, failure: Failure): string {
  const scene = offer(trace, model, failure);
  if (typeof scene !== "string") return formatSceneSvg(scene);
  throw new NoSceneError(`This trace has no scene: ${scene}. The format svg draws its steps.`);
}
