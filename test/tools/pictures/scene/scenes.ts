import { figureOf } from "../../../../src/check/report/titled-traces.js";
import { present } from "../../../../src/core/base/present.js";
import type { Outline } from "../../../../src/core/contracts/outline.js";
import { check } from "../../../../src/features/assembly/check.js";
import { compile } from "../../../../src/index.js";
import { sceneOf } from "../../../../src/tools/pictures/scene/scene.js";

/** Returns the scene of the first failure of a model, if one is offered. With a seed, it can be a rising loop. */
export async function sceneOfFailure(compiled: { readonly model: Outline | undefined }, seed?: number) {
  const model = present(compiled.model);
  const figure = present(figureOf(await check(model, { engine: "reference", seed })));
  return sceneOf(figure.trace, model, figure);
}

export async function sceneOfSteps(text: string) {
  return present(await sceneOfFailure(compile(`spec S\n${text}`)));
}
