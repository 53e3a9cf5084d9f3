import type { CallBranch, Calls } from "../../../core/contracts/calls.js";
import type { TraceStep } from "../../../core/contracts/result.js";
import type { WantedStep } from "../../../core/contracts/runs/run.js";
import { PossibleStates } from "../../../speed/search/possible-states.js";
import type { Way, Ways } from "./ways.js";

/** A branch that fits a line, or that an error has ended before it might have. */
export interface LineStep<S> extends Pick<CallBranch<S>, "next" | "fault"> {
  /** Under `memory`, it follows the earlier parts of a whole step. */
  readonly from: Way<S>;
  readonly step: TraceStep;
}

/**
 * Lists the steps of a line from one way. For a whole step under `memory`, the process takes all remaining parts, and
 * no other process moves. If a part waits for a write of the process, that write arrives.
 *
 * @returns also the last way that the parts have reached
 */
export function findLineSteps<S>(start: Way<S>, wanted: WantedStep, ways: Ways<S>, calls: Calls<S>, limit: number) {
  const steps: LineStep<S>[] = [];
  const pending: { readonly from: Way<S>; readonly member?: string }[] = [{ from: start }];
  const reached = new Map<string, PossibleStates<Way<S>>>();
  const goOn = (from: Way<S>, step: TraceStep, next: S): void => {
    const member = memberOf(step);
    const known = reached.getOrInsertComputed(member, () => new PossibleStates<Way<S>>(ways, limit));
    const way = ways.to(next, { from, describe: () => step });
    known.add(way);
    if (known.list.at(-1) === way) pending.push({ from: way, member });
  };
  for (const { from, member } of pending) {
    let isBlocked = true;
    for (const { next, fault, describe, choices } of calls.branches(from.state, wanted.call)) {
      ways.countStep();
      const step = describe();
      if (!wanted.begins(step) || (member !== undefined && member !== memberOf(step))) continue;
      isBlocked = false;
      // The last part replays the choices of the earlier ones.
      const whole = wanted.isWhole && !step.isUnfinished ? { ...step, bindings: choices(wanted.call.name) } : step;
      const fits = fault === undefined ? wanted.fits(whole) : wanted.mayFit(step);
      const isEarlierPart = wanted.isWhole && step.isUnfinished && !(fits && wanted.isUnfinished);
      if (next !== undefined && isEarlierPart) goOn(from, step, next);
      else if (fits) steps.push({ from, step, next, fault });
    }
    if (!isBlocked || member === undefined || wanted.flush === undefined) continue;
    for (const { next, describe } of calls.branches(from.state, wanted.flush))
      if (next !== undefined && member === memberOf(describe())) goOn(from, describe(), next);
  }
  return { steps, last: pending.at(-1)?.from ?? start };
}

function memberOf(step: TraceStep): string {
  return JSON.stringify(step.arguments);
}
