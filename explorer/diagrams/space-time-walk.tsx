import { useSignal } from "@preact/signals";
import { useLayoutEffect } from "preact/hooks";
import type { Story } from "../../src/pictures/space-time/layout.js";
import type { Session } from "../page/session/session.js";
import { coloursOfColumns } from "../page/trace/actors.js";
import type { DiagramRequest } from "../worker/causal-order.js";
import { SpaceTime } from "./space-time.jsx";

/** A longer walk is drawn in part: `PART` steps around the state that is shown. With 100, a step takes over 50 ms. */
const [MAX_STEPS, PART] = [100, 48];

export interface WalkDiagramProps extends Pick<DiagramRequest, "spec" | "walk" | "failure"> {
  /** Provides the worker and reports errors. Its walk and position play no part. */
  readonly session: Session;
  /** Index of the state to mark, if any. */
  readonly position?: number | undefined;
  /** Called with the index of the state whose row is chosen. */
  readonly go?: ((position: number) => void) | undefined;
}

/** The space-time diagram of any walk. It takes the width of its parent, and the height that it needs. */
export function WalkDiagram({ session, spec, walk, failure, position, go }: WalkDiagramProps) {
  const story = useStory(session, { spec, walk, failure, order: undefined }, position ?? walk.steps.length);
  return story === undefined ? null : <SpaceTime story={story} position={position} go={go} />;
}

/** Returns the content of a walk's diagram around a state. Until the worker answers, that of the previous request. */
export function useStory(session: Session, request: DiagramRequest, position: number): Story | undefined {
  const { spec, walk: whole, order, failure, stays } = request;
  const size = whole.steps.length > MAX_STEPS ? PART : MAX_STEPS;
  const first = firstStateOf(whole.steps.length, position, size);
  const story = useSignal<Story | undefined>(undefined);
  useLayoutEffect(() => {
    let isCurrent = true;
    const isEnd = first + size >= whole.steps.length;
    const steps = whole.steps.slice(first, first + size);
    const walk = { start: whole.steps[first - 1]?.state ?? whole.start, steps, back: isEnd ? whole.back : undefined };
    const end = isEnd ? failure : undefined;
    const part = { spec, walk, order, failure: end, stays: isEnd && stays, first };
    session.workers.stepper.call("diagramStory", part).then((found) => {
      if (!isCurrent) return;
      const view = session.shown.peek()?.view;
      const colours = view && coloursOfColumns(found.causality, whole, view);
      story.value = { ...found, colours, states: whole.steps.length + 1 };
    }, session.reportError);
    return () => {
      isCurrent = false;
    };
  }, [session, spec, whole, first, size, order, failure, stays, story]);
  return story.value;
}

/** Returns the index of the first state to draw. It changes only after many steps, because all rows then move. */
function firstStateOf(steps: number, position: number, size: number): number {
  const quarter = size / 4;
  return quarter * Math.max(0, Math.min(Math.round(position / quarter) - 2, Math.ceil((steps - size) / quarter)));
}
