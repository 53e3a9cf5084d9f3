import { useSignal } from "@preact/signals";
import { useLayoutEffect, useMemo } from "preact/hooks";
import type { Story } from "../../src/tools/pictures/space-time/layout.js";
import { weaknessOf } from "../induction/weakness.js";
import { MAX_DRAWN_STEPS } from "../page/layout.js";
import type { Session, Shown } from "../page/session/session.js";
import { coloursOfColumns } from "../page/trace/actors.js";
import type { DiagramRequest } from "../worker/causal-order.js";

/** Of a long walk, so many steps around the current state are drawn. */
const PART = 48;

export function requestOf(session: Session, { spec, walk, outcome }: Shown): DiagramRequest {
  const loop = outcome?.trace?.loop;
  return {
    spec,
    walk,
    order: undefined,
    failure: outcome?.failure,
    arbitrary: outcome?.trace?.arbitrary || weaknessOf(session) !== undefined,
    stays: loop !== undefined && loop.back === undefined,
  };
}

/** Returns the request for the part of a walk that is drawn around a state. */
export function partOf(request: DiagramRequest, position: number): DiagramRequest {
  const { spec, walk: whole, order, failure, stays, arbitrary } = request;
  const size = whole.steps.length > MAX_DRAWN_STEPS ? PART : MAX_DRAWN_STEPS;
  const first = firstStateOf(whole.steps.length, position, size);
  const isEnd = first + size >= whole.steps.length;
  const steps = whole.steps.slice(first, first + size);
  const walk = { start: whole.steps[first - 1]?.state ?? whole.start, steps, back: isEnd ? whole.back : undefined };
  const loopStart = walk.back && (whole.steps[walk.back.to - 1]?.state ?? whole.start);
  const ending = { failure: isEnd ? failure : undefined, stays: isEnd && stays, loopStart };
  return { spec, walk, order, ...ending, arbitrary, first };
}

/** Like `partOf`, but returns the same object while the part is the same. */
export function usePart(request: DiagramRequest, position: number): DiagramRequest {
  const { spec, walk, order, failure, stays, arbitrary } = request;
  const part = partOf(request, position);
  return useMemo(() => part, [spec, walk, part.first, order, failure, stays, arbitrary]);
}

/** Returns the content of a walk's diagram around a state. Until the worker answers, that of the previous request. */
export function useStory(session: Session, request: DiagramRequest, position: number): Story | undefined {
  const whole = request.walk;
  const part = usePart(request, position);
  const story = useSignal<Story | undefined>(undefined);
  useLayoutEffect(() => {
    let isCurrent = true;
    session.workers.stepper.call("diagramStory", part).then((found) => {
      if (!isCurrent) return;
      const view = session.shown.peek()?.view;
      const colours = view && coloursOfColumns(found.causality, whole, view);
      story.value = { ...found, colours, states: whole.steps.length + 1 };
    }, session.reportError);
    return () => {
      isCurrent = false;
    };
  }, [session, whole, part, story]);
  return story.value;
}

/** Returns the index of the first state to draw. It changes only after many steps, because all rows then move. */
function firstStateOf(steps: number, position: number, size: number): number {
  const quarter = size / 4;
  return quarter * Math.max(0, Math.min(Math.round(position / quarter) - 2, Math.ceil((steps - size) / quarter)));
}
