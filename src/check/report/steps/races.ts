import type { Datum } from "../../../core/contracts/datum.js";
import type { Trace, TraceStep } from "../../../core/contracts/result.js";
import { isEqual } from "../../../core/report/plain-data.js";
import type { SpaceTimeDiagram } from "../messages/space-time-diagram.js";
import {
  accessesOf,
  isFromBuffer,
  isOverlapping,
  isShared,
  isWithin,
  namePlace,
  type Place,
  valueAt,
  valuesAround,
} from "./places.js";
import { StepOrder } from "./step-order.js";

/*
 * A write that changes a shared value races with each other participant's last read of the old value. A read counts
 * only if the part that it read changes, and only if its own step did not write that part.
 *
 * The two are no race if `StepOrder` puts the read before the write, and the reader does not act on the old value: it
 * takes no further step, or reads the place again before it overwrites it. The order alone would not do, because it
 * also holds between a check and an act in two separate critical sections.
 */

export interface Race {
  /** The step that read, as an index into `SpaceTimeDiagram.steps`. */
  readonly state: number;
  /** The variable, or its element: `jobs[1]`. */
  readonly place: string;
  /** What exactly the step read of it: `jobs[1].owner`. */
  readonly part: string;
  /** The value that the step read. */
  readonly value: Datum;
}

/** A race whose read is ordered before its write. The later steps of the reader decide it. */
interface OrderedRace extends Place {
  readonly race: Race;
}

interface LastRead extends Place {
  readonly state: number;
  readonly actor: string | undefined;
  readonly seen: Datum | undefined;
  /** The keys directly below the place whose values have been replaced, by `identify`. */
  readonly replaced: Set<string>;
}

/** The reads of a variable whose values still stand: by the first key, then by the participant and all keys. */
type LastReads = Map<string, Map<string, LastRead>>;

const WHOLE = "";

function identify(key: Datum | undefined): string {
  return key === undefined ? WHOLE : JSON.stringify(key);
}

/** Returns the races in which each step is the writer, indexed like `diagram.steps`. */
export function findRaces(trace: Trace, { steps, slots }: SpaceTimeDiagram): readonly (readonly Race[])[] {
  const lastReads = trace.variables.map((variable, slot): LastReads | undefined =>
    isShared(variable) && !slots.includes(slot) ? new Map() : undefined,
  );
  const order = new StepOrder();
  const lastSteps = new Map(steps.map((taken, state) => [taken?.actor, state]));
  const undecided = new Map<string | undefined, Set<OrderedRace>>();
  const harmless = new Set<Race>();
  const all = steps.map((taken, state) => {
    const [before, after] = valuesAround(trace, state);
    if (taken === undefined || after === undefined) return [];
    const { step, actor } = taken;
    const accesses = accessesOf(trace, step);
    const writes = accesses.filter(({ kind }) => kind === "write");
    const certain = accesses.filter(({ kind, isAssumed }) => kind === "read" && !isAssumed);
    const fromMemory = certain.filter((read) => !isFromBuffer(read, before));
    const clock = order.add(state, taken, fromMemory, writes);
    for (const race of takeReadAgain(undecided.get(actor), certain, writes)) harmless.add(race);
    const isChanged = (part: Place): boolean => !isEqual(valueAt(before, part), valueAt(after, part));
    const races = new Map<string, Race>();
    for (const read of writes.flatMap((write) => takeStaleReads(lastReads[write.slot], write, isChanged))) {
      if (read.actor === actor) continue;
      const element = namePlace(trace, step, { slot: read.slot, keys: read.keys.slice(0, 1) });
      const id = `${read.actor} ${element.place}`;
      if (read.state <= (races.get(id)?.state ?? 0)) continue;
      const value = read.seen === undefined ? valueAt(valuesAround(trace, read.state)[0], read) : read.seen;
      const part = namePlace(trace, step, read).place;
      const race = { state: read.state, place: element.place, part, value: value ?? null };
      races.set(id, race);
      const isOrdered = (clock.get(read.actor) ?? 0) >= read.state;
      const hasStopped = (lastSteps.get(read.actor) ?? 0) < state;
      if (hasStopped && (isOrdered || isActionOfParticipant(steps[read.state]?.step))) harmless.add(race);
      else if (isOrdered)
        undecided.getOrInsertComputed(read.actor, () => new Set<OrderedRace>()).add({ ...read, race });
    }
    for (const read of certain) {
      const { slot, keys, seen } = read;
      const reads = lastReads[slot];
      if (reads === undefined) continue;
      const own = reads.getOrInsertComputed(identify(keys[0]), () => new Map<string, LastRead>());
      const id = JSON.stringify([actor, keys]);
      const replaced = writes
        .filter((write) => isWithin(write, read))
        .map((write) => identify(write.keys[keys.length]));
      if (writes.some((write) => isWithin(read, write))) own.delete(id);
      else own.set(id, { slot, keys, state, actor, seen, replaced: new Set(replaced) });
    }
    return [...races.values()].sort((one, other) => one.state - other.state);
  });
  return all.map((races) => races.filter((race) => !harmless.has(race)));
}

/**
 * True for `Ack(1)`, which is over unless 1 takes another step. A process stays where its read has led it, and an
 * action without parameters may go on under another name.
 */
function isActionOfParticipant(step: TraceStep | undefined): boolean {
  return step?.kind === "action" && step.process === undefined && step.arguments.length > 0;
}

/** Removes the races whose places a step of their reader only reads or only writes. Returns the former. */
function takeReadAgain(undecided: Set<OrderedRace> | undefined, reads: readonly Place[], writes: readonly Place[]) {
  return [...(undecided ?? [])].flatMap((ordered) => {
    const isRead = reads.some((read) => isOverlapping(read, ordered));
    const isWritten = writes.some((write) => isOverlapping(write, ordered));
    if (isRead !== isWritten) undecided?.delete(ordered);
    return isRead && !isWritten ? [ordered.race] : [];
  });
}

/** Returns the reads that a write makes stale. A step races once for an element. */
function takeStaleReads(reads: LastReads | undefined, write: Place, isChanged: (part: Place) => boolean) {
  const stale: LastRead[] = [];
  if (reads === undefined) return stale;
  const groups = write.keys.length === 0 ? reads.values() : [reads.get(WHOLE), reads.get(identify(write.keys[0]))];
  for (const group of groups) {
    const outdated = new Set<number>();
    for (const read of group?.values() ?? []) {
      const below = identify(write.keys[read.keys.length]);
      const part = below === WHOLE ? read : write;
      if (!isOverlapping(read, write) || read.replaced.has(below) || !isChanged(part)) continue;
      stale.push(read);
      if (read.keys.length === 0 && below !== WHOLE) read.replaced.add(below);
      else outdated.add(read.state);
    }
    for (const [id, { state }] of group ?? []) if (outdated.has(state)) group?.delete(id);
  }
  return stale;
}
