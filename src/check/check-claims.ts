import type { Outline } from "../engine/outline.js";
import type { CheckResult } from "../engine/result.js";
import { checkOnce } from "./check-once.js";
import { startClock } from "./clock.js";
import { SearchLog } from "./further/search-log.js";
import { monitor } from "./monitor/monitored.js";
import { MonitoredCheck } from "./monitor/monitored-check.js";
import type { InternalOptions } from "./options.js";
import { type InPause, runToEnd, type Searching } from "./running/pauses.js";

/*
 * Decides the claims of a model by searching its states. Every search of a check begins here, the first one and each
 * further one. No other search takes turns with it, unless the caller runs one in a pause.
 *
 *   const { status, counts } = await checkClaims(model, { claims: ["Mutex"], maxStates: 10_000 });
 */

/** Runs `searchClaims` to its end. */
export function checkClaims(model: Outline, options: InternalOptions = {}, inPause?: InPause): Promise<CheckResult> {
  return runToEnd(searchClaims(model, options), inPause);
}

/** Searches a model, with monitors if its claims need them, and then for what these have left open. */
export async function* searchClaims(model: Outline, given: InternalOptions): Searching {
  const clock = startClock(given);
  const options = { ...given, log: given.log ?? new SearchLog(model, given) };
  const monitored = monitor(model, options.claims);
  if (monitored === undefined) return yield* checkOnce(model, options);

  const check = new MonitoredCheck(model, monitored, options, clock);
  if (options.induct !== undefined) return yield* check.searchWithoutMonitors();
  const first = yield* check.withPreview(checkOnce(monitored.model, check.optionsOfFirst));
  return check.searchForOpenClaims(first);
}
