import { useSignal } from "@preact/signals";
import type { StepperState } from "everystep";
import { useEffect, useMemo } from "preact/hooks";
import type { Story } from "../../src/pictures/space-time/layout.js";
import { isAtExample } from "../page/layout.js";
import type { Session } from "../page/session/session.js";
import type { SpecInput, Walk } from "../types.js";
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

/** Returns an example run from a state, if the model holds. */
export function useExample(session: Session, spec: SpecInput, start: StepperState | undefined): Walk | undefined {
  const run = session.run.value;
  const holds = run.kind === "done" && run.report.errors === undefined && run.report.status === "holds";
  const isWanted = start !== undefined && holds && session.verdict.value !== "hidden";
  const example = useSignal<{ readonly spec: SpecInput; readonly walk: Walk | undefined } | undefined>(undefined);
  useEffect(() => {
    if (!isWanted) return;
    session.workers.stepper.call("exampleWalk", { spec, start }).then((walk) => {
      example.value = { spec, walk };
    }, session.reportError);
  }, [session, spec, start, isWanted, example]);
  return isWanted && example.value?.spec === spec ? example.value.walk : undefined;
}

/** The races of a model that holds are harmless, and would crowd its picture. */
function withoutRaces({ causality, ...story }: Story): Story {
  const arrows = causality.arrows.filter(({ access }) => access !== "read-write");
  return { ...story, causality: { ...causality, arrows } };
}

function Example({ session, spec, walk }: ExampleProps & { readonly walk: Walk }) {
  const whole = useStory(session, { spec, walk, order: undefined }, 0);
  const story = useMemo(() => whole && withoutGreyLabels(withoutRaces(whole)), [whole]);
  useEffect(() => {
    isAtExample.value = true;
    return () => (isAtExample.value = false);
  }, []);
  const go = (position: number): void => session.enqueue(() => session.show(walk, position));
  return (
    <>
      <p class="muted example">One run, as an example</p>
      {story && <SpaceTime story={story} position={undefined} go={go} fillsHeight />}
    </>
  );
}
