import type { DiagramStep } from "../messages/space-time-diagram.js";
import { isOverlapping, isWithin, type Place } from "./places.js";

/*
 * Orders the steps of a trace by vector clocks. A step follows the earlier steps of its participant, the sending of
 * each message that it receives, and each write whose value it reads.
 */

/** For each participant, its last step that is ordered before a given step, or is that step. */
export type Clock = ReadonlyMap<DiagramStep["actor"], number>;

export class StepOrder {
  readonly #ofActor = new Map<DiagramStep["actor"], Clock>();
  /** By `Arrow.sent`. */
  readonly #ofSending = new Map<number | undefined, Clock>();
  /** By slot, the writes that no later one has replaced, latest first. */
  readonly #writes = new Map<number, readonly (Place & { readonly clock: Clock })[]>();

  /** Adds the next step, and returns its clock. */
  add(state: number, { actor, arrows }: DiagramStep, reads: readonly Place[], writes: readonly Place[]): Clock {
    const clock = new Map(this.#ofActor.get(actor)).set(actor, state);
    const received = arrows.filter(({ kind }) => kind === "receive").map(({ sent }) => this.#ofSending.get(sent));
    for (const earlier of new Set([...received, ...reads.flatMap((read) => this.#sourcesOf(read))]))
      for (const [other, last] of earlier ?? []) clock.set(other, Math.max(last, clock.get(other) ?? 0));
    this.#ofActor.set(actor, clock);
    if (arrows.some(({ kind }) => kind === "send")) this.#ofSending.set(state + 1, clock);
    for (const write of writes) {
      const standing = this.#writes.get(write.slot)?.filter((old) => !isWithin(old, write)) ?? [];
      this.#writes.set(write.slot, [{ ...write, clock }, ...standing]);
    }
    return clock;
  }

  #sourcesOf(read: Place): readonly Clock[] {
    const clocks: Clock[] = [];
    for (const write of this.#writes.get(read.slot) ?? []) {
      if (isOverlapping(read, write)) clocks.push(write.clock);
      if (isWithin(read, write)) break;
    }
    return clocks;
  }
}
