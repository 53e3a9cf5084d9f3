import type { InternalOptions } from "../../check/options.js";
import { startClock } from "../../check/progress.js";
import { undecidedResult } from "../../check/undecided-result.js";
import type { Outline } from "../../engine/outline.js";
import type { CheckResult } from "../../engine/result.js";
import type { Checkpoint, Progress } from "../../index.js";
import { checkWithin, type Resources } from "../../node/resource-limits.js";
import { SlowdownLines } from "../progress.js";
import { continueAfterReport, send, termination } from "./supervisor-messages.js";

/** Runs a check and informs the main thread. Returns at once if that has terminated the same check before. */
export async function checkSupervised(
  model: Outline,
  options: InternalOptions,
  resources: Resources,
  check = checkWithin,
): Promise<CheckResult> {
  const ended = termination();
  if (ended?.result !== undefined) {
    if (ended.cut !== "interrupted") continueAfterReport();
    return { ...ended.result, seconds: (options.from?.seconds ?? 0) + ended.seconds };
  }
  if (ended !== undefined) {
    const cut =
      ended.cut === "time"
        ? { kind: ended.cut, seconds: options.seconds ?? 0 }
        : { kind: ended.cut, limit: ended.limit };
    const lost = undecidedResult(model, options.claims, cut, ended.seconds, ended.progress);
    if (options.hunt) return { ...lost, isHunt: true };
    if (ended.known === undefined) return lost;
    const { initial, outside } = ended.known.counts;
    return {
      ...ended.known,
      cut,
      counts: { ...lost.counts, initial, outside },
      unexplored: lost.unexplored,
      seconds: lost.seconds,
    };
  }
  send({ kind: "begun", seconds: options.seconds, isResumed: options.from !== undefined });
  if (options.from !== undefined) send({ kind: "progress", progress: savedProgress(options.from) });
  const slowdowns = new SlowdownLines();
  // A profile is a request for the causes.
  const onSlowdown = options.onProfile ? slowdowns.write : slowdowns.add;
  const onProgress = (progress: Progress): void => {
    slowdowns.advanceTo(progress.seconds);
    send({ kind: "progress", progress });
    options.onProgress?.(progress);
  };
  const onDecided = (violated: readonly string[]): void => {
    send({ kind: "decided" });
    options.onDecided?.(violated);
  };
  const clock = startClock(options);
  const onProvisional = (result: CheckResult, within?: number): void => {
    const seconds = within ?? (options.seconds && Math.max(0, options.seconds - clock.elapsed()));
    send({ kind: "provisional", result, seconds });
  };
  const onMemoryLimit = (limit: number | undefined): void => send({ kind: "limit", limit });
  const onKnown = (result: CheckResult): void => {
    send({ kind: "known", result });
    options.onKnown?.(result);
  };
  const listeners = {
    onProgress,
    onDecided,
    onProvisional,
    onKnown: options.hasOtherVersion ? undefined : onKnown,
    onMemoryLimit,
  };
  const supervised: InternalOptions = { onSlowdown, ...options, ...listeners, isSupervised: true };
  return check(model, supervised, resources).finally(() => {
    slowdowns.advanceTo(clock.elapsed());
    onMemoryLimit(undefined);
  });
}

/** Returns the progress of a saved search, to be shown while its checkpoint is read. */
function savedProgress({ head, seconds }: Checkpoint): Progress {
  const { counts, shards, next } = head.search;
  const found = shards.reduce((sum, size) => sum + size, 0);
  return { states: counts.states, steps: counts.steps, depth: counts.depth, queue: found - next, seconds };
}
