import { withRemarks } from "../../engine/remark.js";
import type { CheckResult } from "../../engine/result.js";
import type { InternalOptions, Pause } from "../options.js";
import type { Clock } from "../progress.js";

/** The first pause reports. After this time, a report follows each find, and each growth of the time by a factor. */
const QUIET_SECONDS = 1;
const GROWTH = 1.5;

/** Returns the pause that calls `onKnown`. `complete` adds what the further searches have found. */
export function reportKnown(
  { onKnown }: InternalOptions,
  clock: Clock,
  complete: (known: CheckResult) => CheckResult,
): Pause | undefined {
  if (onKnown === undefined) return undefined;
  let last: { readonly seconds: number; readonly found: number } | undefined;
  return async ({ found, result, findGrowth }) => {
    const seconds = clock.elapsed();
    const isDue =
      last === undefined || (seconds >= QUIET_SECONDS && (found > last.found || seconds >= GROWTH * last.seconds));
    if (!isDue) return undefined;
    last = { seconds, found };
    onKnown(complete(withRemarks(result(), seconds < QUIET_SECONDS ? [] : findGrowth())));
    return undefined;
  };
}
