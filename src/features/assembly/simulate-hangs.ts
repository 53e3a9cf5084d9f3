import { startClock } from "../../check/clock.js";
import type { Failures } from "../../check/monitor/monitored.js";
import { withAlwaysInvariants } from "../../check/simulation/properties.js";
import { EVALUATED, type InternalOptions, limitsOf, listClaims, simulate } from "../../check/simulation/simulate.js";
import type { Outline } from "../../core/contracts/outline.js";
import type { SimulationResult } from "../../core/contracts/simulation-result.js";
import { pacer } from "../../core/contracts/time-slices.js";
import { claimOf } from "../../core/verdict/claim-outcome.js";
import { withGapsOfRuns } from "../../core/verdict/false-alarms.js";
import { selectClaims } from "../../core/verdict/select-claims.js";
import { HangSearch, hangClaims } from "../hunt/hangs/hang-search.js";
import { simulationInRealTime } from "../time/real-time.js";

/*
 * The whole of `everystep simulate`: random runs for safety, and as many runs of the search for hangs. These follow the
 * others. With a time limit, both take turns, so that a hang does not wait for the end of the time.
 */

interface Options extends InternalOptions {
  /** Called before the first run if claims are selected, and none can be checked. */
  readonly onNoClaim?: (names: readonly string[]) => void;
}

/** Like `simulate`, and also seeks violations of properties. */
export async function simulateWithHangs(model: Outline, options: Options = {}): Promise<SimulationResult> {
  const result = await simulateAndSeek(model, options);
  return model.time ? simulationInRealTime(result, model) : result;
}

async function simulateAndSeek(model: Outline, options: Options): Promise<SimulationResult> {
  const { seed = 1, seconds, signal } = options;
  const { runs, steps } = limitsOf(options);
  const selected = selectClaims(model, options.claims);
  const nameOf = (claim: number): string => claimOf(claim, model).name;
  const properties = hangClaims(model, options.claims);
  const limits = { seed, signal, maxRuns: runs, maxLength: steps + 1 };
  const search = properties.length > 0 ? new HangSearch(model, properties, limits) : undefined;
  const sought = search?.claims ?? [];
  const walked = withAlwaysInvariants(model, selected).model;
  const mayCheck = (claim: number): boolean => sought.includes(claim) || EVALUATED.has(claimOf(claim, walked).kind);
  if (selected.length > 0 && !selected.some(mayCheck)) options.onNoClaim?.(selected.map(nameOf));
  if (search === undefined) return simulate(model, options);

  const clock = startClock({ seconds });
  const failure = new AbortController();
  const ending = AbortSignal.any([failure.signal, ...(signal ? [signal] : [])]);
  const walk = async (): Promise<SimulationResult> => {
    const result = await simulate(model, { ...options, signal: ending });
    if (result.status === "fails") failure.abort();
    return result;
  };
  const walking = walk();
  const seek = async (): Promise<Failures | undefined> => {
    if (seconds === undefined) await walking;
    for (const pace = pacer(); !search.isOver && !ending.aborted && clock.secondsLeft() !== 0; await pace()) {
      const found = await search.advance(clock.secondsLeft());
      if (found === undefined || found.claims.length + found.faults.length === 0) continue;
      failure.abort();
      return found;
    }
    return undefined;
  };
  const [result, hang] = await Promise.all([walking, seek()]).finally(() => failure.abort());
  if (result.status === "fails") return result;

  // Without a run, no code can run the spec, or no time was left.
  const hasRun = hang !== undefined || search.runs.count > 0;
  const isChecked = (claim: number): boolean =>
    (hasRun && sought.includes(claim)) || result.checked.some(({ name }) => name === nameOf(claim));
  const listed = { ...result, ...listClaims(model, selected, selected.filter(isChecked)) };
  if (hang === undefined) {
    const isCut = !search.isOver && result.stopped === undefined;
    return isCut ? { ...listed, stopped: signal?.aborted ? "interrupted" : "time" } : listed;
  }
  const { stopped, earlierSamples, sampleSteps, ...kept } = listed;
  const remarks = model.tla?.moduleRemarks ?? [];
  return withGapsOfRuns({ ...kept, ...hang, status: "fails", sample: undefined, remarks }, model);
}
