import { present } from "../../src/core/base/present.js";
import { isSameDatum } from "../../src/core/report/plain-data.js";
import { formatSceneSvg, type Scene, sceneOf } from "../../src/tools/pictures/scene/scene.js";
import { type DiagramRequest, traceOf } from "./causal-order.js";
import { stepperOf } from "./compile.js";
import { exampleWalk } from "./example-walk.js";
import { goalBrokenBy } from "./game/goals.js";
import { standingOf } from "./game/standing.js";
import { lookAhead } from "./game.js";

/** The page asks twice: to offer the scene, and to draw it. */
let latest: { readonly request: DiagramRequest; readonly scene: Promise<Scene | undefined> } | undefined;

/** Returns the scene of a walk; undefined if none is offered. It can have frames after the end of the walk. */
export function sceneOfWalk(request: DiagramRequest): Promise<Scene | undefined> {
  if (latest === undefined || !isSameDatum(latest.request, request)) latest = { request, scene: compose(request) };
  return latest.scene;
}

async function compose(request: DiagramRequest): Promise<Scene | undefined> {
  const { spec, walk, failure, first } = request;
  const stepper = await stepperOf(spec);
  const { model } = stepper;
  const last = walk.steps.at(-1);
  const violated = request.isPlaying ? goalBrokenBy(last, model, spec) : last?.breaks[0];
  const won = violated === undefined ? await standingAfter(request) : undefined;
  const ending = failure ?? won?.failure ?? { violated };
  const stays = request.stays || won?.win?.kind === "stop";
  if (request.isPlaying && violated === undefined && won?.failure === undefined) {
    const steps = [...walk.steps, ...lookAhead(stepper, walk)];
    const longer = sceneOf({ ...stepper.trace(walk.start, steps), omitted: first }, model);
    if (longer !== undefined) return longer;
  }
  // The start of the loop, and the states that an explanation names, can lie before a part of a walk.
  const part = first ? { ...stepper.trace(walk.start, walk.steps), omitted: first } : undefined;
  const why = ending.why && { ...ending.why, failing: undefined, parts: [], partsOf: undefined };
  const scene = sceneOf(part ?? (await traceOf({ ...request, stays })), model, part ? { ...ending, why } : ending);
  if (scene !== undefined) return scene;
  // Before its first message, a walk does not show the participants. A continuation does.
  // That begins after one more step, because the example of an initial state may start in another one.
  const next = stepper.steps(last?.state ?? walk.start).find(({ state }) => state !== undefined);
  if (next?.state === undefined) return undefined;
  const rest = (await exampleWalk({ spec, start: next.state }))?.steps ?? [];
  return sceneOf({ ...stepper.trace(walk.start, [...walk.steps, next, ...rest]), omitted: first }, model);
}

/** Returns undefined unless the walk is a game, or its last part. */
function standingAfter({ spec, walk, first = 0, game }: DiagramRequest) {
  return game?.steps.length === first + walk.steps.length ? standingOf({ spec, walk: game }) : undefined;
}

/** Returns one frame as an SVG document. */
export async function sceneSvg({
  request,
  index,
}: {
  readonly request: DiagramRequest;
  readonly index: number;
}): Promise<string> {
  return formatSceneSvg(present(await sceneOfWalk(request)), index);
}
