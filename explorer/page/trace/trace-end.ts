import type { Trace, TraceStep } from "everystep";
import type { Shown } from "../session/session.js";

/** What follows the last state of a walk. */
export interface TraceEnd {
  /** The name of the claim or error, if the walk is its whole trace and it fails. */
  readonly failure: string | undefined;
  readonly loop: Trace["loop"];
  readonly failing: TraceStep | undefined;
}

export function endOf({ walk: { steps, back }, outcome }: Pick<Shown, "walk" | "outcome">): TraceEnd {
  const whole = outcome?.trace?.states.length === steps.length + 1 ? outcome : undefined;
  const loop = whole?.trace?.loop ?? (back && { start: back.to, back: back.step.step, fairness: [] });
  return {
    failure: whole?.status === "fails" ? whole.name.replace(/^no /, "") : undefined,
    // Only the walk has the internal variables of its end.
    loop: loop && { ...loop, rising: back?.rising },
    failing: whole?.failure?.failing,
  };
}
