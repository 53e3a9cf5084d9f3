import { Worker } from "node:worker_threads";
import { passedIn, withNewFailures, withoutPassed } from "../../check/agenda/finds.js";
import type { Failures } from "../../check/monitor/monitored.js";
import { type InternalOptions, splitOptions } from "../../check/options.js";
import { refuseUncheckable } from "../../check/temporal/uncheckable.js";
import { MAX_STACK_ROOM } from "../../core/base/limits.js";
import { switchVariables } from "../../core/base/shortcuts.js";
import { mix } from "../../core/contracts/draws.js";
import type { Outline } from "../../core/contracts/outline.js";
import type { CheckResult } from "../../core/contracts/result.js";
import { shortestFailureIn } from "../../core/verdict/trace.js";
import type { Untraced } from "../../core/verdict/untraced.js";
import { FOUND_ELSEWHERE, hunt } from "../../features/assembly/hunt.js";
import { withCountsOf } from "../../features/hunt/hunt-account.js";
import { cloneableInputOf } from "../compile-file.js";
import { isOutOfMemory } from "../errors.js";

/* Each worker hunts alone, with a seed of its own. Without `continue`, the first find ends them all. */

export interface HuntJob {
  readonly input: ReturnType<typeof cloneableInputOf>;
  readonly checksDeadlock: boolean;
  readonly options: Pick<InternalOptions, "claims" | "continue" | "engine" | "maxDepth" | "memory" | "seed">;
}

/** @param script that of thread.ts. The thread of a search has no compiler. */
export async function huntInThreads(model: Outline, options: InternalOptions, script: URL): Promise<CheckResult> {
  const { claims, engine, maxDepth, memory, seed = 0, signal, workers = 1 } = options;
  const markRefused = refuseUncheckable(model, options);
  const ending = new AbortController();
  /** The latest result of each further worker. */
  const known = new Map<number, CheckResult>();
  let shown: Failures = { claims: [], faults: [] };
  const onGoingOn = (found: CheckResult): void => {
    const news = withoutPassed(found, passedIn(shown));
    if (news === undefined) return;
    shown = { claims: [...shown.claims, ...news.claims], faults: [...shown.faults, ...news.faults] };
    options.onGoingOn?.(news, model);
  };
  const untraced: Untraced[] = [];
  let failure: unknown;
  const threads = Array.from({ length: workers - 1 }, (_, index) => {
    const workerData: HuntJob = {
      input: cloneableInputOf(model),
      checksDeadlock: !model.isDeadlockAllowed,
      options: { claims, continue: options.continue, engine, maxDepth, memory, seed: mix(seed, index) >>> 0 },
    };
    const resourceLimits = { stackSizeMb: (2 * MAX_STACK_ROOM) / 2 ** 20 };
    const settings = { workerData, env: switchVariables(), execArgv: [], resourceLimits };
    return new Worker(script, settings)
      .on("message", (find: CheckResult | Untraced) => {
        if ("status" in find) {
          known.set(index, find);
          if (options.continue) onGoingOn(find);
          else if (find.status === "fails") ending.abort(FOUND_ELSEWHERE);
        } else {
          untraced.push(find);
          options.onDecided?.(find);
        }
      })
      .on("error", (error) => {
        if (isOutOfMemory(error)) return;
        failure ??= error;
        ending.abort();
      });
  });
  try {
    const anyEnd = AbortSignal.any([ending.signal, ...(signal ? [signal] : [])]);
    const own = await hunt(model, splitOptions({ ...options, onGoingOn, signal: anyEnd }));
    const all = [own, ...known.values()];
    const finds = all.filter(({ status }) => status === "fails");
    const [shortest, ...others] = finds.sort((one, other) => shortestFailureIn(one) - shortestFailureIn(other));
    if (shortest === undefined && failure !== undefined) throw failure;
    const { status, claims, faults, remarks } = shortest ?? own;
    const cut = shortest && !options.continue ? undefined : own.cut;
    const result = markRefused({ ...all.reduce(withCountsOf), status, claims, faults, remarks, cut });
    const further = shortest && !options.continue ? [] : [...others, ...untraced];
    return further.reduce<CheckResult>((each, find) => withNewFailures(each, { remarks: [], ...find }, model), result);
  } finally {
    for (const thread of threads) void thread.terminate();
  }
}
