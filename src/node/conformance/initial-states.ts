import type { Calls } from "../../core/contracts/calls.js";
import type { Engine } from "../../core/contracts/engine.js";
import { brokenModel, randomModel } from "./errors.js";

/**
 * Visits the initial states, with repetitions, until `visit` returns false.
 *
 * @throws CallError E0794 if there is none, if one has an error, or if the spec draws random values
 */
export function eachInitialState(
  { system, model }: Engine<unknown>,
  { random }: Calls<unknown>,
  visit: (state: unknown) => boolean,
): void {
  if (random !== undefined) throw randomModel(model.name, random);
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
