import type { Outline } from "../../engine/outline.js";
import type { Trace } from "../../engine/result.js";
import type { Failure } from "../../explore/failure.js";
import type { Point, Size } from "../geometry.js";
import type { Palette, Shape } from "../space-time/shapes.js";
import { formatDocument, PALETTE } from "../svg-file.js";
import { framesOf, type Scene } from "./frames.js";
import { drawFrame } from "./shapes.js";
import { fitStage, type Stage } from "./stage.js";

/* The scene is the picture of one state. All that other folders need of it is in this file. */

export type { Scene, Stage };

export interface DrawnMessage {
  /** The same in each state that shows this message. */
  readonly id: string;
  /** The centre of `shape`, which already lies there. */
  readonly at: Point;
  /** Where its road begins. A message that the previous state lacks comes from here. */
  readonly from: Point;
  readonly shape: Shape;
}

export interface DrawnScene {
  /** All that lies behind the messages. */
  readonly shapes: readonly Shape[];
  readonly messages: readonly DrawnMessage[];
}

/**
 * Returns plain data with a frame for each state, and one more for a step back to the loop or one that fails. Returns
 * undefined if no scene is offered.
 */
export function sceneOf(trace: Trace, model: Outline, failure: Failure = {}): Scene | undefined {
  const scene = framesOf(trace, model, failure);
  const count = scene.frames[0]?.cards.length ?? 0;
  return scene.hasTalk && count >= 2 && count <= 7 && fitStage(scene) ? scene : undefined;
}

/**
 * Places the cards, once for all frames. The stage's `width` and `height` are its view box: they exceed a room that is
 * too small, and the picture is then to be scaled down.
 */
export function stageOf(scene: Scene, _room: Size): Stage {
  return fitStage(scene) as Stage;
}

/** Draws the frame with this index, or else the last. */
export function drawScene(stage: Stage, index: number, palette: Palette): DrawnScene {
  const { frames } = stage.scene;
  return drawFrame(stage.scene, stage, frames[index] ?? (frames.at(-1) as Scene["frames"][number]), palette);
}

/** Returns an SVG document of 960 × 540 with one frame, by default the last. */
export function formatSceneSvg(scene: Scene, index = scene.frames.length - 1): string {
  const stage = stageOf(scene, { width: 960, height: 540 });
  const { shapes, messages } = drawScene(stage, index, PALETTE);
  return formatDocument([...shapes, ...messages.map(({ shape }) => shape)], stage.width, stage.height, "Scene");
}
