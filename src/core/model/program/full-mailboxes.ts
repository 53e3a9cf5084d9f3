import { type ArmSet, hasArm } from "../../contracts/arms.js";
import type { FullMailbox } from "../../contracts/assumed.js";
import type { Model } from "../ir.js";
import { fairChoicesOf, firstMailboxWordOf, stutterWordOf } from "./fair-choices.js";

/*
 * `Counters.arms` has a word for each channel with a `max`. A `send` sets it to 1 if it finds a mailbox full. A
 * whole word takes only a store, and counts as set if a checkpoint lacks it.
 */

export function fullWordOf(channel: number, model: Model): number {
  return firstMailboxWordOf(model) + model.channels.slice(0, channel).filter(({ max }) => max !== undefined).length;
}

/** Returns the length of `Counters.arms`. */
export function armWordsOf(model: Model): number {
  return stutterWordOf(model) + (fairChoicesOf(model).size > 0 ? 1 : 0);
}

export function listFullMailboxes(model: Model, arms: ArmSet): FullMailbox[] {
  return model.channels.flatMap(({ name, max }, channel) =>
    max !== undefined && hasArm(arms, 32 * fullWordOf(channel, model)) ? { channel: name, max } : [],
  );
}
