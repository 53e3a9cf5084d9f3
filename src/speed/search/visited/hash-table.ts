import { present } from "../../../core/base/present.js";
import type { Code, Local } from "../../wasm/function-builder.js";
import { copyWords, highHashOf, inMemory, type Load, sameWords, storeWords } from "./hash.js";
import { cell, load, loadLocal, store } from "./memory-map.js";

/*
 * A state of one or two words is stored in its slot, and a slot of zeros is free. The all-zero state would look the
 * same, so it never enters the table: a cell records whether it is in the set. A wider state has a slot of 64 bits. The
 * low half holds its number in the store plus one, the high half that of its hash. If the hashes agree, the state in
 * the store is compared in full.
 *
 * A bucket is filled from its start. All its slots are compared without a branch between them, because the time goes
 * into cache misses and mispredicted branches.
 */

/** The most words of a state that is stored in the table itself. */
const INLINE = 2;

export const BUCKET = 64;

export function isInline(words64: number): boolean {
  return words64 <= INLINE;
}

export function slotBytes(words64: number): number {
  return isInline(words64) ? 8 * words64 : 8;
}

/** Emits the code for slots, and for a wanted state, which it keeps in locals. */
export interface Slots {
  /** Makes the state at an address the wanted one. The high half of `probe` is the high half of its hash. */
  setWanted(state: Local, probe: Local): void;
  /** Emits 1 if the wanted state is the all-zero state, which has no slot. Undefined if every state has a slot. */
  readonly isZero?: () => Code;
  /** Emits bits that identify the slot of a bucket that holds the wanted state, else its first free slot, else 0. */
  matchSlots(bucket: Local): Code;
  /** Replaces such bits, on the stack, by the address of the slot. */
  toSlot(bucket: Local): Code;
  /** Like `matchSlots`, for a state that is not in the table. */
  freeSlots(bucket: Local): Code;
  isFree(slot: Local): Code;
  /**
   * Puts the wanted state into a slot. The slot is free if the state is new, and holds the state otherwise. `number` is
   * the state's index in the store if it is new.
   */
  put(slot: Local, number: Local, isNew: Local): void;
  /** Emits a 64-bit number. Its high half is that of the hash of the state in a slot. */
  hashOf(slot: Local): void;
  /** Copies the content of a slot to another one, or to itself. */
  move(to: Local, from: Local): void;
  erase(slot: Local): void;
  copy(to: Local, from: Local): void;
}

/** @param keyWords64 the words that identify a state. They are all of an inline one. */
export function slotsOf(code: Code, words64: number, keyWords64 = words64): Slots {
  return isInline(words64) ? inlineSlots(code, words64) : taggedSlots(code, words64, keyWords64);
}

/** Returns the emitters that all slots share. `width`: 64-bit words per slot. */
function sharedEmitters(code: Code, width: number): Pick<Slots, "toSlot" | "freeSlots" | "isFree" | "move" | "erase"> {
  const isFree = (at: Local, offset = 0): Code => areZero(code, inMemory(code, at, offset), width);
  return {
    toSlot: (bucket) => code.op("i32.ctz").elementAddress(width === 1 ? 4 : 8 * width, bucket),
    freeSlots: (bucket) =>
      width === 1 ? matchWords(code, bucket) : bitsOfSlots(code, 8 * width, (offset) => isFree(bucket, offset)),
    isFree,
    move: (to, from) => void copyWords(code, to, from, width),
    erase: (slot) => void storeWords(code, slot, () => code.i64(0), width),
  };
}

function areZero(code: Code, loadWord: Load, words64: number): Code {
  for (let word = 0; word < words64; word++) {
    loadWord(word);
    if (word > 0) code.op("i64.or");
  }
  return code.op("i64.eqz");
}

/** Emits a bit for each slot of a bucket: the result of `test` for the slot's offset. */
function bitsOfSlots(code: Code, size: number, test: (offset: number) => void): Code {
  for (let at = 0; at * size < BUCKET; at++) {
    test(at * size);
    if (at > 0) code.i32(at).op("i32.shl", "i32.or");
  }
  return code;
}

