import type { Outline } from "../core/contracts/outline.js";
import type { CheckResult } from "../core/contracts/result.js";
import { checkOnce } from "./check-once.js";
import { SearchLog } from "./further/search-log.js";
import { monitor } from "./monitor/monitored.js";
import { MonitoredCheck } from "./monitor/monitored-check.js";
import { type InternalOptions, type Options, splitOptions, startClockOf, withChanges } from "./options.js";
import { type InPause, runToEnd, type Searching } from "./running/pauses.js";

/*
 * Decides the claims of a model by searching its states. Every search of a check begins here, the first one and each
 * further one. No other search takes turns with it, unless the caller runs one in a pause.
 *
 *   const { status, counts } = await checkClaims(model, { claims: ["Mutex"], maxStates: 10_000 });
 */

export function checkClaims(model: Outline, options: InternalOptions = {}, inPause?: InPause): Promise<CheckResult> {
  return searchToEnd(model, splitOptions(options), inPause);
}

export function searchToEnd(model: Outline, options: Options, inPause?: InPause): Promise<CheckResult> {
  return runToEnd(searchClaims(model, options), inPause);
}

/** Searches a model, with monitors if its claims need them, and then for what these have left open. */
export async function* searchClaims(model: Outline, given: Options): Searching {
  const clock = startClockOf(given);
  const log = given.session.log ?? new SearchLog(model, given.request, given.session);
  const options = withChanges(given, { session: { log } });
  const monitored = monitor(model, options.request.claims);
  if (monitored === undefined) return yield* checkOnce(model, options);

  const check = new MonitoredCheck(model, monitored, options, clock);
  if (options.request.induct !== undefined) return yield* check.searchWithoutMonitors();
  const first = yield* check.withPreview(checkOnce(monitored.model, check.optionsOfFirst));
  return check.searchForOpenClaims(first);
}
