import { present } from "../core/base/present.js";
import type { Engine, Refused } from "../core/contracts/engine.js";
import { NO_PLACE, noteOn, type Slowdown, WIDE_STEP } from "../core/contracts/note.js";
import { excerptOf, type Outline } from "../core/contracts/outline.js";
import type { WideStep } from "../core/contracts/search-counters.js";
import type { Session } from "./options/session.js";
import type { PreparedCheck } from "./prepare.js";
import type { SearchPlan } from "./running/plan.js";
import type { StartedSearch } from "./search.js";
import { DISABLED } from "./symmetry-reduction.js";

/** Reports what a search lacks from its start. */
export function reportLosses<S>(check: PreparedCheck<S>, plan: SearchPlan<S>, started: StartedSearch<S>): void {
  const { model, session, slowdowns } = check;
  const { search, engine, refusedAt: span } = started;
  if (engine.refused !== undefined) {
    const slowdown = interpreterFor({ construct: engine.refused, span }, model);
    slowdowns.add({ ...slowdown, message: `${slowdown.message}, no disk and no checkpoints` });
  }
  const { types, unreduced = DISABLED } = plan.reduction.describe(search) ?? {};
  const { workers = 1, wantedWorkers = 1 } = session;
  const messages = {
    symmetry: unreduced !== DISABLED && `symmetry reduction of ${types?.join(", ")} is off, ${unreduced}`,
    memoisation: plan.isUnmemoised && "the search starts again without memoisation, because a kept result was wrong",
    lowering: plan.notLowered && `the search starts again without compiled code, because ${plan.notLowered}`,
    workers: workers < wantedWorkers && `the memory has room for only ${workers} of ${wantedWorkers} workers`,
  };
  for (const [name, message] of Object.entries(messages)) if (message) slowdowns.announce({ name, message });
}

/** Reports the loss of workers that the user has asked for. */
export function reportDismissal({ wantedWorkers = 1, onSlowdown }: Session, model: Outline): void {
  const message = "the states need the memory of the threads, so one worker goes on alone";
  if (wantedWorkers > 1) onSlowdown?.(noteOn("search slowed", { name: "workers", message, span: NO_PLACE }), model);
}

/** Describes a wide step. `activity` is defined while its branches are being taken. */
export function describeWideStep<S>(
  { transition, branches, isComplete }: WideStep,
  { system }: Engine<S>,
): Slowdown & { readonly activity: string | undefined } {
  const { name, span } = present(system.transitions[transition]);
  const count = branches.toLocaleString("en-US");
  const cause = `${name} has ${isComplete ? "" : "at least "}${count} branches in one state`;
  return {
    name: WIDE_STEP,
    message: `${cause}. Its choices multiply: see "Steps with many branches" in the manual`,
    span,
    activity: isComplete ? undefined : `taking the branches of ${name}, ${count} so far`,
  };
}

export function interpreterFor({ construct, span }: Refused, model: Outline): Slowdown {
  const cause = span === undefined ? construct : `${construct}, in \`${excerptOf(span, model)}\`,`;
  return { name: "interpreter", message: `${cause} needs the slow reference interpreter, with one worker`, span };
}
