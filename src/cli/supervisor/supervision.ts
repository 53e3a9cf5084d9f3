import { withNewFailures } from "../../check/agenda/finds.js";
import { startClock } from "../../check/clock.js";
import type { InternalOptions } from "../../check/options.js";
import { undecidedResult } from "../../check/undecided-result.js";
import type { Outline } from "../../core/contracts/outline.js";
import type { CheckResult } from "../../core/contracts/result.js";
import { lengthOf } from "../../core/verdict/trace.js";
import type { Untraced } from "../../core/verdict/untraced.js";
import type { Checkpoint, Progress } from "../../index.js";
import type { Supervision, Supervisor } from "../../node/check-within.js";
import { defaultMemory } from "../../node/free-memory.js";
import type { Resources } from "../../node/resource-limits.js";
import { SlowdownLines } from "../progress.js";
import { continueAfterReport, send, type Termination, termination } from "./supervisor-messages.js";

/*
 * The listener that tells the main thread what a check knows. If a step hangs past the time limit, the main thread
 * terminates this thread and runs the command again. `recall` then returns what was known, in place of a search.
 */

export const supervisor: Supervisor = { recall, onBegin };

/** The report of a trace with more steps takes seconds, so the limits stay in force. */
const LONG_TRACE = 10_000;

/** How many versions of a PlusCal spec this thread has reported for a terminated one. */
let versions = 0;

function recall(model: Outline, options: InternalOptions): CheckResult | undefined {
  const ended = termination();
  if (ended === undefined) return undefined;
  const finished = options.hasOtherVersion ? (ended.tested[versions++] as CheckResult | undefined) : undefined;
  const merge = (result: CheckResult, found: Untraced) => withNewFailures(result, { ...found, remarks: [] }, model);
  return finished ?? ended.failures.reduce(merge, resultOfTerminated(model, options, ended));
}

function onBegin(options: InternalOptions, resources: Resources): Supervision {
  send({ kind: "begun", seconds: options.seconds, isResumed: options.from !== undefined });
  if (options.from !== undefined) send({ kind: "progress", progress: savedProgress(options.from) });
  const slowdowns = new SlowdownLines();
  // A profile is a request for the causes.
  const { onSlowdown = options.onProfile ? slowdowns.write : slowdowns.add } = options;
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
  const onEnd = (result: CheckResult | undefined): void => {
    slowdowns.advanceTo(clock.elapsed());
    onMemoryLimit(undefined);
    if (result === undefined) return;
    if (options.hasOtherVersion) send({ kind: "tested", outcome: result });
    else if (announced && hasLongTrace(result)) sendFailures(announced, clock.secondsLeft(), resources.memory);
    else if (announced) send({ kind: "decided" });
  };
  const listeners = { isSupervised: true, onSlowdown, onProgress, onDecided, onProvisional, onMemoryLimit };
  return { listeners: { ...listeners, onKnown: options.hasOtherVersion ? undefined : onKnown }, onEnd };
}

function hasLongTrace({ claims, faults }: CheckResult): boolean {
  return [...claims, ...faults].some(({ trace }) => trace && lengthOf(trace) > LONG_TRACE);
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
  if (options.hunt) return { ...(ended.known ?? lost), cut, seconds: lost.seconds, isHunt: true, seed: options.seed };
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
