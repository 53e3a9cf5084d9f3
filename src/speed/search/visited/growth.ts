import type { Code, Local } from "../../wasm/function-builder.js";
import type { Module } from "../../wasm/module-builder.js";
import { BUCKET, findSlot, homeBucket, isInline, slotBytes, slotsOf, tableOf } from "./hash-table.js";
import { cell, load, loadLocal, store } from "./memory-map.js";

/*
 * The table grows in place. First the memory behind it becomes part of it, and the cells describe the larger table.
 * Then each state is taken out of its slot, from the highest slot down, and put into the first free slot from its new
 * bucket on. Buckets are in the order of hashes, so states move up, and higher states move further. The new bucket is
 * nearly always above the current slot, where all states are in their new places already. Two kinds of states are set
 * aside behind the table and inserted last: those that do not move above the current slot, which are near the start of
 * the table, and those that would run over its end.
 *
 * The number of states set aside has a bound. Let d be the greatest distance in buckets of a state from its home
 * bucket, and f the factor of growth. The home of a state in bucket i was a bucket a >= i - d, and is now at f a - 1 or
 * above. That is i or below only if a <= (d + 1) / (f - 1), so i <= d + (d + 1) / (f - 1). At most d + 2 buckets of
 * states run over the end, since the table is less full than before.
 *
 * Exports:
 *   move(slots)   moves the states of the next `slots` slots, from `walk` down; returns 0 at the end
 *   putAside()    inserts the states that were set aside, and leaves zeros in their place
 */
export function writeGrowth(module: Module, words64: number): void {
  writeMove(module.function({ parameters: ["i32"], results: ["i32"] }, "move").code, words64);
  writePutAside(module.function({ parameters: [], results: [] }, "putAside").code, words64);
}

/** The most bytes of states set aside (see above). `longest`: greatest distance from a home bucket, in bytes. */
export function asideBytes(longest: number, factor: number): number {
  const distance = longest / BUCKET;
  return BUCKET * Math.ceil(2 * (distance + 2) + (distance + 1) / (factor - 1));
}

function writeMove(code: Code<["i32"]>, words64: number): void {
  const [count] = code.parameters;
  const size = slotBytes(words64);
  const { slots, table, to, findHome, put } = moverOf(code, words64);
  const walk = loadLocal(code, cell.walk);
  const aside = loadLocal(code, cell.aside);
  code.repeat((out, again) => {
    code.get(walk).get(table.start).op("i32.eq").get(count).op("i32.eqz", "i32.or").brIf(out);
    code.add(count, -1);
    code.add(walk, -size);
    slots.isFree(walk).brIf(again);
    findHome(walk);
    code.block("none", (over) => {
      code.get(to).get(walk).op("i32.le_u").brIf(over);
      put(walk, () => code.br(over)).br(again);
    });
    load(code, cell.asideEnd)
      .get(aside)
      .op("i32.le_u")
      .if("none", () => code.op("unreachable"));
    slots.move(aside, walk);
    slots.erase(walk);
    code.add(aside, size);
  });
  store(code, cell.walk, () => code.get(walk));
  store(code, cell.aside, () => code.get(aside));
  code.get(walk).get(table.start).op("i32.ne");
}

function writePutAside(code: Code, words64: number): void {
  const { findHome, put } = moverOf(code, words64);
  const aside = loadLocal(code, cell.aside);
  const start = loadLocal(code, cell.asideStart);
  code.repeat((exit) => {
    code.get(aside).get(start).op("i32.le_u").brIf(exit);
    code.add(aside, -slotBytes(words64));
    findHome(aside);
    put(aside);
  });
  store(code, cell.aside, () => code.get(aside));
}

function moverOf(code: Code, words64: number) {
  const slots = slotsOf(code, words64);
  const table = tableOf(code);
  const [hashed, to, slot] = code.locals("i64", "i32", "i32");
  return {
    slots,
    table,
    /** The bucket to try. */
    to,
    /** Sets `to` to the home bucket of the state in a slot. */
    findHome(from: Local): void {
      slots.hashOf(from);
      code.set(hashed);
      homeBucket(code, hashed, table).set(to);
    },
    /** Moves the state of a slot to the first free slot from the bucket `to` on. `onWrap`: see `findSlot`. */
    put(from: Local, onWrap?: () => void): Code {
      findSlot(code, slots, { bucket: to, slot }, "freeSlots", onWrap);
      slots.move(slot, from);
      slots.erase(from);
      return code;
    },
  };
}

/*
 * The size of the table. It grows before it is filled to more than MAX_LOAD. A fuller table takes fewer bytes per
 * state, and a lookup reads more slots. If memory runs out, the table is filled further.
 */

export const MAX_LOAD = 0.7;
const MAX_LOAD_WITHOUT_MEMORY = 0.9;

export const MIN_FACTOR = 1.2;

/** Returns the factor by which a table grows. It is smaller for wide slots, because those cost memory. */
function growthOf(words64: number, slots: number): number {
  const { small, factor } = slotBytes(words64) > 8 ? { small: 1 << 18, factor: 2 } : { small: 1 << 20, factor: 2.5 };
  return slots < small ? 4 : factor;
}

export const INITIAL_SLOTS = 1024;

export interface Sizes {
  readonly words64: number;
  readonly slots: number;
  /** Number of states that must fit. */
  readonly states: number;
  /** Bytes for slots, marks and store together. Memory that is already allocated may always be used. */
  readonly bytes: number;
  /** Additional bytes needed while the table grows. */
  readonly aside: number;
}

/** Returns the number of slots that the table should have, or undefined if memory does not suffice. */
export function slotsFor(sizes: Sizes): number | undefined {
  const { words64, slots, states } = sizes;
  if (suffices(sizes, MAX_LOAD)) return slots;
  const wanted = Math.max(Math.ceil(states / MAX_LOAD) + 8, Math.ceil(slots * growthOf(words64, slots)));
  const grown = wholeBuckets(Math.min(wanted, maxSlots(sizes)), words64);
  if (grown >= slots * MIN_FACTOR && states <= grown * MAX_LOAD_WITHOUT_MEMORY) return grown;
  return suffices(sizes) ? slots : undefined;
}

/** True if the current slots suffice when filled to `load`. */
export function suffices({ words64, slots, states, bytes }: Sizes, load = MAX_LOAD_WITHOUT_MEMORY): boolean {
  return states <= slots * load && (isInline(words64) || bytesNeeded(words64, slots, states) <= bytes);
}

export function bytesNeeded(words64: number, slots: number, states: number): number {
  return slots * slotBytes(words64) + marksBytes(slots) + (isInline(words64) ? 0 : 8 * words64 * states);
}

export function marksBytes(slots: number): number {
  return Math.ceil(slots / 64) * 8;
}

function wholeBuckets(slots: number, words64: number): number {
  const each = BUCKET / slotBytes(words64);
  return Math.floor(slots / each) * each;
}

/** Returns the most slots that fit in memory together with their states. */
function maxSlots({ words64, bytes, aside }: Sizes): number {
  const each = slotBytes(words64) + 1 / 8 + (isInline(words64) ? 0 : 8 * words64 * MAX_LOAD_WITHOUT_MEMORY);
  return Math.max(0, Math.floor((bytes - aside - 8) / each));
}
