import type { StepperStep } from "everystep";
import { drawSpaceTime } from "../../../src/check/report/messages/space-time-diagram.js";
import { lazyAccountsOf, type StepAccount } from "../../../src/check/report/steps/step-account.js";
import { formatOutcome } from "../../../src/check/report/steps/step-phrases.js";
import type { Trace, TraceStep } from "../../../src/core/contracts/result.js";
import type { Shown } from "../session/session.js";

/*
 * The senders and receivers of a step's messages, and its races, follow from other steps. A walk can be long, so only
 * nearby steps are read. The mailbox stands for any other sender.
 */

export const NEARBY_STEPS = 40;
/** The earlier steps that are read for all next steps together. */
const MAX_EARLIER_STEPS = 300;

/** Returns the accounts of the steps of a walk from index `first` up to `end`. */
export function describeTaken(shown: Shown, first: number, end: number): readonly (StepAccount | undefined)[] {
  const start = Math.max(0, first - NEARBY_STEPS);
  const trace = traceFrom(shown, start, shown.walk.steps.slice(start, end + NEARBY_STEPS));
  const accountAt = lazyAccountsOf(trace, drawSpaceTime(trace));
  return shown.walk.steps.slice(first, end).map((_, at) => accountAt(first - start + at + 1));
}

/** Returns the account of the step after the walk. It leads back to the state with index `target`, or else fails. */
export function describeLast(shown: Shown, step: TraceStep, target: number | undefined): StepAccount | undefined {
  const { steps, start, back } = shown.walk;
  const state = target === undefined ? undefined : (back?.rising?.to ?? steps[target - 1]?.state ?? start);
  return accountAfter(shown, steps.length, NEARBY_STEPS, { step, state });
}

/** Returns the phrases of a step out of the current state. */
export function describeNext(shown: Shown, next: StepperStep): readonly string[] {
  const earlier = Math.min(NEARBY_STEPS, Math.floor(MAX_EARLIER_STEPS / shown.view.steps.length));
  const account = accountAfter(shown, shown.position, earlier, next);
  return account === undefined ? [] : formatOutcome(account);
}

type Move = Pick<StepperStep, "step" | "state">;

function accountAfter(shown: Shown, position: number, earlier: number, next: Move): StepAccount | undefined {
  const start = Math.max(0, position - earlier);
  const trace = traceFrom(shown, start, [...shown.walk.steps.slice(start, position), next]);
  const diagram = drawSpaceTime(trace, next.state === undefined ? next.step : undefined);
  return lazyAccountsOf(trace, diagram)(position - start + 1);
}

export function traceFrom({ walk, view }: Shown, start: number, steps: readonly Move[]): Trace {
  const first = { ...(walk.steps[start - 1]?.state ?? walk.start), step: undefined };
  const later = steps.flatMap(({ step, state }) => (state === undefined ? [] : [{ ...state, step }]));
  return { variables: view.variables, states: [first, ...later], omitted: start };
}
