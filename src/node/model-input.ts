import type { Outline } from "../engine/outline.js";
import { isStepsModel } from "../languages.js";
import { choiceOf } from "../steps/model.js";
import type { Spec } from "../tla/core.js";

export type ModelInput = ReturnType<typeof inputOf>;

/** Returns the data from which another thread can compile a model again. */
export function inputOf(model: Outline) {
  const { source } = model;
  return isStepsModel(model)
    ? { text: source.text, name: source.name, files: model.tree.files, ...choiceOf(model) }
    : (model as Outline & { readonly spec: Spec }).spec.input;
}
