import { Worker } from "node:worker_threads";
import { withNewFailures } from "../../agenda/finds.js";
import { hunt } from "../../agenda/hunt.js";
import { MAX_STACK_ROOM } from "../../base/limits.js";
import { switchVariables } from "../../base/shortcuts.js";
import type { InternalOptions } from "../../check/options.js";
import { shortestFailureIn } from "../../check/outcome/trace.js";
import type { Untraced } from "../../check/outcome/untraced.js";
import { mix } from "../../engine/draws.js";
import type { Outline } from "../../engine/outline.js";
import type { CheckResult } from "../../engine/result.js";
import { cloneableInputOf } from "../compile-file.js";
import { isOutOfMemory } from "../errors.js";

/* Each worker hunts alone, with a seed of its own. The first find ends them all. */

export interface HuntJob {
  readonly input: ReturnType<typeof cloneableInputOf>;
  readonly checksDeadlock: boolean;
  readonly options: Pick<InternalOptions, "claims" | "engine" | "maxDepth" | "memory" | "seed">;
}

/** @param script that of thread.ts. The thread of a search has no compiler. */
export async function huntInThreads(model: Outline, options: InternalOptions, script: URL): Promise<CheckResult> {
  const { claims, engine, maxDepth, memory, seed = 0, signal, workers = 1 } = options;
  const ending = new AbortController();
  const finds: CheckResult[] = [];
  let untraced: Untraced | undefined;
  let failure: unknown;
  const threads = Array.from({ length: workers - 1 }, (_, index) => {
    const workerData: HuntJob = {
      input: cloneableInputOf(model),
      checksDeadlock: !model.isDeadlockAllowed,
      options: { claims, engine, maxDepth, memory, seed: mix(seed, index) >>> 0 },
    };
    const resourceLimits = { stackSizeMb: (2 * MAX_STACK_ROOM) / 2 ** 20 };
    const settings = { workerData, env: switchVariables(), execArgv: [], resourceLimits };
    return new Worker(script, settings)
      .on("message", (find: CheckResult | Untraced) => {
        if ("status" in find) {
          finds.push(find);
          ending.abort();
        } else {
          untraced = find;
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
    const own = await hunt(model, {
      ...options,
      signal: AbortSignal.any([ending.signal, ...(signal ? [signal] : [])]),
    });
    if (own.status === "fails") finds.push(own);
    const [shortest] = finds.sort((one, other) => shortestFailureIn(one) - shortestFailureIn(other));
    if (shortest === undefined && failure !== undefined) throw failure;
    if (shortest === undefined && untraced) return withNewFailures(own, { ...untraced, remarks: [] }, model);
    const { status, claims, faults, remarks, cut } = shortest ?? own;
    return { ...own, status, claims, faults, remarks, cut };
  } finally {
    for (const thread of threads) void thread.terminate();
  }
}
