import type { Datum } from "../../core/contracts/datum.js";
import type { Outline } from "../../core/contracts/outline.js";
import type { Simulation } from "../../speed/search/walk/simulation.js";

/** Counts what the searches of a hunt do. */
export interface Account {
  addRuns(simulation: Simulation): void;
  onStep(transition: number): void;
  onState(depth: number): void;
  onFeature(feature: number): void;
  /** May keep a state. `model` can have a monitor, and has the same transitions. */
  offer(model: Outline, decode: () => readonly Datum[]): void;
}
