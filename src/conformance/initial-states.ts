import type { Engine } from "../engine/engine.js";
import { brokenModel } from "./errors.js";

/**
 * Visits the initial states, with repetitions, until `visit` returns false.
 *
 * @throws CallError E0794 if there is none, or if one has an error
 */
export function eachInitialState({ system, model }: Engine<unknown>, visit: (state: unknown) => boolean): void {
  let count = 0;
  system.initial({
    state: (state) => {
      count += 1;
      return visit(state);
    },
    fault: ({ message }) => {
      throw brokenModel(model.name, `has an error in its initial states: ${message}`);
    },
  });
  if (count === 0) throw brokenModel(model.name, "has no initial state");
}
