import type { StepperStep } from "everystep";
import type { Trace } from "../../../src/engine/result.js";
import { drawSpaceTime } from "../../../src/report/messages/space-time-diagram.js";
import { describeStep, type StepPhrase } from "../../../src/report/messages/step-description.js";
import { KEEPS_COPY } from "../../../src/report/step.js";
import type { Shown } from "../session/session.js";

/*
 * Describes steps without a sentence as the terminal does. The senders and receivers of their messages follow from
 * other steps. A walk can be long, so only nearby steps are read. The mailbox stands for any other sender.
 */

export const NEARBY_STEPS = 40;
/** The earlier steps that are read for all next steps together. */
const MAX_EARLIER_STEPS = 300;

/** Returns the phrases of the steps of a walk from index `first` up to `end`; undefined for a step with a sentence. */
export function describeTaken(shown: Shown, first: number, end: number): readonly (readonly string[] | undefined)[] {
  const own = shown.walk.steps.slice(first, end);
  if (own.every(({ step }) => step.says !== undefined)) return [];
  const start = Math.max(0, first - NEARBY_STEPS);
  const trace = traceFrom(shown, start, shown.walk.steps.slice(start, end + NEARBY_STEPS));
  const diagram = drawSpaceTime(trace);
  return own.map((each, at) =>
    each.step.says === undefined ? textsOf(describeStep(trace, diagram, first - start + at + 1), each) : undefined,
  );
}

/** Returns the phrases of a step out of the current state, or its changes if it has a sentence. */
export function describeNext(shown: Shown, next: StepperStep): readonly string[] {
  if (next.step.says !== undefined) return next.changes;
  const { walk, position, view } = shown;
  const start = Math.max(0, position - Math.min(NEARBY_STEPS, Math.floor(MAX_EARLIER_STEPS / view.steps.length)));
  const trace = traceFrom(shown, start, [...walk.steps.slice(start, position), next]);
  const diagram = drawSpaceTime(trace, next.state === undefined ? next.step : undefined);
  return textsOf(describeStep(trace, diagram, position - start + 1), next);
}

/** Two steps on a duplicating channel can differ only in the copy. `changes` begins with the messages. */
function textsOf(phrases: readonly StepPhrase[], { changes }: StepperStep): readonly string[] {
  return phrases.map(({ text, arrows }) =>
    arrows.some((at) => changes[at]?.endsWith(KEEPS_COPY)) ? `${text}, and a copy stays` : text,
  );
}

function traceFrom({ walk, view }: Shown, start: number, steps: readonly StepperStep[]): Trace {
  const first = { ...(walk.steps[start - 1]?.state ?? walk.start), step: undefined };
  const later = steps.flatMap(({ step, state }) => (state === undefined ? [] : [{ ...state, step }]));
  return { variables: view.variables, states: [first, ...later] };
}
