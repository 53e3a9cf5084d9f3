import type { Model } from "../../src/core/language/model.js";

/** Spares a spec the searches with labels before its waits, and with split steps. They change no verdict or count. */
export function withoutFinerSteps(model: Model): Model {
  return model.tree.skipsFinerSteps ? model : { ...model, tree: { ...model.tree, skipsFinerSteps: true } };
}