/**
 * Emits two bits for each slot of a bucket of single words, set if the slot is free or its bits in `mask` equal
 * `wanted`. Slots are compared two at a time, and the results are narrowed until each fits in a byte.
 */
function matchWords(code: Code, bucket: Local, wanted?: Local, mask?: bigint): Code {
  const pair = code.local("v128");
  for (let offset = 0; offset < BUCKET; offset += 16) {
    code.get(bucket).vectorLoad(offset).tee(pair).i64(0).vector("i64x2.splat", "i64x2.eq");
    if (wanted !== undefined) {
      code.get(pair);
      if (mask !== undefined) code.i64(mask).vector("i64x2.splat", "v128.and");
      code.get(wanted).vector("i64x2.splat", "i64x2.eq", "v128.or");
    }
    if (offset % 32 > 0) code.vector("i16x8.narrow_i32x4_s");
  }
  return code.release(pair).vector("i8x16.narrow_i16x8_s", "i8x16.bitmask");
}

function inlineSlots(code: Code, words64: number): Slots {
  const wanted = Array.from({ length: words64 }, () => code.local("i64"));
  const loadWanted: Load = (word) => code.get(present(wanted[word]));
  const plain = sharedEmitters(code, words64);
  return {
    ...plain,
    setWanted(state) {
      for (const [at, word] of wanted.entries()) inMemory(code, state)(at).set(word);
    },
    isZero: () => areZero(code, loadWanted, words64),
    matchSlots(bucket) {
      if (words64 === 1) return matchWords(code, bucket, wanted[0]);
      bitsOfSlots(code, 8 * words64, (offset) => {
        for (const [at, word] of wanted.entries()) {
          inMemory(code, bucket, offset)(at).get(word).op("i64.eq");
          if (at > 0) code.op("i32.and");
        }
      });
      return plain.freeSlots(bucket).op("i32.or");
    },
    put: (slot) => void storeWords(code, slot, loadWanted, words64),
    hashOf: (slot) => highHashOf(code, slot, words64),
    copy: plain.move,
  };
}

function taggedSlots(code: Code, words64: number, keyWords64: number): Slots {
  const [state, tag, stored, maybe, slot] = code.locals("i32", "i64", "i32", "i32", "i32");
  const find = (from: Local): Code => addressInStore(code.get(from).memory("i32.load").i32(1).op("i32.sub"), words64);
  const plain = sharedEmitters(code, 1);
  return {
    ...plain,
    setWanted(at, probe) {
      code.get(at).set(state);
      code.get(probe).i64(HIGH_HALF).op("i64.and").set(tag);
    },
    matchSlots(bucket) {
      matchWords(code, bucket, tag, HIGH_HALF).i32(LOW_OF_TWO_BITS).op("i32.and").set(maybe);
      code.repeat((done) => {
        code.get(maybe).op("i32.eqz").brIf(done).get(maybe);
        plain.toSlot(bucket).set(slot);
        plain.isFree(slot).brIf(done);
        find(slot).set(stored);
        sameWords(code, inMemory(code, stored), inMemory(code, state), keyWords64).brIf(done);
        code.get(maybe).get(maybe).i32(1).op("i32.sub", "i32.and").set(maybe);
      });
      return code.get(maybe);
    },
    put(to, number, isNew) {
      code.get(isNew).if("none", () => {
        addressInStore(code.get(number), words64).set(stored);
        copyWords(code, stored, state, words64);
        code.get(to).get(tag);
        code.get(number).i32(1).op("i32.add", "i64.extend_i32_u", "i64.or").memory("i64.store");
      });
    },
    hashOf: (from) => code.get(from).memory("i64.load"),
    copy(to, from) {
      find(from).set(stored);
      copyWords(code, to, stored, words64);
    },
  };
}

export const HIGH_HALF = -1n << 32n;
const LOW_OF_TWO_BITS = 0x5555;

