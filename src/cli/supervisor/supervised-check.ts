import { withNewFailures } from "../../agenda/finds.js";
import { startClock } from "../../check/clock.js";
import type { InternalOptions } from "../../check/options.js";
import { lengthOf } from "../../check/outcome/trace.js";
import type { Untraced } from "../../check/outcome/untraced.js";
import { undecidedResult } from "../../check/undecided-result.js";
import type { Outline } from "../../engine/outline.js";
import type { CheckResult } from "../../engine/result.js";
import type { Checkpoint, Progress } from "../../index.js";
import { defaultMemory } from "../../node/free-memory.js";
import { checkWithin, type Resources } from "../../node/resource-limits.js";
import { SlowdownLines } from "../progress.js";
import { continueAfterReport, send, type Termination, termination } from "./supervisor-messages.js";

/** The report of a trace with more steps takes seconds, so the limits stay in force. */
const LONG_TRACE = 10_000;

/** How many versions of a PlusCal spec this thread has reported for a terminated one. */
let versions = 0;

/** Runs a check and informs the main thread. Returns at once if that has terminated the same check before. */
export async function checkSupervised(
  model: Outline,
  options: InternalOptions,
  resources: Resources,
  check = checkWithin,
): Promise<CheckResult> {
  const ended = termination();
  if (ended !== undefined) {
    const finished = options.hasOtherVersion ? (ended.tested[versions++] as CheckResult | undefined) : undefined;
    const merge = (result: CheckResult, found: Untraced) => withNewFailures(result, { ...found, remarks: [] }, model);
    return finished ?? ended.failures.reduce(merge, resultOfTerminated(model, options, ended));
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
  const clock = startClock(options);
  let announced: Untraced | undefined;
  const onDecided = (found?: Untraced): void => {
    options.onDecided?.(found);
    announced = found ?? announced;
    if (found === undefined) send({ kind: "decided" });
    else sendFailures(found, clock.secondsLeft(), resources.memory);
  };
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
  const result = await check(model, supervised, resources).finally(() => {
    slowdowns.advanceTo(clock.elapsed());
    onMemoryLimit(undefined);
  });
  const hasLongTrace = [...result.claims, ...result.faults].some(({ trace }) => trace && lengthOf(trace) > LONG_TRACE);
  if (options.hasOtherVersion) send({ kind: "tested", outcome: result });
  else if (announced !== undefined && hasLongTrace) sendFailures(announced, clock.secondsLeft(), resources.memory);
  else if (announced !== undefined) send({ kind: "decided" });
  return result;
}

export function sendFailures(found: Untraced, seconds: number | undefined, memory = defaultMemory().bytes): void {
  send({ kind: "failed", found, seconds, memory });
}

/** Returns what the main thread knew of a check, apart from the failures without a trace. */
function resultOfTerminated(model: Outline, options: InternalOptions, ended: Termination): CheckResult {
  if (ended.result !== undefined) {
    if (ended.cut !== "interrupted") continueAfterReport();
    return { ...ended.result, seconds: (options.from?.seconds ?? 0) + ended.seconds };
  }
  const cut =
    ended.cut === "time" ? { kind: ended.cut, seconds: options.seconds ?? 0 } : { kind: ended.cut, limit: ended.limit };
  const lost = undecidedResult(model, options.claims, cut, ended.seconds, ended.progress);
  if (options.hunt) return { ...lost, isHunt: true };
  if (ended.known === undefined) return lost;
  const { initial, outside } = ended.known.counts;
  const { unexplored, seconds } = lost;
  return { ...ended.known, cut, counts: { ...lost.counts, initial, outside }, unexplored, seconds };
}

/** Returns the progress of a saved search, to be shown while its checkpoint is read. */
function savedProgress({ head, seconds }: Checkpoint): Progress {
  const { counts, shards, next } = head.search;
  const found = shards.reduce((sum, size) => sum + size, 0);
  return { states: counts.states, steps: counts.steps, depth: counts.depth, queue: found - next, seconds };
}
