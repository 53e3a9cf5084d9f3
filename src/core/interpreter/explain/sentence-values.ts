import type { Value } from "../../model/values/value.js";
import type { Frame } from "../semantics/frame.js";

/**
 * Returns the state in which a sentence is evaluated. It is the state after the step, but the names of a call or of an
 * iteration have the values with which it ended.
 *
 * @param label the label at which the step began
 * @param start the position in the trail at which the described code begins
 */
export function valuesForSentence({ values, trail = [], program }: Frame, label: number, start: number): Value[] {
  const entered = new Set<number>();
  const ended = new Map<number, Value>();
  for (const [at, event] of trail.entries()) {
    if (event.kind !== "scope") continue;
    const { slot, old } = event;
    const wasInUse = entered.has(slot) || program.model.variables[slot]?.scope?.labels.includes(label);
    if (at >= start && wasInUse && !ended.has(slot)) ended.set(slot, old);
    entered.add(slot);
  }
  const seen = [...values];
  for (const [slot, old] of ended) seen[slot] = old;
  return seen;
}
