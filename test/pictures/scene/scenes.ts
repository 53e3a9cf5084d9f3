import { check } from "../../../src/agenda/check.js";
import { present } from "../../../src/base/present.js";
import type { Outline } from "../../../src/engine/outline.js";
import { compile } from "../../../src/index.js";
import { sceneOf } from "../../../src/pictures/scene/scene.js";
import { figureOf } from "../../../src/report/titled-traces.js";

/** Returns the scene of the first failure of a model, if one is offered. With a seed, it can be a rising loop. */
export async function sceneOfFailure(compiled: { readonly model: Outline | undefined }, seed?: number) {
  const model = present(compiled.model);
  const figure = present(figureOf(await check(model, { engine: "reference", seed })));
  return sceneOf(figure.trace, model, figure);
}

export async function sceneOfSteps(text: string) {
  return present(await sceneOfFailure(compile(`spec S\n${text}`)));
}
