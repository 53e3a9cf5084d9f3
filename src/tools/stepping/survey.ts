import type { SurveyedTrace } from "../../check/report/messages/message-variables.js";
import { drawSpaceTime, type SpaceTimeDiagram } from "../../check/report/messages/space-time-diagram.js";
import { OutOfWork, withinUnits } from "../../core/base/meter.js";
import { unlessThrown } from "../../core/base/unless-thrown.js";
import type { Datum } from "../../core/contracts/datum.js";
import type { Outline } from "../../core/contracts/outline.js";
import type { Trace } from "../../core/contracts/result.js";
import { visitBranches } from "../../core/contracts/transition-system.js";
import { inLanguage } from "../../core/report/values.js";
import { uniform } from "../../speed/search/walk/policies.js";
import { Random } from "../../speed/search/walk/random-walk.js";
import { walkFrom } from "../../speed/search/walk/take-steps.js";
import { engineOf } from "./engine-of.js";
import { createStepper, type StepperStep } from "./stepper.js";

const [WALKS, MAX_STEPS, MAX_BRANCHES, MAX_UNITS, MAX_TEXT] = [4, 40, 1000, 100_000, 20_000];
const surveys = new WeakMap<Outline, readonly SpaceTimeDiagram[]>();

/** Returns the diagrams of a few walks, always the same. They have the messages and actors that a short trace lacks. */
export function surveyOf(model: Outline): readonly SpaceTimeDiagram[] {
  return surveys.getOrInsertComputed(model, () => {
    const [stepper, policy] = [createStepper(model), uniform(new Random(1))];
    let branches = 0;
    const stepsAfter = ({ state }: Pick<StepperStep, "state">): readonly StepperStep[] => {
      const isCheap = state !== undefined && branches <= MAX_BRANCHES && JSON.stringify(state.values).length < MAX_TEXT;
      const all = isCheap && isSmall(state.values, model) ? stepper.steps(state) : [];
      branches += all.length;
      return all.filter((each) => each.state !== undefined && each.changes.length > 0);
    };
    const starts = stepper.initialStates(1).flatMap((state) => Array.from({ length: WALKS }, () => state));
    const traces = starts.map((state) => stepper.trace(state, [...walkFrom({ state }, stepsAfter, policy, MAX_STEPS)]));
    return traces.map((trace) =>
      inLanguage(trace.language, () => drawSpaceTime(trace, undefined, [], model.allReceivers)),
    );
  });
}

/** True if a state is within the constraints, and has few branches. A check may never have expanded it. */
export function isSmall(values: readonly Datum[], model: Outline): boolean {
  const { system, stateOf } = engineOf(model);
  const state = stateOf(values);
  let isFew = model.constraints.every((_, at) => system.constraint(at, state) === true);
  const count = (_: unknown, branch: number): boolean => {
    isFew = branch < MAX_BRANCHES;
    return isFew;
  };
  const visitAll = (): boolean => {
    visitBranches(system, state, count, count);
    return isFew;
  };
  // The system of a TLA+ spec lists all branches before it visits the first.
  return isFew && unlessThrown([OutOfWork], () => withinUnits(MAX_UNITS, visitAll)) === true;
}

/** Tells the diagrams of a trace which variables of the spec hold messages. */
export function withMessageSlots(trace: Trace, model: Outline): SurveyedTrace {
  return { ...trace, messageSlots: surveyOf(model).flatMap(({ slots }) => slots) };
}
