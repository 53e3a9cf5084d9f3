import { formatBounds, isByEvents } from "../../core/base/bounds.js";
import { CallError } from "../../core/base/call-error.js";
import { present } from "../../core/base/present.js";
import type { Calls } from "../../core/contracts/calls.js";
import type { Engine } from "../../core/contracts/engine.js";
import { languageOf } from "../../speed/language.js";
import { isInConstraints } from "../../speed/search/traversal.js";
import { Graph, type GraphOptions } from "./graph.js";

/**
 * What a model's `bounded` does.
 *
 * - `fallback`: it acts as a constraint if the whole model is too large, or has an error.
 * - `replay`: it only adds to the nearest states, so the graph also has each path of a test with `fallback`.
 */
type UseOfBounds = "fallback" | "replay" | "ignored";

/** @throws CallError E0793, E0794 */
export function graphOf(
  engine: Engine<unknown>,
  calls: Calls<unknown>,
  options: GraphOptions,
  use: UseOfBounds,
): Graph {
  const { model } = engine;
  const bounds = model.chosen?.bounds;
  if (use === "ignored" || bounds === undefined || isByEvents(bounds)) return new Graph(engine, calls, options);
  const language = languageOf(model);
  const rung = present(language.bounding?.rungs(model)).within(bounds, { base: model, watched: [], probed: [] });
  // A rung has the variables of its model, so it can read the same states.
  const { system } = language.engine(rung.model, []);
  const includes = (state: unknown): boolean => isInConstraints(state, system);
  const whole = use === "replay" ? { isNeeded: includes } : { isCut: undefined };
  try {
    return new Graph(engine, calls, {
      ...options,
      ...whole,
      endsAtGrowth: Boolean(language.unbounded(model).length),
    });
  } catch (error) {
    if (!(error instanceof CallError)) throw error;
    const reason = error.diagnostic.code === "E0793" ? "is too large to cover" : "has an error";
    const note = `The test stays within the bounds ${formatBounds(bounds)}, because the whole model ${reason}.`;
    return new Graph(engine, calls, { ...options, bounds: { includes, note } });
  }
}
