import { signal } from "@preact/signals";
import type { StepperState } from "everystep";
import { useEffect, useMemo } from "preact/hooks";
import { isSameDatum } from "../../src/core/report/plain-data.js";
import type { Story } from "../../src/tools/pictures/space-time/layout.js";
import { isAtExample } from "../page/layout.js";
import type { Session } from "../page/session/session.js";
import type { SpecInput } from "../types.js";
import type { ExampleWalk } from "../worker/example-walk.js";
import { SpaceTime } from "./space-time.jsx";
import { withoutGreyLabels } from "./space-time-fit.js";
import { useStory } from "./space-time-walk.jsx";

interface ExampleProps {
  readonly session: Session;
  readonly spec: SpecInput;
}

/** Stands in for the diagram until a step is taken: an example run if the model holds, and otherwise a hint. */
export function ExampleRun({ session, spec, start }: ExampleProps & { readonly start: StepperState }) {
  const walk = useExample(session, spec, start);
  if (walk === undefined)
    return <p class="muted no-steps">Take a step to begin the diagram. Play takes random steps.</p>;
  return <Example session={session} spec={spec} walk={walk} />;
}

/** The latest example, and the state for which it was chosen. It may begin in another. The tabs share it. */
const latest = signal<{ spec: SpecInput; asked: StepperState; walk: ExampleWalk | undefined } | undefined>(undefined);

/** Returns a random run, if the model holds and declares no run. The page moves to the state in which it begins. */
export function useExample(
  session: Session,
  spec: SpecInput,
  start: StepperState | undefined,
): ExampleWalk | undefined {
  const run = session.run.value;
  const holds = run.kind === "done" && run.report.errors === undefined && run.report.status === "holds";
  const isWanted =
    start !== undefined && holds && session.verdict.value !== "hidden" && !session.settings.value.runs?.length;
  const example = latest.value?.spec === spec ? latest.value : undefined;
  const isKnown = start === example?.asked || start === example?.walk?.start;
  useEffect(() => {
    if (!isWanted || isKnown) return;
    session.workers.stepper.call("exampleWalk", { spec, start, keepsStart: example !== undefined }).then((walk) => {
      latest.value = { spec, asked: start, walk };
      if (walk === undefined || isSameDatum(walk.start.values, start.values)) return;
      session.enqueue((now) => {
        const isUntouched = now.walk.start === start && now.walk.steps.length === 0 && !session.isPlaying.peek();
        return isUntouched && session.show({ start: walk.start, steps: [] });
      });
    }, session.reportError);
  }, [session, spec, start, isWanted, isKnown]);
  return isWanted ? example?.walk : undefined;
}

export function describeExample({ isCutShort }: ExampleWalk): string {
  return isCutShort ? "One random run, cut short" : "One random run, to its end";
}

/** The races of a model that holds are harmless, and would crowd its picture. */
function withoutRaces({ causality, ...story }: Story): Story {
  const arrows = causality.arrows.filter(({ access }) => access !== "read-write");
  return { ...story, causality: { ...causality, arrows } };
}

function Example({ session, spec, walk }: ExampleProps & { readonly walk: ExampleWalk }) {
  const whole = useStory(session, { spec, walk, order: undefined }, 0);
  const story = useMemo(() => whole && withoutGreyLabels(withoutRaces(whole)), [whole]);
  useEffect(() => {
    isAtExample.value = true;
    return () => (isAtExample.value = false);
  }, []);
  const go = (position: number): void => session.enqueue(() => session.show(walk, position));
  return (
    <>
      <p class="muted example">{describeExample(walk)}</p>
      {story && <SpaceTime story={story} position={undefined} go={go} fillsHeight />}
    </>
  );
}
