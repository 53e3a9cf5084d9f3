import type { Outline } from "../core/contracts/outline.js";
import { languageOf } from "../speed/language.js";

/** True if a step may use registers, counters or random values, or write a file. Mere output is muted. */
export function hasEffects(model: Outline): boolean {
  const language = languageOf(model);
  return language.evaluating?.maySearchAgain(model) === false && language.engine(model, []).system.hasEffects === true;
}
