import { unrolled } from "../../check/report/rising-loop.js";
import { present } from "../../core/base/present.js";
import type { Datum } from "../../core/contracts/datum.js";
import type { Trace, TraceStep } from "../../core/contracts/result.js";
import { isInternal, withoutInternal } from "../../core/contracts/scopes.js";
import { isSameDatum } from "../../core/report/plain-data.js";
import { sameStepsAs } from "./step-effects.js";
import type { Stepper, StepperState } from "./stepper.js";

interface Path {
  readonly state: StepperState;
  readonly before?: Path;
}

/**
 * Restores the internal variables, which a trace in JSON omits, by taking its steps again. Several states can look
 * alike until a later step tells them apart. The result ends early if the spec does not take a step.
 */
export function completeTrace(trace: Trace, stepper: Stepper): Trace {
  const { variables } = stepper;
  const shown = variables.filter((variable) => !isInternal(variable));
  const all = unrolled(trace).states;
  const [first, ...others] = all;
  if (shown.length === variables.length || first?.values.length !== shown.length) return trace;
  const blanks = stepper.initialStates(1)[0]?.values ?? [];
  const start = variables.map((each, slot) => (isInternal(each) ? blanks[slot] : first.values[shown.indexOf(each)]));
  let paths: readonly Path[] = [{ state: { ...first, values: start.map((value) => value ?? null) } }];
  for (const { values, step: recorded } of others) {
    const longer = new Map<string, Path>();
    for (const before of paths) {
      for (const { state, step } of stepper.steps(before.state))
        if (state !== undefined && mayBe(recorded, step) && isSameDatum(withoutInternal(state.values, stepper), values))
          longer.set(JSON.stringify(state.values), { state, before });
    }
    if (longer.size === 0) break;
    paths = [...longer.values()];
  }
  const found: (readonly Datum[])[] = [];
  for (let path = paths[0]; path !== undefined; path = path.before) found.push(path.state.values);
  found.reverse();
  const states = all.slice(0, found.length).map((state, at) => ({ ...state, values: found[at] ?? [] }));
  const loop = found.length === all.length ? trace.loop : undefined;
  if (loop?.rising === undefined) return { ...trace, variables, states, loop };
  const rising = { ...loop.rising, to: present(states.pop()) };
  return { ...trace, variables, states, loop: { ...loop, rising } };
}

/** A read changes only internal variables, so the states do not show which process has read what. */
function mayBe(recorded: TraceStep | undefined, step: TraceStep): boolean {
  if (recorded === undefined || !(recorded.isUnfinished ?? step.isUnfinished)) return true;
  return sameStepsAs(recorded, [{ step }]).length > 0;
}
