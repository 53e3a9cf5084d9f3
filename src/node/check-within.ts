import type { Listeners } from "../check/options/session.js";
import type { InternalOptions } from "../check/options.js";
import { undecidedResult } from "../check/undecided-result.js";
import { CallError, exceedsMemory } from "../core/base/call-error.js";
import type { Outline } from "../core/contracts/outline.js";
import type { CheckResult } from "../core/contracts/result.js";
import { check } from "../features/assembly/check.js";
import { unsupported } from "./compile-file.js";
import { huntInThreads } from "./hunt/in-threads.js";
import { Machine, type Resources } from "./resource-limits.js";

/*
 * Checks one model in Node. It lends the check the threads, memory and disk of this machine, and takes them back.
 *
 *   await checkWithin(model, { seconds: 60, supervisor }, { workers: 4, memory: 2 ** 32 });
 */

/** What only a command adds to the session. */
export interface NodeOptions extends InternalOptions {
  readonly supervisor?: Supervisor | undefined;
  readonly cluster?: Cluster | undefined;
}

/** Listens to checks, so that it can report one that has to be terminated. See cli/supervisor/supervision.ts. */
export interface Supervisor {
  /** Returns what is known of this check, if it was terminated before. */
  recall(model: Outline, options: InternalOptions): CheckResult | undefined;
  onBegin(options: InternalOptions, resources: Resources): Supervision;
}

export interface Supervision {
  /** They also call those of the options. */
  readonly listeners: Listeners;
  /** @param result undefined after an error */
  onEnd(result: CheckResult | undefined): void;
}

/** Runs the first search on other machines. See cli/cluster/check.ts. */
export interface Cluster {
  check(model: Outline, options: InternalOptions): Promise<CheckResult>;
}

/** @throws CallError E0750 if the engine does not support the spec */
export async function checkWithin(
  model: Outline,
  { supervisor, cluster, ...given }: NodeOptions,
  resources: Resources,
): Promise<CheckResult> {
  const recalled = supervisor?.recall(model, given);
  if (recalled !== undefined) return recalled;

  const supervision = supervisor?.onBegin(given, resources);
  const options = { ...given, ...supervision?.listeners };
  const machine = new Machine(resources);
  const start = performance.now();
  let result: CheckResult | undefined;
  try {
    if (model.tla?.dataError !== undefined) throw model.tla.dataError;
    if (cluster !== undefined) result = await cluster.check(model, options);
    else if (options.hunt) result = await huntInThreads(model, machine.lendTo(model, options), huntScript());
    else result = await check(model, machine.lendTo(model, options));
  } catch (error) {
    if (!(error instanceof CallError && exceedsMemory(error))) throw unsupported(error, model.source);
    const cut = { kind: "memory", limit: machine.memory, reason: error.diagnostic.message } as const;
    result = undecidedResult(model, options.claims, cut, (performance.now() - start) / 1000);
  } finally {
    machine.takeBack();
    supervision?.onEnd(result);
  }
  return result;
}

/** The path also leads from the bundled command to the library. */
function huntScript(): URL {
  return new URL("../node/hunt/thread.js", import.meta.url);
}
