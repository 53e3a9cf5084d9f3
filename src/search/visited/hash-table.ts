import type { Code, Local } from "../../compiler/wasm/function-builder.js";
import { copyWords, hash, inMemory, sameWords } from "./hash.js";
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

/** Replaces the index of a slot in its bucket, on the stack, by its address. */
export function slotIn(code: Code, bucket: Local, words64: number): Code {
  return code.elementAddress(slotBytes(words64), bucket);
}

/** Emits the code for slots, and for a wanted state, which it keeps in locals. */
export interface Slots {
  /** Makes the state at an address the wanted one. The high half of `probe` is the high half of its hash. */
  setWanted(state: Local, probe: Local): void;
  /** Emits 1 if the wanted state is the all-zero state, which has no slot. Undefined if every state has a slot. */
  readonly isZero?: () => Code;
  /** Emits 0 if no slot of a bucket holds the wanted state, otherwise bits that identify the slot. */
  matchSlots(bucket: Local): Code;
  /** Replaces such bits, on the stack, by the index of the slot. */
  toSlotIndex(): Code;
  countUsed(bucket: Local): Code;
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

export function slotsOf(code: Code, words64: number): Slots {
  if (words64 === 1) return singleWordSlots(code);
  return isInline(words64) ? inlineSlots(code, words64) : taggedSlots(code, words64);
}

/** Returns the emitters that all slots share. `width`: 64-bit words per slot. */
function sharedEmitters(
  code: Code,
  width: number,
): Pick<Slots, "toSlotIndex" | "countUsed" | "isFree" | "move" | "erase"> {
  const isUsed = (at: Local, offset: number): Code => {
    code.get(at).memory("i64.load", offset);
    for (let word = 1; word < width; word++)
      code
        .get(at)
        .memory("i64.load", offset + 8 * word)
        .op("i64.or");
    return code.i64(0).op("i64.ne");
  };
  return {
    toSlotIndex: () => code.op("i32.ctz"),
    countUsed(bucket) {
      for (let offset = 0; offset < BUCKET; offset += 8 * width) {
        isUsed(bucket, offset);
        if (offset > 0) code.op("i32.add");
      }
      return code;
    },
    isFree: (slot) => isUsed(slot, 0).op("i32.eqz"),
    move: (to, from) => void copyWords(code, to, from, width),
    erase(slot) {
      for (let word = 0; word < width; word++)
        code
          .get(slot)
          .i64(0)
          .memory("i64.store", 8 * word);
    },
  };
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
 * Emits two bits for each slot of a bucket of single words, set if the slot equals the word that `word` emits. Slots
 * are compared two at a time, and the results are narrowed until each fits in a byte.
 */
function equalWords(code: Code, bucket: Local, word: () => void): Code {
  const half = (first: number): void => {
    for (const offset of [first, first + 16]) {
      code.get(bucket).vectorLoad(offset);
      word();
      code.vector("i64x2.splat", "i64x2.eq");
    }
    code.vector("i16x8.narrow_i32x4_s");
  };
  half(0);
  half(32);
  return code.vector("i8x16.narrow_i16x8_s", "i8x16.bitmask");
}

/** Returns the emitters for slots of a single word, which are compared two at a time. */
function singleWordSlots(code: Code): Slots {
  const slots = inlineSlots(code, 1);
  const wanted = code.local("i64");
  return {
    ...slots,
    setWanted(state, probe) {
      slots.setWanted(state, probe);
      code.get(state).memory("i64.load").set(wanted);
    },
    matchSlots: (bucket) => equalWords(code, bucket, () => code.get(wanted)),
    toSlotIndex: () => code.op("i32.ctz").i32(1).op("i32.shr_u"),
    countUsed(bucket) {
      code.i32(BUCKET / 8);
      return equalWords(code, bucket, () => code.i64(0))
        .op("i32.popcnt")
        .i32(1)
        .op("i32.shr_u", "i32.sub");
    },
  };
}

function inlineSlots(code: Code, words64: number): Slots {
  const wanted = Array.from({ length: words64 }, () => code.local("i64"));
  const plain = sharedEmitters(code, words64);
  return {
    ...plain,
    setWanted(state) {
      for (const [at, word] of wanted.entries())
        code
          .get(state)
          .memory("i64.load", 8 * at)
          .set(word);
    },
    isZero() {
      for (const [at, word] of wanted.entries()) {
        code.get(word);
        if (at > 0) code.op("i64.or");
      }
      return code.op("i64.eqz");
    },
    matchSlots: (bucket) =>
      bitsOfSlots(code, 8 * words64, (offset) => {
        for (const [at, word] of wanted.entries()) {
          code
            .get(bucket)
            .memory("i64.load", offset + 8 * at)
            .get(word)
            .op("i64.eq");
          if (at > 0) code.op("i32.and");
        }
      }),
    put(slot) {
      for (const [at, word] of wanted.entries())
        code
          .get(slot)
          .get(word)
          .memory("i64.store", 8 * at);
    },
    hashOf: (slot) => hash(code, slot, words64),
    copy: plain.move,
  };
}

function taggedSlots(code: Code, words64: number): Slots {
  const [state, tag, stored, maybe, slot] = code.locals("i32", "i64", "i32", "i32", "i32");
  const find = (from: Local): Code => addressInStore(code.get(from).memory("i32.load").i32(1).op("i32.sub"), words64);
  return {
    ...sharedEmitters(code, 1),
    setWanted(at, probe) {
      code.get(at).set(state);
      code.get(probe).i64(HIGH_HALF).op("i64.and").set(tag);
    },
    matchSlots(bucket) {
      bitsOfSlots(code, 8, (offset) => {
        code.get(bucket).memory("i64.load", offset).i64(HIGH_HALF).op("i64.and").get(tag).op("i64.eq");
        code.get(bucket).memory("i32.load", offset).i32(0).op("i32.ne", "i32.and");
      });
      code.set(maybe);
      code.repeat((done) => {
        code.get(maybe).op("i32.eqz").brIf(done);
        code.get(bucket).get(maybe).op("i32.ctz").i32(3).op("i32.shl", "i32.add").set(slot);
        find(slot).set(stored);
        sameWords(code, inMemory(code, stored), inMemory(code, state), words64).brIf(done);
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

const HIGH_HALF = -1n << 32n;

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

export function writeNextBucket(code: Code, bucket: Local, { start, end }: Table): Code {
  code.get(start).get(bucket).i32(BUCKET).op("i32.add").tee(bucket);
  return code.get(bucket).get(end).op("i32.eq", "select").set(bucket);
}

/** Records the greatest distance of a state from its home bucket, in bytes. */
export interface Distances {
  record(bucket: Local, begin: Local): void;
  end(): void;
}

export function distances(code: Code, { start, end }: Table): Distances {
  const longest = loadLocal(code, cell.longest);
  const distance = code.local("i32");
  return {
    record(bucket, begin) {
      code.get(bucket).get(begin).op("i32.sub").tee(distance);
      code.get(end).get(start).op("i32.sub").get(distance).op("i32.add").get(bucket).get(begin);
      code.op("i32.ge_u", "select").tee(distance);
      code.get(longest).get(distance).get(longest).op("i32.gt_u", "select").set(longest);
    },
    end: () => void store(code, cell.longest, () => code.get(longest)),
  };
}
