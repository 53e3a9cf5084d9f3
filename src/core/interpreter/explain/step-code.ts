import { present } from "../../base/present.js";
import type { Span } from "../../base/source.js";
import type { TraceStep } from "../../contracts/result.js";
import { isInternal } from "../../contracts/scopes.js";
import type { Access, StepCode } from "../../contracts/step-code.js";
import type { Executed, Model } from "../../model/ir.js";
import { hasFewInstances } from "../../model/program/atoms.js";
import { fromDatum, toDatum } from "../../model/values/datum.js";
import { bindingsOf, statementsIn } from "../../model/visit.js";
import type { State, Access as ValueAccess } from "../semantics/frame.js";
import type { Interpreter } from "../semantics/interpreter.js";
import { interpretedWork, withinWork } from "../semantics/work.js";
import { blockedIn, eachBlockedIn } from "./deadlock.js";
import { briefBranches, describeBranches, type Instance } from "./step.js";

/** Returns the parts of the text that a branch of a step executed. */
type SpansOf = (step: TraceStep, executed: readonly Executed[]) => readonly Span[];

export function stepCodeOf(system: Interpreter, spansOf: SpansOf): StepCode<State> {
  const { model } = system.program;
  const plainAccesses = (all: readonly ValueAccess[] = []): readonly Access[] =>
    all
      .filter(({ slot }) => !isInternal(present(model.variables[slot])))
      .map(({ kind, slot, key }) => ({ kind, slot, key: key === undefined ? undefined : toDatum(key) }));
  return {
    branches: (state, like) =>
      describeBranches(system, state, instanceOf(like, model)).map((branch) => ({
        ...branch,
        accesses: () => plainAccesses(branch.accesses),
        executed: () => spansOf(branch.step, branch.executed),
      })),
    briefBranches: (state, like, mayTake) => briefBranches(system, state, present(instanceOf(like, model)), mayTake),
    waits: (state, isWanted) => blockedIn(system.frame(state), isWanted),
    eachBlocked: (state, visit, maxWork) => eachBlockedIn(system.frame(state), visit, maxWork),
    choices(step) {
      const action = actionOf(step, model);
      const process = model.processes.find(({ name }) => step.kind === "label" && name === step.name);
      const body = action?.body ?? process?.labels.find(({ name }) => name === step.from)?.body ?? [];
      const picks = statementsIn(body).flatMap((statement) => (statement.kind === "pick" ? statement.binders : []));
      return {
        parameters: (action?.parameters ?? []).flatMap(({ patterns, set }) =>
          patterns
            .map(bindingsOf)
            .map((all) => ({ name: all.map(({ name }) => name).join(", ") || "_", set: set.span })),
        ),
        picks: picks.flatMap(({ patterns, set }) =>
          patterns.flatMap(bindingsOf).map(({ name }) => ({ name, set: set.span })),
        ),
      };
    },
    hasFewInstances(step) {
      const action = actionOf(step, model);
      return action === undefined || hasFewInstances(action);
    },
    evaluatedNodes: interpretedWork,
    withinNodes: withinWork,
  };
}

function actionOf(step: TraceStep, { actions }: Model): Model["actions"][number] | undefined {
  return actions.find(({ name }) => step.kind === "action" && name === step.name);
}

/** Undefined if the model has no such action or process, or its parameters have other types. */
function instanceOf(step: TraceStep, model: Model): Instance | undefined {
  for (const stepper of model.steppers) {
    const action = stepper.kind === "action" ? model.actions[stepper.action] : undefined;
    const process = stepper.kind === "process" ? model.processes[stepper.process] : undefined;
    if (stepper.kind === "lose" && model.channels[stepper.channel]?.name === step.name)
      return { stepper, arguments: [] };
    if ((action ?? process)?.name !== step.name) continue;
    const types = action?.parameters.flatMap(({ patterns, set: { type } }) =>
      patterns.map(() => (type.kind === "set" ? type.of : undefined)),
    ) ?? [process?.parameter?.type];
    try {
      return { stepper, arguments: step.arguments.map((value, at) => fromDatum(value, present(types[at]))) };
    } catch {
      return undefined;
    }
  }
  return undefined;
}
