import { SYSTEM } from "../../../check/report/messages/space-time-diagram.js";
import { unrolled } from "../../../check/report/rising-loop.js";
import { present } from "../../../core/base/present.js";
import type { Outline } from "../../../core/contracts/outline.js";
import type { Trace } from "../../../core/contracts/result.js";
import { formatProcess } from "../../../core/report/algorithm-state.js";
import { inLanguage } from "../../../core/report/values.js";
import type { Failure } from "../../stepping/failure.js";
import { surveyOf } from "../../stepping/survey.js";
import type { Box, Size } from "../geometry.js";
import type { Palette } from "../space-time/shapes.js";
import { formatDocument, PALETTE } from "../svg-file.js";
import { composeScene, type Scene as PlainScene } from "./frames.js";
import { listProcesses, type Memory, memoryOf } from "./memory/content.js";
import { drawMemory } from "./memory/drawing.js";
import { layOutMemory, type MemoryLayout } from "./memory/layout.js";
import { type DrawnMessage, type DrawnScene as DrawnMessages, drawScene as drawMessages } from "./shapes.js";
import { fitStage, listStages, type Stage as PlainStage } from "./stage.js";
import { type DescribedScene, withWords } from "./words.js";

/* The scene is the picture of one state. All that other folders need of it is in this file. */

export { withMessageSlots } from "../../stepping/survey.js";
export { postOf } from "./letters.js";
export type { DrawnMessage };

/** `memory` is present if the cards are processes that share memory. Such a scene has neither rows nor letters. */
type WithMemory<Plain> = Plain & { readonly memory?: Memory };
export type Scene = WithMemory<DescribedScene>;

export interface Stage extends PlainStage {
  readonly scene: WithMemory<PlainScene>;
  readonly layout?: MemoryLayout;
}

export interface DrawnScene extends DrawnMessages {
  /** The place of each card's store buffer. */
  readonly buffers?: readonly (Box | undefined)[];
}

const SLIDE: Size = { width: 960, height: 540 };
const [MAX_ACTORS, MAX_LOOP_TEXT] = [7, 100];

/** The trace is fine, but a scene would not help. */
export class NoSceneError extends RangeError {}

/**
 * Returns plain data with a frame for each state, and one more for a step back to the loop or one that fails. Returns
 * undefined if no scene is offered.
 */
export function sceneOf(trace: Trace, model: Outline, failure: Failure = {}): Scene | undefined {
  const scene = offer(trace, model, failure);
  return typeof scene === "string" ? undefined : withWords(scene);
}

/** Returns the scene, or why there is none. */
function offer(trace: Trace, model: Outline, failure: Failure): Stage["scene"] | string {
  const scene = inLanguage(trace.language, () => compose(trace, model, failure));
  if (scene === undefined) return "it has neither messages nor several processes";
  const count = scene.cards.filter(({ name }) => name !== SYSTEM).length;
  if (count < 2 || count > MAX_ACTORS) return `a scene needs 2 to ${MAX_ACTORS} participants, and it has ${count}`;
  return !scene.memory && listStages(scene, SLIDE).next().done ? "its variables do not fit a slide" : scene;
}

/** The spec decides whether its processes share memory, whichever steps the trace has. */
function compose(trace: Trace, model: Outline, failure: Failure): Stage["scene"] | undefined {
  const processes = trace.states.slice(0, 1).flatMap(({ values }) => listProcesses(model, trace, values));
  const hasChannels = trace.variables.some(({ role }) => role === "channel");
  const sendsByVariable = () => !model.memory && surveyOf(model).some(({ slots }) => slots.length > 0);
  if (processes.length < 2 || hasChannels || sendsByVariable()) return composeScene(trace, model, failure);
  const names = processes.map(({ process }) => formatProcess(process));
  const scene = present(composeScene(trace, model, failure, names));
  if (names.length > MAX_ACTORS) return scene;
  // A loop has many small steps, and their sentences would leave no room for the code.
  const { steps, briefs: [brief = steps] = [] } = scene.ending;
  // In a deadlock, each card says why it waits.
  const reason = failure.violated === "deadlock" ? "" : scene.ending.reason;
  const ending = { ...scene.ending, reason, steps: trace.loop?.back && steps.length > MAX_LOOP_TEXT ? brief : steps };
  const memory = memoryOf(scene, unrolled(trace), model, trace.loop?.back, failure.failing);
  return {
    ...scene,
    cards: scene.cards.map((card) => ({ ...card, title: card.name })),
    rows: [],
    letters: [],
    ending,
    memory,
  };
}

/**
 * Places the cards, once for all frames. The stage's `width` and `height` are its view box: they exceed a room that is
 * too small, and the picture is then to be scaled down.
 */
export function stageOf(scene: Stage["scene"], room: Size): Stage {
  const [width, height] = [Math.max(320, room.width), Math.max(240, room.height)];
  for (const scale of [1, 1.15, 1.35, 1.7, 2.2]) {
    const size = { width: Math.round(scale * width), height: Math.round(scale * Math.min(height, 1.2 * width)) };
    const stage = scene.memory
      ? fitMemory(scene, scene.memory, { ...size, height: Math.round(scale * height) }, scale > 2)
      : fitStage(scene, size, size.width >= SLIDE.width && size.height >= SLIDE.height ? 0 : 14);
    if (stage !== undefined) return stage;
  }
  return present(fitStage(scene, SLIDE));
}

/** The caption and the ending are those of a scene without cards. */
function fitMemory(scene: PlainScene, memory: Memory, size: Size, isForced: boolean): Stage | undefined {
  const bare = fitStage({ ...scene, cards: [] }, size);
  const layout = bare && layOutMemory(memory, bare, isForced);
  const cards = layout?.cards.map((box) => ({ ...box, head: layout.head, room: box.width, rows: [] })) ?? [];
  return bare && layout && { ...bare, scene, cards, layout };
}

/** Draws the frame with this index, or else the last. */
export function drawScene(stage: Stage, index: number, palette: Palette): DrawnScene {
  const { scene, layout } = stage;
  const at = index in scene.frames ? index : scene.frames.length - 1;
  if (!scene.memory || !layout) return drawMessages(stage, at, palette);
  const bare = drawMessages({ ...stage, scene: { ...scene, cards: [] }, cards: [] }, at, palette);
  const { shapes, buffers } = drawMemory({ scene, memory: scene.memory, layout, palette, at });
  return { shapes: [...bare.shapes, ...shapes], messages: [], buffers };
}

/** Returns an SVG document of 960 × 540 with one frame, by default the last. It has no script, style sheet or link. */
export function formatSceneSvg(scene: Stage["scene"], index = scene.frames.length - 1): string {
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