/** Replaces a number in the store, on the stack, by its address. */
function addressInStore(code: Code, words64: number): Code {
  code.i32(8 * words64).op("i32.mul");
  return load(code, cell.store).op("i32.add");
}

/* A mark is a bit for each slot, set if its state is also on disk. The all-zero state is never written to disk. */

export function setMark(code: Code, slot: Local, words64: number): void {
  const { byte, bit } = markAt(code, slot, words64);
  code.get(byte).get(byte).memory("i32.load8_u").i32(1).get(bit).op("i32.shl", "i32.or").memory("i32.store8");
  code.release(byte, bit);
}

/** Emits 1 if the state of a slot is not marked. */
export function isUnmarked(code: Code, slot: Local, words64: number): Code {
  const { byte, bit } = markAt(code, slot, words64);
  code.get(byte).memory("i32.load8_u").get(bit).op("i32.shr_u").i32(1).op("i32.and", "i32.eqz");
  return code.release(byte, bit);
}

function markAt(code: Code, slot: Local, words64: number): { readonly byte: Local; readonly bit: Local } {
  const byte = code.local("i32");
  const bit = code.local("i32");
  code.get(slot);
  load(code, cell.table).op("i32.sub").i32(slotBytes(words64)).op("i32.div_u").tee(bit);
  code.i32(3).op("i32.shr_u");
  load(code, cell.marks).op("i32.add").set(byte);
  code.get(bit).i32(7).op("i32.and").set(bit);
  return { byte, bit };
}

/*
 * Linear probing over buckets in the order of hashes. Of n buckets, the home bucket of a state is number (high half of
 * its hash × n) >> 32. If a bucket is full, the search continues in the next one, and after the last one in the first.
 */

/** The table in locals. It does not change while a function runs. */
export interface Table {
  /** Address of the first bucket, and the address after the last one. */
  readonly start: Local;
  readonly end: Local;
  readonly buckets: Local;
}

export function tableOf(code: Code): Table {
  const buckets = code.local("i64");
  load(code, cell.buckets).op("i64.extend_i32_u").set(buckets);
  return { start: loadLocal(code, cell.table), end: loadLocal(code, cell.tableEnd), buckets };
}

/** Emits the address of the home bucket for a hash. */
export function homeBucket(code: Code, hashed: Local, { start, buckets }: Table): Code {
  code.get(hashed).i64(32).op("i64.shr_u").get(buckets).op("i64.mul").i64(32).op("i64.shr_u", "i32.wrap_i64");
  return code.elementAddress(BUCKET, start);
}

/** Advances to the next bucket. This is rare, so it reads cells and leaves the registers to the caller. */
export function writeNextBucket(code: Code, bucket: Local): Code {
  load(code, cell.table).get(bucket).i32(BUCKET).op("i32.add").tee(bucket).get(bucket);
  return load(code, cell.tableEnd).op("i32.eq", "select").set(bucket);
}

/**
 * Sets `slot` to the first slot from `bucket` on for which `match` emits bits. Records the greatest distance from a
 * home bucket, in bytes.
 *
 * @param onWrap emits what happens after the last bucket
 */
export function findSlot(
  code: Code,
  slots: Slots,
  { bucket, slot }: Record<"bucket" | "slot", Local>,
  match: "matchSlots" | "freeSlots",
  onWrap?: () => void,
): void {
  const distance = code.local("i32");
  slots[match](bucket).tee(slot).op("i32.eqz");
  code.if("none", () => {
    code.i32(0).set(distance);
    code.loop("none", (again) => {
      writeNextBucket(code, bucket).add(distance, BUCKET);
      if (onWrap) load(code, cell.table).get(bucket).op("i32.eq").if("none", onWrap);
      slots[match](bucket).tee(slot).op("i32.eqz").brIf(again);
    });
    load(code, cell.longest).get(distance).op("i32.lt_u");
    code.if("none", () => store(code, cell.longest, () => code.get(distance)));
  });
  code.release(distance).get(slot);
  slots.toSlot(bucket).set(slot);
}
