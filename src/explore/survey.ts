import { cached } from "../base/cached.js";
import type { Outline } from "../engine/outline.js";
import type { Trace } from "../engine/result.js";
import type { SurveyedTrace } from "../report/messages/message-variables.js";
import { drawSpaceTime, type SpaceTimeDiagram } from "../report/messages/space-time-diagram.js";
import { inLanguage } from "../report/values.js";
import { uniform } from "../search/walk/policies.js";
import { Random } from "../search/walk/random-walk.js";
import { walkFrom } from "../search/walk/take-steps.js";
import { createStepper, type StepperStep } from "./stepper.js";

const [WALKS, MAX_STEPS, MAX_BRANCHES] = [4, 40, 1000];
const surveys = new WeakMap<Outline, readonly SpaceTimeDiagram[]>();

/** Returns the diagrams of a few walks, always the same. They have the messages and actors that a short trace lacks. */
export function surveyOf(model: Outline): readonly SpaceTimeDiagram[] {
  return cached(surveys, model, () => {
    const [stepper, policy] = [createStepper(model), uniform(new Random(1))];
    let branches = 0;
    const stepsAfter = ({ state }: Pick<StepperStep, "state">): readonly StepperStep[] => {
      const all = state === undefined || branches > MAX_BRANCHES ? [] : stepper.steps(state);
      branches += all.length;
      return all.filter((each) => each.state !== undefined && each.changes.length > 0);
    };
    const starts = stepper.initialStates(1).flatMap((state) => Array.from({ length: WALKS }, () => state));
    const traces = starts.map((state) => stepper.trace(state, [...walkFrom({ state }, stepsAfter, policy, MAX_STEPS)]));
    return traces.map((trace) =>
      inLanguage(trace.language, () => drawSpaceTime(trace, undefined, [], model.receivers)),
    );
  });
}

/** Tells the diagrams of a trace which variables of the spec hold messages. */
export function withMessageSlots(trace: Trace, model: Outline): SurveyedTrace {
  return { ...trace, messageSlots: surveyOf(model).flatMap(({ slots }) => slots) };
}
