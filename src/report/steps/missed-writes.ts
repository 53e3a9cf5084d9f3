import { cached } from "../../base/cached.js";
import { waitingWritesIn } from "../../engine/memory/buffers.js";
import type { Trace, TraceStep } from "../../engine/result.js";
import type { BufferedWrite } from "../../engine/trace-step.js";
import type { SpaceTimeDiagram } from "../messages/space-time-diagram.js";
import { formatLane } from "../messages/step-lane.js";
import { isEqual } from "../plain-data.js";
import { partsOf } from "../state.js";
import { accessesOf, isFromBuffer, namePlace, valueAt, valuesAround } from "./places.js";

/*
 * Under `memory tso`, a read misses a write of another value that waits in another process. A write does not count if
 * it arrives before the next read of its own process, because a fence would then change nothing.
 */

export interface MissedWrite extends BufferedWrite {
  /** The step that wrote, as an index into `SpaceTimeDiagram.steps`. Absent if it precedes this part of a trace. */
  readonly state?: number;
}

/** Returns the writes that each step misses, indexed like `diagram.steps`. */
export function findMissedWrites(trace: Trace, { steps }: SpaceTimeDiagram): readonly (readonly MissedWrite[])[] {
  if (!steps.some((taken) => taken?.step.buffered?.some(({ isSafe }) => !isSafe))) return [];
  const queues = queuesAtStart(trace);
  const overtaken = new Set([...queues.values()].flat());
  const all = steps.map((taken, state) => {
    if (taken === undefined) return [];
    const { step } = taken;
    const process = formatLane(step.lane ?? { name: step.name, value: step.arguments[0] });
    const own = cached(queues, process, (): MissedWrite[] => []);
    if (step.readSpans !== undefined) for (const write of own) overtaken.add(write);
    for (const write of step.buffered ?? []) {
      if (write.phase === "waits") own.push({ ...write, state });
      if (write.phase === "arrives") own.shift();
    }
    const others = [...queues.values()].filter((queue) => queue !== own);
    return others.flatMap((queue) => queue.find((write) => isMissedBy(step, state, write, trace)) ?? []);
  });
  const late = new Set([...overtaken, ...[...queues.values()].flat()]);
  return all.map((missed) => missed.filter((write) => late.has(write)));
}

/** A part of a longer trace can begin while writes wait. Returns them by the name of their process. */
export function queuesAtStart(trace: Trace): Map<string, MissedWrite[]> {
  const queues = new Map<string, MissedWrite[]>();
  for (const [slot, variable] of trace.variables.entries()) {
    if (!variable.isBuffer) continue;
    for (const { key, value } of partsOf(variable, trace.states[0]?.values[slot] ?? null, trace))
      queues.set(formatLane({ name: variable.process, value: key }), waitingWritesIn(value));
  }
  return queues;
}

function isMissedBy(step: TraceStep, state: number, write: MissedWrite, trace: Trace): boolean {
  const [before] = valuesAround(trace, state);
  return accessesOf(trace, step).some((read) => {
    if (step.readSpans === undefined || read.kind !== "read" || isFromBuffer(read, before)) return false;
    const { place } = namePlace(trace, step, read);
    if (place === write.place) return !isEqual(valueAt(before, read), write.value);
    return isPartOf(place, write.place) || isPartOf(write.place, place);
  });
}

function isPartOf(inner: string, outer: string): boolean {
  return inner.startsWith(`${outer}[`) || inner.startsWith(`${outer}.`);
}
