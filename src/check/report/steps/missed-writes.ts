import { waitingWritesIn } from "../../../core/contracts/memory/buffers.js";
import type { Trace } from "../../../core/contracts/result.js";
import type { BufferedWrite } from "../../../core/contracts/trace-step.js";
import { isEqual } from "../../../core/report/plain-data.js";
import { partsOf } from "../../../core/report/state.js";
import type { SpaceTimeDiagram } from "../messages/space-time-diagram.js";
import { formatLane } from "../messages/step-lane.js";
import { accessesOf, isFromBuffer, namePlace, valueAt, valuesAround } from "./places.js";

/*
 * Under `memory tso`, a read *passes* the waiting writes of its own process, which a fence would prevent. That matters
 * if another process *misses* such a write, or writes the same cell first. Both reads then get a note. If a trace has
 * no such write, the notes are about the missed writes that never arrive.
 */

interface WaitingWrite extends BufferedWrite {
  /** The step that wrote, as an index into `SpaceTimeDiagram.steps`. Absent if it precedes this part of a trace. */
  readonly state?: number;
}

export interface MissedWrite {
  readonly write: WaitingWrite;
  readonly isOwn: boolean;
}

/** Returns the notes of each step, indexed like `diagram.steps`. */
export function findMissedWrites(trace: Trace, { steps }: SpaceTimeDiagram): readonly (readonly MissedWrite[])[] {
  if (!steps.some((taken) => taken?.step.buffered?.some(({ isSafe }) => !isSafe))) return [];
  const queues = queuesAtStart(trace);
  const passed = new Set<WaitingWrite>();
  const contested = new Set<WaitingWrite>();
  const all = steps.map((taken, state): MissedWrite[] => {
    if (taken === undefined) return [];
    const { step } = taken;
    const process = formatLane(step.lane ?? { name: step.name, value: step.arguments[0] });
    const own = queues.getOrInsert(process, []);
    const others = [...queues.values()].filter((queue) => queue !== own);
    const [before] = valuesAround(trace, state);
    const cells = accessesOf(trace, step)
      .filter((access) => !isFromBuffer(access, before))
      .map((access) => ({ ...access, ...namePlace(trace, step, access), value: valueAt(before, access) }));
    const reads = cells.filter(({ kind, isLocal }) => kind === "read" && !isLocal && step.kind === "label");
    const isMissed = (write: WaitingWrite): boolean =>
      reads.some(({ place, value }) => overlaps(place, write) && !isEqual(value, write.value));
    const isPreceded = (write: WaitingWrite): boolean =>
      cells.some(({ kind, place }) => kind === "write" && overlaps(place, write));

    const missed = others.flatMap((queue) => queue.find(isMissed) ?? []);
    const passes = own.filter((write) => !passed.has(write) && reads.some(({ place }) => !overlaps(place, write)));
    for (const write of passes) passed.add(write);
    for (const write of [...missed, ...others.flat().filter(isPreceded)]) contested.add(write);
    for (const write of step.buffered ?? []) {
      if (write.phase === "waits") own.push({ ...write, state });
      if (write.phase === "arrives") own.shift();
    }
    return [...missed, ...passes].map((write) => ({ write, isOwn: passes.includes(write) }));
  });
  const unfenced = [...contested].filter((write) => passed.has(write));
  const noted = new Set(unfenced.length > 0 ? unfenced : [...queues.values()].flat());
  return all.map((notes) => notes.filter(({ write }) => noted.has(write) && contested.has(write)));
}

/** A part of a longer trace can begin while writes wait. Returns them by the name of their process. */
export function queuesAtStart(trace: Trace): Map<string, WaitingWrite[]> {
  const queues = new Map<string, WaitingWrite[]>();
  for (const [slot, variable] of trace.variables.entries()) {
    if (!variable.isBuffer) continue;
    for (const { key, value } of partsOf(variable, trace.states[0]?.values[slot] ?? null, trace))
      queues.set(formatLane({ name: variable.process, value: key }), waitingWritesIn(value));
  }
  return queues;
}

function overlaps(place: string, write: BufferedWrite): boolean {
  return place === write.place || isPartOf(place, write.place) || isPartOf(write.place, place);
}

function isPartOf(inner: string, outer: string): boolean {
  return inner.startsWith(`${outer}[`) || inner.startsWith(`${outer}.`);
}
