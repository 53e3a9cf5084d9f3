import type { Model } from "../../src/steps/model.js";

/** Spares a random spec the searches with labels before its waits. They change no verdict and no count. */
export function withoutLateWaits(model: Model): Model {
  return model.tree.lateWaits?.length ? { ...model, tree: { ...model.tree, lateWaits: [] } } : model;
}
