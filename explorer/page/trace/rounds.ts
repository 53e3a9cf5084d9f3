import { laneOf } from "../../../src/check/report/messages/step-lane.js";
import type { Walk } from "../../types.js";

/** Returns the last state of each round. In a round, different participants take steps of the same action or label. */
export function roundEnds({ steps }: Walk): readonly number[] {
  const ends: number[] = [];
  const participants = new Set<string>();
  for (const [at, { step }] of steps.entries()) {
    const before = steps[at - 1]?.step ?? step;
    if (before.name !== step.name || before.from !== step.from || participants.has(laneOf(step))) {
      ends.push(at);
      participants.clear();
    }
    participants.add(laneOf(step));
  }
  return [...ends, steps.length];
}
