import { present } from "../../../../core/base/present.js";
import type { Doubt } from "../../../../core/contracts/remarks/doubt.js";
import type { Spec } from "../../../../tla/core.js";
import { Machine, type MachineOptions } from "../../../../tla/engine/machine.js";
import { modelOf, type TlaModel } from "../../../../tla/engine/model.js";
import { mayObserveSearch } from "../../../../tla/reduce/reduce.js";
import { Heap } from "../../../../tla/values/index.js";
import { listBusyWaitQuestions } from "../question.js";
import type { BusyWaitVariant } from "../variant.js";
import { BUSY_WAIT_GOALS, busyWaitGoalsOf } from "./busy-waits.js";

export const busyWaits: Doubt<TlaModel> = {
  questions: (first, model, context) => listBusyWaitQuestions({ variantOf: busyWaitVariant }, first, model, context),
};

export function withBusyWaitGoal(spec: Spec, { busyWaitGoal }: MachineOptions): Spec {
  return busyWaitGoal ? present(busyWaitGoalsOf(spec)(busyWaitGoal)).spec : spec;
}

/** `everystep tlc` reports no findings. */
export function busyWaitVariant(model: TlaModel): BusyWaitVariant | undefined {
  const { options } = model.machine;
  if (options.staysInConstraints) return undefined;
  const withGoal = busyWaitGoalsOf(model.spec);
  let next: BusyWaitVariant | undefined;
  for (const goal of BUSY_WAIT_GOALS.toReversed()) {
    const found = withGoal(goal);
    if (found === undefined) continue;
    const machine = new Machine(found.spec, Heap.create(found.spec.order), { ...options, busyWaitGoal: goal });
    if (mayObserveSearch(machine)) return undefined;
    const variant = { ...model, ...modelOf(machine, [], model.constants) };
    const flags = { mayIdle: goal === "main loops", purpose: goal === "counts" || goal === "exits" ? goal : undefined };
    next = { model: variant, hasWaitLoop: true, loops: found.loops, needsStandstill: false, ...flags, next };
  }
  return next;
}
