import type { Datum } from "../../core/contracts/datum.js";
import type { Outline } from "../../core/contracts/outline.js";
import type { Simulation } from "../../speed/search/walk/simulation.js";

/** Counts what the searches of a hunt do. */
export interface Account {
  addRuns(simulation: Simulation): void;
  /** Called for each successor, also a known one. */
  onStep(transition: number): void;
  /** Called for each new state, with the number of states of its run. */
  onState(depth: number): void;
  /** Called when a round of the search by rarity first expands a state with this feature. */
  onFeature(feature: number): void;
  /** May keep a state. `model` can have a monitor, and has the same transitions. */
  offer(model: Outline, decode: () => readonly Datum[]): void;
}
