import type { StepperStep } from "everystep";
import { hasTime } from "../../../src/check/report/steps/ticks.js";
import type { Session, Shown } from "../session/session.js";

interface PassTimeProps {
  readonly session: Session;
  readonly shown: Shown;
  readonly class?: string;
  readonly take: (ticks: readonly StepperStep[]) => void;
}

/** A button for all ticks until something changes. It keeps its place if no tick can pass. */
export function PassTime({ session, shown, take, ...rest }: PassTimeProps) {
  const { spec, walk, position, view } = shown;
  if (!hasTime(view)) return null;
  const canPass = view.steps.some(({ step }) => step.isTick);
  const pass = async (): Promise<void> => {
    const state = walk.steps[position - 1]?.state ?? walk.start;
    const ticks = await session.workers.stepper.call("passTime", { spec, state });
    // They are the ticks out of that state only.
    if (session.shown.peek() === shown) take(ticks);
  };
  return (
    <button
      type="button"
      {...rest}
      aria-disabled={!canPass}
      onClick={() => canPass && pass().catch(session.reportError)}
      title={canPass ? "Let ticks pass until a step or a comparison changes" : "No tick can pass here"}
    >
      Let time pass
    </button>
  );
}
