import type { StepperStep } from "everystep";
import type { Shown } from "../session/session.js";

/** `revealed` lasts until the text, the model or a constant changes. Then the verdict is hidden again. */
export const VERDICT_MODES = ["shown", "hidden", "revealed"] as const;
export type VerdictMode = (typeof VERDICT_MODES)[number];

/**
 * Returns a state without the values of claims, the marks of violations, and the failure that its trace shows.
 * The moves of a game keep their marks: a win is no secret.
 */
export function withoutSpoilers({ spec, walk, position, view }: Shown, isGame: boolean): Shown {
  const isMarked = ({ breaks }: StepperStep): boolean => breaks.length > 0;
  const unmark = (step: StepperStep): StepperStep => (isMarked(step) ? { ...step, breaks: [] } : step);
  // A walk that stays the same object is not drawn again.
  const isPlain = walk.back === undefined && (isGame || !walk.steps.some(isMarked));
  return {
    spec,
    walk: isPlain ? walk : { start: walk.start, steps: walk.steps.map(unmark) },
    position,
    view: { ...view, claims: [], steps: view.steps.map(unmark) },
    outcome: undefined,
  };
}
