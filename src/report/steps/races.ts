import { cached } from "../../base/cached.js";
import type { Datum } from "../../engine/datum.js";
import type { Trace } from "../../engine/result.js";
import type { SpaceTimeDiagram } from "../messages/space-time-diagram.js";
import { isEqual } from "../plain-data.js";
import {
  accessesOf,
  isOverlapping,
  isShared,
  isWithin,
  namePlace,
  type Place,
  valueAt,
  valuesAround,
} from "./places.js";

/*
 * A write that changes a shared value races with each other participant's last read of the old value. A read counts
 * only if the part that it read changes, and only if its own step did not write that part.
 */

export interface Race {
  /** The step that read, as an index into `SpaceTimeDiagram.steps`. */
  readonly state: number;
  /** The variable, or its element: `jobs[1]`. */
  readonly place: string;
  /** The value of that place before the write. */
  readonly value: Datum;
}

interface LastRead extends Place {
  readonly state: number;
  readonly actor: string | undefined;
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
  return steps.map((taken, state) => {
    const [before, after] = valuesAround(trace, state);
    if (taken === undefined || after === undefined) return [];
    const { step, actor } = taken;
    const accesses = accessesOf(trace, step);
    const writes = accesses.filter(({ kind }) => kind === "write");
    const isChanged = (part: Place): boolean => !isEqual(valueAt(before, part), valueAt(after, part));
    const races = new Map<string, Race>();
    for (const read of writes.flatMap((write) => takeStaleReads(lastReads[write.slot], write, isChanged))) {
      if (read.actor === actor) continue;
      const element = namePlace(trace, step, { slot: read.slot, keys: read.keys.slice(0, 1) });
      const id = `${read.actor} ${element.place}`;
      if (read.state > (races.get(id)?.state ?? 0))
        races.set(id, { state: read.state, place: element.place, value: valueAt(before, element) ?? null });
    }
    for (const read of accesses) {
      const { slot, keys } = read;
      const reads = lastReads[slot];
      if (read.kind !== "read" || read.isAssumed || reads === undefined) continue;
      const own = cached(reads, identify(keys[0]), () => new Map<string, LastRead>());
      const id = JSON.stringify([actor, keys]);
      const replaced = writes
        .filter((write) => isWithin(write, read))
        .map((write) => identify(write.keys[keys.length]));
      if (writes.some((write) => isWithin(read, write))) own.delete(id);
      else own.set(id, { slot, keys, state, actor, replaced: new Set(replaced) });
    }
    return [...races.values()].sort((one, other) => one.state - other.state);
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
