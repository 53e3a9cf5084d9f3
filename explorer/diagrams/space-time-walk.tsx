import { useSignal } from "@preact/signals";
import { useLayoutEffect } from "preact/hooks";
import type { Story } from "../../src/pictures/space-time/layout.js";
import { MAX_DRAWN_STEPS } from "../page/layout.js";
import type { Session } from "../page/session/session.js";
import { coloursOfColumns } from "../page/trace/actors.js";
import type { DiagramRequest } from "../worker/causal-order.js";

/** Of a long walk, so many steps around the current state are drawn. */
const PART = 48;

/** Returns the content of a walk's diagram around a state. Until the worker answers, that of the previous request. */
export function useStory(session: Session, request: DiagramRequest, position: number): Story | undefined {
  const { spec, walk: whole, order, failure, stays, arbitrary } = request;
  const size = whole.steps.length > MAX_DRAWN_STEPS ? PART : MAX_DRAWN_STEPS;
  const first = firstStateOf(whole.steps.length, position, size);
  const story = useSignal<Story | undefined>(undefined);
  useLayoutEffect(() => {
    let isCurrent = true;
    const isEnd = first + size >= whole.steps.length;
    const steps = whole.steps.slice(first, first + size);
    const walk = { start: whole.steps[first - 1]?.state ?? whole.start, steps, back: isEnd ? whole.back : undefined };
    const end = isEnd ? failure : undefined;
    const part = { spec, walk, order, failure: end, stays: isEnd && stays, arbitrary, first };
    session.workers.stepper.call("diagramStory", part).then((found) => {
      if (!isCurrent) return;
      const view = session.shown.peek()?.view;
      const colours = view && coloursOfColumns(found.causality, whole, view);
      story.value = { ...found, colours, states: whole.steps.length + 1 };
    }, session.reportError);
    return () => {
      isCurrent = false;
    };
  }, [session, spec, whole, first, size, order, failure, stays, arbitrary, story]);
  return story.value;
}

/** Returns the index of the first state to draw. It changes only after many steps, because all rows then move. */
function firstStateOf(steps: number, position: number, size: number): number {
  const quarter = size / 4;
  return quarter * Math.max(0, Math.min(Math.round(position / quarter) - 2, Math.ceil((steps - size) / quarter)));
}
