import { signal } from "@preact/signals";
import type { HistoryCall } from "../../../src/core/contracts/history.js";
import type { Shown } from "../session/session.js";

export const selectedCall = signal<HistoryCall | undefined>(undefined);

/** Returns the steps of the selected call, if it belongs to the trace that is shown. */
export function selectedStepsOf({ outcome }: Shown): readonly number[] | undefined {
  return outcome?.failure?.history?.calls.find((call) => call === selectedCall.value)?.steps;
}
